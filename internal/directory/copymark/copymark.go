// Package copymark tells whether a ledger's directory is a copy: the result of a backup, a restore
// or an import, until a node first starts in it. A directory that appends another writer's entries
// is a copy too. A small file, the mark, says so.
//
// The original may have gone on since the copy was made, so a reader must not predict the next
// entries of a copy. For example, it must not show a pending payment as expired because its
// deadline has passed: the original may have captured it.
//
// A copy that a tool such as cp has made has no mark. It is recognized only if the original has
// called [RecordIdentity], so a reader never appends entries just because [IsSet] is false.
package copymark

import (
	"errors"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// Name is the file that marks a directory.
const Name = "COPY"

// HaltName is the file of package halt, which a copy takes along.
const HaltName = "halt"

// RevocationsName is the file of package revocations, which a copy takes along too.
const RevocationsName = "tokens.seen"

// Notes are what a backup or a restore leaves in the mark, for whatever continues the copy.
type Notes struct {
	// Backup says that the copy is kept for later, and is not meant to run now.
	Backup bool `json:"backup,omitempty"`
	// Rewound says that the copy was restored to a point in time.
	Rewound bool `json:"rewound,omitempty"`
	// HoldDeadlines says that whatever continues the copy must hold the ledger's deadlines, so that
	// no pending payment ends by itself.
	HoldDeadlines bool `json:"hold_deadlines,omitempty"`
	// Halt is the number of the halt that was in force in the source; 0 if none was.
	Halt uint64 `json:"halt,omitempty"`
	// Resumed has no effect. The marks of release 0.7.0 and earlier can have it, and an unknown
	// field would count as damage.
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

// IsSet reports whether a directory is a copy: it is marked, or displaced.
func IsSet(fsys vfs.FS, dir string) bool { return IsMarked(fsys, dir) || IsDisplaced(fsys, dir) }

// IsMarked reports whether a directory has the mark.
func IsMarked(fsys vfs.FS, dir string) bool {
	_, err := fsys.Stat(filepath.Join(dir, Name))
	return err == nil
}

// Clear durably ends a directory's time as a copy. It removes the mark, and the recorded identity
// of another directory.
func Clear(fsys vfs.FS, dir string) error {
	if IsDisplaced(fsys, dir) {
		if err := remove(fsys, dir, IdentityName); err != nil {
			return err
		}
	}
	return remove(fsys, dir, Name)
}

func remove(fsys vfs.FS, dir, name string) error {
	path := filepath.Join(dir, name)
	if _, err := fsys.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := fsys.Remove(path); err != nil {
		return err
	}
	return fsys.SyncDir(dir)
}
