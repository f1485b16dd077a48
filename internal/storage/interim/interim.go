// Package interim names the state directories of a node that rebuilds its history from an archive.
//
// Such a node has two states: one that begins with a snapshot and serves, and one that executes the
// whole history. Neither directory can be renamed while it is open, so a marker file says which one
// serves, and removing the marker is the atomic step of the switch. If the rebuild fails, the
// marker file holds the reason.
package interim

import (
	"path/filepath"

	"juno/vfs"
)

// The names in a ledger's directory.
const (
	// WholeName is the state that serves, unless the marker exists. Then it is being rebuilt.
	WholeName = "state"
	// StateName is the state that serves meanwhile. It begins with a snapshot.
	StateName  = "state.interim"
	MarkerName = "rebuilding"
)

// StatePath returns the state that serves in a ledger's directory.
func StatePath(fsys vfs.FS, dir string) string {
	if _, err := fsys.Stat(filepath.Join(dir, MarkerName)); err == nil {
		return filepath.Join(dir, StateName)
	}
	return filepath.Join(dir, WholeName)
}
