package sql

import (
	"fmt"
	"time"

	"juno"
	"juno/db/internal/books"
)

// This file has the two reports that go by log index and commit time: trial_balance and statement.
// The reports by accounting date are listed in tables_books.go.

// trialBalanceTable lists balances in the two columns of a trial balance: a negative balance as a
// debit, and any other as a credit.
func trialBalanceTable() *tableInfo {
	type row = AccountRow
	return table(tableInfo{
		name: "trial_balance", doc: "balances as debits and credits; their sums are equal",
		key: accountKeyColumn + ", as_of", order: []string{"account", "currency"},
		pagesByKey: true,
		unique:     [][]string{{"account", "currency"}},
		access:     accessFiltered,
	}, []field[row]{
		f("currency", kindText, pushCurrency, "what the balance is in",
			func(o *result, r *row) { o.text(r.Currency) }),
		f("account", kindText, pushName, "name of the account",
			func(o *result, r *row) { o.text(r.Name) }),
		f("debit", kindExact, pushNone, "the balance without its sign if it is below zero",
			func(o *result, r *row) {
				if r.Balance.Sign() < 0 {
					o.amount(r.Balance.Neg())
				} else {
					o.null()
				}
			}),
		f("credit", kindExact, pushNone, "the balance if it is not below zero",
			func(o *result, r *row) {
				if r.Balance.Sign() < 0 {
					o.null()
				} else {
					o.amount(r.Balance)
				}
			}),
		hidden(f(accountKeyColumn, kindText, pushNone, "name and currency",
			func(o *result, r *row) { o.string(r.Name + "/" + r.Currency) })),
	}, func(v View, s *scan) (Cursor[row], error) {
		accounts, err := accountsByPrefix(v, s, onlyBalances(AccountScan{
			Name: s.name, Currency: s.currency,
			NameFrom: s.nameFrom, NameTo: s.nameTo, RowsHint: s.RowsHint, NoEmpty: true,
		}))
		return &funded{accounts}, err
	})
}

// funded leaves out accounts that never held anything.
type funded struct{ Cursor[AccountRow] }

// Next implements Cursor.
func (c *funded) Next() (*AccountRow, error) {
	for {
		row, err := c.Cursor.Next()
		if row == nil || err != nil || row.Currency != "" {
			return row, err
		}
	}
}

// The values of the column kind of a statement, besides the kinds of transfers.
const (
	statementOpening = "opening"
	statementClosing = "closing"
)

// statementRow is one line of an account statement.
type statementRow struct {
	index         juno.Index
	time          juno.Millis
	kind          string
	counterparty  string
	currency      string
	debit, credit *juno.Amount
	balance       juno.Amount
	transfer      *TransferRow // nil for a balance
}

func statementTable() *tableInfo {
	type row = statementRow
	optional := func(o *result, a *juno.Amount) {
		if a == nil {
			o.null()
		} else {
			o.amount(*a)
		}
	}
	ofTransfer := func(get func(*TransferRow) string) func(*result, *row) {
		return func(o *result, r *row) {
			if r.transfer == nil {
				o.null()
			} else {
				o.text(get(r.transfer))
			}
		}
	}
	return functionTable(tableInfo{
		name: "statement", usage: "statement(account [, from [, to]])", args: [2]int{1, 3},
		doc:    "an account from its opening to its closing balance; from and to: index or time",
		takes:  []kind{kindText, kindMoment, kindMoment},
		access: accessFiltered,
	}, []field[row]{
		f("committed_at", kindInstant, pushNone, "commit time of the entry",
			func(o *result, r *row) { o.time(r.time) }),
		f("counterparty", kindText, pushNone, "the other account",
			func(o *result, r *row) { o.text(r.counterparty) }),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.currency) }),
		f("debit", kindExact, pushNone, "what left the account",
			func(o *result, r *row) { optional(o, r.debit) }),
		f("credit", kindExact, pushNone, "what reached it",
			func(o *result, r *row) { optional(o, r.credit) }),
		f("balance", kindExact, pushNone, "balance after it",
			func(o *result, r *row) { o.amount(r.balance) }),
		f("kind", kindText, pushNone, "opening, closing, or what sort of movement it is",
			func(o *result, r *row) { o.string(r.kind) }),
		f("memo", kindText, pushNone, "the client's remark",
			ofTransfer(func(t *TransferRow) string { return t.Memo })),
		f("log_index", kindIndex, pushNone, "entry of the movement, or the last before a balance",
			func(o *result, r *row) { o.index(r.index) }),
		f("reference", kindText, pushNone, "the client's own reference",
			ofTransfer(func(t *TransferRow) string { return t.Reference })),
		f("transfer_id", kindText, pushNone, "name of the transfer",
			ofTransfer((*TransferRow).TransferID)),
	}, openStatement)
}

