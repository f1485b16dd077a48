package copymark

import (
	"path/filepath"

	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// A ledger without the setting archive may be copied with any tool, and the result accepts writes
// at once. Such a duplicate is no copy, but it must not add its entries to the archives of its
// original. This file lets its first start recognize it.

// StartedName is the file that takes the place of IdentityName while a directory has no setting
// archive.
const StartedName = "identity.started"

// started is the identity of the files in which the only voter has last started.
type started struct {
	identity
	// Unclosed says that the files were duplicated while a node ran in them, or after a crash.
	Unclosed bool `json:"unclosed,omitempty"`
}

// RecordStart records the identity of a directory's files, which ends its time as a duplicate.
func RecordStart(fsys vfs.FS, dir string) error {
	own, err := identify(filepath.Join(dir, identifiedName))
	stored, _ := readStarted(fsys, dir) // a damaged record is replaced
	if err != nil || stored != nil && *stored == (started{identity: own}) {
		return err
	}
	return controlfile.WriteJSON(fsys, filepath.Join(dir, StartedName), own)
}

// IsDuplicate reports whether a directory without the setting archive has other files than at its
// last start, as after cp -a. A damaged record counts too, because it may be such a record.
func IsDuplicate(fsys vfs.FS, dir string) bool {
	stored, err := readStarted(fsys, dir)
	if stored == nil {
		return err != nil
	}
	return stored.Unclosed || stored.isElsewhere(dir)
}

// MarkUnclosed records that the original of a duplicate had not been closed.
func MarkUnclosed(fsys vfs.FS, dir string) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, StartedName), started{Unclosed: true})
}

// IsUnclosed reports whether MarkUnclosed was called since the last start.
func IsUnclosed(fsys vfs.FS, dir string) bool {
	stored, _ := readStarted(fsys, dir)
	return stored != nil && stored.Unclosed
}

// readStarted returns nil if the directory has no record, or with an error.
func readStarted(fsys vfs.FS, dir string) (*started, error) {
	return controlfile.ReadJSON[*started](fsys, filepath.Join(dir, StartedName), identityBytesMax)
}
