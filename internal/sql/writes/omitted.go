package writes

import (
	"slices"

	"juno/internal/command/journal"
	"juno/internal/sql/parse"
)

// stateNullValue is the SQLSTATE null_value_not_allowed.
const stateNullValue = "22004"

// checkOmitted refuses a NULL in a CALL if the command would do more without that clause. Such a
// NULL most likely comes from an unset variable.
func checkOmitted(c *journal.Command, omitted []journal.Omitted) {
	for _, o := range omitted {
		switch {
		case (o.Clause == "ref" || o.Clause == "id") && paysAgain(c):
			parse.Fail(stateNullValue, o.Offset,
				"give a value, or leave the clause out for a write that a retry executes again",
				"%s is NULL, so a retry would pay again", o.Clause)
		case o.Clause == "until" && o.Statement >= 0 && neverExpires(&c.Statements[o.Statement]):
			parse.Fail(stateNullValue, o.Offset,
				"give a value, or leave the clause out to reserve the money without a deadline",
				"until is NULL, so the pending entry would never expire")
		}
	}
}

// paysAgain reports whether a command can pay each time it is sent. One reference or id protects a
// whole group, because its statements apply atomically.
func paysAgain(c *journal.Command) bool {
	named := func(st journal.Statement) bool {
		return st.Entry.Reference != "" || st.Entry.ID != ""
	}
	return c.Reference == "" && !slices.ContainsFunc(c.Statements, named) &&
		slices.ContainsFunc(c.Statements, isRepeatable)
}

// isRepeatable reports whether a statement may pay, and can apply twice. The ledger refuses a
// second reversal of a whole entry, and a second capture of an entry that the first has settled.
func isRepeatable(st journal.Statement) bool {
	switch st.Verb {
	case journal.Post, journal.Do:
		return true
	case journal.Reverse:
		return st.Entry.HasPart()
	case journal.Capture:
		return st.Target.Keep || st.Entry.Force
	}
	return false
}

// neverExpires reports whether a statement makes a pending entry without a deadline.
func neverExpires(st *journal.Statement) bool {
	return st.Entry.Hold != nil && st.Entry.Hold.Deadline == journal.Deadline{}
}
