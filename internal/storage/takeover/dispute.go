package takeover

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"juno"
	"juno/internal/storage/lineage"
	"juno/objects"
	"juno/vfs"
)

// Dispute describes a proven fork from an archive, and returns nil if there is none. If the
// archive's entries are of a copy that no operator has resumed, it records the fork there. A
// restore after the loss of this directory would otherwise take test payments for real ones.
func (g *Guard) Dispute(ctx context.Context, address string) error {
	c := g.Compare(ctx, address)
	if c.Fork == 0 {
		return nil
	}
	fork := errors.New(c.Describe())
	w, taken := c.writers.Of(c.Fork)
	if !taken || c.fenced() || w.Resumed || slices.Contains(c.own, w) {
		return fork
	}
	if err := mark(ctx, address, w.DisputeName(g.Ledger)); !errors.Is(err, fs.ErrExist) {
		return errors.Join(fork, err)
	}
	return fork
}

func mark(ctx context.Context, address, name string) error {
	store, err := objects.Open(address, vfs.OS{})
	if err != nil {
		return err
	}
	file, err := store.CreateNew(ctx, name)
	if err != nil {
		return err
	}
	defer file.Abort()
	if _, err := fmt.Fprintln(file, name); err != nil {
		return err
	}
	return file.Commit()
}

// CheckUndisputed fails if an archive has the entries of a disputed writer that is not among those
// chosen. Only an operator knows which of the two histories is the real one.
func CheckUndisputed(
	ctx context.Context, address string, ledger juno.ClusterID, chosen lineage.Writers,
) error {
	l, err := list(ctx, address, ledger, 0)
	if err != nil {
		return nil // whoever reads the archive reports that
	}
	for _, w := range l.disputed {
		if !slices.Contains(chosen, w) {
			return fmt.Errorf("the ledger has forked at entry %d: the archive has the entries of "+
				"a copy that took over without juno resume, and another directory went on "+
				"differently. If the copy was a test, restore that directory or its backup, or "+
				"the archive with --to %d. To keep the copy's entries, add --writer %s",
				w.First, w.First-1, w)
		}
	}
	return nil
}
