package consensus

import (
	"errors"

	"juno"
)

// ErrDamaged marks the error of a node that cannot start, or cannot take a step, because it needs
// entries or records that the log cannot read.
var ErrDamaged = errors.New("the log is damaged")

// Gap describes what a log has lost in one place: entries, or the records of one kind about some
// entries. The zero Gap stands for damage that has lost neither.
type Gap struct {
	Kind        juno.RecordKind // 0 for entries
	First, Last juno.Index      // both included
	// Proof is a position at or after the last entry whose chain hash the log knows. The hash is
	// zero while that depends on the repair of a later gap.
	Proof juno.Pos
}

// HasEntries reports whether entries are lost.
func (g Gap) HasEntries() bool { return g.Kind == 0 && g.First != 0 }

// Patch holds one node's copies of entries or records that a log has lost.
type Patch struct {
	From juno.NodeID
	// Entries are not verified: the log proves them by its chain hashes.
	Entries []juno.Entry
	// Committed marks the entries as committed, so that a sender of wrong ones is reported.
	Committed bool
	// Records have been verified by the caller.
	Records []juno.Record
	// Known has positions that the core knows to be in its log, such as the committed one. The log
	// can prove entries against them.
	Known []juno.Pos
}

// RepairPort is how the core has a damaged log repaired. The host passes the requests to its log,
// in order. The requests return at once, and the host may drop them, since the core repeats them.
type RepairPort interface {
	// Gaps returns the damage that is known. It is cheap while there is none.
	Gaps() []Gap
	// RequestOffer asks that the log take a patch.
	RequestOffer(p Patch)
	// RequestRepair asks that the log rewrite the damaged files that lack no entry. The log gives
	// up their lost records, except for the ones that were offered or are in keep.
	RequestRepair(keep []juno.Record)
}
