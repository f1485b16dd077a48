package salvage

import (
	"context"

	"juno"
	"juno/internal/storage/relay"
	"juno/snapshot"
)

// Start returns the entry after which the log of a Shortened source begins.
func (s *Source) Start() juno.Index { return s.log.Start().Index }

// EndAt makes an archive show nothing after an entry, so that it has no say in where a splice ends.
func (s *Source) EndAt(last juno.Index) {
	read := s.read
	s.claims = min(s.claims, last)
	s.read = func(ctx context.Context, want Wanted, to snapshot.Receiver) error {
		early := func(lo, hi juno.Index) bool { return lo <= last && want(lo, min(hi, last)) }
		return read(ctx, early, &ending{to, last})
	}
}

// ending is a receiver that hands on nothing after an entry.
type ending struct {
	snapshot.Receiver
	last juno.Index
}

// Manifest implements snapshot.Receiver. A splice ignores the elements of a state without one.
func (e *ending) Manifest(m *snapshot.Manifest) error {
	if m.Pos.Index > e.last {
		return nil
	}
	return e.Receiver.Manifest(m)
}

// Entries implements snapshot.Receiver.
func (e *ending) Entries(all []juno.Entry) error {
	if all[0].Index > e.last {
		return nil
	}
	return e.Receiver.Entries(all[:min(juno.Index(len(all)), e.last+1-all[0].Index)])
}

// Record implements snapshot.Receiver.
func (e *ending) Record(r juno.Record) error {
	if r.Index > e.last {
		return nil
	}
	return e.Receiver.Record(r)
}

// Checkpoint implements relay.Receiver.
func (e *ending) Checkpoint(k *juno.CheckpointCertificate) {
	if k.Index <= e.last {
		relay.Of(e.Receiver).Checkpoint(k)
	}
}
