package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// Archived records which entries of the ledger were written to an archive and then read back from
// it as a check: the entries after After, up to and including the entry at To. With the setting
// log_kept = archived, the node drops only such entries from its log. The record is in the file
// "archived".
type Archived struct {
	After juno.Index
	To    juno.Pos
}

const (
	archivedVersion = 1
	archivedBytes   = 1 + juno.HashBytes + 8 + 8 + juno.HashBytes + juno.HashBytes
	archivedTag     = "juno1/archived"
)

// formatArchived returns the bytes of the file: version (1), ledger hash (32), After (8), To (40),
// and the checksum of juno.AppendSum (32).
func (d *Directory) formatArchived(a Archived) []byte {
	cluster := d.Genesis.ID()
	b := append([]byte{archivedVersion}, cluster[:]...)
	b = juno.AppendPos(juno.AppendU64(b, uint64(a.After)), a.To)
	return juno.AppendSum(b, archivedTag)
}

// Archived returns the value that SetArchived has stored, or zero if there is none. A file that is
// damaged or belongs to another ledger is an error.
func (d *Directory) Archived() (a Archived, err error) {
	path := filepath.Join(d.Path, archivedName)
	b, err := vfs.ReadFile(d.fsys, path, archivedBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return a, nil
	}
	if err != nil {
		return a, fmt.Errorf("read what is archived: %w", err)
	}
	from := juno.NewDecoder(b)
	from.Version(archivedVersion, "note of what is archived")
	from.Hash()
	a = Archived{After: juno.Index(from.U64()), To: from.Pos()}
	from.Hash()
	// Encoding the value again checks the ledger hash and the checksum.
	if from.Done() != nil || string(b) != string(d.formatArchived(a)) {
		return Archived{}, fmt.Errorf("%s: damaged, or of another ledger: juno archive writes it "+
			"again", path)
	}
	return a, nil
}

// SetArchived durably replaces the record of the entries that were read back from an archive.
func (d *Directory) SetArchived(a Archived) error {
	if known, err := d.Archived(); err == nil && known == a {
		return nil
	}
	// The node and juno archive may write at the same time. Either record is true.
	err := controlfile.Replace(d.fsys, filepath.Join(d.Path, archivedName), d.formatArchived(a))
	if err != nil {
		return fmt.Errorf("note what is archived: %w", err)
	}
	return nil
}
