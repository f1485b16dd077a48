package views

import (
	"bytes"
	"cmp"
	"fmt"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// Accounts returns the accounts in byte order of name and currency. An account that never held
// anything has one row, without a currency and with version 0. That row may be left out if the scan
// names a currency or sets NoEmpty, and rows of pending sums or bounds replace it (see heldRows).
func (v *View) Accounts(scan sql.AccountScan) (sql.Cursor[sql.AccountRow], error) {
	return v.accountsFor(scope.Scope{}, scan)
}

// accountsFor is Accounts for a reader with a scope. The caller leaves out the rows outside it.
func (v *View) accountsFor(
	reader scope.Scope, scan sql.AccountScan,
) (sql.Cursor[sql.AccountRow], error) {
	rows, err := v.storedAccounts(scan)
	if err != nil {
		return nil, err
	}
	if scan.Pending && v.l.features.bounds.Load() {
		rows = v.withSums(rows, &scan, journal.BelowPrefix)
	}
	if scan.Pending && v.l.features.held.Load() {
		rows = v.withSums(rows, &scan, journal.HeldPrefix)
	}
	return v.withStatusAbove(rows, &scan, reader)
}

// storedAccounts is Accounts without pending sums. It chooses the cheapest of four ways: it reads
// one balance, the balances of one account, only the balances of a range, or the accounts of a
// range together with their balances.
func (v *View) storedAccounts(scan sql.AccountScan) (sql.Cursor[sql.AccountRow], error) {
	if scan.Name != "" && scan.Currency != "" {
		rows, err := v.account(&scan)
		return rowsOf(v, rows, err)
	}
	if scan.Name != "" && scan.NameFrom == "" && scan.NameTo == "" {
		return v.balancesOf(scan)
	}
	// The accounts are needed for their details, and for the rows of the empty ones.
	if scan.NoDetails && scan.Name == "" && (scan.NoEmpty || scan.Currency != "") {
		return v.onlyBalances(scan), nil
	}
	j := v.joinAccounts(scan)
	return &cursor[sql.AccountRow]{ctx: v.ctx, next: j.next, end: j.close}, nil
}

// account returns the row of one account in one currency, or no row. A balance implies that its
// account exists, so with NoDetails only the balance is read.
func (v *View) account(scan *sql.AccountScan) ([]sql.AccountRow, error) {
	var a state.Account
	if !scan.NoDetails {
		var found bool
		var err error
		if a, found, err = v.accountOf(scan.Name); err != nil || !found {
			return nil, err
		}
	}
	c, err := v.balance(scan.Name, scan.Currency)
	if err != nil || c.Value == nil {
		return nil, err
	}
	row := sql.AccountRow{Name: scan.Name, Currency: scan.Currency}
	if err := v.fillFor(scan, &row, &a, c.Value, c.Index); err != nil {
		return nil, err
	}
	return []sql.AccountRow{row}, nil
}

// accountBalances is a cursor over the rows of one account. Its walk ends with the account's last
// balance, and does not look at the next account. With NoDetails, the account itself is read only
// if it has no balance.
type accountBalances struct {
	scan     sql.AccountScan
	balances balanceWalk
	account  state.Account
	row      sql.AccountRow
	// begun is set once there has been a row, and over once the walk has ended.
	begun, over bool
}

// balancesOf returns the rows of the account scan.Name, in all currencies.
func (v *View) balancesOf(scan sql.AccountScan) (_ sql.Cursor[sql.AccountRow], err error) {
	c := &accountBalances{scan: scan}
	if !scan.NoDetails {
		var found bool
		if c.account, found, err = v.accountOf(c.scan.Name); err != nil || !found {
			return rowsOf[sql.AccountRow](v, nil, err)
		}
	}
	c.balances = v.walkBalances(scan.Name)
	return c, nil
}

// Next implements sql.Cursor.
func (c *accountBalances) Next() (*sql.AccountRow, error) {
	if c.over {
		return nil, nil
	}
	v, b := c.balances.v, &c.balances
	more, err := b.next()
	c.over = !more
	// If the first call finds no balance, it goes on, to return the row of an empty account.
	if err = cmp.Or(err, v.ctx.Err()); err != nil || !more && c.begun {
		return nil, err
	}
	c.begun, c.row = true, sql.AccountRow{Name: c.scan.Name}
	if more {
		c.row.Currency = string(b.currency)
		return &c.row, v.fillFor(&c.scan, &c.row, &c.account, b.Value, b.Index)
	}
	if c.scan.NoDetails {
		var found bool
		if c.account, found, err = v.accountOf(c.scan.Name); err != nil || !found {
			return nil, err
		}
	}
	return &c.row, v.fill(&c.scan, &c.row, &c.account) // the account never held anything
}

// Close implements sql.Cursor.
func (c *accountBalances) Close() { c.balances.close() }

// fillFor fills in the fields that a scan wants for an account with a balance.
func (v *View) fillFor(
	scan *sql.AccountScan, row *sql.AccountRow, a *state.Account, value []byte, changed juno.Index,
) error {
	if scan.NoUpdated {
		changed = 0
	}
	if scan.NoDetails {
		row.Status = journal.StatusOpen.String()
		return v.fillBalance(row, value, changed)
	}
	if err := v.fill(scan, row, a); err != nil {
		return err
	}
	return v.fillBalance(row, value, changed)
}

// fill fills in the details that a scan wants for an account in the row's currency.
func (v *View) fill(scan *sql.AccountScan, row *sql.AccountRow, a *state.Account) error {
	shown := v.show(a)
	return v.fillDetails(row, &shown, v.at, omitted{scan.NoOwner, scan.NoFloor})
}

// fillBalance fills in what changes with every movement.
func (v *View) fillBalance(row *sql.AccountRow, value []byte, changed juno.Index) error {
	b, err := state.ParseBalance(value)
	if err != nil {
		return v.l.store.Damaged(fmt.Errorf("balance of %s: %w", row.Name, err))
	}
	row.Balance, row.Version = b.Amount, b.Changes
	if changed <= v.l.base {
		return nil // the change is older than the stored history, or the row need not show it
	}
	row.UpdatedIndex = changed
	row.UpdatedAt, err = v.l.times.At(changed)
	return err
}

// FirstAccount returns the name of the first account in a range, or "" if there is none.
func (v *View) FirstAccount(names books.Keys) (string, error) {
	w := v.walkKeys([]byte{byte(state.KindAccount)}, names, v.at)
	defer w.Close()
	if found, err := w.advance(); !found {
		return "", err
	}
	return string(w.rest()), nil
}

// AccountNames returns the names of the accounts in a range, in byte order.
func (v *View) AccountNames(names books.Keys) sql.Cursor[string] {
	w := v.walkKeys([]byte{byte(state.KindAccount)}, names, v.at)
	var name string
	return &cursor[string]{ctx: v.ctx, end: w.Close, next: func() (*string, error) {
		if more, err := w.advance(); !more {
			return nil, err
		}
		name = string(w.rest())
		return &name, nil
	}}
}

// onlyBalances returns the balances of a range of accounts, without reading the accounts.
func (v *View) onlyBalances(scan sql.AccountScan) sql.Cursor[sql.AccountRow] {
	names := books.Keys{From: scan.NameFrom, To: scan.NameTo}
	w := v.walkKeys([]byte{byte(state.KindBalance)}, names, v.at)
	var row sql.AccountRow
	return &cursor[sql.AccountRow]{ctx: v.ctx, end: w.Close, next: func() (*sql.AccountRow, error) {
		if more, err := w.advance(); !more {
			return nil, err
		}
		name, currency, _ := bytes.Cut(w.rest(), []byte{0})
		// Keep the previous row's currency if it is the same, which saves an allocation.
		row = sql.AccountRow{Name: string(name), Currency: row.Currency}
		if row.Currency != string(currency) {
			row.Currency = string(currency)
		}
		return &row, v.fillFor(&scan, &row, nil, w.Value, w.Changed)
	}}
}

// accountJoin walks accounts and their balances side by side: both are in order of the name.
type accountJoin struct {
	v        *View
	accounts *store.Walk
	balances *store.Walk
	prefix   []byte // the name at which the walks begin
	to       []byte // the exclusive upper bound of the names; nil for none
	scan     sql.AccountScan

	begun   bool
	account state.Account
	name    []byte // the name of the current account; nil at the end
	used    bool   // whether the current account has had a row
	more    bool   // whether balances stands on a balance
	row     sql.AccountRow
}

func (v *View) joinAccounts(scan sql.AccountScan) *accountJoin {
	j := &accountJoin{v: v, prefix: []byte(scan.NameFrom), scan: scan}
	if scan.NameTo != "" {
		j.to = []byte(scan.NameTo)
	}
	// A single name narrows the range to that name, which ends before the name and a zero byte.
	if scan.Name != "" && scan.Name >= scan.NameFrom {
		j.prefix = []byte(scan.Name)
		if next := append([]byte(scan.Name), 0); j.to == nil || bytes.Compare(next, j.to) < 0 {
			j.to = next
		}
	}
	j.accounts = v.l.store.NewWalk([]byte{byte(state.KindAccount)}, v.at)
	j.balances = v.l.store.NewWalk([]byte{byte(state.KindBalance)}, v.at)
	return j
}

func (j *accountJoin) close() {
	j.accounts.Close()
	j.balances.Close()
}

// begin seeks to the first name.
func (j *accountJoin) begin() error {
	j.begun = true
	found, err := j.accounts.Seek(append([]byte{byte(state.KindAccount)}, j.prefix...))
	if err != nil {
		return err
	}
	if err := j.take(found); err != nil {
		return err
	}
	j.more, err = j.balances.Seek(append([]byte{byte(state.KindBalance)}, j.prefix...))
	return err
}

// take parses the account that the walk stands on.
func (j *accountJoin) take(found bool) (err error) {
	j.name, j.used = nil, false
	if !found || j.to != nil && bytes.Compare(j.accounts.Key[1:], j.to) >= 0 {
		return nil
	}
	j.name = j.accounts.Key[1:]
	if j.scan.NoDetails {
		return nil
	}
	if j.account, err = state.ParseAccount(j.accounts.Value); err != nil {
		return j.v.l.store.Damaged(fmt.Errorf("account %.80q: %w", j.name, err))
	}
	return nil
}

// next returns the next row.
func (j *accountJoin) next() (*sql.AccountRow, error) {
	if !j.begun {
		if err := j.begin(); err != nil {
			return nil, err
		}
	}
	for j.name != nil {
		if j.more {
			name, currency, _ := bytes.Cut(j.balances.Key[1:], []byte{0})
			switch bytes.Compare(name, j.name) {
			// Every balance belongs to an account, so the walk of balances cannot be behind.
			case -1:
				return nil, j.v.l.store.Damaged(
					fmt.Errorf("balance %.80q without an account", j.balances.Key))
			case 0:
				return j.balance(string(currency))
			}
		}
		if !j.used {
			return j.empty()
		}
		found, err := j.accounts.Next()
		if err != nil {
			return nil, err
		}
		if err := j.take(found); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// balance returns the row of the balance that the walk stands on, and moves on.
func (j *accountJoin) balance(currency string) (_ *sql.AccountRow, err error) {
	j.row = sql.AccountRow{Name: string(j.name), Currency: currency}
	b := j.balances
	if err := j.v.fillFor(&j.scan, &j.row, &j.account, b.Value, b.Changed); err != nil {
		return nil, err
	}
	j.used = true
	j.more, err = j.balances.Next()
	return &j.row, err
}

// empty returns the row of an account that never held anything.
func (j *accountJoin) empty() (*sql.AccountRow, error) {
	j.used = true
	j.row = sql.AccountRow{Name: string(j.name)}
	if j.scan.NoDetails {
		return &j.row, nil
	}
	return &j.row, j.v.fill(&j.scan, &j.row, &j.account)
}

// Currencies returns the currencies in byte order of name.
func (v *View) Currencies() (sql.Cursor[sql.CurrencyRow], error) {
	var rows []sql.CurrencyRow
	prefix := []byte{byte(state.KindCurrency)}
	var failed error
	err := v.l.store.Scan(prefix, v.at, func(key, value []byte, _ juno.Index) bool {
		c, err := state.ParseCurrency(value)
		if err != nil {
			failed = v.l.store.Damaged(fmt.Errorf("currency %.80q: %w", key, err))
			return false
		}
		rows = append(rows, sql.CurrencyRow{
			Name: string(key[1:]), Scale: c.Scale,
			Issuer: state.IssuanceAccount, CreatedIndex: c.Created,
			IssuerGuard: c.IssueGuard().String(),
		})
		return true
	})
	for i := range rows {
		r := &rows[i]
		key := state.AppendBalanceKey(nil, state.IssuanceAccount, r.Name)
		b, _, errB := store.Parsed(v.l.store, key, v.at, state.ParseBalance)
		if err == nil {
			err = errB
		}
		// The issuance account pays out all money, so its balance is minus the supply.
		r.Supply = b.Amount.Neg()
	}
	if failed != nil {
		err = failed
	}
	return rowsOf(v, rows, err)
}
