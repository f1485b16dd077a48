package command

import (
	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/written"
)

// Row is a row of an INSERT.
type Row = written.Row[juno.Amount]

// Call sets c as the only command of a write, and returns the write.
func Call(w *juno.Write, c Parsed) *juno.Write {
	w.Texts, *written.Of[juno.Amount](w) = []string{c.Text}, []Row{{Text: c.Text, Called: &c}}
	return w
}

// At returns the command of row i of a write, from 0. If that is a Post of transfers or postings,
// it returns its entry instead, which the caller may complete before it calls Of. The command then
// has no Journal, and a Text only if that is known to be the canonical one of the entry.
func At(w *juno.Write, i int) (c Parsed, entry *journal.Entry, err error) {
	var r *Row
	if rows := *written.Of[juno.Amount](w); i < len(rows) && rows[i].Text == w.Texts[i] {
		r = &rows[i]
	}
	switch {
	// parse the text below; a caller may have set Texts
	case r == nil || r.Tagged || w.Into == "accounts":
	case r.Called != nil:
		return *r.Called.(*Parsed), nil, nil
	case r.Post:
		return Parsed{Text: r.Text, Language: juno.LanguageJournal}, entryOf(r), nil
	default:
		return Parsed{Text: r.Text, Language: juno.LanguageHoplite}, nil, nil
	}
	c, err = Read(w.Texts[i])
	if c.Journal != nil && w.Into != "" && c.Journal.Verb() == journal.Post.String() {
		return Parsed{}, &c.Journal.Statements[0].Entry, nil
	}
	if r != nil && r.Tagged { // the row's tags may exceed a limit
		if _, invalid := journal.Parse(r.Text); invalid != nil {
			err = &juno.QueryError{Message: "tags: " + invalid.Cause, Code: "22023", Offset: -1}
		}
	}
	return c, nil, err
}

// entryOf returns a row of transfers or postings as an entry.
func entryOf(r *Row) *journal.Entry {
	posting := func(account string, debit bool) journal.Posting {
		return journal.Posting{
			Account: account, Debit: debit, Amount: r.Amount, Currency: r.Currency,
		}
	}
	e := &journal.Entry{ID: r.ID, Reference: r.Reference, Memo: r.Memo}
	if r.Date != "" {
		e.Date, _ = journal.ParseDate(r.Date) // the row was checked
	}
	if r.Side == "" {
		e.Postings = []journal.Posting{posting(r.Source, true), posting(r.Target, false)}
	} else {
		e.Postings = []journal.Posting{posting(r.Account, r.Side == "D")}
	}
	return e
}
