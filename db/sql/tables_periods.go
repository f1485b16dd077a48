package sql

import (
	"cmp"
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
		if err == nil && !ever {
			err = reporter.Ledger.(*reportLedger).readSeries(columns)
		}
		if err == nil {
			err = r.warnOfColumns(reporter, columns, ever)
		}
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
		needing(needKind, f("kind", kindText, pushNone, kindDoc,
			func(o *result, r *row) { o.text(r.kind.String()) })),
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
		err = r.warnOfInputs(books.Period{To: to}, books.Inputs{Kinds: r.kindsUpTo(to)})
		if err != nil {
			return nil, err
		}
		return r.ledger(books.Period{From: from, To: to}).turnovers()
	})
}

// turnovers returns the balances that have an amount or a posting in the span, in order.
func (l *reportLedger) turnovers() (rows []turnover, _ error) {
	places := map[[2]string]int{}
	of := func(account, currency string) (*turnover, error) {
		if i, known := places[[2]string{account, currency}]; known {
			return &rows[i], nil
		}
		// Copies, which keep no part of the log in memory.
		t := turnover{account: strings.Clone(account), currency: strings.Clone(currency)}
		places[[2]string{t.account, t.currency}], rows = len(rows), append(rows, t)
		return &rows[len(rows)-1], l.keep(len(account))
	}
	for i, date := range []journal.Date{books.DayBefore(l.span.From), l.span.To} {
		scan := books.BalanceScan{Date: date, NoKind: true}
		err := l.eachBalance(scan, func(b *books.Balance) error {
			t, err := of(b.Account, b.Currency)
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
	err := l.eachSum(func(p *PostingRow) error {
		t, err := of(p.Account, p.Currency)
		switch {
		case err != nil:
		case p.Side == 'D':
			t.debits, err = t.debits.Add(p.Amount)
		default:
			t.credits, err = t.credits.Add(p.Amount)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(rows, func(a, b turnover) int {
		return cmp.Or(strings.Compare(a.account, b.account),
			strings.Compare(a.currency, b.currency))
	})
	return rows, l.fillKinds(rows)
}

// fillKinds merges sorted rows with the kinds of all accounts, if the statement reads them.
func (l *reportLedger) fillKinds(rows []turnover) error {
	if len(rows) == 0 || l.omits(needKind) {
		return nil
	}
	return l.books.EachKind(func(account string, kind journal.Kind) {
		for ; len(rows) > 0 && rows[0].account <= account; rows = rows[1:] {
			if rows[0].account == account {
				rows[0].kind = kind
			}
		}
	})
}
