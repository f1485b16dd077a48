// Package earlier gives tests ledgers with an earlier rules version, which no option creates.
//
// The version is in the genesis, whose hash begins the log, so both are written again. The files
// keep the current formats: what a release has really stored is the matter of the compatibility
// tests. The package is for tests only.
package earlier

import (
	"errors"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/vfs"
	"juno/wal"
)

// SetRules replaces the genesis and the log of a new directory by those of a rules version.
func SetRules(d *datadir.Directory, rules uint8) error {
	d.Genesis.Contracts, d.Genesis.Nonce = rules, juno.Hash{1}
	id := d.Genesis.ID()
	if err := os.RemoveAll(d.LogPath()); err != nil {
		return err
	}
	log, err := wal.Create(wal.Options{FS: vfs.OS{}, Dir: d.LogPath(), Cluster: id},
		juno.Pos{Hash: id})
	if err != nil {
		return err
	}
	genesis := juno.AppendGenesis(nil, d.Genesis)
	return errors.Join(log.Close(), os.WriteFile(filepath.Join(d.Path, "genesis"), genesis, 0o600))
}
