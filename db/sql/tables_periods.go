package sql

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// periodLine is a line of a financial statement in one of several periods.
type periodLine struct {
	books.Line
	column *books.Column
}

// periodsTable returns a function that repeats a financial statement for the parts of a period.
// ever says that the statement reads the postings before its period too.
func periodsTable(
	name, doc string, ever bool, lines func(*books.Reporter, books.Period) ([]books.Line, error),
) *tableInfo {
	type row = periodLine
	fields := []field[row]{
		f("period", kindText, pushNone, "2026-01, 2026 Q1, 2026, or prior year and current",
			func(o *result, r *row) { o.string(r.column.Name) }),
		f("first_day", kindDate, pushNone, "first accounting date of the period",
			func(o *result, r *row) { o.string(r.column.From.String()) }),
		f("last_day", kindDate, pushNone, "its last one",
			func(o *result, r *row) { o.string(r.column.To.String()) }),
	}
	for _, of := range lineFields() {
		fields = append(fields,
			field[row]{of.columnInfo, func(o *result, r *row) { of.get(o, &r.Line) }})
	}
	return streamTable(tableInfo{
		name: name, usage: name + "(unit, from, to [, currency])", args: [2]int{3, 4},
		takes: []kind{kindText, kindDate, kindDate, kindText}, doc: doc,
	}, fields, func(r *report) (Cursor[row], error) {
		columns, err := r.columns(name)
		if err != nil {
			return nil, err
		}
		span := books.Period{From: columns[0].From, To: columns[len(columns)-1].To}
		if ever {
			span.From = 0
		}
		reporter, err := r.reporter(span, 3)
		return &periodLines{report: r, reporter: reporter, lines: lines, left: columns}, err
	})
}

// periodLines computes as many periods at a time as a part of the statement's memory holds.
type periodLines struct {
	*report
	reporter *books.Reporter
	lines    func(*books.Reporter, books.Period) ([]books.Line, error)
	left     []books.Column
	rows     []periodLine
	rowBytes int64
}

// Next implements Cursor.
func (c *periodLines) Next() (*periodLine, error) {
	for len(c.rows) == 0 && len(c.left) > 0 {
		if err := c.compute(); err != nil {
			return nil, advised(err)
		}
	}
	if len(c.rows) == 0 {
		return nil, nil
	}
	row := &c.rows[0]
	c.rows = c.rows[1:]
	return row, nil
}

func (c *periodLines) compute() error {
	ledger := c.reporter.Ledger.(*reportLedger)
	bytesMax := c.run.options.statementBytes() / statementPartShare
	c.giveBack(c.rowBytes)
	c.rows, c.rowBytes = nil, 0
	for ; len(c.left) > 0 && c.rowBytes <= bytesMax; c.left = c.left[1:] {
		all, err := c.lines(c.reporter, c.left[0].Period)
		if ledger.byDateBytes > bytesMax {
			ledger.forget()
		}
		before := c.taken
		if err = cmp.Or(err, c.run.ctx.Err(), c.keep(len(all)*reportRowBytes)); err != nil {
			return err
		}
		c.rowBytes += c.taken - before
		for _, l := range all {
			c.rows = append(c.rows, periodLine{l, &c.left[0]})
		}
	}
	return nil
}

// Close implements Cursor.
func (c *periodLines) Close() {}

// columns returns the periods that the first three arguments of a function name.
func (r *report) columns(function string) ([]books.Column, error) {
	from, to, err := r.period(function, 1, false)
	if err != nil {
		return nil, err
	}
	unit := r.arguments[0].text
	columns := books.Period{From: from, To: to}.Divide(strings.ToLower(unit))
	if len(columns) == 0 {
		return nil, refuseAs("22023", "write "+books.Units, "%s: '%.40s' is no unit", function,
			unit)
	}
	return columns, r.keep(len(columns) * reportRowBytes / 4)
}

func balanceSheetByTable() *tableInfo {
	return periodsTable("balance_sheet_by", "the balance sheet at the end of each period", true,
		func(r *books.Reporter, p books.Period) ([]books.Line, error) {
			return r.BalanceSheet(books.YearTo(p.To))
		})
}

func incomeStatementByTable() *tableInfo {
	return periodsTable("income_statement_by", "the income statement of each period", false,
		(*books.Reporter).IncomeStatement)
}

// turnover is a row of the trial balance of a period. Its balances are debits less credits.
type turnover struct {
	account, currency                 string
	kind                              journal.Kind
	opening, debits, credits, closing juno.Amount
}

func trialBalanceForTable() *tableInfo {
	type row = turnover
	return reportTable(tableInfo{
		name: "trial_balance_for", usage: "trial_balance_for(from, to)", args: [2]int{2, 2},
		takes: []kind{kindDate, kindDate},
		doc:   "opening balance, debits, credits and closing balance of a period, inclusive",
	}, []field[row]{
		f("account", kindText, pushNone, "name of the account",
			func(o *result, r *row) { o.string(r.account) }),
		f("kind", kindText, pushNone, kindDoc,
			func(o *result, r *row) { o.text(r.kind.String()) }),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.currency) }),
		f("opening", kindExact, pushNone, "debits less credits before the period",
			func(o *result, r *row) { o.amount(r.opening) }),
		f("debits", kindExact, pushNone, "sum of the debits of the period",
			func(o *result, r *row) { o.amount(r.debits) }),
		f("credits", kindExact, pushNone, "sum of its credits",
			func(o *result, r *row) { o.amount(r.credits) }),
		f("closing", kindExact, pushNone, "debits less credits at its end",
			func(o *result, r *row) { o.amount(r.closing) }),
	}, func(r *report) ([]row, error) {
		from, to, err := r.period("trial_balance_for", 0, false)
		if err != nil {
			return nil, err
		}
		return r.ledger(books.Period{From: from, To: to}).turnovers()
	})
}

// turnovers returns the balances that have an amount or a posting in the span, in order.
func (l *reportLedger) turnovers() (rows []turnover, _ error) {
	all := map[[2]string]*turnover{}
	of := func(b *books.Balance) (*turnover, error) {
		at := [2]string{b.Account, b.Currency}
		if all[at] != nil {
			return all[at], nil
		}
		all[at] = &turnover{account: b.Account, currency: b.Currency, kind: b.Kind}
		return all[at], l.keep(len(b.Account))
	}
	for i, date := range []journal.Date{books.DayBefore(l.span.From), l.span.To} {
		err := l.eachBalance(books.BalanceScan{Date: date}, func(b *books.Balance) error {
			t, err := of(b)
			if i == 0 {
				t.opening = b.Stored.Neg()
			} else {
				t.closing = b.Stored.Neg()
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	err := l.eachPosting([]string{""}, func(p *PostingRow) (err error) {
		t := all[[2]string{p.Account, p.Currency}]
		if t == nil {
			var b books.Balance // with copies, which keep no part of the log in memory
			b.Account, b.Currency = strings.Clone(p.Account), strings.Clone(p.Currency)
			if b.Kind, err = l.kindOf(b.Account); err != nil {
				return err
			}
			if t, err = of(&b); err != nil {
				return err
			}
		}
		if p.Side == 'D' {
			t.debits, err = t.debits.Add(p.Amount)
		} else {
			t.credits, err = t.credits.Add(p.Amount)
		}
		return err
	})
	byName := func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }
	for _, at := range slices.SortedFunc(maps.Keys(all), byName) {
		rows = append(rows, *all[at])
	}
	return rows, err
}
