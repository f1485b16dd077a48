package sql

import "juno/db/internal/books"

// conversionsTable defines conversions, which explains the exchange gains and losses of an income
// statement in one reporting currency. An exchange has two sides, the money sold and the money
// bought, which may be posted in separate entries. The report pairs them, and a side without a
// partner is open (docs/reference/SQL.md#exchanges-in-separate-entries).
func conversionsTable() *tableInfo {
	type row = books.ConversionRow
	return reportTable(tableInfo{
		name: "conversions", usage: "conversions(from, to, currency)", args: [2]int{3, 3},
		takes:  []kind{kindDate, kindDate, kindText},
		doc:    "the exchanges of currencies in a converted income statement, and the open sides",
		access: accessFiltered,
	}, []field[row]{
		f("status", kindText, pushNone, "paired, open, complete or capital",
			func(o *result, r *row) { o.string(r.Status) }),
		f("exchange", kindInteger, pushNone, "number that the paired sides of one exchange share",
			func(o *result, r *row) {
				if r.Exchange != 0 {
					o.integer(int64(r.Exchange))
				} else {
					o.null()
				}
			}),
		f("date", kindDate, pushNone, "accounting date of a side",
			func(o *result, r *row) { o.text(r.Date) }),
		f("account", kindText, pushNone, "the equity account",
			func(o *result, r *row) { o.text(r.Account) }),
		f("side", kindText, pushNone, "D for money that was sold, C for money that was bought",
			func(o *result, r *row) { o.text(r.Side) }),
		f("posted", kindText, pushNone, "the amount with its own currency, such as 100 USD",
			func(o *result, r *row) { o.text(r.Posted) }),
		f("currency", kindText, pushNone, "the reporting currency",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("value", kindExact, pushNone, "at the rate of its date; negative for a debit",
			func(o *result, r *row) { o.amount(r.Value) }),
		f("gain", kindExact, pushNone, "of an exchange, in its last row; negative for a loss",
			func(o *result, r *row) {
				if r.HasGain {
					o.amount(r.Gain)
				} else {
					o.null()
				}
			}),
	}, (*report).conversions)
}

func (r *report) conversions() ([]books.ConversionRow, error) {
	from, to, err := r.period("conversions", 0, false)
	if err != nil {
		return nil, err
	}
	rates, err := r.rates(2)
	if err != nil || rates == nil { // a report without a currency converts nothing
		return nil, err
	}
	return r.reader.ConversionRows(books.Period{From: from, To: to}, rates)
}
