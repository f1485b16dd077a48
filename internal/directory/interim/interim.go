// Package interim names the state directories of a node that rebuilds its history, from an archive
// or after a restore.
//
// Such a node has two states: one that begins with a snapshot and serves, and one that executes the
// whole history. Neither directory can be renamed while it is open, so a marker file says which one
// serves, and removing the marker is the atomic step of the switch. The marker file holds the
// reason if the rebuild fails, and after a restore its progress.
package interim

import (
	"os"
	"path/filepath"
	"strconv"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// The names in a ledger's directory.
const (
	// WholeName is the state that serves, unless the marker exists. Then it is being rebuilt.
	WholeName = "state"
	// StateName is the state that serves meanwhile. It begins with a snapshot.
	StateName  = "state.interim"
	MarkerName = "rebuilding"
	// DiffersName records that the history of a restored ledger has contradicted its state.
	DiffersName = "history.differs"
)

// TextBytesMax bounds the text in the marker, and in the file DiffersName.
const TextBytesMax = 4096

const (
	// EntriesMin is the number of entries from which on backups and archives get a snapshot. Fewer
	// are executed in a fraction of a second.
	EntriesMin = 10_000
	// recentShare sets how many entries may follow a recent snapshot: 1/recentShare of all.
	recentShare = 16
)

// IsRecent reports whether a restore that begins with a snapshot has little left to execute, in a
// log that ends with the entry last. The index 0 stands for no snapshot.
func IsRecent(snapshot, last juno.Index) bool {
	return last < snapshot+max(EntriesMin, last/recentShare)
}

// IsSet reports whether a directory has the marker.
func IsSet(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, MarkerName))
	return err == nil
}

// StatePath returns the state that serves in a ledger's directory.
func StatePath(fsys vfs.FS, dir string) string {
	if IsSet(fsys, dir) {
		return filepath.Join(dir, StateName)
	}
	return filepath.Join(dir, WholeName)
}

// Marker is the content of the marker file.
type Marker struct {
	// Running says that a rebuild had reached the entry Reached at the time Written.
	Running bool
	Reached juno.Index
	Written time.Time
	// Problem is why the last attempt has failed, or "".
	Problem string
}

// Progress returns the text of the marker while a rebuild runs.
func Progress(reached juno.Index) string { return strconv.FormatUint(uint64(reached), 10) }

// Read returns the marker of a directory. It is zero if the file cannot be read.
func Read(dir string) Marker {
	path := filepath.Join(dir, MarkerName)
	info, errStat := os.Stat(path)
	text, err := vfs.ReadFile(vfs.OS{}, path, TextBytesMax)
	if err != nil || errStat != nil {
		return Marker{}
	}
	if reached, err := strconv.ParseUint(string(text), 10, 63); err == nil {
		return Marker{Running: true, Reached: juno.Index(reached), Written: info.ModTime()}
	}
	return Marker{Problem: juno.Clean(string(text))}
}

// IsRunning reports whether a process has published its progress within the time lost.
func (m Marker) IsRunning(lost time.Duration) bool {
	return m.Running && time.Since(m.Written).Abs() < lost
}
