package main

import (
	"context"
	"fmt"

	"juno/archive"
	"juno/datadir"
)

// readBack reads back what was archived. The regular archive lets the node drop those entries.
func (a *archiver) readBack(ctx context.Context, regular bool) error {
	o, dir := a.o, a.to.dir
	after, to, err := archive.Held(ctx, o)
	if err != nil {
		return err
	}
	if regular {
		if err := a.permit(datadir.Archived{After: after, To: to}); err != nil {
			return err
		}
	}
	last := max(after, to.Index)
	if certified, err := o.Ledger.Certified(ctx); err != nil || last >= certified {
		return err
	}
	return fmt.Errorf("%s does not give back the entries after %d, so %s keeps them: juno verify "+
		"%[1]s says more", o.To, last, dir.Path)
}

func (a *archiver) permit(held datadir.Archived) error {
	if held.To.Index > 0 { // a mistyped address that holds nothing must not become the regular one
		if err := a.to.save(); err != nil {
			return err
		}
	}
	dir := a.to.dir
	before, _ := dir.Archived() // a file that is damaged is written again
	if err := dir.SetArchived(held); err != nil {
		return err
	}
	if held.To != before.To {
		fmt.Fprintf(a.c.Out, "%s may drop entries up to %d, which were read back\n", dir.Path,
			held.To.Index)
	}
	return nil
}
