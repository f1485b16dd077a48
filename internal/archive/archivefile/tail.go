package archivefile

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/directory/lineage"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// tailRank is the rank of the marker that an archive gets before its tail. The marker is named like
// a promotion record, and has a version that release 0.9.0 does not know. That release ignores the
// tail, so it must refuse to restore or promote from such an archive.
var tailRank = rank{1 << 62, lineage.Writer{First: 1, Resumed: true}}

const tailMarkerText = "\x02this archive has a tail, which juno 0.9.0 cannot read\n"

// HasTail reports whether the archive had the marker of a tail when the timeline was chosen.
func (t *Timeline) HasTail() bool { return t.Has(tailRank.name(t.ledger, recordPrefix)) }

// MarkTail stores the marker of a tail, unless the archive had it when the timeline was chosen.
func (t *Timeline) MarkTail(ctx context.Context, at objects.Store) error {
	if t.HasTail() {
		return nil
	}
	return PutOnce(ctx, at, tailRank.name(t.ledger, recordPrefix), []byte(tailMarkerText))
}

// tail returns the tail that continues a timeline. ok is false if the timeline does not win.
func (t *Timeline) tail(ctx context.Context, at objects.Store) (_ tail.Tail, ok bool, _ error) {
	found := tail.In(unwrap(at), t.ledger)
	if t.end.Index > 0 || len(claims(t.ledger, t.shared)) == 0 {
		return found, t.end.Index == 0, nil
	}
	winner, err := Winner(ctx, at, t.ledger, t.Record)
	return found, err == nil && winner.Writer() == t.Writer(), err
}

// TailEnd returns the entry with which the timeline's tail claims to end, or 0 if it has none.
func (t *Timeline) TailEnd(ctx context.Context, at objects.Store) (juno.Index, error) {
	found, ok, err := t.tail(ctx, at)
	if !ok {
		return 0, err
	}
	last, err := found.Last(ctx)
	if err != nil {
		return 0, t.explainTail(err)
	}
	return last.End().Index, nil
}

// explainTail returns the error with which a reader reports an error of the tail, which may be nil.
func (t *Timeline) explainTail(err error) error {
	switch {
	case errors.Is(err, tail.ErrNone) && t.HasTail():
		return faultError{fmt.Errorf("the archive has lost the folder tail/%s, which may have had "+
			"newer entries; juno restore --partial restores the others", t.ledger)}
	case errors.Is(err, tail.ErrNone):
		return nil
	case errors.Is(err, tail.ErrInvalid):
		return faultError{err}
	case errors.Is(err, tail.ErrOverwritten):
		return faultError{fmt.Errorf("%w; juno restore --partial restores one of the two "+
			"histories. %s", err, tail.OverwrittenRemedy)}
	}
	return undeliveredError{err}
}

// ShowTail passes the entries of the timeline's tail after the given one to a receiver, with their
// certificates. It verifies no signature. Missing or invalid objects give a snapshot.ErrCorrupt.
func (t *Timeline) ShowTail(
	ctx context.Context, at objects.Store, after juno.Index, to snapshot.Receiver,
) error {
	found, ok, err := t.tail(ctx, at)
	if !ok {
		return err
	}
	next := &sequel{to: to, last: after}
	for o, err := range found.Entries(ctx, after) {
		if err != nil {
			return t.explainTail(err)
		}
		// The primary deletes objects once parts cover them, which the caller may not have listed.
		if o.Before.Index > next.last {
			err = t.bridge(ctx, at, o, next)
		}
		if err == nil && o.Kind == tail.KindEntries {
			err = next.object(o)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// bridge shows the parts that lead a sequel at least up to the beginning of an object.
func (t *Timeline) bridge(ctx context.Context, at objects.Store, to *tail.Object, s *sequel) error {
	goal := to.Before.Index
	l, err := ListAround(ctx, Pin(unwrap(at), t), t.ledger, s.last+1)
	for _, p := range l.Parts {
		if err == nil && s.last < goal && !p.State && p.From <= s.last+1 && p.To > s.last+1 {
			s.from = s.last
			err = p.Read(ctx, at, s, nil)
		}
	}
	if err == nil && s.last < goal && to.AfterCold != nil {
		err = t.explainTail(to.AfterCold)
	} else if err == nil && s.last < goal {
		err = faultError{fmt.Errorf("the archive has a gap: entries %d to %d are missing before "+
			"its tail; juno restore --partial restores the earlier ones", s.last+1, goal)}
	}
	return err
}

// sequel passes on the entries after last, and their records.
type sequel struct {
	relay.Discard
	to snapshot.Receiver
	// from is the value of last before the present part or object.
	from, last juno.Index
}

func (s *sequel) object(o *tail.Object) error {
	s.from = s.last
	records, err := tail.Records(&o.Entries[len(o.Entries)-1], o.Certificate)
	if err != nil {
		return faultError{err}
	}
	err = s.Entries(o.Entries)
	for i := 0; err == nil && i < len(records); i++ {
		err = s.Record(records[i])
	}
	return err
}

// Entries implements snapshot.Receiver.
func (s *sequel) Entries(all []juno.Entry) error {
	for len(all) > 0 && all[0].Index <= s.last {
		all = all[1:]
	}
	if len(all) == 0 {
		return nil
	}
	s.last = all[len(all)-1].Index
	return s.to.Entries(all)
}

// Record implements snapshot.Receiver.
func (s *sequel) Record(r juno.Record) error {
	if r.Index <= s.from {
		return nil
	}
	return s.to.Record(r)
}
