package vector

import (
	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// witnesses holds up to two rows whose amounts have different currencies. They are the evidence for
// a warning: a statement such as ORDER BY amount LIMIT 3 warns if it compares dollars with euros.
// The executor sees only the rows that a Top returns, which may all be in one currency. So Top
// returns these two rows too. The executor then warns, and its LIMIT drops them again.
type witnesses struct {
	// wanted is false if the statement has no such warning.
	wanted bool
	rows   []witness
}

type witness struct {
	position uint64
	currency uint32
}

// isWatched reports whether a sort key is the call that gives this warning, for the currency of its
// row. The first argument of that call is the amount.
func isWatched(e *tree.Expr) bool {
	return e.Op == tree.OpCall && e.Func.Name == types.WatchedAmount && len(e.Args) == 3 &&
		is(e.Args[2], columns.Currency)
}

// lacks reports whether a row in a currency would be a further witness.
func (w *witnesses) lacks(currency uint32) bool {
	return w.wanted && (len(w.rows) == 0 || len(w.rows) == 1 && w.rows[0].currency != currency)
}

// mayBeIn reports whether a block may have a further witness.
func (w *witnesses) mayBeIn(s *columns.Summary) bool {
	return w.wanted && len(w.rows) < 2 && (!s.OneCurrency || w.lacks(s.Currency))
}

func (w *witnesses) add(next witness) {
	if w.lacks(next.currency) {
		w.rows = append(w.rows, next)
	}
}

// search looks for witnesses in some rows of the chunk. An amount of zero goes with any currency,
// and is no witness.
func (w *witnesses) search(amount *ranking, rows []row) {
	for i := 0; w.wanted && i < len(rows) && len(w.rows) < 2; i++ {
		if code := amount.w.codes[columns.Currency][rows[i]]; w.lacks(code) {
			var d datum
			if amount.read(rows[i], &d); d.n != 0 || !types.IsZero(&d.value) {
				w.add(witness{amount.w.position + uint64(rows[i]), code})
			}
		}
	}
}

// positions returns the two rows, or nil if all amounts had one currency.
func (w *witnesses) positions() []uint64 {
	if len(w.rows) < 2 {
		return nil
	}
	return []uint64{w.rows[0].position, w.rows[1].position}
}
