package health

import (
	"fmt"

	"juno"
)

// Removed is the field Stalled of a node that knows that it is no member any more. The others do
// not talk to it, so its other faults are only consequences.
const Removed = "this node was removed from the cluster"

var (
	// ErrRemoved refuses what a removed node would need the others for. It is a juno.ErrNoQuorum.
	ErrRemoved error = removedError{}
	// ErrRemovedInDoubt ends a write that the node had handed on. The others may still commit it.
	ErrRemovedInDoubt = fmt.Errorf("%w: %s", juno.ErrUnknown, Removed)
)

type removedError struct{}

// Error implements error.
func (removedError) Error() string { return Removed + ": use another node" }

// Unwrap returns what the ports report as 503 and 57P03.
func (removedError) Unwrap() error { return juno.ErrNoQuorum }
