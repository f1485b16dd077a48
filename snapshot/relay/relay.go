// Package relay has the basic receivers of a history (snapshot.Receiver).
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
// This package is not for applications (docs/develop/GO.md#go-packages).
package relay

import (
	"juno"
	"juno/snapshot"
)

// Reader shows a history to a receiver.
type Reader func(to snapshot.Receiver) error

// Discard ignores everything. A receiver embeds it for the methods that it does not need.
type Discard struct{}

// Genesis implements snapshot.Receiver.
func (Discard) Genesis(*juno.Genesis) error { return nil }

// Epoch implements snapshot.Receiver.
func (Discard) Epoch(*juno.EpochChange) error { return nil }

// Manifest implements snapshot.Receiver.
func (Discard) Manifest(*snapshot.Manifest) error { return nil }

// Element implements snapshot.Receiver.
func (Discard) Element(snapshot.Element) error { return nil }

// ManifestEnd implements snapshot.Receiver.
func (Discard) ManifestEnd() error { return nil }

// Entries implements snapshot.Receiver.
func (Discard) Entries([]juno.Entry) error { return nil }

// Record implements snapshot.Receiver.
func (Discard) Record(juno.Record) error { return nil }

// End implements snapshot.Receiver.
func (Discard) End() error { return nil }

// Checkpoint implements snapshot.Receiver.
func (Discard) Checkpoint(*juno.CheckpointCertificate) {}

// After implements snapshot.Receiver.
func (Discard) After() juno.Pos { return juno.Pos{} }
