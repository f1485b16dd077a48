package sql

import "juno/db/internal/books"

// openItemsTable defines open_items, for the reconciliation of a bank account. An item is open on a
// date if the books have it by then and no imported bank statement does, like an uncashed cheque.
func openItemsTable() *tableInfo {
	type row = books.OpenItem
	return reportTable(tableInfo{
		name: "open_items", usage: "open_items(account, date)", args: [2]int{2, 2},
		takes:  []kind{kindText, kindDate},
		doc:    "entries of a bank account that no statement has cleared by the end of a date",
		access: accessFiltered,
	}, []field[row]{
		f("date", kindDate, pushNone, "accounting date",
			func(o *result, r *row) { o.string(r.Date.String()) }),
		f("account", kindText, pushNone, "name of the account",
			func(o *result, r *row) { o.string(r.Book.Account) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.string(r.Book.Currency) }),
		f("amount", kindExact, pushNone, "debits less credits that only the books have",
			func(o *result, r *row) { o.amount(r.Open) }),
		f("reference", kindText, pushNone, "the client's own reference",
			func(o *result, r *row) { o.text(r.Reference) }),
		f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) }),
		f("log_index", kindIndex, pushNone, "log entry that holds the journal entry",
			func(o *result, r *row) { o.integer(r.Index) }),
		f("entry", kindInteger, pushNone, "place of the journal entry in its command, from 0",
			func(o *result, r *row) { o.integer(r.Entry) }),
		f("cleared_on", kindDate, pushNone, "day on which the bank has it; NULL: it is still open",
			func(o *result, r *row) {
				if r.HasRow() {
					o.string(r.Day.String())
				} else {
					o.null()
				}
			}),
	}, func(r *report) ([]row, error) {
		account := r.arguments[0].text
		if account == "" {
			return nil, refuse("", "open_items wants the name of an account")
		}
		date, err := r.dateArgument("open_items", 1, false)
		if err != nil {
			return nil, err
		}
		return r.reader.OpenItems(account, date)
	})
}
