package command

import (
	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/written"
)

// Row is a row of an INSERT.
type Row = written.Row[juno.Amount]

// Call sets c as the only command of a write, and returns the write. A write is a parsed INSERT or
// CALL. Besides its Texts, it has the fields of each row, which written.Of gives access to.
func Call(w *juno.Write, c Parsed) *juno.Write {
	w.Texts, *written.Of[juno.Amount](w) = []string{c.Text}, []Row{{Text: c.Text, Called: &c}}
	return w
}

// At returns row i of a write, from 0, in one of two forms.
//
// If the row is a Post that an INSERT into transfers or postings has made, entry is its journal
// entry, and c.Journal is nil. The caller may change the entry, for example to add a date, and then
// makes the command with [Of]. If it changes nothing and c.Text is not empty, it can use that text.
//
// For any other row, c is the command and entry is nil.
func At(w *juno.Write, i int) (c Parsed, entry *journal.Entry, err error) {
	var r *Row
	if rows := *written.Of[juno.Amount](w); i < len(rows) && rows[i].Text == w.Texts[i] {
		r = &rows[i]
	}
	switch {
	// The fields do not describe the row, so its text is parsed below: a caller has set Texts
	// itself, or the row has tags or opens an account, for which Row has no fields.
	case r == nil || r.Tagged || w.Into == "accounts":
	case r.Called != nil:
		return *r.Called.(*Parsed), nil, nil
	case r.Post:
		return Parsed{Text: r.Text, Language: juno.LanguageJournal}, entryOf(r), nil
	default:
		// The row is a plain transfer(…), which is in the language Hoplite.
		return Parsed{Text: r.Text, Language: juno.LanguageHoplite}, nil, nil
	}
	c, err = Read(w.Texts[i])
	// w.Into is the table of an INSERT, and is empty for a CALL.
	if c.Journal != nil && w.Into != "" && c.Journal.Verb() == journal.Post.String() {
		return Parsed{}, &c.Journal.Statements[0].Entry, nil
	}
	// Read keeps a syntax error in c.Invalid, for the ledger to refuse. But the text of this row
	// was generated, and is invalid if its tags exceed a limit, so report that as an error of the
	// INSERT.
	if r != nil && r.Tagged {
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
