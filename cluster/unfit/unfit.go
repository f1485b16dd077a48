// Package unfit has the reasons for which a node refuses a request that another node may serve,
// such as its removal from the cluster or a state that is being rebuilt. Both consensus engines
// report them, and package internal/node/health decides which of them applies to a request.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
package unfit

import (
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/statecheck"
)

// GracePeriod is how long a node may fail its readiness check before it sends waiting clients to
// other nodes. It is longer than an election, and than the start of a node.
const GracePeriod = 10 * time.Second

// These values of juno.NodeReport.Stalled have a meaning for programs.
// Reports carry them between releases, so the texts must not change.
const (
	// Removed is reported by a node that knows that it is no member any more. The others do not
	// talk to it, so its other faults are only consequences.
	Removed = "this node was removed from the cluster"
	// KeyRefused is reported by a node whose keys are refused by more voters than may be faulty. A
	// node that was removed or replaced while it was stopped has no other way to learn of that.
	KeyRefused = "the other voters do not admit this node's key, as after a removal or replacement"
	// Rebuilding is reported by a node that rebuilds its state by replaying the log.
	Rebuilding = "the state is damaged, and is being rebuilt"
	// ArchiveDown is reported by a single node that commits through its archive, while an upload
	// fails or hangs.
	ArchiveDown = "the archive does not take new entries, so writes stop until it does"
	// MayBeReplaced is why the reads of such a node may be stale.
	MayBeReplaced = "cannot reach its archive, so a standby may have replaced it"
	// HaltedItself is reported by a node that accepts no commands because two different states
	// at one checkpoint each have enough voters to overrule a node
	// (docs/internals/SPECIFICATION.md, Y4). Its report also has Halted set.
	HaltedItself = "the node has halted itself, because the voters had different states at a " +
		"checkpoint; when juno status shows equal states, juno resume ends that"
)

// ErrUnfit is wrapped by the error of a request that this node did not execute, and that
// another node may serve. The HTTP port reports it as status 503 and the PostgreSQL port as
// SQLSTATE 57P03, on which libpq tries its next host if it is still connecting.
var ErrUnfit = errors.New("this node cannot serve the request")

// These errors refuse requests. Each is an ErrUnfit. All but ErrStopped also wrap the error of
// package juno by which Go programs and the client protocol recognize it.
var (
	// ErrRemoved refuses the requests, such as writes, for which a removed node would need the
	// other nodes.
	ErrRemoved = New(Removed+": use another node", juno.ErrNoQuorum)
	// ErrKeyRefused is the ErrRemoved of a node that reports KeyRefused.
	ErrKeyRefused = New(KeyRefused+": use another node", ErrRemoved)
	// ErrQuarantined refuses requests to a node that the other voters contradict; readRefusal has
	// the exception.
	ErrQuarantined = New(statecheck.ErrDiffers.Error()+"; use another node", juno.ErrBusy,
		statecheck.ErrDiffers)
	// ErrRebuilding refuses requests to a node that reports Rebuilding, except for the writes of a
	// ledger's only voter.
	ErrRebuilding = New("the state is being rebuilt", juno.ErrBusy)
	// ErrCopy refuses a write to a copy that has not taken over. The PostgreSQL port reports it as
	// SQLSTATE 25006, as a standby of PostgreSQL does.
	ErrCopy = New("this is a copy of the ledger, which accepts no writes until juno promote "+
		"makes it the primary", juno.ErrReadOnly)
	// ErrReplaced refuses a request to a replaced primary that has not become a standby yet.
	ErrReplaced = New("a standby has replaced this primary")
	// ErrAbandoned refuses evidence of entries that a takeover has replaced.
	ErrAbandoned = New("another copy has taken over, and this one signs nothing about the " +
		"entries that it has written since: ask the new primary")
	// ErrArchive refuses a write to a node that reports ArchiveDown.
	ErrArchive = New(ArchiveDown, juno.ErrBusy)
	// ErrStopped refuses requests to a node that has failed.
	ErrStopped = New("the node has stopped after a failure; its log has the reason")
	// ErrNotReady ends a client's wait for new entries at a server that has not been ready for
	// longer than GracePeriod.
	ErrNotReady = New(fmt.Sprintf("this server has not been ready for more than %s, and may "+
		"lack new entries: use another one", GracePeriod), juno.ErrNoQuorum)
)

// ErrRemovedOutcomeUnknown ends a write that the node had forwarded before its removal. The other
// nodes may still commit the write.
var ErrRemovedOutcomeUnknown = fmt.Errorf("%w: %s", juno.ErrUnknown, Removed)

// ErrUnconfirmed is wrapped by the error of a read that a node cannot vouch for, although it would
// answer a local read. Each front end adds how to ask for one.
var ErrUnconfirmed = errors.New("the node cannot confirm that it has every acknowledged write")

// Unconfirmed returns an ErrUnconfirmed with its cause. It is an ErrUnfit too.
func Unconfirmed(cause error) error {
	return New(ErrUnconfirmed.Error()+": "+cause.Error(), ErrUnconfirmed, cause)
}

// unfitError wraps errors without repeating their texts.
type unfitError struct {
	text  string
	kinds []error
}

// New returns an ErrUnfit with a text, which also wraps the errors kinds.
func New(text string, kinds ...error) error {
	return &unfitError{text, append(kinds, ErrUnfit)}
}

// Error implements error.
func (e *unfitError) Error() string { return e.text }

// Unwrap is for errors.Is.
func (e *unfitError) Unwrap() []error { return e.kinds }
