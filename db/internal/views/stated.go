package views

import (
	"bytes"
	"cmp"
	"fmt"

	"juno"
	"juno/db/internal/books"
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
			return v.assertion(of, s, &scan)
		})
}

// assertion returns an assertion together with the actual balance on its day. Both amounts get the
// sign that reports show for the account's kind.
func (v *View) assertion(
	of journal.BalanceDay, s journal.Signed, scan *books.AssertionScan,
) (_ *books.Assertion, err error) {
	row := &books.Assertion{BalanceDay: of, Asserted: s.Amount, Actor: s.Signer, LogIndex: s.Index}
	if !scan.NoActual {
		row.Actual, err = v.balanceOn(of)
	}
	if scan.NoKind || err != nil {
		return row, err
	}
	a, err := parsedElement(v, state.AppendAccountKey(nil, of.Account), state.ParseAccount)
	kind := termsOf(&a).Kind
	row.Asserted, row.Actual = kind.Book(row.Asserted), kind.Book(row.Actual)
	return row, err
}

// balanceOn returns a stored balance at the end of a day. It computes that as the state machine
// does: from the present balance and the state's daily sums of postings.
func (v *View) balanceOn(of journal.BalanceDay) (juno.Amount, error) {
	present, errBalance := parsedElement(v, state.AppendBalanceKey(nil, of.Account, of.Currency),
		state.ParseBalance)
	// The daily key without a date has the sum of the postings that are in no daily sum. It is the
	// prefix of the other daily keys, so one walk reads them all.
	prefix := journal.AppendDailyKey(nil,
		journal.BalanceDay{Account: of.Account, Currency: of.Currency})
	w := v.l.store.NewWalk(prefix, v.at)
	defer w.Close()
	more, err := w.Seek(prefix)
	if err = cmp.Or(errBalance, err); err != nil {
		return juno.Amount{}, err
	}
	var undated journal.Undated
	if more && len(w.Key) == len(prefix) {
		if undated, err = journal.ParseUndated(w.Value); err != nil {
			return juno.Amount{}, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", prefix, err))
		}
	}
	later := func(_, from []byte, yield func(key, value []byte) bool) (err error) {
		if more && bytes.Compare(w.Key, from) < 0 {
			more, err = w.Seek(from)
		}
		for more && err == nil && yield(w.Key, w.Value) {
			more, err = w.Next()
		}
		return err
	}
	return undated.BalanceOn(of, present.Amount, later, v.ctx.Err)
}

// parsedElement is like store.Parsed at the view's index, but uses the cache where it may.
func parsedElement[T any](v *View, key []byte, parse func([]byte) (T, error)) (t T, _ error) {
	value, _, err := v.element(key, v.at)
	if value == nil || err != nil {
		return t, err
	}
	if t, err = parse(value); err != nil {
		err = v.l.store.Damaged(fmt.Errorf("element %.80q: %w", key, err))
	}
	return t, err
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
