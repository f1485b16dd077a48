// Package unpack lets a subcommand query any kind of history.
//
// A directory is read in place. An export or an archive is restored to the directory for
// temporary files, and that copy is removed afterwards. The ledger has no key there, and so
// cannot be written. See package salvage for the kinds.
package unpack

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"syscall"

	"juno/db"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/tempdir"
	"juno/snapshot/relay"
)

// With calls use with a read-only ledger that has the history. A directory is opened as it is,
// without the other sources in h. spare, unless it is empty, is a folder for the temporary copy if
// TMPDIR is unusable or too small.
func With(
	ctx context.Context, h *salvage.History, o node.ImportOptions, spare string,
	use func(*node.Ledger) error,
) error {
	open := Restore
	if h.Kind == salvage.Directory {
		open = inPlace
	}
	l, done, err := open(ctx, h, o)
	lacksSpace := errors.Is(err, errNoScratch) || IsFull(err)
	if lacksSpace && spare != "" && h.Kind != salvage.Directory {
		inSpare := func() (*tempdir.Dir, error) { return tempdir.NewIn(spare) }
		l, done, err = restoreIn(ctx, h, o, inSpare)
	}
	if err != nil {
		return err
	}
	err = use(l)
	return cmp.Or(err, done())
}

// inPlace is Restore for a history of the kind salvage.Directory, which needs no copy.
func inPlace(
	ctx context.Context, h *salvage.History, o node.ImportOptions,
) (l *node.Ledger, done func() error, err error) {
	o.Open.Context = ctx
	l, err = node.OpenReader(h.Name, o.Open)
	return l, l.Close, err
}

// Restore restores a history to a temporary directory, and opens that copy read-only. done
// closes the ledger and removes the copy.
func Restore(
	ctx context.Context, h *salvage.History, o node.ImportOptions,
) (l *node.Ledger, done func() error, err error) {
	return restoreIn(ctx, h, o, tempdir.New)
}

// errNoScratch means that the temporary directory could not be created.
var errNoScratch = errors.New("no temporary copy")

// IsFull reports whether a restore has failed for lack of disk space.
func IsFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, db.ErrFull) ||
		errors.Is(err, node.ErrNoRoom)
}

// restoreIn is Restore with the temporary directory that newDir creates.
func restoreIn(
	ctx context.Context, h *salvage.History, o node.ImportOptions,
	newDir func() (*tempdir.Dir, error),
) (l *node.Ledger, done func() error, err error) {
	c, err := newCopyIn(ctx, h, o, newDir)
	if err != nil {
		return nil, nil, err
	}
	o.Open.Context = ctx
	if l, err = node.OpenReader(c.Path, o.Open); err != nil {
		return nil, nil, errors.Join(err, c.Remove())
	}
	return l, func() error {
		defer c.Remove()
		return l.Close()
	}, nil
}

// Copy is a temporary directory into which a history was restored.
type Copy struct {
	Path string
	node.ImportInfo
	scratch *tempdir.Dir
}

// NewCopy restores a history to a temporary directory, which the caller must remove.
func NewCopy(ctx context.Context, h *salvage.History, o node.ImportOptions) (*Copy, error) {
	return newCopyIn(ctx, h, o, tempdir.New)
}

func newCopyIn(
	ctx context.Context, h *salvage.History, o node.ImportOptions,
	newDir func() (*tempdir.Dir, error),
) (*Copy, error) {
	o.Open.Context = ctx
	scratch, err := newDir()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errNoScratch, err)
	}
	c := &Copy{Path: filepath.Join(scratch.Path, "ledger"), scratch: scratch}
	err = h.Use(ctx, func(read relay.Reader) (err error) {
		c.ImportInfo, err = node.ImportFrom(ctx, c.Path, o, read)
		return err
	})
	if err != nil {
		return nil, errors.Join(err, c.Remove())
	}
	return c, nil
}

// Remove deletes the copy.
func (c *Copy) Remove() error { return c.scratch.Remove() }
