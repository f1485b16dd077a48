package db

import (
	"juno"
	"juno/db/sql"
	"juno/internal/journal"
	"juno/internal/syntax"
)

// rangeOfPayment returns the part of a range that can hold the payment with an id: one entry or
// none. An empty id does not narrow it.
func (v *view) rangeOfPayment(r sql.Range, id string) (sql.Range, error) {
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
func (v *view) entryOfPayment(id string) (juno.Index, error) {
	if index, isPosition := parseTransferID(id); isPosition {
		return index, nil
	}
	key := journal.AppendIDKey(nil, syntax.StatementID(id))
	use, _, err := parsed(v.l.store, key, v.at, journal.ParseIDUse)
	return use.Index, err
}
