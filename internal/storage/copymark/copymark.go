// Package copymark marks a ledger's directory as a copy: the result of a backup, a restore or an
// import, until a node first starts in it.
//
// The original may have gone on since the copy was made, so a reader must not predict the next
// entries of a copy. The mark is a small file. It never decides whether a read may write, because
// a copy made with cp has no mark.
package copymark

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/vfs"
)

const name = "COPY"

// HaltName is the file of package halt, which a copy takes along.
const HaltName = "halt"

// Notes are what a backup or a restore leaves in the mark, for whatever continues the copy.
type Notes struct {
	// Backup says that the copy is kept for later, and is not meant to run now.
	Backup bool `json:"backup,omitempty"`
	// Rewound says that the copy was restored to a point in time.
	Rewound       bool `json:"rewound,omitempty"`
	HoldDeadlines bool `json:"hold_deadlines,omitempty"`
	// Halt is the number of the halt that was in force in the source; 0 if none was.
	Halt uint64 `json:"halt,omitempty"`
	// Resumed says that an operator has told the copy to take over, with release 0.7.0 or
	// an earlier one.
	Resumed bool `json:"resumed,omitempty"`
	// Verified is the last entry that an update has audited.
	Verified juno.Index `json:"verified,omitempty"`
	// Audited is the same for a plain restore, which unlike an update makes no standby.
	Audited juno.Index `json:"audited,omitempty"`
}

// Write marks a directory, with notes.
func Write(fsys vfs.FS, dir string, n Notes) error {
	b, err := json.Marshal(n)
	if err != nil {
		return err
	}
	return vfs.WriteFile(fsys, filepath.Join(dir, name), b)
}

// Read returns the notes of a directory, if it has any.
func Read(fsys vfs.FS, dir string) (n Notes) {
	const bytesMax = 1024
	if b, err := vfs.ReadFile(fsys, filepath.Join(dir, name), bytesMax); err == nil {
		_ = json.Unmarshal(b, &n) // most marks are empty
	}
	return n
}

// Set marks a directory.
func Set(fsys vfs.FS, dir string) error {
	return vfs.WriteFile(fsys, filepath.Join(dir, name), nil)
}

// IsSet reports whether a directory is marked.
func IsSet(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, name))
	return err == nil
}

// Clear removes the mark durably, if there is one.
func Clear(fsys vfs.FS, dir string) error {
	path := filepath.Join(dir, name)
	if _, err := fsys.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := fsys.Remove(path); err != nil {
		return err
	}
	return fsys.SyncDir(dir)
}
