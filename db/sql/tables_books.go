package sql

import (
	"cmp"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
)

// The reports by accounting date. They are functions that take AS OF. All but balances and
// account_statement are computed in memory, within the budget of the statement.

// reportRowBytes is about what a row of a report takes in memory, without its texts.
const reportRowBytes = 256

// report is the computation of one report.
type report struct {
	*scan
	view  *openView
	books bookView
	taken int64 // bytes of the budget
}

// keep accounts for a row with some bytes of text.
func (r *report) keep(text int) error {
	n := int64(reportRowBytes + text)
	err := r.run.take(n)
	if err == nil {
		r.taken += n
	}
	return err
}

// balances returns the balances at the end of a date, none for the date 0. Each may make lines for
// its parents, too.
func (r *report) balances(date journal.Date, prefix string) (all []books.Balance, err error) {
	return r.readBalances(books.BalanceScan{
		Date: date, Keys: books.Keys{From: prefix, To: prefixEnd(prefix)},
	}, anyKind)
}

func anyKind(journal.Kind) bool { return true }

func (r *report) readBalances(
	scan books.BalanceScan, wanted func(journal.Kind) bool,
) (all []books.Balance, _ error) {
	err := r.eachBalance(scan, func(b *books.Balance) error {
		if !wanted(b.Kind) {
			return nil
		}
		all = append(all, *b)
		return r.keep(len(b.Account) + strings.Count(b.Account, books.Separator)*reportRowBytes/2)
	})
	return all, err
}

func (r *report) eachBalance(scan books.BalanceScan, use func(*books.Balance) error) error {
	if scan.Date == 0 {
		return nil
	}
	rows, err := r.books.Balances(scan)
	return forEach(rows, err, use)
}

// giveBack returns memory that keep has taken.
func (r *report) giveBack(n int64) {
	r.run.drop(n)
	r.taken -= n
}

// reportRows holds the view and the memory of a report until its rows are read.
type reportRows[R any] struct {
	Cursor[R]
	report *report
}

// Close implements Cursor.
func (c *reportRows[R]) Close() {
	c.Cursor.Close()
	c.report.close()
}

func (r *report) close() {
	r.run.drop(r.taken)
	r.run.release(r.view)
}

// reportTable is streamTable for a report that is computed in memory.
func reportTable[R any](
	t tableInfo, fields []field[R], compute func(*report) ([]R, error),
) *tableInfo {
	return streamTable(t, fields, func(r *report) (Cursor[R], error) {
		rows, err := compute(r)
		return &inMemory[R]{rows}, err
	})
}

// streamTable is functionTable for a report. Its hidden column as_of follows the arguments.
func streamTable[R any](
	t tableInfo, fields []field[R], open func(*report) (Cursor[R], error),
) *tableInfo {
	t.pastArgs, t.computed = true, true
	info := functionTable(t, fields, func(r *run, s *scan) (Cursor[R], error) {
		v, err := r.view(s.at)
		if err != nil {
			return nil, err
		}
		c := &report{scan: s, view: v}
		var rows Cursor[R]
		if c.books, err = booksOf(v.View); err == nil {
			rows, err = open(c)
		}
		if err != nil {
			c.close()
			return nil, advised(err)
		}
		return &reportRows[R]{rows, c}, nil
	})
	info.columns = append(info.columns, columnInfo{
		name: asOfColumn, kind: kindIndex, hidden: true, push: pushAsOf,
	})
	return info
}

func balancesTable() *tableInfo {
	type row = books.Balance
	return streamTable(tableInfo{
		name: "balances", usage: "balances(date [, currency])", args: [2]int{1, 2},
		takes: []kind{kindDate, kindText},
		doc:   "the balances that are not zero at the end of an accounting date",
		order: []string{"account", "currency"},
		// A condition on the account narrows the scan, so row numbers cannot identify the rows.
		key: "account, currency, argument1, as_of",
	}, []field[row]{
		f("account", kindText, pushName, "name of the account",
			func(o *result, r *row) { o.string(r.Account) }),
		needing(needKind, f("kind", kindText, pushNone, kindDoc,
			func(o *result, r *row) { o.text(r.Kind.String()) })),
		f("currency", kindText, pushNone, "what the balance is in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("net_debit", kindExact, pushNone, "debits less credits",
			func(o *result, r *row) { o.amount(r.Stored.Neg()) }),
		needing(needKind, f("book_balance", kindExact, pushNone, bookBalanceDoc,
			func(o *result, r *row) { o.amount(r.Kind.Book(r.Stored)) })),
	}, func(r *report) (Cursor[row], error) {
		date, err := r.dateArgument("balances", 0, false)
		if err != nil {
			return nil, err
		}
		rates, err := r.rates(1)
		if err != nil {
			return nil, err
		}
		in := books.Inputs{Kinds: r.kindsUpTo(date), Accounts: r.keysFrom(r.nameFrom)}
		if rates != nil {
			in.Prices, in.Currency = books.Period{From: date, To: date}, rates.Currency()
		}
		if err := r.warnOfInputs(books.Period{To: date}, in); err != nil {
			return nil, err
		}
		account := func(r *row) string { return r.Account }
		return byPrefix(r.scan, account, func(from string) (Cursor[row], error) {
			scan := books.BalanceScan{Date: date, Keys: r.keysFrom(from), NoKind: r.omits(needKind)}
			if rates != nil {
				return r.converted(scan, rates)
			}
			return r.books.Balances(scan)
		})
	})
}

// converted returns the value of each account of a scan at the rates of its date.
func (r *report) converted(s books.BalanceScan, rates *books.Rates) (Cursor[books.Balance], error) {
	all, err := r.readBalances(s, anyKind)
	if err == nil {
		all, err = rates.Convert(all, s.Date)
	}
	return &inMemory[books.Balance]{all}, advised(err)
}

