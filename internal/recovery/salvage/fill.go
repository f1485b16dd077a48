package salvage

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/snapshot/relay"
	"juno/verify"
	"juno/wal"
)

// Fill reads from the sources the entries, proofs and ends of epochs that the damaged log of a
// directory lacks, and offers them to that log (wal.Log.Offer). A source that is wrong or
// cannot be read is named in a warning, and the next is asked. Log.Damage then lists the
// entries that no source has supplied, and Log.Repair makes the repairs durable.
func Fill(ctx context.Context, dir *datadir.Directory, log *wal.Log, sources []*Source) error {
	f := &filler{log: log, sources: sources}
	all := openAll(ctx, sources, juno.Pos{})
	defer closeAll(all...)
	for _, s := range all {
		f.source, f.damage = s.Source, log.Damage()
		if len(f.damage) == 0 {
			return nil
		}
		err := s.read(ctx, f.wants, f)
		if failed := cmp.Or(ctx.Err(), f.failed); failed != nil {
			return failed
		}
		if err != nil {
			s.warnf("%v", err)
		}
	}
	return f.offerRecords(dir)
}

// filler is the receiver of Fill.
type filler struct {
	relay.Discard
	log     *wal.Log
	sources []*Source
	// source is the source that is being read, and damage is the log's damage before that read.
	source *Source
	damage []wal.Damage
	// records are candidates for the records that the log has lost. They are not verified yet.
	records []juno.Record
	// failed is an error of the log itself, which ends Fill.
	failed error
}

// wants reports whether the entries first to last include a damaged entry, or an entry whose
// proof may be lost. For a range that may have lost ends of epochs, only its last entry is
// wanted, because the ends of epochs come with any later entry.
func (f *filler) wants(first, last juno.Index) bool {
	return slices.ContainsFunc(f.damage, func(d wal.Damage) bool {
		return d.First <= last && first <= d.Last ||
			slices.ContainsFunc(d.History, func(g wal.HistoryGap) bool {
				return g.Kind == juno.RecordProof && g.First <= last && first <= g.Last ||
					g.Kind == juno.RecordEpoch && first <= g.Last && g.Last <= last
			})
	})
}

// Epoch implements snapshot.Receiver.
func (f *filler) Epoch(e *juno.EpochChange) error { return f.Record(RecordOf(e)) }

// RecordOf returns the end of an epoch as the log keeps it.
func RecordOf(e *juno.EpochChange) juno.Record {
	r := juno.EpochRecord{Payload: e.Entry.Payload, Certificate: e.Certificate}
	return r.Record()
}

// Entries implements snapshot.Receiver.
func (f *filler) Entries(all []juno.Entry) error {
	if !f.wants(all[0].Index, all[len(all)-1].Index) {
		return nil
	}
	wrong, err := f.log.Offer(wal.Patch{Source: f.source.Name, Entries: all})
	for _, s := range f.sources {
		if slices.Contains(wrong, s.Name) {
			s.warnf("it has other entries than the damaged log had; they are not used")
		}
	}
	// wal.ErrBatch is the source's fault, so the next source is asked. Any other error is the
	// log's.
	if !errors.Is(err, wal.ErrBatch) {
		f.failed = err
	}
	return err
}

// Record implements snapshot.Receiver.
func (f *filler) Record(r juno.Record) error {
	lost := func(g wal.HistoryGap) bool {
		return g.Kind == r.Kind && g.First <= r.Index && r.Index <= g.Last
	}
	for _, d := range f.damage {
		if slices.ContainsFunc(d.History, lost) {
			f.records = append(f.records, r)
			break
		}
	}
	return nil
}

// offerRecords offers the records that the members of their epoch have signed for this log.
func (f *filler) offerRecords(dir *datadir.Directory) error {
	if len(f.records) == 0 {
		return nil
	}
	members, err := dir.Memberships(juno.ClusterID{})
	logged, errLog := walport.Collect(f.log, 0, 0, juno.RecordEpoch)
	if err = cmp.Or(err, errLog); err != nil {
		return err
	}
	f.records = append(f.records, logged...)
	slices.SortStableFunc(f.records, func(a, b juno.Record) int {
		return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.Kind, b.Kind))
	})
	// good gets the first valid record for each index and kind.
	var good []juno.Record
	for _, r := range f.records {
		n := len(good) - 1
		if (n < 0 || good[n].Index != r.Index || good[n].Kind != r.Kind) && f.proves(members, r) {
			good = append(good, r)
		}
	}
	_, err = f.log.Offer(wal.Patch{Records: good})
	return err
}

// proves reports whether a record has a valid certificate for the entry that the log has at its
// index. The end of an epoch also extends members, so records must come in ascending order.
func (f *filler) proves(members *verify.Memberships, r juno.Record) bool {
	c, err := walport.CertificateOf(r)
	if err == nil && r.Kind == juno.RecordEpoch {
		e, _ := juno.ParseEpochRecord(r.Bytes)
		err = members.ExtendAll([]juno.EpochChange{e.Change()})
	}
	if err == nil {
		_, err = members.Position(c, spanOf(f.log))
	}
	return err == nil && c.Pos.Index == r.Index && Continues(f.log, c.Pos) == nil
}
