package views

import (
	"cmp"
	"fmt"

	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// A price is an exchange rate for a day, and an assertion is a client's statement of an account's
// balance on a day. Both are read from the state alone, so a ledger without its history has them.

// statedRows calls row for each element with a prefix and a name in a range, and returns the
// results that are not nil.
func statedRows[Row any](
	v *View, prefix string, names books.Keys,
	row func(key []byte, s journal.Signed) (*Row, error),
) sql.Cursor[Row] {
	w := v.walkKeys([]byte(prefix), names, v.at)
	return &cursor[Row]{ctx: v.ctx, end: w.Close, next: func() (*Row, error) {
		for v.ctx.Err() == nil {
			if more, err := w.advance(); !more {
				return nil, err
			}
			stated, err := journal.ParseSigned(w.Value)
			if err != nil {
				return nil, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", w.Key, err))
			}
			if made, err := row(w.Key, stated); made != nil || err != nil {
				return made, err
			}
		}
		return nil, v.ctx.Err()
	}}
}

// Prices returns the prices in order of currency, quote currency and date.
func (v *View) Prices() (sql.Cursor[books.Price], error) {
	return statedRows(v, journal.PricePrefix, books.Keys{},
		func(key []byte, s journal.Signed) (*books.Price, error) {
			p, err := journal.ParsePriceKey(key)
			p.Rate = s.Amount
			return &books.Price{Price: p, Actor: s.Signer, LogIndex: s.Index}, err
		}), nil
}

// Assertions returns the assertions that a scan asks for, in order of date, account and currency.
func (v *View) Assertions(scan books.AssertionScan) (sql.Cursor[books.Assertion], error) {
	return v.assertions(scan, scope.Scope{}), nil
}

// assertions returns the assertions about the accounts that shown covers. Their keys begin with the
// date.
func (v *View) assertions(scan books.AssertionScan, shown scope.Scope) sql.Cursor[books.Assertion] {
	const afterNames = "\xff" // no UTF-8 has this byte
	dates := books.Keys{From: scan.DateFrom, To: scan.DateTo + afterNames}
	return statedRows(v, journal.AssertionPrefix, dates,
		func(key []byte, s journal.Signed) (*books.Assertion, error) {
			of, err := journal.ParseAssertionKey(key)
			if err != nil || !shown.Covers(of.Account) ||
				!books.Only(scan.Account).Covers(of.Account) {
				return nil, err
			}
			return v.assertion(of, s)
		})
}

// assertion returns an assertion together with the actual balance on its day. It computes that as
// the state machine does: from the present balance and the state's daily sums of postings. Both
// amounts get the sign that reports show for the account's kind.
func (v *View) assertion(of journal.BalanceDay, s journal.Signed) (*books.Assertion, error) {
	a, _, errAccount := store.Parsed(v.l.store, state.AppendAccountKey(nil, of.Account), v.at,
		state.ParseAccount)
	present, _, errBalance := store.Parsed(v.l.store,
		state.AppendBalanceKey(nil, of.Account, of.Currency), v.at, state.ParseBalance)
	// The daily key without a date has the sum of the postings that are in no daily sum.
	key := journal.AppendDailyKey(nil,
		journal.BalanceDay{Account: of.Account, Currency: of.Currency})
	undated, _, errUndated := store.Parsed(v.l.store, key, v.at, journal.ParseUndated)
	terms := termsOf(&a)
	if err := cmp.Or(errAccount, errBalance, errUndated); err != nil {
		return nil, err
	}
	actual, err := undated.BalanceOn(of, present.Amount, v.l.store.StateAt(v.at).Scan, v.ctx.Err)
	return &books.Assertion{
		BalanceDay: of, Asserted: terms.Kind.Book(s.Amount), Actual: terms.Kind.Book(actual),
		Actor: s.Signer, LogIndex: s.Index,
	}, err
}

// Prices returns all prices, which every reader needs for its reports.
func (l *limitedView) Prices() (sql.Cursor[books.Price], error) {
	rows, err := l.v.Prices()
	return filtered(l, rows, err, func(p *books.Price) (books.Price, bool) {
		return books.Price{Price: p.Price, Actor: l.client(p.Actor), LogIndex: p.LogIndex}, true
	})
}

// Assertions returns the assertions about the accounts in the scope.
func (l *limitedView) Assertions(scan books.AssertionScan) (sql.Cursor[books.Assertion], error) {
	rows := l.v.assertions(scan, l.scope)
	return filtered(l, rows, nil, func(a *books.Assertion) (books.Assertion, bool) {
		return books.Assertion{
			BalanceDay: a.BalanceDay, Asserted: a.Asserted, Actual: a.Actual,
			Actor: l.client(a.Actor), LogIndex: a.LogIndex,
		}, true
	})
}
