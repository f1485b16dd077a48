// Package executor lets an audit execute entries with a node's executor, which keeps the state on
// disk, instead of in memory.
//
// Package db imports package audit, so audit cannot import db, and the options of an audit are
// released and get no new fields. The executor is therefore passed inside a [State]. [Checkpoints]
// compares an execution with the state hashes that voters have signed.
//
// An audit verifies a ledger's history and executes its entries again. A state hash is the hash of
// the ledger's whole state after an entry. A checkpoint certificate has the signatures of voters on
// such a hash, and an epoch is a period with one set of voters. A position (juno.Pos) is the index
// of an entry and its chain hash, which covers all entries up to it.
//
// The package executes nothing itself, and reads no files.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
package executor

import (
	"context"

	"juno"
	"juno/db/state"
)

// Executor executes entries. A *db.Ledger is one.
type Executor interface {
	// ApplySome executes a prefix of the entries, and returns the results of that prefix. The
	// entries must include each atomic batch whole. An *EntryError means that an entry is at fault.
	// Any other error is a failure of the machine.
	ApplySome(entries []juno.Entry) ([]juno.Result, error)
	// StateHash returns the hash of the state after the newest entry.
	StateHash(ctx context.Context) (juno.Pos, juno.Hash, error)
}

// State is an audit.Options.State that brings its executor.
type State struct {
	// View is the state at the start. If there is an Executor, the view needs only the elements
	// that decide whether a command is admitted, unless balances are compared.
	state.View
	// Executor has that same state. If it is nil, the audit executes in memory.
	Executor Executor
	// Checkpoints, unless nil, receives the state hashes that it wants, by calls of its method
	// Reached.
	Checkpoints *Checkpoints
}

// EntryError is an entry that cannot be executed on the state before it, as opposed to a failure of
// the machine, such as a full disk.
type EntryError struct {
	Index juno.Index
	Err   error
}

// Error implements error.
func (e *EntryError) Error() string { return e.Err.Error() }

// Unwrap serves errors.Is.
func (e *EntryError) Unwrap() error { return e.Err }

// AtomicEnd returns the last entry of an atomic batch if e is its head, which is the entry before
// its commands. For any other entry it returns 0.
func AtomicEnd(e *juno.Entry) juno.Index {
	if e.Type != juno.EntryBatchHead {
		return 0
	}
	h, err := juno.ParseBatchHead(e.Payload) // the machine refuses a head that is none
	if err != nil || !h.Atomic {
		return 0
	}
	return e.Index + juno.Index(h.Count)
}

type elsewhereKey struct{}

// Elsewhere returns a context that tells db.Ledger.Audit not to execute the log for sql.VerifyAll,
// because its caller does so and compares the stored results. The audit takes its postings from
// those results.
func Elsewhere(ctx context.Context) context.Context {
	return context.WithValue(ctx, elsewhereKey{}, true)
}

// IsElsewhere reports whether a context is from Elsewhere.
func IsElsewhere(ctx context.Context) bool { return ctx.Value(elsewhereKey{}) != nil }

// Copy describes a ledger's directory whose history an audit continues, as when a standby is
// updated. The audit receives the directory's own entries after Start and up to Head, and then new
// ones.
type Copy struct {
	Start, Head juno.Pos
	// State is the state at StateAt, which lies between them. It is zero if nothing is executed.
	State   State
	StateAt juno.Pos
	// Verified is the last entry that needs no verification.
	Verified juno.Pos
	// HashAt returns the chain hash of an entry up to Head, and whether the directory has it.
	HashAt func(juno.Index) (hash juno.Hash, held bool)
}
