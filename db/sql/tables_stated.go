package sql

import "juno/db/internal/books"

// pricesTable defines prices, the exchange rates that the command Price has set.
func pricesTable() *tableInfo {
	type row = books.Price
	return table(tableInfo{
		name: "prices", doc: "exchange rates, the newest of each pair and day",
		key: "base, quote, date, as_of", order: []string{"base", "quote", "date"},
		unique: [][]string{{"base", "quote", "date"}},
		access: accessFiltered, notNull: "rate",
	}, []field[row]{
		f("date", kindDate, pushNone, "first day on which it applies",
			func(o *result, r *row) { o.string(r.Date.String()) }),
		f("base", kindText, pushNone, "currency whose price it is",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("rate", kindExact, pushNone, "what one unit of base is worth",
			func(o *result, r *row) { o.amount(r.Rate) }),
		f("quote", kindText, pushNone, "currency that rate is in",
			func(o *result, r *row) { o.string(r.Quote) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("log_index", kindIndex, pushNone, "log entry that set it",
			func(o *result, r *row) { o.index(r.LogIndex) }),
	}, func(v View, _ *scan) (Cursor[row], error) {
		b, err := booksOf(v)
		if err != nil {
			return nil, err
		}
		return b.Prices()
	})
}

// assertionsTable defines assertions. An assertion is a client's statement that an account had some
// balance at the end of a day. It ceases to hold if a later entry is dated on or before that day
// and changes the balance.
func assertionsTable() *tableInfo {
	type row = books.Assertion
	return table(tableInfo{
		name: "assertions", doc: "asserted balances, and whether they still hold",
		key: "date, account, currency, as_of", order: []string{"date", "account", "currency"},
		unique: [][]string{{"date", "account", "currency"}},
		access: accessFiltered, notNull: "asserted actual holds",
	}, []field[row]{
		f("date", kindDate, pushDate, "accounting date at whose end the balance is asserted",
			func(o *result, r *row) { o.string(r.Date.String()) }),
		f("account", kindText, pushAccount, "name of the account",
			func(o *result, r *row) { o.string(r.Account) }),
		f("currency", kindText, pushNone, "what the balance is in",
			func(o *result, r *row) { o.string(r.Currency) }),
		needing(needKind, f("asserted", kindExact, pushNone, "the book balance that was asserted",
			func(o *result, r *row) { o.amount(r.Asserted) })),
		needing(needKind|needDetails, f("actual", kindExact, pushNone,
			"the book balance of that day, with all later entries",
			func(o *result, r *row) { o.amount(r.Actual) })),
		needing(needDetails, f("holds", kindBoolean, pushNone, "the two are equal",
			func(o *result, r *row) { o.bool(r.Asserted.Equal(r.Actual)) })),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("log_index", kindIndex, pushNone, "log entry that asserted it",
			func(o *result, r *row) { o.index(r.LogIndex) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		b, err := booksOf(v)
		if err != nil {
			return nil, err
		}
		return b.Assertions(books.AssertionScan{
			Account: s.account, DateFrom: s.entries.DateFrom, DateTo: s.entries.DateTo,
			NoActual: s.omits(needDetails), NoKind: s.omits(needKind),
		})
	})
}