// accountStatement is the cursor of the function statement. It begins with the stored balances
// before the range, adds the account's movements, and ends with the stored balances after the
// range. The sums must agree with those.
type accountStatement struct {
	run      *run
	account  string
	between  Range // the log entries that it covers
	opening  []statementRow
	closing  []statementRow
	balances map[string]juno.Amount // by currency, after the rows so far
	view     *openView
	moves    Cursor[TransferRow]
	row      statementRow
	taken    int64 // bytes taken from the statement's budget
}

// statementRowBytes is about what a balance in memory takes.
const statementRowBytes = 512

func openStatement(r *run, s *scan) (Cursor[statementRow], error) {
	if !s.arguments[0].given {
		return nil, refuse("", "statement wants the name of an account, not NULL")
	}
	if err := r.checkLastDay(s.arguments[1], s.arguments[2]); err != nil {
		return nil, err
	}
	from, to, err := r.entryRange(s.arguments[1], s.arguments[2])
	if err != nil {
		return nil, err
	}
	c := &accountStatement{
		run: r, account: s.arguments[0].text, balances: map[string]juno.Amount{},
		between: Range{From: from, To: to},
	}
	if err := c.begin(); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// checkLastDay guards against taking the end of a statement for its last day, as it is in
// account_statement. It refuses a range of no days, and warns of one that ends just before the last
// day of a month, unless that is the statement of a single day.
func (r *run) checkLastDay(from, to argument) error {
	end := juno.Millis(to.value).Time().In(r.env.Zone)
	if !to.time || end.Add(-time.Millisecond).Day() == end.Day() {
		return nil // The end is no midnight, and so was not given as a day.
	}
	next := end.AddDate(0, 0, 1)
	day, hint := end.Format(time.DateOnly), fmt.Sprintf("to include that day, end with '%s', or "+
		"use account_statement, which goes by accounting date", next.Format(time.DateOnly))
	switch {
	case from.time && from.value >= to.value:
		return refuse(hint, "the range of statement is empty, because it ends before %s", day)
	case next.Day() == 1 && (!from.time || from.value < end.AddDate(0, 0, -1).UnixMilli()):
		r.warnings.Warn("statement leaves out " + day + ", the last day of its month: " + hint)
	}
	return nil
}

// begin reads the balances before and after, and opens the movements between them.
func (c *accountStatement) begin() (err error) {
	before, last := c.between.From-1, c.between.To-1
	opened, _, err := c.balancesAt(before)
	if err != nil {
		return err
	}
	closed, exists, err := c.balancesAt(last)
	if err != nil {
		return err
	}
	if !exists {
		return advised(&books.NoAccountError{Account: c.account, At: last})
	}
	for _, a := range opened {
		c.balances[a.currency] = a.balance
	}
	// The opening has a row for each currency of the closing, with zero for one that came later.
	if c.opening, err = c.rows(statementOpening, before, closed); err != nil {
		return err
	}
	for i := range c.opening {
		c.opening[i].balance = c.balances[c.opening[i].currency]
	}
	if c.closing, err = c.rows(statementClosing, last, closed); err != nil {
		return err
	}
	if c.view, err = c.run.view(last); err != nil {
		return err
	}
	c.moves, err = c.view.Transfers(TransferScan{Range: c.between, Account: c.account})
	return err
}

// held is a balance of the account.
type held struct {
	currency string
	balance  juno.Amount
}

// balancesAt returns the account's balances right after an entry, and whether the account existed.
func (c *accountStatement) balancesAt(at juno.Index) (all []held, exists bool, err error) {
	view, err := c.run.view(at)
	if err != nil {
		return nil, false, err
	}
	defer c.run.release(view)
	accounts, err := view.Accounts(onlyBalances(AccountScan{Name: c.account}))
	if err != nil {
		return nil, false, err
	}
	defer accounts.Close()
	for {
		row, err := accounts.Next()
		if row == nil || err != nil {
			return all, exists, err
		}
		if row.Name != c.account {
			continue
		}
		exists = true
		if row.Currency == "" {
			continue
		}
		if err := c.run.take(statementRowBytes); err != nil {
			return nil, false, err
		}
		c.taken += statementRowBytes
		all = append(all, held{row.Currency, row.Balance})
	}
}

// rows makes a row of each balance.
func (c *accountStatement) rows(
	kind string, at juno.Index, balances []held,
) ([]statementRow, error) {
	var time juno.Millis
	if at > 0 {
		head, err := c.run.source.HeadAt(at)
		if err != nil {
			return nil, err
		}
		time = head.Time
	}
	rows := make([]statementRow, len(balances))
	for i, b := range balances {
		rows[i] = statementRow{
			index: at, time: time, kind: kind, currency: b.currency, balance: b.balance,
		}
	}
	return rows, nil
}

// Next implements Cursor.
func (c *accountStatement) Next() (*statementRow, error) {
	if len(c.opening) > 0 {
		c.row, c.opening = c.opening[0], c.opening[1:]
		return &c.row, nil
	}
	for c.moves != nil {
		t, err := c.moves.Next()
		if err != nil {
			return nil, err
		}
		if t == nil {
			c.moves.Close()
			c.moves = nil
			break
		}
		if t.Source == c.account || t.Target == c.account {
			return c.move(t)
		}
	}
	if len(c.closing) == 0 {
		return nil, nil
	}
	c.row, c.closing = c.closing[0], c.closing[1:]
	if sum := c.balances[c.row.currency]; !sum.Equal(c.row.balance) {
		return nil, refuseAs(stateCorrupt, "juno verify finds the first entry that is wrong",
			"the movements of %.80q in %s up to entry %d add up to %s, and its balance is %s",
			c.account, c.row.currency, c.row.index, sum, c.row.balance)
	}
	return &c.row, nil
}

// move returns the row of a movement. One from the account to itself is both debit and credit.
func (c *accountStatement) move(t *TransferRow) (_ *statementRow, err error) {
	c.row = statementRow{
		index: t.LogIndex, time: t.CommittedAt, kind: t.Kind, currency: t.Currency, transfer: t,
		counterparty: t.Target,
	}
	balance := c.balances[t.Currency]
	if t.Source == c.account {
		c.row.debit = &t.Amount
		if balance, err = balance.Sub(t.Amount); err != nil {
			return nil, err
		}
	}
	if t.Target == c.account {
		c.row.credit, c.row.counterparty = &t.Amount, t.Source
		if balance, err = balance.Add(t.Amount); err != nil {
			return nil, err
		}
	}
	c.row.balance, c.balances[t.Currency] = balance, balance
	return &c.row, nil
}

// Close implements Cursor.
func (c *accountStatement) Close() {
	if c.moves != nil {
		c.moves.Close()
	}
	if c.view != nil {
		c.run.release(c.view)
	}
	c.run.drop(c.taken)
}

// entryRange returns the log entries [first, end) that two arguments name, each by index or by
// time. A missing argument stands for the first held entry, or for the end of the log.
func (r *run) entryRange(from, to argument) (first, end juno.Index, err error) {
	limit := r.present().Index + 1
	first, end = r.first, limit
	if from.given {
		if first, err = r.boundary(from); err != nil {
			return 0, 0, err
		}
	}
	if to.given {
		if end, err = r.boundary(to); err != nil {
			return 0, 0, err
		}
	}
	switch {
	case first < r.first:
		return 0, 0, r.lacks()
	case end > limit || first > limit:
		return 0, 0, refuse("the end is the index after the last entry",
			"index %d does not exist yet: %s", max(first, end)-1, r.held())
	case first > end:
		return 0, 0, refuse("", "from %d to %d: the end is before the beginning", first, end)
	case !from.given && r.first > 1:
		return first, end, r.lack()
	}
	return first, end, nil
}

// boundary returns the first entry that is not before an index or a time.
func (r *run) boundary(a argument) (juno.Index, error) {
	if !a.time {
		if a.value < 1 {
			return 0, refuse("", "index %d: entries count from 1", a.value)
		}
		return juno.Index(a.value), nil
	}
	before := juno.Millis(a.value) - 1
	// The time is after the uncommitted entries too, so the boundary is the end of all entries.
	if r.pending && before >= max(r.pendingTime(), r.head.Time) {
		return r.present().Index + 1, nil
	}
	if err := r.settle(before); err != nil {
		return 0, err
	}
	at, err := r.source.IndexAt(r.ctx, before)
	if err == nil && at > r.head.Index {
		err = r.late(before)
	}
	return at + 1, err
}
