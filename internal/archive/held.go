package archive

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// heldFor is the period within which a part that was read back counts as intact; see isCurrent. It
// is then read again, because storage can lose or damage a file.
const heldFor = listedFor

// Held returns the range (after, to] of the ledger's log that the archive has too. The ledger can
// drop those entries without loss. Held reads them back and compares them with the ledger. Parts
// that have only entries before the log are not compared. to is zero if the range is empty. A
// caller that repeats the call should pass the same Options, so that a part is usually read only
// once a day. After an Update with the same options, to is at most that round's Goal.
//
// A part in a cold storage class counts if its entries were read back earlier. Otherwise, unless
// other parts have those entries, Held fails with the name of the part to restore. After an Update
// with the same options, it first tries to archive those entries again and to read that copy.
func Held(ctx context.Context, o *Options) (after juno.Index, to juno.Pos, err error) {
	if !o.archiver || o.goal == 0 {
		if o.goal, err = o.Ledger.Certified(ctx); err != nil {
			return 0, to, err
		}
	}
	h := &holding{Options: o, reader: o.reader(ctx), end: o.goal, confirmed: o.readBack()}
	if o.held == nil {
		o.held = map[string]time.Time{}
	}
	after = o.Ledger.Dropped()
	if o.tracker != nil {
		h.reader.survey, h.reader.dropped = h.survey, after
	}
	last, err := h.last()
	// The archive may begin with a snapshot inside the log, so that no part has the log's first
	// entries. The sign is that no entry of the log could be read back (last == after), although no
	// part was cold and Update has archived later entries. If the log has dropped entries, the
	// listing also shows a gap at entry 1.
	lacksStart := o.listing.gap == 1 || after == 0
	if err == nil && lacksStart && h.cold == nil && last == after && last < o.updated {
		last, err = h.fillBeforeSnapshot(ctx)
	}
	// A cold part has ended the chain early.
	if err == nil && last < h.end && h.cold != nil {
		if err = h.replaceCold(ctx, last); err == nil {
			last, err = h.last()
		}
	}
	if err != nil || last <= after {
		return after, to, err
	}
	if err := o.track(after, last); err != nil {
		return after, to, err
	}
	to, err = o.Ledger.Position(last)
	o.lastHeld = datadir.Archived{After: after, To: to}
	return after, to, err
}

// holding is one call of Held.
type holding struct {
	*Options
	reader *reader
	// end is Options.Goal. Later entries are not compared.
	end juno.Index

	// confirmed is the entry up to which an earlier call has compared the archive; see readBack.
	confirmed juno.Index
	// damagedPast says that a part without a snapshot, which begins before the log, has failed its
	// check.
	damagedPast bool
	// cold is the error of a cold part that has entries after confirmed, or nil.
	cold error
}

// last returns the last entry of the best chain whose parts pass check, but at most h.end.
func (h *holding) last() (juno.Index, error) {
	l := &h.listing
	// The listing must include the first entry that has not been read back yet.
	l.from = min(l.from, max(l.held, h.Ledger.Dropped())+1)
	// The argument true ends the chain before a damaged part, instead of failing.
	parts, _, err := h.reader.sound(true, func(all []Part, i int, alone bool) error {
		err := h.check(all, i, alone)
		if err != nil && !all[i].State && all[i].From <= h.Ledger.Dropped() {
			h.damagedPast = true
		}
		return err
	})
	if err != nil || len(parts) == 0 {
		return 0, err
	}
	l.held = min(l.end, h.end)
	return l.held, nil
}

// check returns an error unless all[i] has the same entries as the ledger's log, as far as both
// have them. It is a partCheck, so all is a chain.
func (h *holding) check(all []Part, i int, _ bool) error {
	p, dropped := &all[i], h.Ledger.Dropped()
	at, held := h.held[p.Name]
	if held && !isCurrent(at, heldFor) { // rule: held-again
		delete(h.held, p.Name)
		delete(h.read, p.Name) // if it is damaged by now, Update must get to know, too
		held = false
	}
	// There is nothing to compare if the part was compared recently, or if it has no entry that is
	// both in the log and certified.
	if held || p.To-1 <= dropped || p.From > h.end {
		return nil
	}
	before, err := h.Ledger.Position(max(p.From-1, dropped))
	if err != nil {
		return err
	}
	last := min(p.To-1, h.end)
	want, err := h.Ledger.Position(last)
	if err != nil {
		return err
	}
	// The part's entries are hashed from a position of the ledger. If they lead to another position
	// of the ledger, all entries in between are the same.
	got := before
	c := relay.Trace(func(at juno.Pos, e *juno.Entry) {
		if e != nil && at.Index == got.Index+1 && at.Index <= last {
			got = at
		}
	})
	// Given makes the tracer compute the hashes of the following entries from that position.
	c.Given = before
	switch err := h.reader.contents(p, c); {
	// The part cannot be read, but an earlier call has compared all of its entries.
	case archivefile.IsCold(err) && p.To-1 <= h.confirmed:
		h.held[p.Name] = time.Now()
		return nil
	case archivefile.IsCold(err):
		h.cold = err
		return corruptError{err} // so that other parts are tried in its place
	case err != nil:
		return err
	}
	if got != want || c.Proven.Index < last { // rule: held-same
		return fmt.Errorf("%w: %s: it has %v, proven up to entry %d; the ledger has %v",
			snapshot.ErrCorrupt, p.Name, got, c.Proven.Index, want)
	}
	h.read[p.Name] = c.Proven
	// A part that extends beyond the certified entries was compared only in part, so it is read
	// again.
	if last == p.To-1 {
		h.held[p.Name] = time.Now()
	}
	return nil
}
