package rpc

import "juno"

// This file keeps the names of release 0.1.0 (commit 5d3b088) working. See docs/UPGRADING.md.

// Deprecated: use [juno.Fact].
type Fact = juno.Fact

// Deprecated: use [juno.Outcome].
type Outcome = juno.Outcome

// Deprecated: use [juno.SnapshotInfo].
type Snapshot struct {
	Index     juno.Index
	StateHash juno.Hash
	Bytes     uint64
	Signers   int
}

var (
	// Deprecated: use [juno.ErrBusy].
	ErrBusy = newError(CodeBusy)
	// Deprecated: use [juno.ErrUnknown].
	ErrUnknown = newError(CodeUnknown)
	// Deprecated: use [juno.ErrRefused].
	ErrRefused = newError(CodeRefused)
	// Deprecated: use [juno.ErrReused].
	ErrReused = newError(CodeReused)
	// Deprecated: use [juno.ErrMissing].
	ErrMissing = newError(CodeMissing)
	// Deprecated: use [juno.ErrHalted].
	ErrHalted = newError(CodeHalted)
)
