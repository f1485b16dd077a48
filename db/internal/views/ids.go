package views

import (
	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
)

// RangeOfPayment returns the part of a range that can hold the payment with an id: one entry or
// none. An empty id does not narrow it.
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

// entryOfPayment returns the entry that an id names, 0 if none. The element that keeps an id from
// being used again is also its index.
func (v *View) entryOfPayment(id string) (juno.Index, error) {
	if index, isPosition := parseTransferID(id); isPosition {
		return index, nil
	}
	key := journal.AppendIDKey(nil, syntax.StatementID(id))
	use, _, err := store.Parsed(v.l.store, key, v.at, journal.ParseIDUse)
	return use.Index, err
}
