package views

import (
	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// RangeOfPayment narrows a range of log entries to the entry of the payment with the given id. The
// result is empty if that entry is not in the range. An empty id leaves the range unchanged.
func (v *View) RangeOfPayment(r sql.Range, id string) (sql.Range, error) {
	if id == "" {
		return r, nil
	}
	index, err := v.entryOfPayment(id)
	if index < r.From || index >= r.To {
		r.To = r.From
	} else {
		r.From, r.To = index, index+1
	}
	return r, err
}

// entryOfPayment returns the index of the log entry that a payment id names, or 0 if there is none.
// An id is either a position in the log, such as "4711.0", or was chosen by a client. For a chosen
// id, the state has a record that prevents its reuse, and that record has the index.
func (v *View) entryOfPayment(id string) (juno.Index, error) {
	if index, isPosition := parseTransferID(id); isPosition {
		return index, nil
	}
	key := journal.AppendIDKey(nil, syntax.StatementID(id))
	use, _, err := store.Parsed(v.l.store, key, v.at, journal.ParseIDUse)
	return use.Index, err
}
