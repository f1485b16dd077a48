package copymark

import (
	"path/filepath"

	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// IdentityName is the file that tells a directory from its copies; see [RecordIdentity].
const IdentityName = "identity"

// identifiedName is the file whose identity is recorded. Nothing ever rewrites it.
const identifiedName = "genesis"

const identityBytesMax = 256

// identity tells a file from its copies, and stays the same if the file or its directory is
// renamed. For example, a file with inode 5121 that was created at the beginning of 2027 has
// {5121, 1798761600000000000}. A field is 0 if the system does not report it. The device is left
// out, because its number can change at each boot.
type identity struct {
	Inode uint64 `json:"inode"`
	// Born is the time of the file's creation, in nanoseconds since 1970.
	Born int64 `json:"born"`
}

// matches reports whether two identities can belong to one file. The same volume may report birth
// times on one machine and not on another, so a missing time contradicts nothing.
func (a identity) matches(b identity) bool {
	return a.Inode == b.Inode && (a.Born == b.Born || a.Born == 0 || b.Born == 0)
}

// RecordIdentity records the identity of a directory's files, unless it has such a record. From
// then on, a copy of those files counts as a copy of the ledger, whichever tool has made it. A
// snapshot of the whole volume keeps the identity, and so is not recognized.
func RecordIdentity(fsys vfs.FS, dir string) error {
	stored, err := readIdentity(fsys, dir)
	if stored == nil && err == nil {
		var own identity
		if own, err = identify(filepath.Join(dir, identifiedName)); err == nil {
			err = controlfile.WriteJSON(fsys, filepath.Join(dir, IdentityName), own)
		}
	}
	if err != nil {
		return err
	}
	return remove(fsys, dir, StartedName)
}

// IsDisplaced reports whether a directory has recorded the identity of other files, as after cp -a
// or a move to another disk. A damaged record counts too, because it may be such a record.
func IsDisplaced(fsys vfs.FS, dir string) bool {
	stored, err := readIdentity(fsys, dir)
	if stored == nil {
		return err != nil
	}
	return stored.isElsewhere(dir)
}

// isElsewhere reports whether a directory's files have another identity than the recorded one.
func (a identity) isElsewhere(dir string) bool {
	own, err := identify(filepath.Join(dir, identifiedName))
	return err != nil || !own.matches(a)
}

// readIdentity returns nil if the directory has no record, or with an error.
func readIdentity(fsys vfs.FS, dir string) (*identity, error) {
	return controlfile.ReadJSON[*identity](fsys, filepath.Join(dir, IdentityName), identityBytesMax)
}
