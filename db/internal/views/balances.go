package views

import (
	"bytes"
	"errors"
	"fmt"
	"sort"

	"juno/db/internal/books"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// Balances returns the balances that are not zero at the end of an accounting date, in byte order
// of account and currency. They are the stored balances after the last entry committed by that day,
// corrected by the entries that have another date than their commit day. For example, a payment
// that was committed on 3 February with the date 31 January is added to the balances of 31 January.
func (v *View) Balances(scan books.BalanceScan) (sql.Cursor[books.Balance], error) {
	if err := v.checkDated(scan.Date); err != nil {
		return nil, err
	}
	cut, err := v.committedBy(endOf(scan.Date))
	if err != nil {
		return nil, err
	}
	c := &datedBalances{v: v, held: v.buffer(), used: true}
	// For a few accounts, their own entries give the corrections faster than the index does.
	c.shifts, err = v.shiftsByAccount(&scan, cut)
	if errors.Is(err, errTooMany) {
		c.shifts, err = v.shifts(&scan, cut, shiftIndexBytesMax, &c.held)
	}
	if err != nil {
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

// datedBalances merges the stored balances with their corrections. Both are in order of account and
// currency.
type datedBalances struct {
	v      *View
	stored *keyWalk
	head   correction   // the balance that the walk stored stands on
	used   bool         // whether head has been returned or skipped
	shifts []correction // the corrections that are still to be merged
	kinds  *kindReader  // nil if the caller does not read kinds
	held   budget.Buffer
	row    books.Balance
	count  int // steps so far, for the checks for cancellation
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
		// Take the smaller of the next correction and the next stored balance, or their sum if they
		// belong to the same balance.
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
			// Take the kind from the directory of accounts in memory, or else from the store.
			var listed bool
			c.row.Kind, _, listed, err = c.v.ListedAccount(b.account)
			if !listed && err == nil {
				c.row.Kind, err = c.kinds.of(b.account)
			}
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
	b, err := state.ParseBalance(c.stored.Value)
	if err != nil {
		return c.v.l.store.Damaged(fmt.Errorf("balance %.80q: %w", c.stored.Key, err))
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
	if c.stored.Close(); c.kinds != nil {
		c.kinds.accounts.Close()
	}
	c.held.Release()
}

// EachKind calls use with the name and the kind of every account, in byte order of name.
func (v *View) EachKind(use func(string, journal.Kind)) error {
	if listed, err := v.eachListedKind(use); listed || err != nil {
		return err
	}
	return v.eachKind(books.Keys{}, use)
}

// eachKind is EachKind for a range of names, read from the store.
func (v *View) eachKind(names books.Keys, use func(string, journal.Kind)) error {
	r := kindReader{v: v, accounts: v.walkKeys([]byte{byte(state.KindAccount)}, names, v.at)}
	defer r.accounts.Close()
	for v.ctx.Err() == nil {
		if more, err := r.accounts.advance(); !more {
			return err
		}
		kind, err := r.of(string(r.accounts.rest()))
		if err != nil {
			return err
		}
		use(r.name, kind)
	}
	return v.ctx.Err()
}

// accountStepsMax is how many accounts a kindReader steps over before it seeks.
const accountStepsMax = 8

// kindReader reads the kinds of accounts by walking along all accounts. The names must be asked for
// in ascending order.
type kindReader struct {
	v        *View
	accounts *keyWalk
	name     string // the account that was read last
	kind     journal.Kind
}

// of returns the kind of an account, or 0 if the account is not stored.
func (r *kindReader) of(name string) (journal.Kind, error) {
	if name == r.name {
		return r.kind, nil
	}
	w := r.accounts
	for steps := 1; !w.over && string(w.rest()) < name; steps++ {
		// The first name may be anywhere, so it is sought at once.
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
	a, err := state.ParseAccount(w.Value)
	if err != nil {
		return 0, r.v.l.store.Damaged(fmt.Errorf("account %.80q: %w", name, err))
	}
	r.name, r.kind = name, termsOf(&a).Kind
	return r.kind, nil
}
