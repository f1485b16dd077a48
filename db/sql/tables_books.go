package sql

import (
	"cmp"

	"juno/db/internal/books"
	"juno/internal/access/budget"
)

// The reports by accounting date. They are functions that take AS OF. Most of them are computed in
// memory, within the budget of the statement.

func balancesTable() *tableInfo {
	type row = books.Balance
	return streamTable(tableInfo{
		name: "balances", usage: "balances(date [, currency [, account]])", args: [2]int{1, 3},
		takes: []kind{kindDate, kindText, kindText},
		doc: "the balances that are not zero at the end of an accounting date, or the totals of " +
			"an account and those below it",
		order: []string{"account", "currency"},
		// This key has a hidden column, the date, so Tables reports no key.
		key:    "account, currency, argument1, as_of",
		access: accessFiltered,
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
		account := func(r *row) string { return r.Account }
		if root := r.arguments[2]; root.given {
			all, err := r.reader.Totals(root.text, date, rates)
			if err != nil {
				return nil, err
			}
			return byPrefix(r.scan, account, func(from string) (Cursor[row], error) {
				if !r.keysFrom(from).Covers(root.text) {
					all = nil
				}
				return &inMemory[row]{all}, nil
			})
		}
		if err := r.reader.WarnOfBalances(date, r.keysFrom(r.nameFrom), rates); err != nil {
			return nil, err
		}
		return byPrefix(r.scan, account, func(from string) (Cursor[row], error) {
			scan := books.BalanceScan{Date: date, Keys: r.keysFrom(from), NoKind: r.omits(needKind)}
			if rates != nil {
				all, err := r.reader.Converted(scan, rates)
				return &inMemory[row]{all}, err
			}
			return r.books.Balances(scan)
		})
	})
}

const (
	kindDoc        = "asset, liability, equity, income or expense; NULL: it has no kind"
	bookBalanceDoc = "debits less credits for an asset or an expense, otherwise credits less debits"
)

// lineFields returns the columns of a line of a balance sheet or an income statement.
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
		doc:    "assets, liabilities and equity at the end of an accounting date, with subtotals",
		access: accessFiltered,
	}, lineFields(), func(r *report) ([]books.Line, error) {
		date, errDate := r.dateArgument("balance_sheet", 0, false)
		start, err := r.dateArgument("balance_sheet", 2, true)
		if err = cmp.Or(errDate, err); err != nil {
			return nil, err
		}
		if start > date {
			return nil, refuse("", "balance_sheet: the year of %s cannot start on %s", date, start)
		}
		rates, err := r.rates(1)
		if err != nil {
			return nil, err
		}
		return r.reader.BalanceSheet(start, date, rates)
	})
}

func incomeStatementTable() *tableInfo {
	return reportTable(tableInfo{
		name: "income_statement", usage: "income_statement(from, to [, currency])",
		args: [2]int{2, 3}, takes: []kind{kindDate, kindDate, kindText},
		doc:    "income and expenses of the accounting dates from and to inclusive, with subtotals",
		access: accessFiltered,
	}, lineFields(), func(r *report) ([]books.Line, error) {
		from, to, err := r.period("income_statement", 0, false)
		if err != nil {
			return nil, err
		}
		rates, err := r.rates(2)
		if err != nil {
			return nil, err
		}
		return r.reader.IncomeStatement(books.Period{From: from, To: to}, rates)
	})
}

func accountStatementTable() *tableInfo {
	type row = books.StatementLine
	return streamTable(tableInfo{
		name: "account_statement", usage: "account_statement(account [, from [, to]])",
		args: [2]int{1, 3}, takes: []kind{kindText, kindDate, kindDate},
		doc:    "an account and those below it by accounting date, from and to inclusive",
		access: accessFiltered,
	}, []field[row]{
		f("date", kindDate, pushNone, "accounting date",
			func(o *result, r *row) { o.text(r.Date) }),
		f("line", kindText, pushNone, "opening, posting or closing",
			func(o *result, r *row) { o.string(r.Line) }),
		f("account", kindText, pushNone, "account it is posted to",
			func(o *result, r *row) { o.string(r.Account) }),
		f("currency", kindText, pushNone, "what the amounts are in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("debit", kindExact, pushNone, "amount of a debit",
			func(o *result, r *row) { o.optional(r.Amount, r.Side == 'D') }),
		f("credit", kindExact, pushNone, "amount of a credit",
			func(o *result, r *row) { o.optional(r.Amount, r.Side == 'C') }),
		f("book_balance", kindExact, pushNone, "balance of all the accounts after the line",
			func(o *result, r *row) { o.amount(r.Balance) }),
		needing(needDetails, f("reference", kindText, pushNone, "the client's own reference",
			func(o *result, r *row) { o.text(r.Reference) })),
		needing(needDetails, f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) })),
		f("log_index", kindIndex, pushNone, "log entry of the posting",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("entry", kindInteger, pushNone, "place of its journal entry in the command",
			func(o *result, r *row) {
				// An opening line, a closing line and a sum of lost postings belong to no entry.
				if r.LogIndex == 0 {
					o.null()
				} else {
					o.integer(int64(r.Entry))
				}
			}),
	}, func(r *report) (Cursor[row], error) {
		from, to, err := r.period("account_statement", 1, true)
		if err != nil {
			return nil, err
		}
		account := r.arguments[0].text
		if account == "" {
			return nil, refuse("", "account_statement wants the name of an account")
		}
		held := &budget.Buffer{Account: r.run.memory}
		return r.reader.AccountStatement(account, from, to, held)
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
