package archive

import (
	"context"
	"errors"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/snapshot"
)

// Most readers list only the last names of an archive, and names sort by the first entry of a part.
// A part that reached from an old gap to the newest entry would sort among the old names, where
// those readers do not see it. So a gap gets parts of its own, which end where the next existing
// part begins. Release 0.9.0 did write such long parts, and exposeEnd makes up for them.

// repair fills the gaps after last, which is the end of the chain in the last listing, and makes
// sure that the archive's last name shows its end. It returns the new end of the chain.
func (o *Options) repair(ctx context.Context, last, certified juno.Index) (juno.Index, error) {
	filled, err := o.fillGaps(ctx, last, certified)
	if err != nil {
		return last, err
	}
	if filled {
		// The chain now has another end, which must be checked like the first one.
		at, err := o.archived(ctx)
		if err == nil {
			err = o.continues(at, certified)
		}
		if err != nil {
			return last, err
		}
		last = at.Index
	}
	if last > certified {
		return last, nil // another node has archived further, and looks after that end
	}
	return last, o.exposeEnd(ctx, last)
}

// fillGaps archives the entries between last and the listed parts that follow it, and between those
// parts. It reports whether it has written anything.
func (o *Options) fillGaps(ctx context.Context, last, certified juno.Index) (filled bool, _ error) {
	if last < o.Ledger.Dropped() {
		return false, nil // the log lacks the next entry
	}
	var later []Part
	for _, p := range o.listing.all {
		if p.From > last+1 && p.From <= certified+1 {
			later = append(later, p)
		}
	}
	best := ways(later)
	for _, p := range later {
		if p.From <= last+1 {
			continue
		}
		var run []Part
		for next, ok := best[p.From]; ok; next, ok = best[next.part.To] {
			run = append(run, next.part)
		}
		end, err := o.usableEnd(ctx, run)
		if err != nil {
			return filled, err
		} else if end == 0 {
			continue
		}
		// The new parts sort before the ones that a round normally lists.
		o.listing.from = 0
		if err := o.writeAll(ctx, last, p.From-1); err != nil {
			return filled, err
		}
		filled, last = true, end
	}
	return filled, nil
}

// usableEnd returns the last entry up to which a repair can rely on a run of parts that continue
// each other, or 0 if no new part can lead into the run. It reads the first part and the last
// usable one. The parts between them count by their names, as in any chain.
func (o *Options) usableEnd(ctx context.Context, run []Part) (juno.Index, error) {
	if ok, err := o.canEndAt(ctx, run[0].From-1); !ok {
		return 0, err
	}
	if ok, err := o.isUsable(ctx, &run[0]); !ok {
		return 0, err
	}
	for _, p := range slices.Backward(run) {
		if ok, err := o.isUsable(ctx, &p); ok || err != nil {
			return p.To - 1, err
		}
	}
	return 0, nil
}

// exposeEnd archives the entries up to last once more, if they are only in a part whose name sorts
// before the name of a part that ends earlier. For example, beside the parts 1-20 and 11-15 it
// writes 16-20.
func (o *Options) exposeEnd(ctx context.Context, last juno.Index) error {
	p := o.listing.lastNamed(last)
	if p == nil || p.To > last || p.To <= o.Ledger.Dropped() {
		return nil
	}
	if ok, err := o.canEndAt(ctx, last); !ok {
		return err
	}
	if ok, err := o.isUsable(ctx, p); !ok {
		return err
	}
	if err := o.writeAll(ctx, p.To-1, last); err != nil {
		return err
	}
	// The listing could only begin with the long part so far. It can now begin with the short one.
	o.listing.from = p.From
	return nil
}

// lastNamed returns the listed part whose name sorts last among the parts that begin no later than
// the given entry. It returns nil if there is none, or if that is a placeholder.
func (l *listing) lastNamed(last juno.Index) (found *Part) {
	for i := range l.all {
		p := &l.all[i]
		later := found == nil || p.From > found.From || p.From == found.From && p.To > found.To
		if p.From <= last && later {
			found = p
		}
	}
	if found == nil || found.Name == "" {
		return nil
	}
	return found
}

// canEndAt reports whether a new part can end with an entry, which needs its certificate. A node of
// a cluster may lack the certificate with which another node has ended a part.
func (o *Options) canEndAt(ctx context.Context, index juno.Index) (bool, error) {
	c, err := o.Ledger.Proof(ctx, index)
	return err == nil && c != nil && c.Pos.Index == index, err
}

// isUsable reports whether a part is neither damaged nor of another history. A cold part cannot be
// read, and counts by its name.
func (o *Options) isUsable(ctx context.Context, p *Part) (bool, error) {
	switch err := o.reader(ctx).check(p); {
	case archivefile.IsCold(err):
		return true, nil
	case errors.Is(err, snapshot.ErrCorrupt):
		return false, nil
	case err != nil:
		return false, err
	}
	differs, err := o.differs(ctx, p)
	return err == nil && !differs, err
}
