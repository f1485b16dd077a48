package sql

import (
	"encoding/json"

	"juno"
	"juno/db/internal/books"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// bookView holds the further methods that a View of package db has for the accounting tables.
type bookView interface {
	// Journal returns the journal entries in log order.
	Journal(r Range, scan books.EntryScan) (Cursor[books.Entry], error)
	// References returns a range of references in byte order of reference and client.
	References(names books.Keys) (Cursor[books.Reference], error)
	// PendingEntries returns the pending entries of a range in byte order of reference, unless
	// scan.Page allows log order.
	PendingEntries(scan books.PendingScan) (Cursor[books.Pending], error)
	// PendingChanges returns the changes of the pending entries with a reference and an account, in
	// log order. Either may be empty.
	PendingChanges(r Range, reference, account string) (Cursor[books.PendingChange], error)
	// Balances returns the balances that are not zero, in byte order of account and currency.
	Balances(scan books.BalanceScan) (Cursor[books.Balance], error)
	// EachKind calls use for every account, in byte order.
	EachKind(use func(account string, kind journal.Kind)) error
	// LostAfter returns the sums of the postings that are dated after scan.Date and whose entries
	// are not held, in order of date. It returns an error if those sums are unknown.
	LostAfter(scan books.BalanceScan) (Cursor[books.Sums], error)
	// LostTag reports whether entries that are not held may have a tag with the given key.
	LostTag(key string) (books.LostTag, error)
	// Prices returns the prices in order of currency, quote currency and date.
	Prices() (Cursor[books.Price], error)
	// Assertions returns the assertions of a scan, in order of date, account and currency.
	Assertions(scan books.AssertionScan) (Cursor[books.Assertion], error)
	// ImportRecords returns the records of imports. Records with the same id are consecutive.
	ImportRecords() (Cursor[books.ImportRecord], error)
	// FieldChanges returns the changes of the settings of an account, or of all, in order.
	FieldChanges(r Range, account string) (Cursor[books.FieldChange], error)
	// Closes returns the changes of the closing date.
	Closes() (books.Closes, error)
	// Restatements returns the changes in a range of the log that alter the reports of closed days,
	// ascending. It includes those that concern the inputs in, and may return others.
	Restatements(r Range, in books.Inputs) (Cursor[books.Restatement], error)
	// CountedClosing reports, for each retained entry whose tag "closing" was set or removed after
	// it was posted, whether it counts as a closing entry.
	CountedClosing() (map[books.Position]bool, error)
	// PostedClosing reports whether a retained entry was a closing entry when it was posted.
	PostedClosing(at books.Position) (bool, error)
	// SpeaksFor reports whether the signers of a retained entry could assert an account's balance.
	SpeaksFor(index juno.Index, account string) (bool, error)
	// DatedAfter returns the entry after which the state records the accounting date of each
	// reference.
	DatedAfter() (juno.Index, error)
}

func booksOf(v View) (bookView, error) {
	if b, ok := v.(bookView); ok {
		return b, nil
	}
	return nil, refuseAs(query.StateNotHeld, "", "this source has no journal")
}

func openJournal(v View, s *scan) (Cursor[books.Entry], error) {
	b, err := booksOf(v)
	if err != nil {
		return nil, err
	}
	if s.entries.Lists, err = s.listsFor(v); err != nil {
		return nil, err
	}
	return b.Journal(s.Range, s.entries)
}

// entryField is the column that, with log_index, joins the rows of one journal entry.
func entryField[R any](get func(*R) uint32) field[R] {
	return f("entry", kindInteger, pushEntry, "place of the journal entry in its command, from 0",
		func(o *result, r *R) { o.integer(int64(get(r))) })
}

// dateField is the accounting date. Where a source gives none it is the commit day.
func dateField[R any](get func(*R) (string, juno.Millis)) field[R] {
	return f("date", kindDate, pushDate, "accounting date; the commit day in UTC if none was given",
		func(o *result, r *R) {
			date, committed := get(r)
			if date == "" {
				date = journal.DateOf(committed).String()
			}
			o.string(date)
		})
}

const tagsDoc = "its tags as a JSON object; NULL: it has none"

// journalInfo declares the table journal, without its columns.
var journalInfo = tableInfo{
	name: "journal", doc: "journal entries, one row each; postings has their lines",
	key: "log_index, entry, as_of", order: []string{"log_index", "entry"}, backward: true,
	unique: [][]string{{"log_index", "entry"}}, costly: "reversed_by", indexesTags: true,
	access: accessFiltered, exactWithoutHistory: true, rare: "reversed_by",
	sparse:  "reverses reversed_by reverses_reference captures_reference",
	notNull: "date committed_at",
}

func journalTable() *tableInfo {
	type row = books.Entry
	t := table(journalInfo, []field[row]{
		f("log_index", kindIndex, pushIndex, "log entry that holds it",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("reference", kindText, pushReference, "the client's own reference",
			func(o *result, r *row) { o.text(r.Reference) }),
		dateField(func(r *row) (string, juno.Millis) { return r.Date, r.CommittedAt }),
		f("memo", kindText, pushNone, "the client's remark",
			func(o *result, r *row) { o.text(r.Memo) }),
		needing(needTags, f("tags", kindText, pushNone, tagsDoc,
			func(o *result, r *row) { o.text(string(journal.AppendTagsJSON(nil, r.Tags))) })),
		needing(needReverses, f("reverses", kindIndex, pushReverses,
			"log index of the entry that it reverses",
			func(o *result, r *row) { o.index(r.Reverses) })),
		f("reversed_by", kindIndex, pushNone, "log index of the entry that reverses it",
			func(o *result, r *row) { o.index(r.ReversedBy) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		f("reverses_reference", kindText, pushNone, "reference of the entry that it reverses",
			func(o *result, r *row) { o.text(r.ReversesReference) }),
		entryField(func(r *row) uint32 { return r.Entry }),
		f("captures_reference", kindText, pushCaptures,
			"reference of the pending entry that it captures",
			func(o *result, r *row) { o.text(r.Captures.Reference) }),
		needing(needCaptures, f("captures_actor", kindText, pushNone,
			"client that placed that pending entry",
			func(o *result, r *row) { o.text(r.Captures.Client) })),
		needing(needCostly|needDetails, f("refunded", kindExact, pushNone,
			"what reversals have taken back; NULL: no reference or id, or several currencies",
			func(o *result, r *row) {
				if r.Refunded == nil {
					o.null()
				} else {
					o.amount(*r.Refunded)
				}
			})),
		hidden(needing(needTags, f("original_tags", kindText, pushNone,
			"the tags that it was posted with",
			func(o *result, r *row) { o.text(string(journal.AppendTagsJSON(nil, r.Original))) }))),
		hidden(needing(needCostly|needDetails, f("refunded_currency", kindText, pushNone,
			"what refunded is in", func(o *result, r *row) { o.text(r.RefundedCurrency) }))),
		needing(needReverses, f("reverses_actor", kindText, pushNone,
			"client of the entry that it reverses",
			func(o *result, r *row) { o.text(r.ReversesActor) })),
		needing(needReverses, f("reverses_entry", kindInteger, pushNone,
			"place of that entry in its command; NULL: it reverses a whole group",
			func(o *result, r *row) {
				if r.ReversesEntry == 0 {
					o.null()
				} else {
					o.integer(int64(r.ReversesEntry - 1))
				}
			})),
		f("forced", kindBoolean, pushNone, "it was posted or captured with force",
			func(o *result, r *row) { o.bool(r.Forced) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		s.entries.NoReversedBy, s.entries.NoTags = s.omits(needCostly), s.omits(needTags)
		s.entries.NoReverses, s.entries.NoCaptures = s.omits(needReverses), s.omits(needCaptures)
		s.entries.NoRefunded = s.omits(needDetails)
		return openJournal(v, s)
	})
	return withCaller(t, func(r *row) juno.Index { return r.LogIndex })
}

// tagRow is one tag of a journal entry.
type tagRow struct {
	*books.Entry
	journal.Tag
}

// tagging returns who gave the tag its value, and when. Unless a later command has set it, that is
// the entry itself.
func (r *tagRow) tagging() books.Tagging {
	for _, by := range r.Taggings {
		if by.Key == r.Key {
			return by
		}
	}
	return books.Tagging{Actor: r.Actor, LogIndex: r.LogIndex, Time: r.CommittedAt}
}

// tagRows makes a row of each tag of some entries.
type tagRows struct {
	Cursor[books.Entry]
	row  tagRow
	rest []journal.Tag
}

// Next implements Cursor.
func (c *tagRows) Next() (*tagRow, error) {
	for len(c.rest) == 0 {
		e, err := c.Cursor.Next()
		if e == nil || err != nil {
			return nil, err
		}
		c.row.Entry, c.rest = e, e.Tags
	}
	c.row.Tag, c.rest = c.rest[0], c.rest[1:]
	return &c.row, nil
}

func (c *tagRows) inner() any { return c.Cursor }

func journalTagsTable() *tableInfo {
	type row = tagRow
	return table(tableInfo{
		name: "journal_tags", doc: "the tags of journal entries, indexed by key and value",
		key: `log_index, entry, "key", as_of`, order: []string{"log_index", "entry"},
		backward: true, keepsTies: true,
		access: accessFiltered, exactWithoutHistory: true, notNull: "value",
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "log entry that holds the journal entry",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		entryField(func(r *row) uint32 { return r.Entry.Entry }),
		f("key", kindText, pushTagKey, "key of the tag",
			func(o *result, r *row) { o.string(r.Key) }),
		f("value", kindText, pushTagValue, "its value",
			func(o *result, r *row) { o.string(r.Value) }),
		f("tagged_by", kindText, pushNone, "who signed the command that set the value",
			func(o *result, r *row) { o.text(r.tagging().Actor) }),
		f("tagged_index", kindIndex, pushNone, "log index of that command",
			func(o *result, r *row) { o.index(r.tagging().LogIndex) }),
		f("tagged_at", kindInstant, pushNone, "its commit time",
			func(o *result, r *row) { o.time(r.tagging().Time) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		s.entries.Tagged, s.entries.OnlyTags, s.entries.NoReversedBy = true, true, true
		entries, err := openJournal(v, s)
		return &tagRows{Cursor: entries}, err
	})
}

func referencesTable() *tableInfo {
	type row = books.Reference
	return table(tableInfo{
		name: "entry_references", doc: "every reference that a client has used, from the state",
		key: "reference, actor, as_of", order: []string{"reference", "actor"},
		unique: [][]string{{"reference", "actor"}}, pagesByKey: true,
		access: accessFiltered, exactWithoutHistory: true, long: true, historicIfLimited: "digest",
		notNull: "log_index digest",
	}, []field[row]{
		f("actor", kindText, pushNone, "client whose reference it is",
			func(o *result, r *row) { o.string(r.Actor) }),
		f("reference", kindText, pushName, "the reference",
			func(o *result, r *row) { o.string(r.Reference) }),
		f("log_index", kindIndex, pushNone, "log entry that used it first",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("reversed_by", kindIndex, pushNone, "log index of the entry that reverses it",
			func(o *result, r *row) { o.index(r.ReversedBy) }),
		f("digest", kindText, pushNone, "hash of the content that a retry must repeat, hexadecimal",
			func(o *result, r *row) { o.hex(r.Digest[:]) }),
		hidden(needing(needBody|needDetails, f("date", kindDate, pushNone,
			"accounting date of its entry; NULL: the state lacks it",
			func(o *result, r *row) { o.text(books.DateText(r.Date)) }))),
		hidden(needing(needBody, f("postings", kindText, pushNone,
			"postings of its entry, as a JSON array",
			func(o *result, r *row) { o.text(postingsJSON(r.Postings)) }))),
	}, func(v View, s *scan) (Cursor[row], error) {
		b, err := booksOf(v)
		if err != nil {
			return nil, err
		}
		var undated juno.Index
		if !s.omits(needDetails) {
			if undated, err = b.DatedAfter(); err != nil {
				return nil, err
			}
		}
		open := b.References
		if own, ok := v.(referenceHeadsView); ok && s.omits(needBody) {
			open = own.ReferenceHeads
		}
		name := func(r *row) string { return r.Reference }
		return byPrefix(s, name, func(from string) (Cursor[row], error) {
			rows, err := open(s.keysFrom(from))
			return &datedReferences{rows, undated}, err
		})
	})
}

// referenceHeadsView is a View that can read references without their postings.
type referenceHeadsView interface {
	ReferenceHeads(names books.Keys) (Cursor[books.Reference], error)
}

// datedReferences clears the date of the references whose date the state lacks. These are the
// references of the entries up to the index undated, and those without postings.
type datedReferences struct {
	Cursor[books.Reference]
	undated juno.Index
}

// Next implements Cursor.
func (c *datedReferences) Next() (*books.Reference, error) {
	r, err := c.Cursor.Next()
	if r != nil && (r.LogIndex <= c.undated || len(r.Postings) == 0) {
		r.Date = 0
	}
	return r, err
}

// postingsJSON returns an object for each posting, or "" for none.
func postingsJSON(postings []journal.Posting) string {
	type object struct {
		Account  string `json:"account"`
		Side     string `json:"side"`
		Amount   string `json:"amount"`
		Currency string `json:"currency"`
	}
	if len(postings) == 0 {
		return ""
	}
	all := make([]object, len(postings))
	for i, p := range postings {
		all[i] = object{p.Account, "C", p.Amount.String(), p.Currency}
		if p.Debit {
			all[i].Side = "D"
		}
	}
	text, _ := json.Marshal(all) // strings cannot fail
	return string(text)
}
