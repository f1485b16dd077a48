package revocations

import (
	"fmt"

	"juno/internal/admin/bookroot"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// Inherit makes a copy refuse the lines that other directories know to be revoked or deleted, so
// that it does not depend on the archive for them. It fails if a source's record cannot be read.
func Inherit(path string, sources ...string) error {
	for _, source := range sources {
		from, err := controlfile.ReadJSON[record](vfs.OS{}, OfLedger(source).file(), recordBytesMax)
		if err != nil {
			return fmt.Errorf("a revoked token might work again: %w. To go on without that file, "+
				"remove it, and delete the revoked tokens from every token file", err)
		}
		if err := OfLedger(path).inherit(from); err != nil {
			return err
		}
	}
	return nil
}

// InheritList is Inherit for the list of an archive, which need not be the copy's own.
func InheritList(path string, list *archivefile.TokenList) error {
	return OfLedger(path).inherit(record{
		Number: list.Number, Revoked: list.Revoked, Named: list.Named, Spared: list.Lines,
	})
}

// inherit adds the revocations of another record. The directory keeps its own Number, because its
// archive may be another one.
func (d *Directory) inherit(from record) error {
	number, all := max(from.Number, from.Inherited), appendNew(from.Revoked, from.Deleted)
	if len(all)+len(from.Named) == 0 {
		return nil
	}
	// archived are the lines that the source's list lacks. Only those can have been put back.
	archived := bookroot.Difference(all, from.Lines)
	unarchived := bookroot.Difference(all, archived)
	return d.update(func(r *record) {
		r.revokeNamed(from.Named, union(from.Had, from.Lines, from.Spared))
		revoked := archived
		if r.Number > number {
			revoked = bookroot.Difference(archived, r.Lines)
		}
		r.Revoked = appendNew(appendNew(r.Revoked, revoked), unarchived)
		r.Lines, r.Inherited = union(r.Lines, unarchived), max(r.Inherited, number)
	})
}
