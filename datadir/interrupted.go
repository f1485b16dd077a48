package datadir

import (
	"errors"
	"path/filepath"

	"juno"
	"juno/internal/directory/interim"
	"juno/internal/sys/vfs"
)

// BeginImport is like Begin, but keeps the state that an interrupted import has computed.
// An import, such as a restore, fills a new directory from a copy of the history, and replays that
// to compute the state. The kept state may belong to any history, so the caller must compare it
// with the log.
func BeginImport(path string, genesis *juno.Genesis) (*Directory, error) {
	return beginOn(vfs.OS{}, path, genesis, interim.WholeName)
}

// Suspend is like Abandon, but keeps a computed state for the next import. The directory
// then stays unfinished.
func (d *Directory) Suspend() error {
	m := d.unfinished
	_, err := d.fsys.Stat(filepath.Join(d.Path, interim.WholeName))
	if m == nil || err != nil {
		return d.Abandon()
	}
	d.unfinished = nil
	return errors.Join(m.clear(interim.WholeName), m.lock.Close())
}
