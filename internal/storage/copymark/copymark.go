// Package copymark marks a ledger's directory as a copy: the result of a backup, a restore or an
// import, until a node first starts in it. A directory that appends another writer's entries is
// marked too.
//
// The original may have gone on since the copy was made, so a reader must not predict the next
// entries of a copy. For example, it must not show a pending payment as expired because its
// deadline has passed: the original may have captured it. The mark is a small file. A copy that was
// made with cp has none, so the absence of the mark never allows a reader to append such entries.
package copymark

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/storage/controlfile"
	"juno/vfs"
)

// Name is the file that marks a directory.
const Name = "COPY"

// HaltName is the file of package halt, which a copy takes along.
const HaltName = "halt"

// Notes are what a backup or a restore leaves in the mark, for whatever continues the copy.
type Notes struct {
	// Backup says that the copy is kept for later, and is not meant to run now.
	Backup bool `json:"backup,omitempty"`
	// Rewound says that the copy was restored to a point in time.
	Rewound bool `json:"rewound,omitempty"`
	// HoldDeadlines says that the restore was asked to hold the ledger's deadlines, so that no
	// pending payment ends by itself.
	HoldDeadlines bool `json:"hold_deadlines,omitempty"`
	// Halt is the number of the halt that was in force in the source; 0 if none was.
	Halt uint64 `json:"halt,omitempty"`
	// Resumed says that an operator has told the copy to take over, with release 0.7.0 or
	// an earlier one.
	Resumed bool `json:"resumed,omitempty"`
	// Verified is the last entry that juno restore --update has audited. Above 0, it also makes the
	// copy a standby, which is kept up to date in order to replace the original.
	Verified juno.Index `json:"verified,omitempty"`
	// Audited is the last entry that a plain restore has audited. It does not make a standby.
	Audited juno.Index `json:"audited,omitempty"`

	// Damaged says that the mark cannot be read, so that the other notes are not known. Backup is
	// then set, because a passive copy does no harm.
	Damaged bool `json:"-"`
}

// Write marks a directory, with notes.
func Write(fsys vfs.FS, dir string, n Notes) error {
	if n.Damaged {
		// The copy of a damaged mark must not look intact.
		return vfs.WriteFile(fsys, filepath.Join(dir, Name), []byte("damaged in the source\n"))
	}
	return controlfile.WriteJSON(fsys, filepath.Join(dir, Name), n)
}

// Read returns the notes of a directory, if it has any.
func Read(fsys vfs.FS, dir string) Notes {
	n, err := read(fsys, dir)
	if err != nil {
		return Notes{Backup: true, Damaged: true}
	}
	return n
}

// Check returns an error if the mark of a directory is damaged.
func Check(fsys vfs.FS, dir string) error {
	_, err := read(fsys, dir)
	return err
}

func read(fsys vfs.FS, dir string) (Notes, error) {
	const bytesMax = 1024
	n, err := controlfile.ReadJSON[Notes](fsys, filepath.Join(dir, Name), bytesMax)
	if errors.Is(err, controlfile.ErrEmpty) { // Set writes a mark without notes
		return n, nil
	}
	return n, err
}

// Set marks a directory.
func Set(fsys vfs.FS, dir string) error {
	return vfs.WriteFile(fsys, filepath.Join(dir, Name), nil)
}

// IsSet reports whether a directory is marked.
func IsSet(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, Name))
	return err == nil
}

// Clear removes the mark durably, if there is one.
func Clear(fsys vfs.FS, dir string) error {
	path := filepath.Join(dir, Name)
	if _, err := fsys.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := fsys.Remove(path); err != nil {
		return err
	}
	return fsys.SyncDir(dir)
}
