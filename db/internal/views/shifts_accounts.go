package views

import (
	"cmp"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/command/journal"
)

// entriesPerPosting is how many log entries can be summed from column blocks in the time of one
// lookup in the log.
const entriesPerPosting = 512

// shiftsByAccount computes the same corrections as shifts by reading the accounts' own log entries.
// That suits a few accounts whose whole histories are short and retained. For any other scan it
// returns errTooMany.
func (v *View) shiftsByAccount(scan *books.BalanceScan, cut juno.Index) ([]correction, error) {
	if scan.From == "" || scan.To == "" || v.l.FirstEntry() > 1 || v.fromLog {
		return nil, errTooMany
	}
	accounts, err := v.fewAccounts(scan.Keys)
	if err != nil {
		return nil, err
	}
	r := sql.Range{From: 1, To: v.at + 1}
	// The limit on the entries to look up grows with the log, as the cost of the other way does.
	found, err := v.byAccounts(accounts, r, min(int(v.at)/entriesPerPosting, 1024)+4*PointCost)
	if err != nil {
		return nil, err
	}
	entries := &spanScan{v: v, depth: depthOps, r: r, rest: found.normalize()}
	defer entries.close()
	var all []correction
	for {
		e, err := entries.next()
		if e == nil || err != nil {
			return all, err
		}
		if all, err = mergeCorrections(appendShiftsOf(all, e, scan, cut)); err != nil {
			return nil, err
		}
	}
}

// appendShiftsOf appends the corrections of one log entry. The stored balances are those right
// after the entry cut. A posting that they count is taken out if it is dated after the scan's date.
// A posting that they do not count is added if it is dated on or before that date.
func appendShiftsOf(
	all []correction, e *decoded, scan *books.BalanceScan, cut juno.Index,
) []correction {
	counted := e.Index <= cut
	for i := range e.moves {
		if counted != (cmp.Or(e.moves[i].Date, journal.DateOf(e.Time)) > scan.Date) {
			continue
		}
		for p := range e.moves[i].Postings() {
			amount := p.Change()
			if counted {
				amount = amount.Neg()
			}
			if scan.Covers(p.Account) {
				all = append(all, correction{balanceOf{p.Account, p.Currency}, amount})
			}
		}
	}
	return all
}

// fewAccounts returns the accounts of a range, or errTooMany.
func (v *View) fewAccounts(names books.Keys) (all []string, _ error) {
	w := v.walkKeys([]byte{byte(state.KindAccount)}, names, v.at)
	defer w.Close()
	for len(all) <= 2*PointCost {
		if more, err := w.advance(); !more {
			return all, err
		}
		all = append(all, string(w.rest()))
	}
	return nil, errTooMany
}
