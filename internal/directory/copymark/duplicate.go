package copymark

import (
	"path/filepath"

	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// A ledger without the setting archive may be copied with any tool, and the result accepts writes
// at once. Such a duplicate is no copy, but it may be a test, so it must not archive entries of its
// own until it is promoted. This file recognizes it.

// StartedName is the file that takes the place of IdentityName while a directory has no setting
// archive.
const StartedName = "identity.started"

// started is the identity of the files in which the only voter has last started.
type started struct {
	identity
	// Unclosed says that the files were duplicated while a node ran in them, or after a crash.
	Unclosed bool `json:"unclosed,omitempty"`
	// Unpromoted says that a node has started in a duplicate, which has not been promoted since.
	Unpromoted bool `json:"unpromoted,omitempty"`
}

// RecordStart records the identity of a directory's files. A duplicate stays one, unless promoted
// is set.
func RecordStart(fsys vfs.FS, dir string, promoted bool) error {
	own, err := identify(filepath.Join(dir, identifiedName))
	now := started{identity: own}
	if !promoted {
		now.Unpromoted, now.Unclosed = IsDuplicate(fsys, dir), IsUnclosed(fsys, dir)
	}
	stored, _ := readStarted(fsys, dir) // a damaged record is replaced
	if err != nil || stored != nil && *stored == now {
		return err
	}
	return controlfile.WriteJSON(fsys, filepath.Join(dir, StartedName), now)
}

// IsDuplicate reports whether a directory was made by a tool such as cp -a from one without the
// setting archive, and has not been promoted since.
func IsDuplicate(fsys vfs.FS, dir string) bool {
	return HasOtherFiles(fsys, dir) || HasRunUnpromoted(fsys, dir)
}

// HasOtherFiles reports whether a directory without the setting archive has other files than at its
// last start. A damaged record counts too, because it may be such a record.
func HasOtherFiles(fsys vfs.FS, dir string) bool {
	stored, err := readStarted(fsys, dir)
	if stored == nil {
		return err != nil
	}
	return stored.isElsewhere(dir)
}

// HasRunUnpromoted reports whether a duplicate may have entries that its original lacks.
func HasRunUnpromoted(fsys vfs.FS, dir string) bool {
	stored, _ := readStarted(fsys, dir)
	return stored != nil && stored.Unpromoted
}

// MarkUnclosed records that the original of a duplicate had not been closed. The record has no
// identity, so HasOtherFiles stays true.
func MarkUnclosed(fsys vfs.FS, dir string) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, StartedName),
		started{Unclosed: true, Unpromoted: HasRunUnpromoted(fsys, dir)})
}

// IsUnclosed reports whether MarkUnclosed was called since the last promotion.
func IsUnclosed(fsys vfs.FS, dir string) bool {
	stored, _ := readStarted(fsys, dir)
	return stored != nil && stored.Unclosed
}

// readStarted returns nil if the directory has no record, or with an error.
func readStarted(fsys vfs.FS, dir string) (*started, error) {
	return controlfile.ReadJSON[*started](fsys, filepath.Join(dir, StartedName), identityBytesMax)
}
