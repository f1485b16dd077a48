package consensus

import (
	"errors"

	"juno"
	"juno/cluster/loss"
)

// ErrDamaged marks the error of a node that cannot start, or cannot take a step, because it needs
// entries or records that the log cannot read.
var ErrDamaged = errors.New("the log is damaged")

// RepairPort is how the core has a damaged log repaired. The host passes the requests to its log,
// in order. The requests return at once, and the host may drop them, since the core repeats them.
type RepairPort interface {
	// Gaps returns the damage that is known. It is cheap while there is none.
	Gaps() []loss.Gap
	// RequestOffer asks that the log take a patch.
	RequestOffer(p loss.Patch)
	// RequestRepair asks that the log rewrite the damaged files that lack no entry. The log gives
	// up their lost records, except for the ones that were offered or are in keep.
	RequestRepair(keep []juno.Record)
}
