package db

import (
	"bytes"
	"fmt"
	"sort"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/budget"
	"juno/internal/journal"
)

// Balances returns the balances that are not zero at the end of an accounting date, in byte order
// of account and currency. They are the stored balances after the last entry committed by that day,
// corrected by the entries that have another date than their commit day.
func (v *view) Balances(scan books.BalanceScan) (sql.Cursor[books.Balance], error) {
	if err := v.checkDated(scan.Date); err != nil {
		return nil, err
	}
	cut, err := v.committedBy(endOf(scan.Date))
	if err != nil {
		return nil, err
	}
	c := &datedBalances{v: v, held: v.buffer(), used: true}
	if c.shifts, err = v.shifts(&scan, cut, shiftIndexBytesMax, &c.held); err != nil {
		c.held.Release()
		return nil, err
	}
	c.stored = v.walkKeys([]byte{byte(state.KindBalance)}, scan.Keys, cut)
	if !scan.NoKind {
		accounts := v.walkKeys([]byte{byte(state.KindAccount)}, scan.Keys, v.at)
		c.kinds = &kindReader{v: v, accounts: accounts}
	}
	return c, nil
}

// datedBalances merges stored balances with their corrections.
type datedBalances struct {
	v      *view
	stored *keyWalk
	head   correction // the balance that stored stands on
	used   bool       // head has been returned or skipped
	shifts []correction
	kinds  *kindReader // nil: nobody reads them
	held   budget.Buffer
	row    books.Balance
	count  int
}

// Next implements sql.Cursor.
func (c *datedBalances) Next() (_ *books.Balance, err error) {
	for {
		if c.count++; c.count%entriesPerLook == 0 && c.v.ctx.Err() != nil {
			return nil, c.v.ctx.Err()
		}
		if c.used {
			if err := c.advance(); err != nil {
				return nil, err
			}
		}
		var b correction
		switch {
		case len(c.shifts) == 0 && c.stored.over:
			return nil, nil
		case c.stored.over || len(c.shifts) > 0 && c.shifts[0].compare(c.head.balanceOf) < 0:
			b, c.shifts = c.shifts[0], c.shifts[1:]
		default:
			if b, c.used = c.head, true; len(c.shifts) > 0 && c.shifts[0].balanceOf == b.balanceOf {
				b.amount, err = b.amount.Add(c.shifts[0].amount)
				c.shifts = c.shifts[1:]
			}
		}
		if err != nil {
			return nil, err
		}
		if b.amount.Sign() == 0 {
			continue
		}
		c.row = books.Balance{Account: b.account, Currency: b.currency, Stored: b.amount}
		if c.kinds != nil {
			c.row.Kind, err = c.kinds.of(b.account)
		}
		return &c.row, err
	}
}

// advance reads the next stored balance.
func (c *datedBalances) advance() error {
	c.used = false
	if more, err := c.stored.advance(); !more {
		return err
	}
	b, err := state.ParseBalance(c.stored.value)
	if err != nil {
		return damaged(c.v.l.store.dir, fmt.Errorf("balance %.80q: %w", c.stored.key, err))
	}
	account, currency, _ := bytes.Cut(c.stored.rest(), []byte{0})
	c.head.account, c.head.amount = string(account), b.Amount
	if c.head.currency != string(currency) {
		c.head.currency = string(currency)
	}
	return nil
}

// SkipTo leaves out the accounts before a name.
func (c *datedBalances) SkipTo(name string) {
	c.shifts = c.shifts[sort.Search(len(c.shifts), func(i int) bool {
		return c.shifts[i].account >= name
	}):]
	if c.head.account < name {
		c.stored.skipTo(name)
		c.used = true
	}
}

// Close implements sql.Cursor.
func (c *datedBalances) Close() {
	if c.stored.close(); c.kinds != nil {
		c.kinds.accounts.close()
	}
	c.held.Release()
}

// checkDated refuses a date whose balances depend on entries that are neither held nor indexed.
func (v *view) checkDated(date journal.Date) error {
	lost := v.l.base
	if first := v.l.FirstEntry(); blockStart(blockOf(v.at+1)) < first {
		lost = min(first-1, v.at) // the log lacks entries after the last indexed block
	}
	if v.l.base == 0 && lost > 0 {
		// The state at every index is held, so only entries that named a date are an obstacle.
		if latest, err := v.latestDate(lost); latest == 0 {
			return err
		}
	}
	return v.checkLost(lost, date)
}

// HoldsAfter returns an error unless every entry with a later date is held. The date 0 is before
// all others.
func (v *view) HoldsAfter(date journal.Date) error {
	return v.checkLost(min(v.l.FirstEntry()-1, v.at), date)
}

// checkLost refuses a date if one of the entries up to lost may have a later one: by its commit
// day, or by the latest date that any of them named.
func (v *view) checkLost(lost juno.Index, date journal.Date) error {
	if lost == 0 {
		return nil
	}
	latest, err := v.latestDate(lost)
	if err != nil {
		return err
	}
	t, err := v.l.times.at(lost)
	if latest = max(latest, journal.DateOf(t)); err != nil || latest <= date {
		return err
	}
	return &juno.QueryError{
		Message: fmt.Sprintf("the report needs entries 1 to %d, which are not held here", lost),
		Hint: fmt.Sprintf("reports from %s on need none of them; for earlier ones, ask a node "+
			"that has the whole history, or restore an export made with --whole", latest),
		Offset: -1,
	}
}

// latestDate returns the latest date that an entry up to an index named, 0 if none did.
func (v *view) latestDate(at juno.Index) (journal.Date, error) {
	latest, _, err := parsed(v.l.store, []byte(journal.LatestKey), at, journal.ParseBooks)
	return latest, err
}

// accountStepsMax is how many accounts a kindReader steps over before it seeks.
const accountStepsMax = 8

// kindReader reads the kinds of accounts that come in order, by walking along all accounts.
type kindReader struct {
	v        *view
	accounts *keyWalk
	name     string
	kind     journal.Kind
	terms    []byte // that kind is of: neighbours mostly have the same
}

func (r *kindReader) of(name string) (journal.Kind, error) {
	if name == r.name {
		return r.kind, nil
	}
	w := r.accounts
	for steps := 1; !w.over && string(w.rest()) < name; steps++ {
		if steps > accountStepsMax || r.name == "" {
			w.skipTo(name)
		}
		if _, err := w.advance(); err != nil {
			return 0, err
		}
	}
	if w.over || string(w.rest()) != name {
		return 0, nil // the transit account of a program is not stored
	}
	a, err := state.ParseAccount(w.value)
	if err != nil {
		return 0, damaged(r.v.l.store.dir, fmt.Errorf("account %.80q: %w", name, err))
	}
	if b := a.Terms(); !bytes.Equal(b, r.terms) {
		terms, err := r.v.termsOf(&a)
		if err != nil {
			return 0, err
		}
		r.kind, r.terms = terms.Kind, append(r.terms[:0], b...)
	}
	r.name = name
	return r.kind, nil
}
