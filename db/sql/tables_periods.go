package sql

import (
	"strings"

	"juno/db/internal/books"
)

// periodsTable returns a function that repeats a financial statement for the parts of a period.
// sheet chooses the balance sheet instead of the income statement.
func periodsTable(name, doc string, sheet bool) *tableInfo {
	type row = books.PeriodLine
	fields := []field[row]{
		f("period", kindText, pushNone, "2026-01, 2026 Q1, 2026, or prior year and current",
			func(o *result, r *row) { o.string(r.Column.Name) }),
		f("first_day", kindDate, pushNone, "first accounting date of the period",
			func(o *result, r *row) { o.string(r.Column.From.String()) }),
		f("last_day", kindDate, pushNone, "its last one",
			func(o *result, r *row) { o.string(r.Column.To.String()) }),
	}
	for _, of := range lineFields() {
		fields = append(fields,
			field[row]{of.columnInfo, func(o *result, r *row) { of.get(o, &r.Line) }})
	}
	return streamTable(tableInfo{
		name: name, usage: name + "(unit, from, to [, currency])", args: [2]int{3, 4},
		takes: []kind{kindText, kindDate, kindDate, kindText}, doc: doc, access: accessFiltered,
	}, fields, func(r *report) (Cursor[row], error) {
		columns, err := r.columns(name)
		if err != nil {
			return nil, err
		}
		rates, err := r.rates(3)
		if err != nil {
			return nil, err
		}
		return r.reader.ByPeriods(columns, sheet, rates)
	})
}

// columns returns the periods that the first three arguments of a function name.
func (r *report) columns(function string) ([]books.Column, error) {
	from, to, err := r.period(function, 1, false)
	if err != nil {
		return nil, err
	}
	unit := r.arguments[0].text
	columns, err := r.reader.Divide(books.Period{From: from, To: to}, strings.ToLower(unit))
	if len(columns) == 0 {
		return nil, refuseAs("22023", "write "+books.Units, "%s: '%.40s' is no unit", function,
			unit)
	}
	return columns, err
}

func balanceSheetByTable() *tableInfo {
	return periodsTable("balance_sheet_by", "the balance sheet at the end of each period", true)
}

func incomeStatementByTable() *tableInfo {
	return periodsTable("income_statement_by", "the income statement of each period", false)
}

func trialBalanceForTable() *tableInfo {
	type row = books.Turnover
	return reportTable(tableInfo{
		name: "trial_balance_for", usage: "trial_balance_for(from, to)", args: [2]int{2, 2},
		takes:  []kind{kindDate, kindDate},
		doc:    "opening balance, debits, credits and closing balance of a period, inclusive",
		access: accessFiltered,
	}, []field[row]{
		f("account", kindText, pushNone, "name of the account",
			func(o *result, r *row) { o.string(r.Account) }),
		needing(needKind, f("kind", kindText, pushNone, kindDoc,
			func(o *result, r *row) { o.text(r.Kind.String()) })),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("opening", kindExact, pushNone, "debits less credits before the period",
			func(o *result, r *row) { o.amount(r.Opening) }),
		f("debits", kindExact, pushNone, "sum of the debits of the period",
			func(o *result, r *row) { o.amount(r.Debits) }),
		f("credits", kindExact, pushNone, "sum of its credits",
			func(o *result, r *row) { o.amount(r.Credits) }),
		f("closing", kindExact, pushNone, "debits less credits at its end",
			func(o *result, r *row) { o.amount(r.Closing) }),
	}, func(r *report) ([]row, error) {
		from, to, err := r.period("trial_balance_for", 0, false)
		if err != nil {
			return nil, err
		}
		return r.reader.TrialBalance(books.Period{From: from, To: to})
	})
}
