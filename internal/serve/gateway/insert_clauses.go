package gateway

import (
	"slices"

	"juno"
	"juno/internal/write/transaction"
)

// An INSERT over HTTP has one outcome, and returns no rows. This file keeps its clauses RETURNING
// and ON CONFLICT from being ignored.

// checkReturning refuses a RETURNING that asks for something that the outcome does not have.
func checkReturning(write *juno.Write) error {
	for _, c := range write.Returning {
		inOutcome := func(field juno.ColumnInfo) bool { return field.Name == c.Of }
		if !slices.ContainsFunc(juno.ReturnedColumns, inOutcome) {
			p := bad("RETURNING "+clip(c.Name)+" is not supported over HTTP: the response has an "+
				"outcome, and no rows", nothingWritten+" Remove RETURNING. To know a payment's "+
				"id, insert your own payment_id.")
			p.SQLState = "0A000"
			return p
		}
	}
	return nil
}

// skipConflict turns the refusal of an INSERT into a success if its ON CONFLICT covers it. The
// reason becomes a warning, because the earlier payment may have other content.
func (s *submission) skipConflict(a *outcome) {
	if s.skips && a.Status == statusRefused && transaction.IsConflict(a.Code, s.conflict) {
		a.Status = statusSkipped
		s.notes = append(s.notes, "the row was skipped: "+a.Message)
	}
}
