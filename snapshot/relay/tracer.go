package relay

import (
	"cmp"
	"fmt"

	"juno"
	"juno/snapshot"
)

// Tracer passes a history on to its Receiver, and notes how far the history has come. It verifies
// nothing.
type Tracer struct {
	snapshot.Receiver
	// Given, unless zero, is a position that the caller knows. The chain hashes of later entries
	// are computed from it, whatever came before.
	Given juno.Pos
	// Visit is called with each position, and with its entry unless the position is the origin or a
	// snapshot. If it is nil, no entry is hashed, and only the index of At counts.
	Visit func(at juno.Pos, e *juno.Entry)
	// Ended, unless nil, is called with the end of each epoch, also with those among the records.
	Ended func(juno.EpochChange)

	// At is the position that the history has reached, State the position of its snapshot, and
	// Proven the position in its newest commit certificate.
	At, State, Proven juno.Pos
	Proof             *juno.QuorumCertificate // of Proven; nil until one has come
	// Failed is the receiver's error from Manifest, ManifestEnd, Entries or Record. Such an error
	// says nothing about the source.
	Failed error
}

// Trace returns a Tracer that passes nothing on.
func Trace(visit func(juno.Pos, *juno.Entry)) *Tracer {
	return &Tracer{Receiver: Discard{}, Visit: visit}
}

// Reach sets At to a position, or to Given if that has the same index, and calls Visit.
func (t *Tracer) Reach(at juno.Pos, e *juno.Entry) {
	t.At = at
	if at.Index > 0 && at.Index == t.Given.Index {
		t.At = t.Given
	}
	if t.Visit != nil {
		t.Visit(t.At, e)
	}
}

func (t *Tracer) note(err error) error {
	t.Failed = err
	return err
}

// After implements snapshot.Receiver.
func (t *Tracer) After() juno.Pos { return cmp.Or(t.Given, t.Receiver.After()) }

// Genesis implements snapshot.Receiver.
func (t *Tracer) Genesis(g *juno.Genesis) error {
	t.Reach(juno.Pos{Hash: g.Origin()}, nil)
	return t.Receiver.Genesis(g)
}

// Epoch implements snapshot.Receiver.
func (t *Tracer) Epoch(e *juno.EpochChange) error {
	if t.Ended != nil {
		t.Ended(*e)
	}
	return t.Receiver.Epoch(e)
}

// Manifest implements snapshot.Receiver.
func (t *Tracer) Manifest(m *snapshot.Manifest) error {
	t.State = m.Pos
	t.Reach(m.Pos, nil)
	return t.note(t.Receiver.Manifest(m))
}

// ManifestEnd implements snapshot.Receiver.
func (t *Tracer) ManifestEnd() error { return t.note(t.Receiver.ManifestEnd()) }

// Entries implements snapshot.Receiver.
func (t *Tracer) Entries(all []juno.Entry) error {
	if t.Given.Index > 0 && all[0].Index == t.Given.Index+1 {
		t.At = t.Given
	}
	for i := range all {
		at := juno.Pos{Index: all[i].Index}
		if t.Visit != nil {
			at.Hash = all[i].ChainHash(t.At.Hash)
		}
		t.Reach(at, &all[i])
	}
	return t.note(t.Receiver.Entries(all))
}

// Record implements snapshot.Receiver. A proof that cannot be parsed is a snapshot.ErrCorrupt.
func (t *Tracer) Record(r juno.Record) error {
	if r.Kind == juno.RecordProof {
		c, err := juno.ParseProof(r.Bytes)
		if err != nil {
			return fmt.Errorf("%w: %w", snapshot.ErrCorrupt, err)
		}
		if c.Pos.Index >= t.Proven.Index {
			t.Proof, t.Proven = c, c.Pos
		}
	} else if e, err := juno.ParseEpochRecord(r.Bytes); err == nil && t.Ended != nil {
		t.Ended(e.Change())
	}
	return t.note(t.Receiver.Record(r))
}
