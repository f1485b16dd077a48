package restore

import (
	"context"
	"errors"
	"path/filepath"

	"juno/datadir"
	"juno/internal/recovery/successor"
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
	if r.Cluster != nil && r.To != (Point{}) {
		if err := r.downloadWhole(ctx, filepath.Join(scratch.Path, "whole")); err != nil {
			return err
		}
	}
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
	return err
}

// downloadWhole makes a copy of the cluster the source, because a download must reach the head
// that a quorum has confirmed.
func (r *run) downloadWhole(ctx context.Context, path string) error {
	whole := *r
	whole.path, whole.To = path, Point{}
	if err := whole.restore(ctx); err != nil {
		return err
	}
	r.Cluster, r.Sources, r.Import.Update = nil, []string{path}, false
	return r.openSources(ctx)
}
