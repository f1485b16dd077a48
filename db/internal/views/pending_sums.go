package views

import (
	"bytes"
	"cmp"
	"strings"

	"juno"
	"juno/db/state"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	sqlquery "juno/internal/query"
)

// A trial can report what each command adds to the amounts of accounts. A later query of those
// amounts in the same transaction may send these sums in place of the commands, which are then not
// executed again.

// totals are the three amounts of an account in one currency: its balance, its pending debits and
// its pending credits. They are indexed by sqlquery.Total.
type totals [3]juno.Amount

// totalsOf reads the element of a balance or of pending sums, which may be missing.
func totalsOf(key, value []byte) (totals, error) {
	if value == nil {
		return totals{}, nil
	}
	if isHeld(key) {
		h, err := journal.ParseHeld(value)
		return totals{sqlquery.PendingDebits: h.Debits, sqlquery.PendingCredits: h.Credits}, err
	}
	b, err := state.ParseBalance(value)
	return totals{sqlquery.Balance: b.Amount}, err
}

// sums returns what the last command added to the amounts that the reader may see. It must be
// called after every command.
func (r *stepRun) sums() (all []sqlquery.Sum, _ error) {
	if r.totals == nil {
		r.totals = make(map[string]totals)
	}
	for _, w := range r.Writes() {
		name, held := bytes.CutPrefix(w.Key, []byte(journal.HeldPrefix))
		parts := []sqlquery.Total{sqlquery.PendingDebits, sqlquery.PendingCredits}
		if state.KindOf(w.Key) == state.KindBalance {
			name, parts = w.Key[1:], []sqlquery.Total{sqlquery.Balance}
		} else if !held {
			continue
		}
		var s sqlquery.Sum
		s.Account, s.Currency, _ = strings.Cut(string(name), "\x00")
		if !scope.From(r.ctx).Covers(s.Account) {
			continue
		}
		after, err := totalsOf(w.Key, w.After)
		before, seen := r.totals[string(w.Key)]
		if !seen && err == nil {
			before, err = totalsOf(w.Key, w.Before)
		}
		if err != nil {
			return nil, err
		}
		r.totals[string(w.Key)] = after
		for _, s.Of = range parts {
			if s.Amount, err = after[s.Of].Sub(before[s.Of]); err != nil {
				return nil, err
			}
			all = append(all, s)
		}
	}
	return all, nil
}

// addSums adds sums to the state after the last step. Their commands have passed a trial, and
// COMMIT checks them again, so no limit is checked.
func (p *pendingSource) addSums(v *View, r *stepRun, sums []sqlquery.Sum) error {
	if len(sums) == 0 {
		return nil
	}
	records := make(map[string]int) // the position of each element's newest record
	for i, record := range p.overlay.Records {
		records[string(record.Key)] = i
	}
	// The sums are written by the entry of the last step, which has no command.
	e, _ := p.log.entry(len(p.log.steps) - 1)
	values := make(map[string][]byte)
	for _, s := range sums {
		if !scope.From(v.ctx).Covers(s.Account) {
			continue
		}
		key, err := r.elementOf(&e, s, values)
		// Add the sum to the newest value of the element: from an earlier sum, else from a step,
		// else from the store.
		value := values[string(key)]
		if i, written := records[string(key)]; value == nil && written {
			value = p.overlay.Records[i].Value
		} else if value == nil && err == nil {
			value, _, err = v.l.store.Element(key, v.at)
		}
		if err == nil {
			values[string(key)], err = withSum(key, value, s)
		}
		if err = cmp.Or(err, v.ctx.Err()); err != nil {
			return err
		}
	}
	for key, value := range values { // order: the overlay is sorted later
		p.add(e.Index, []state.Write{{Key: []byte(key), After: value}})
	}
	return nil
}

// elementOf returns the key of the element that a sum changes, or a refusal if its account or its
// currency does not exist. In an open ledger a payment creates its accounts, which are added to
// values.
func (r *stepRun) elementOf(
	e *juno.Entry, s sqlquery.Sum, values map[string][]byte,
) ([]byte, error) {
	// Adding nothing to the balance makes the state machine check the account and the currency.
	result, err := r.Add(e, state.Change{Account: s.Account, Currency: s.Currency})
	if err != nil {
		return nil, err
	}
	if result.Status != juno.StatusOK {
		return nil, sqlquery.Refusal(result.Code, result.Message)
	}
	for _, w := range r.Writes() {
		if state.KindOf(w.Key) == state.KindAccount {
			values[string(w.Key)] = w.After
		}
	}
	key := state.AppendBalanceKey(nil, s.Account, s.Currency)
	if s.Of != sqlquery.Balance {
		key = journal.AppendPairKey(nil, journal.HeldPrefix, s.Account, s.Currency)
	}
	return key, reserve(&r.held, r.Bytes())
}

// errSums refuses sums that no longer fit the state: they overflow, or make a pending sum negative.
var errSums = sqlquery.Refusal(juno.CodeConflict, "another command has changed their amounts")

// withSum returns the value of an element after adding a sum to it. A balance's count of changes is
// not preserved.
func withSum(key, value []byte, s sqlquery.Sum) ([]byte, error) {
	t, err := totalsOf(key, value)
	if err != nil {
		return nil, err
	}
	t[s.Of], err = t[s.Of].Add(s.Amount)
	switch {
	case err != nil, s.Of != sqlquery.Balance && t[s.Of].Sign() < 0:
		return nil, errSums
	case s.Of == sqlquery.Balance:
		return state.AppendBalance(nil, state.Balance{Amount: t[s.Of], Changes: 1}), nil
	}
	held := journal.Held{Debits: t[sqlquery.PendingDebits], Credits: t[sqlquery.PendingCredits]}
	return journal.AppendHeld(nil, held), nil
}
