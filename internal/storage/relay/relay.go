// Package relay has the complete interface of a receiver of a history, and the basic receivers.
//
// A receiver is shown a history by calls of its methods: the genesis, the ends of epochs, perhaps a
// snapshot, and then entries and records. [Discard] ignores them all, [Tracer] notes their
// positions, and [Peek] reads only the beginning. Read relay.go first.
//
// The released snapshot.Receiver cannot get new methods, so a wrapper that embeds it silently drops
// the checkpoints. Juno's own wrappers embed a [Receiver]. [Of] adapts a released receiver once,
// where it enters.
package relay

import (
	"juno"
	"juno/snapshot"
)

// Receiver is a snapshot.Receiver with the methods that were added after its release.
type Receiver interface {
	snapshot.Receiver
	// Checkpoint passes an unverified checkpoint certificate. It may come at any time before the
	// certificate's entry.
	Checkpoint(k *juno.CheckpointCertificate)
	// After returns the last entry that the receiver has already, or zero. A source may leave out
	// earlier entries, but shows its newest commit certificate in any case.
	After() juno.Pos
}

// Reader shows a history to a receiver.
type Reader func(to Receiver) error

// Show is the Reader for a released receiver.
func (read Reader) Show(to snapshot.Receiver) error { return read(Of(to)) }

// Of returns r as a Receiver, adding the methods that it lacks.
func Of(r snapshot.Receiver) Receiver {
	if complete, ok := r.(Receiver); ok {
		return complete
	}
	return adapter{r}
}

type adapter struct{ snapshot.Receiver }

func (adapter) After() juno.Pos { return juno.Pos{} }

func (a adapter) Checkpoint(k *juno.CheckpointCertificate) {
	if r, ok := a.Receiver.(interface {
		Checkpoint(*juno.CheckpointCertificate)
	}); ok {
		r.Checkpoint(k)
	}
}

// Discard ignores everything. A receiver embeds it for the methods that it does not need.
type Discard struct{}

// Genesis implements Receiver.
func (Discard) Genesis(*juno.Genesis) error { return nil }

// Epoch implements Receiver.
func (Discard) Epoch(*juno.EpochChange) error { return nil }

// Manifest implements Receiver.
func (Discard) Manifest(*snapshot.Manifest) error { return nil }

// Element implements Receiver.
func (Discard) Element(snapshot.Element) error { return nil }

// ManifestEnd implements Receiver.
func (Discard) ManifestEnd() error { return nil }

// Entries implements Receiver.
func (Discard) Entries([]juno.Entry) error { return nil }

// Record implements Receiver.
func (Discard) Record(juno.Record) error { return nil }

// End implements Receiver.
func (Discard) End() error { return nil }

// Checkpoint implements Receiver.
func (Discard) Checkpoint(*juno.CheckpointCertificate) {}

// After implements Receiver.
func (Discard) After() juno.Pos { return juno.Pos{} }
