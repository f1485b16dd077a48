package transaction

import (
	"errors"
	"strings"

	"juno"
	"juno/internal/command/written"
	"juno/internal/query"
)

// Fill turns the result of a write's query into the commands of that write, and returns the notes
// of the result. It is the only way from a query's rows to commands, on every interface. It calls
// added after each row, and stops at its error.
//
// Fill refuses an invalid row, and a result with a note that is not harmless, with an *Error. After
// any error, no row may be submitted.
func Fill(w *juno.Write, rows juno.Rows, added func() error) ([]query.Note, error) {
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := w.Add(row); err != nil {
			state, hint := written.StateOf(err), "Nothing of the statement was written."
			if errors.Is(err, written.ErrNullKey) {
				hint = "Nothing was written: " + written.NullKeyHint + "."
			}
			return nil, fail(state, "row %d: column %v", len(w.Texts)+1, err).advise(hint)
		}
		if err := added(); err != nil {
			return nil, err
		}
	}
	if err := rows.Err(); err != nil {
		return nil, err
	}
	notes := query.Wrap(rows).Notes()
	return notes, checkNotes(w, notes)
}

// StateDoubtful is the SQLSTATE of a write that is refused because of a warning: data_exception.
const StateDoubtful = "22000"

// checkNotes refuses a write with a note that is not harmless, because a payment cannot be
// deleted. It also refuses one without rows, since the missing rows may be what the note is about.
func checkNotes(w *juno.Write, notes []query.Note) error {
	if w.AcceptsWarnings {
		return nil
	}
	return RefuseNotes("nothing was written", notes)
}

// RefuseNotes returns an *Error if some note is not harmless. outcome begins its message.
func RefuseNotes(outcome string, notes []query.Note) error {
	var doubts []string
	for _, n := range notes {
		if !n.Harmless {
			doubts = append(doubts, n.Text)
		}
	}
	if len(doubts) == 0 {
		return nil
	}
	// The error has all these notes, because the remedy accepts all of them.
	return fail(StateDoubtful, "%s, because of a warning: %s", outcome,
		strings.Join(doubts, "; and: ")).
		advise("Correct the statement. If it is right as it is, begin it with " +
			"SET STATEMENT warnings = 'accept' FOR")
}
