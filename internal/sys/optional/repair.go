package optional

import (
	"errors"

	"juno"
)

// ErrDamaged marks the error of a start that needs entries or records which the log cannot read.
var ErrDamaged = errors.New("the log is damaged")

// Gap is what a log has lost in one place: entries, or records of a kind about some entries. The
// zero Gap stands for damage that has lost neither.
type Gap struct {
	Kind        juno.RecordKind // 0 for entries
	First, Last juno.Index      // both included
	// Proof is a position at or after the last entry whose chain hash the log knows. The hash is
	// zero while that depends on the repair of a later gap.
	Proof juno.Pos
}

// HasEntries reports whether entries are lost.
func (g Gap) HasEntries() bool { return g.Kind == 0 && g.First != 0 }

// Patch is what one node has of the things that a log has lost.
type Patch struct {
	From juno.NodeID
	// Entries are not verified: the log proves them by its chain hashes.
	Entries []juno.Entry
	// Committed says that both nodes have committed these indices, so that only a faulty sender
	// has other entries there.
	Committed bool
	// Records are verified.
	Records []juno.Record
	// Known are positions of this log by its own records.
	Known []juno.Pos
}

// RepairableLog is a cluster.Log that survives damage. Any goroutine may call its methods.
type RepairableLog interface {
	// Gaps returns the damage that is known. It is cheap while there is none.
	Gaps() []Gap
	// Offer takes a patch. Entries can be read as soon as they are proven. It returns the senders
	// of Committed patches, this one or earlier ones, that are now known to be wrong.
	Offer(p Patch) (wrong []juno.NodeID, err error)
	// Repair durably rewrites the damaged files that lack no entry, and gives up their lost
	// records, but for those that were offered or are among keep.
	Repair(keep []juno.Record) error
}

// RepairPort is a consensus.Log whose host passes requests on to a RepairableLog, in their order.
// They return at once, and the host may drop them: the core repeats them.
type RepairPort interface {
	// Gaps is that of the RepairableLog.
	Gaps() []Gap
	// RequestOffer asks for its Offer.
	RequestOffer(p Patch)
	// RequestRepair asks for its Repair.
	RequestRepair(keep []juno.Record)
}
