package client

import (
	"slices"
	"strings"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/query"
)

// Rows must implement the optional interfaces through which package query reads these notes.
var _, _ = query.Partial(&Rows{}), query.Warned(&Rows{})

// Lacks returns the last entry that was not available to the query because the nodes' history
// begins after it, or 0. The lack of such entries can affect the values of some cells, hide earlier
// versions of modules, or limit a verification to the entries that are held. Any other query that
// needs them to find its rows is refused. The result is final when Next has returned false.
func (r *Rows) Lacks() juno.Index { return r.notes.Lacks }

// Warnings says why the answer may not mean what it seems to, such as that it ranks amounts of two
// currencies. It is complete when Next has returned false.
func (r *Rows) Warnings() []string { return query.Texts(r.notes.Warnings) }

// WarningNotes is for Juno's own front ends, which must know whether a warning is harmless.
func (r *Rows) WarningNotes() []query.Note { return r.notes.Warnings }

// note merges the notes of one node into r. If f+1 nodes have signed the rows, one of them is
// correct, so a faulty node can add a warning, but can neither suppress one nor make it harmless.
func (r *Rows) note(n *rpc.Notes) {
	if n == nil {
		return
	}
	r.notes.Lacks = max(r.notes.Lacks, n.Lacks)
	byText := func(w query.Note, text string) int { return strings.Compare(w.Text, text) }
	for _, w := range n.Warnings {
		w.Text = juno.Clean(w.Text)
		switch i, known := slices.BinarySearchFunc(r.notes.Warnings, w.Text, byText); {
		case !known:
			r.notes.Warnings = slices.Insert(r.notes.Warnings, i, w)
		case !w.Harmless:
			r.notes.Warnings[i] = w
		}
	}
}
