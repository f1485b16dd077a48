package salvage

import (
	"context"
	"time"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/recovery"
	"juno/snapshot"
)

// earlierWithin is the time limit for identifying each location in History.Earlier.
const earlierWithin = 10 * time.Second

// openEarlier returns all, extended by the readings that may have the entries before the snapshot
// with which all[0] begins. These are the locations in h.Earlier, and the predecessor's files in
// each archive that begins with a snapshot itself. A failure is only a warning.
func (h *History) openEarlier(ctx context.Context, all []*reading, after juno.Pos) []*reading {
	first, named := all[0], len(all)
	add := func(s *Source) error {
		r, err := s.open(ctx, after)
		if err == nil {
			all = append(all, r)
		}
		return err
	}
	for _, path := range h.Earlier {
		within, cancel := context.WithTimeout(ctx, earlierWithin)
		s, err := first.OpenRelated(within, path)
		cancel()
		if err == nil && s.Kind == Archive && s.Ledger == first.Ledger && first.dir != nil {
			// A promotion may have abandoned the entries that the directory has dropped.
			s.Store = archivefile.Through(s.Store, s.Ledger, first.dir.Start())
		}
		if err == nil {
			err = add(s)
		}
		if err != nil {
			first.warnf(notTaken, err)
		}
	}
	for i := 0; i < len(all); i++ { // a predecessor may need its own
		r := all[i]
		if r.Kind != Archive || r.start <= after.Index || r.Genesis(ctx) == nil {
			continue
		}
		_, err := archivefile.Origin(ctx, r.Store, r.genesis)
		if g := r.genesis.Predecessor(); g != nil && err == nil {
			s := *r.Source
			s.Ledger, s.genesis = g.ID(), g
			s.asPredecessorOf(r.genesis)
			err = add(&s)
		}
		if err != nil {
			first.warnf(notTaken, err)
		}
	}
	for _, r := range all[named:] {
		r.endAt(first.start, first.genesis)
	}
	return all
}

// notTaken is the format of the warning that the entries before a snapshot are left out.
const notTaken = "the earlier history was not taken from the archive or another source: %v"

// endAt makes a reading show only the entries up to last that belong to the history of g. g may be
// a successor of the reading's own ledger. Such a reading does not count when findEnds sets the
// entry that a splice must reach.
func (r *reading) endAt(last juno.Index, g *juno.Genesis) {
	if end := recovery.Ends(g, r.Ledger); end != nil {
		last = min(last, end.Change.Head.Index)
	}
	read := r.read
	r.cut = true
	r.read = func(ctx context.Context, want wanted, to snapshot.Receiver) error {
		early := func(lo, hi juno.Index) bool { return lo <= last && want(lo, min(hi, last)) }
		return read(ctx, early, &ending{to, last, g})
	}
}

// ending is the receiver of endAt. It drops everything after the entry last, and replaces the
// genesis.
type ending struct {
	snapshot.Receiver
	last    juno.Index
	genesis *juno.Genesis
}

func (e *ending) Genesis(*juno.Genesis) error { return e.Receiver.Genesis(e.genesis) }

func (e *ending) Epoch(end *juno.EpochChange) error { return e.Record(RecordOf(end)) }

// Manifest leaves out the snapshot of a predecessor, whose signature does not count in a
// successor. It also leaves out a snapshot after last. The elements are still passed on, but a
// splice ignores the elements of a state without a manifest.
func (e *ending) Manifest(m *snapshot.Manifest) error {
	if m.Pos.Index > e.last || m.Cluster != e.genesis.ID() {
		return nil
	}
	return e.Receiver.Manifest(m)
}

func (e *ending) Entries(all []juno.Entry) error {
	if all[0].Index > e.last {
		return nil
	}
	return e.Receiver.Entries(all[:min(juno.Index(len(all)), e.last+1-all[0].Index)])
}

func (e *ending) Record(r juno.Record) error {
	if r.Index > e.last {
		return nil
	}
	return e.Receiver.Record(r)
}

func (e *ending) Checkpoint(k *juno.CheckpointCertificate) {
	if k.Index <= e.last {
		e.Receiver.Checkpoint(k)
	}
}
