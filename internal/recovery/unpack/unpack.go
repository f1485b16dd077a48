// Package unpack lets a subcommand query any kind of history.
//
// A directory is read in place. An export or an archive is restored to the directory for temporary
// files, and removed afterwards. The ledger has no key there, and so cannot be written. See package
// salvage for the kinds.
package unpack

import (
	"cmp"
	"context"
	"path/filepath"

	"juno/embedded"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/relay"
	"juno/internal/sys/tempdir"
)

// With calls use with a reader of a history.
func With(
	ctx context.Context, h *salvage.History, o embedded.ImportOptions,
	use func(*embedded.Ledger) error,
) error {
	path := h.Name
	if h.Kind != salvage.Directory {
		scratch, err := tempdir.New()
		if err != nil {
			return err
		}
		defer scratch.Remove()
		path = filepath.Join(scratch.Path, "ledger")
		err = h.Use(ctx, func(read relay.Reader) error {
			_, err := embedded.ImportFrom(ctx, path, o, read.Show)
			return err
		})
		if err != nil {
			return err
		}
	}
	o.Open.Context = ctx
	l, err := embedded.OpenReader(path, o.Open)
	if err != nil {
		return err
	}
	err = use(l)
	return cmp.Or(err, l.Close())
}
