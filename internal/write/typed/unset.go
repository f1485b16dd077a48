package typed

import (
	"juno"
	"juno/internal/command/journal"
)

// Go cannot tell a field that the caller has left out from a variable that was never set. So where
// the zero value would make a write do more, the Go clients apply the checks of this file, and a
// caller who wants that behavior asks for it by name. The gateway does not need them, because JSON
// tells a missing field from a null.

// RequireReference makes the write invalid if a retry could pay again, unless waived is set.
func (w Write) RequireReference(waived bool) Write {
	if w.err != nil || waived {
		return w
	}
	st := &w.command.Journal.Statements[0]
	if st.Entry.Reference != "" || st.Entry.ID != "" || !canPayTwice(st) {
		return w
	}
	var b builder
	b.fail(juno.CodeSyntax, "reference", "it is empty, so a retry would pay again: "+
		"set Reference or ID, or set NoReference if the write is never repeated")
	return Failed(b.err)
}

// canPayTwice reports whether the ledger can apply a statement again if it has no reference or id.
// The other amendments end the earlier entry, or have the same effect when they are repeated.
func canPayTwice(st *journal.Statement) bool {
	switch st.Verb {
	case journal.Post:
		return true
	case journal.Reverse:
		return st.Entry.HasPart()
	case journal.Capture:
		return st.Target.Keep || st.Entry.Force
	}
	return false
}

// RequireDeadline makes a write of PostPending invalid if it has no deadline, unless waived is set.
func (w Write) RequireDeadline(waived bool) Write {
	if w.err != nil || waived {
		return w
	}
	if w.command.Journal.Statements[0].Entry.Hold.Deadline != (journal.Deadline{}) {
		return w
	}
	var b builder
	b.fail(juno.CodeSyntax, "hold", "it has no deadline, so the money would stay reserved: "+
		"set Until or For, or set NoDeadline")
	return Failed(b.err)
}
