// Package loss describes what a damaged log has lost, and the copies that replace it. The consensus
// core and the log's port both need these types. They have a package of their own so that a program
// that only opens a client's directory does not contain the core.
//
// This package is not for applications.
package loss

import "juno"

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
