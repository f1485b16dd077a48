// Package relay has the complete interface of a receiver of a history, and the basic receivers.
//
// A receiver is shown a history by calls of its methods: the genesis, the ends of epochs, perhaps a
// snapshot, and then entries and records. [Discard] ignores them all, [Tracer] notes their
// positions, and [Peek] reads only the beginning. Read relay.go first.
//
// The genesis is the file with which a ledger begins. An epoch is a period with one membership. A
// snapshot consists of a manifest and the elements of the state, which are keys with values.
// Records accompany the entries: one is the commit certificate, in which voters have signed a
// position. A position (juno.Pos) is the index of an entry and its chain hash, which covers all
// entries up to it. The origin is the position before the first entry. A checkpoint certificate has
// the voters' signatures on the hash of the state after an entry.
//
// snapshot.Receiver is part of the released API, and cannot get new methods. A wrapper that embeds
// it therefore silently drops the checkpoints. Juno's own wrappers embed a [Receiver]. [Of] adapts
// a snapshot.Receiver once, where it enters.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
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

// Show calls the Reader with a snapshot.Receiver.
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
