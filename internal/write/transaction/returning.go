package transaction

import (
	"slices"

	"juno"
)

// This file decides what RETURNING shows of a buffered write. No write commits early for it.
//
// The columns status, error_code and replayed come from the trial, and COMMIT fails if they would
// be different then. The columns in commitColumns do not exist before the commit. They are NULL in
// RETURNING *, which drivers add unasked. A block refuses a statement that names one of them,
// because the application would take the NULL for a key. The exception is committed_at, which is no
// key, and which an ORM names for every model with a creation time. In an implicit block the rows
// wait for the commit instead; see awaited.go.

const (
	replayedColumn = "replayed"
	timeColumn     = "committed_at"
)

// commitColumns are the columns of RETURNING that only the commit supplies. A trial does not report
// the message or the value of a plain item.
var commitColumns = []string{
	"log_index", timeColumn, "request", "message", "value", "transfer_id", "op",
}

// returns reports whether RETURNING names one of the columns.
func returns(w *juno.Write, columns ...string) bool {
	return slices.ContainsFunc(w.Returning, func(r juno.Returned) bool {
		return slices.Contains(columns, r.Of)
	})
}

// returnsAll reports whether a statement has RETURNING *.
func returnsAll(w *juno.Write) bool {
	return !slices.ContainsFunc(juno.ReturnedColumns, func(c juno.ColumnInfo) bool {
		return !returns(w, c.Name)
	})
}

// isOutcome reports whether a column of RETURNING describes the outcome of a command. RETURNING *
// includes all such columns.
func isOutcome(column string) bool {
	return slices.ContainsFunc(juno.ReturnedColumns, func(c juno.ColumnInfo) bool {
		return c.Name == column
	})
}

// ReturnsOutcome reports whether RETURNING shows anything that a trial or the commit supplies.
func ReturnsOutcome(w *juno.Write) bool {
	return slices.ContainsFunc(w.Returning, func(r juno.Returned) bool {
		return isOutcome(r.Of) || slices.Contains(commitColumns, r.Of)
	})
}

// awaitsCommit reports whether the rows of RETURNING are held back until the commit.
func (st *Statement) awaitsCommit() bool {
	return st.Implicit && (st.ShowsOutcomes || returns(st.Write, commitColumns...))
}

// namedBeforeCommit returns a column that RETURNING asks for by name although only the commit
// supplies it, or "" if there is none. timeColumn does not count.
func namedBeforeCommit(st *Statement) string {
	all := returnsAll(st.Write)
	for _, r := range st.Returning {
		unknown := slices.Contains(commitColumns, r.Of) || st.Untried && r.Of == replayedColumn
		if unknown && r.Of != timeColumn && !(all && isOutcome(r.Of)) {
			return r.Of
		}
	}
	return ""
}

func notKnownBeforeCommit(column string) *Error {
	return fail("0A000", "RETURNING %s is not known before COMMIT", column).advise(
		"Return payment_id or reference, which is generated if the row has none. " +
			"After COMMIT, a query by that key shows the rest.")
}
