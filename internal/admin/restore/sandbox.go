package restore

import (
	"context"
	"errors"
	"path/filepath"

	"juno/datadir"
	"juno/internal/admin/revocations"
	"juno/internal/admin/successor"
	"juno/internal/sys/tempdir"
)

// sandbox restores to a temporary directory first: the identity of a sandbox covers its last
// inherited entry, and must be known before its log begins.
func (r *run) sandbox(ctx context.Context) (err error) {
	scratch, err := tempdir.New()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	path := r.path
	r.path, r.Import.Keys = filepath.Join(scratch.Path, "original"), ""
	if err := r.restore(ctx); err != nil {
		return err
	}
	original, err := datadir.Open(r.path)
	if err != nil {
		return err
	}
	made, err := successor.Sandbox(ctx, original, path, successor.SandboxOptions{
		HoldDeadlines: r.result.Held, StateBytesMax: r.Import.StateBytesMax, Open: r.Import.Open,
		Warn: r.Warn,
	})
	r.result.Original, r.result.Cluster = r.ledger, made.Cluster
	r.result.CanWrite, r.result.Rewound, r.result.Voters = true, false, 1
	if err != nil {
		return err
	}
	return revocations.Inherit(path, original.Path)
}
