package sql

import "juno/db/internal/books"

// restatementsTable defines the table of restatements. A restatement is a change that alters the
// reports of days for which the books were already closed, such as a new exchange rate for one of
// those days.
func restatementsTable() *tableInfo {
	type row = books.Restatement
	return table(tableInfo{
		name: "restatements", doc: "changes that alter the reports of a period after its close",
		key: "log_index, step, as_of", order: []string{"log_index", "step"},
		access: accessFiltered, notNull: "change subject last_day committed_at closed_through",
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "entry that made the change",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("step", kindInteger, pushNone, "number of the change within that entry, from 0",
			func(o *result, r *row) { o.integer(int64(r.Step)) }),
		f("change", kindText, pushNone, "closing, kind or price",
			func(o *result, r *row) { o.string(r.Change) }),
		f("subject", kindText, pushNone, "the entry's reference, the account, or BASE/QUOTE",
			func(o *result, r *row) { o.string(r.Name) }),
		f("old_value", kindText, pushNone, "ordinary or closing, a kind, or a rate; NULL: none",
			func(o *result, r *row) { o.text(r.Old) }),
		f("new_value", kindText, pushNone, "the value after the change",
			func(o *result, r *row) { o.text(r.New) }),
		f("first_day", kindDate, pushNone, "first closed day that it concerns; NULL: all",
			func(o *result, r *row) { o.text(books.DateText(r.Days.From)) }),
		f("last_day", kindDate, pushNone, "last closed day that it concerns",
			func(o *result, r *row) { o.string(r.Days.To.String()) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		f("closed_through", kindDate, pushDate, "the last closed day at that time",
			func(o *result, r *row) { o.string(r.Close.Through.String()) }),
		f("closed_index", kindIndex, pushNone, "entry that closed that day",
			func(o *result, r *row) { o.changeIndex(r.Close.Index) }),
		f("subject_index", kindIndex, pushNone, "log index of the entry whose tag was changed",
			func(o *result, r *row) { o.index(r.Tagged.LogIndex) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		b, err := booksOf(v)
		if err != nil {
			return nil, err
		}
		// Ask for all three sorts of change, on any date: of the tag closing, of an account's kind,
		// and of a price.
		ever := books.Period{To: books.LastDate}
		rows, err := b.Restatements(s.Range, books.Inputs{Closing: ever, Kinds: ever, Prices: ever})
		return &restatementRows{rows, s.run, s.entries.DateFrom}, err
	})
}

// restatementRows marks the answer as lacking entries if one of its rows is uncertain, because only
// entries that are not held could confirm it.
type restatementRows struct {
	Cursor[books.Restatement]
	run        *run
	closedFrom string // the statement wants no row with an earlier closed_through
}

// Next implements Cursor.
func (c *restatementRows) Next() (*books.Restatement, error) {
	r, err := c.Cursor.Next()
	if r != nil && r.Uncertain && r.Close.Through.String() >= c.closedFrom {
		err = c.run.lack()
	}
	return r, err
}

// closingPostingsTable defines closing_postings. A closing entry is a journal entry that moves the
// income and expenses of a period to equity.
func closingPostingsTable() *tableInfo {
	type row = books.ClosingPosting
	return reportTable(tableInfo{
		name: "closing_postings", usage: "closing_postings(from, to)", args: [2]int{2, 2},
		takes:  []kind{kindDate, kindDate},
		doc:    "the postings of closing entries, which the income statement leaves out",
		access: accessFiltered,
	}, []field[row]{
		f("log_index", kindIndex, pushNone, "log entry of the posting",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("entry", kindInteger, pushNone, "place of its journal entry in the command",
			func(o *result, r *row) { o.integer(int64(r.Entry)) }),
		f("date", kindDate, pushNone, "accounting date",
			func(o *result, r *row) { o.string(r.Date.String()) }),
		f("account", kindText, pushNone, "account it is posted to",
			func(o *result, r *row) { o.string(r.Account) }),
		f("kind", kindText, pushNone, kindDoc,
			func(o *result, r *row) { o.text(r.Kind.String()) }),
		f("currency", kindText, pushNone, "what the amount is in",
			func(o *result, r *row) { o.string(r.Currency) }),
		f("net_debit", kindExact, pushNone, "the amount; negative for a credit",
			func(o *result, r *row) { o.amount(r.Stored.Neg()) }),
	}, func(r *report) ([]row, error) {
		from, to, err := r.period("closing_postings", 0, false)
		if err != nil {
			return nil, err
		}
		return r.reader.ClosingPostings(books.Period{From: from, To: to})
	})
}