const (
	kindDoc        = "asset, liability, equity, income or expense; NULL: it has no kind"
	bookBalanceDoc = "debits less credits for an asset or an expense, otherwise credits less debits"
)

func lineFields() []field[books.Line] {
	type row = books.Line
	return []field[row]{
		f("section", kindText, pushNone, "kind of the accounts, or the name of a result",
			func(o *result, r *row) { o.string(r.Section) }),
		f("account", kindText, pushNone, "an account or a parent of one; NULL: the whole section",
			func(o *result, r *row) { o.text(r.Account) }),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("amount", kindExact, pushNone, "of the account itself; NULL: the row is only a total",
			func(o *result, r *row) { o.optional(r.Amount, r.HasAmount) }),
		f("total", kindExact, pushNone, "of the account and all below it",
			func(o *result, r *row) { o.amount(r.Total) }),
		f("depth", kindInteger, pushNone, "number of segments in account",
			func(o *result, r *row) { o.integer(int64(r.Depth)) }),
	}
}

func balanceSheetTable() *tableInfo {
	return reportTable(tableInfo{
		name: "balance_sheet", usage: "balance_sheet(date [, currency [, year_start]])",
		args: [2]int{1, 3}, takes: []kind{kindDate, kindText, kindDate},
		doc: "assets, liabilities and equity at the end of an accounting date, with subtotals",
	}, lineFields(), func(r *report) ([]books.Line, error) {
		date, errDate := r.dateArgument("balance_sheet", 0, false)
		start, err := r.dateArgument("balance_sheet", 2, true)
		if err = cmp.Or(errDate, err); err != nil {
			return nil, err
		}
		if start > date {
			return nil, refuse("", "balance_sheet: the year of %s cannot start on %s", date, start)
		}
		reporter, err := r.reporter(books.Period{To: date}, 1)
		if err != nil {
			return nil, err
		}
		if start == 0 && reporter.Rates != nil {
			start = books.YearTo(date).From
		}
		year := books.Period{From: start, To: date}
		inputs := func(_ books.Period, currency string) books.Inputs {
			return books.SheetInputs(year, currency)
		}
		if err := r.warnOfRestated(reporter, inputs, books.Period{To: date}); err != nil {
			return nil, err
		}
		if err := r.warnOfConversions(reporter, year); err != nil {
			return nil, err
		}
		return reporter.BalanceSheet(year)
	})
}

func incomeStatementTable() *tableInfo {
	return reportTable(tableInfo{
		name: "income_statement", usage: "income_statement(from, to [, currency])",
		args: [2]int{2, 3}, takes: []kind{kindDate, kindDate, kindText},
		doc: "income and expenses of the accounting dates from and to inclusive, with subtotals",
	}, lineFields(), func(r *report) ([]books.Line, error) {
		from, to, err := r.period("income_statement", 0, false)
		if err != nil {
			return nil, err
		}
		p := books.Period{From: from, To: to}
		reporter, err := r.reporter(p, 2)
		if err != nil {
			return nil, err
		}
		if err := r.warnOfColumns(reporter, []books.Column{{Period: p}}, false); err != nil {
			return nil, err
		}
		return reporter.IncomeStatement(p)
	})
}

// datedRow is one line of a statement by accounting date. A balance has no side and no log index.
type datedRow struct {
	PostingRow
	line    string
	balance juno.Amount
}

const statementPosting = "posting"

func accountStatementTable() *tableInfo {
	type row = datedRow
	return streamTable(tableInfo{
		name: "account_statement", usage: "account_statement(account [, from [, to]])",
		args: [2]int{1, 3}, takes: []kind{kindText, kindDate, kindDate},
		doc: "an account and those below it by accounting date, from and to inclusive",
	}, []field[row]{
		f("date", kindDate, pushNone, "accounting date",
			func(o *result, r *row) { o.text(r.Date) }),
		f("line", kindText, pushNone, "opening, posting or closing",
			func(o *result, r *row) { o.string(r.line) }),
		f("account", kindText, pushNone, "account it is posted to",
			func(o *result, r *row) { o.string(r.Account) }),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("debit", kindExact, pushNone, "amount of a debit",
			func(o *result, r *row) { o.optional(r.Amount, r.Side == 'D') }),
		f("credit", kindExact, pushNone, "amount of a credit",
			func(o *result, r *row) { o.optional(r.Amount, r.Side == 'C') }),
		f("book_balance", kindExact, pushNone, "balance of all the accounts after the line",
			func(o *result, r *row) { o.amount(r.balance) }),
		needing(needDetails, f("reference", kindText, pushNone, "the client's own reference",
			func(o *result, r *row) { o.text(r.Reference) })),
		needing(needDetails, f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) })),
		f("log_index", kindIndex, pushNone, "log entry of the posting",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("entry", kindInteger, pushNone, "place of its journal entry in the command",
			func(o *result, r *row) {
				if r.LogIndex == 0 {
					o.null()
				} else {
					o.integer(int64(r.Entry))
				}
			}),
	}, func(r *report) (Cursor[row], error) {
		if err := r.warnOfAccount(); err != nil {
			return nil, err
		}
		return (&datedStatement{report: r}).open()
	})
}

// bookTables returns the reports by accounting date.
func bookTables() []*tableInfo {
	return []*tableInfo{
		balancesTable(), balanceSheetTable(), incomeStatementTable(), accountStatementTable(),
		balanceSheetByTable(), incomeStatementByTable(), trialBalanceForTable(), openItemsTable(),
		closingPostingsTable(), conversionsTable(),
	}
}
