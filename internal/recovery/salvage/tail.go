package salvage

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/datadir"
	"juno/verify"
	"juno/wal"
)

// Tail describes the log of a single voter, which may lack its newest entries.
type Tail struct {
	Dir *datadir.Directory
	// Tip is where the log ends, and Epochs are its records of the ends of epochs.
	Tip    juno.Pos
	Epochs []juno.Record
	// Held is a position that the history is known to have; it may be zero, or before Tip,
	// or lack its hash.
	Held juno.Pos
	// Append is given verified entries and their records, with the proof of the last entry.
	Append func(*wal.Batch, *juno.QuorumCertificate) error
}

// Complete appends the certified entries that sources have after the tip. It appends nothing unless
// they lead to Held, and nothing if a source tells of later entries that none has: that is a *Gap.
func (t *Tail) Complete(ctx context.Context, sources []*Source) error {
	err := t.read(ctx, sources, false)
	if err == nil {
		return t.read(ctx, sources, true)
	}
	if _, gap := errors.AsType[*Gap](err); gap || t.Held.Index <= t.Tip.Index || len(sources) < 2 {
		return err
	}
	// Held tells which of several histories is the right one.
	for i := range sources {
		if alone := sources[i : i+1]; t.read(ctx, alone, false) == nil {
			alone[0].warnf("only this source is used: %v", err)
			return t.read(ctx, alone, true)
		}
	}
	return err
}

func (t *Tail) read(ctx context.Context, sources []*Source, write bool) error {
	members, err := t.Dir.Memberships(juno.ClusterID{})
	if err != nil {
		return err
	}
	a := &appender{Tail: t, members: members, write: write}
	for _, r := range t.Epochs {
		if err := a.extend(r); err != nil {
			return err
		}
	}
	a.batch.Tip = t.Tip
	s := newSplicer(a)
	s.genesis, s.begun, s.shown = t.Dir.Genesis, true, t.Tip
	switch gap, err := s.longest(ctx, sources); {
	case err != nil:
		return err
	case gap != nil:
		return gap
	case s.shown.Index < t.Held.Index:
		return &Gap{s.shown.Index + 1, t.Held.Index}
	}
	return nil
}

// appendBytes is how much is appended at a time, at least.
const appendBytes = 1 << 20

// appender verifies what a splicer hands on.
type appender struct {
	ignorer
	*Tail
	members *verify.Memberships
	write   bool
	batch   wal.Batch
	size    int
	proof   *juno.QuorumCertificate // the newest
}

// Entries implements snapshot.Receiver. The entries before these have their proof and records.
func (a *appender) Entries(all []juno.Entry) error {
	if a.size >= appendBytes {
		if err := a.End(); err != nil {
			return err
		}
	}
	for i := range all {
		e := &all[i]
		a.batch.Tip = juno.Pos{Index: e.Index, Hash: e.ChainHash(a.batch.Tip.Hash)}
		if e.Index == a.Held.Index && a.Held.Hash != (juno.Hash{}) && a.batch.Tip != a.Held {
			return errors.New("it has a different history than this directory had")
		}
		a.size += juno.EntryBytes(e)
	}
	a.batch.Entries = append(a.batch.Entries, all...)
	return nil
}

// Record implements snapshot.Receiver.
func (a *appender) Record(r juno.Record) (err error) {
	r.Bytes = slices.Clone(r.Bytes)
	a.batch.Records = append(a.batch.Records, r)
	if r.Kind == juno.RecordEpoch {
		if err = a.extend(r); err == nil && len(a.members.Newest().Config().Voters) > 1 {
			err = fmt.Errorf("the ledger has several voters after entry %d", r.Index)
		}
		return err
	}
	if a.proof, err = juno.ParseProof(r.Bytes); err == nil {
		_, err = a.members.Position(a.proof, nil)
	}
	return err
}

func (a *appender) extend(r juno.Record) error {
	e, err := juno.ParseEpochRecord(r.Bytes)
	if err != nil {
		return err
	}
	return a.members.ExtendAll([]juno.EpochChange{e.Change()})
}

// End implements snapshot.Receiver.
func (a *appender) End() (err error) {
	if a.write && len(a.batch.Entries) > 0 {
		err = a.Append(&a.batch, a.proof)
	}
	a.batch, a.size = wal.Batch{Tip: a.batch.Tip}, 0
	return err
}
