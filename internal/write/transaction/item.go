package transaction

import (
	"cmp"
	"crypto/rand"
	"slices"
	"strings"

	"juno"
	"juno/db/state"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/written"
)

// item is one command of a transaction. It comes from a CALL, from one row, or from the postings of
// one journal entry.
type item struct {
	// Parsed has no Journal if entry is set. That saves memory, as a block can have 100,000 items.
	command.Parsed
	// entry is set if the item comes from an INSERT and is a Post. Code that changes it must clear
	// Text, which finish then regenerates.
	entry *journal.Entry
	// postings says that the item comes from INSERT INTO postings, so that further rows may join
	// its entry. unnamed says that the application gave the entry no reference; it stays set if one
	// is generated later.
	postings, unnamed bool
	// unique says that a repeated reference is a duplicate key, even with the same content, as SQL
	// expects of an INSERT. It is set for an inserted entry with a reference. The exception is a
	// statement without ON CONFLICT whose RETURNING names the column replayed, because its
	// application expects replays.
	unique bool
	// optional is set by ON CONFLICT DO NOTHING, and conflict is the column that the clause names,
	// if any.
	optional bool
	conflict string
	// statement is the number of the statement that last wrote the item, and rows are the item's
	// rows in that statement.
	statement int
	rows      []int
	several   bool // that statement has more than one row

	// dropped is the number of the statement that was the newest when the item was dropped. It is 0
	// while the item is live.
	dropped  int
	replaces *item  // the earlier item that this one continues, or that a probe stands for
	id       string // the id of its first payment; see identify
	effect
}

// incomplete reports whether the item is postings that do not balance yet.
func (it *item) incomplete() bool {
	if !it.postings {
		return false
	}
	currency, _, _ := journal.Imbalance(it.entry.Postings)
	return currency != ""
}

// isAmbiguous reports whether the item is postings under ON CONFLICT that may be either a duplicate
// or further lines of one entry. That is so if they balance and were added to an entry that
// balanced already, or if they are periodic. A duplicate must not be paid, and further lines must
// not be skipped.
func (it *item) isAmbiguous() bool {
	if !it.postings || !it.optional || it.unnamed || it.incomplete() {
		return false
	}
	return it.replaces != nil && !it.replaces.incomplete() || it.isPeriodic()
}

// ambiguousEntry returns the error for an item that isAmbiguous.
func ambiguousEntry(it *item) error {
	return fail("23505", "reference %q has a balanced entry already", it.entry.Reference).
		advise("Send a duplicate in a transaction of its own. " +
			"If they are lines of one entry, leave ON CONFLICT out.")
}

// isPeriodic reports whether the item has a reference and balances, and its postings are one
// sequence repeated several times, such as A, B, A, B.
func (it *item) isPeriodic() bool {
	if !it.postings || it.unnamed || it.incomplete() {
		return false
	}
	all := it.entry.Postings
	for n := 2; 2*n <= len(all); n++ {
		if len(all)%n == 0 && slices.EqualFunc(all[n:], all[:len(all)-n], samePosting) {
			return true
		}
	}
	return false
}

// repeatsEntry reports whether the last statement has added just the postings that the balanced
// entry had before, in any order.
func (it *item) repeatsEntry() bool {
	old := it.replaces
	if old == nil || old.incomplete() || len(it.rows) != len(old.entry.Postings) {
		return false
	}
	rest := slices.Clone(old.entry.Postings)
	for _, p := range it.entry.Postings[len(rest):] {
		i := slices.IndexFunc(rest, func(q journal.Posting) bool { return samePosting(p, q) })
		if i < 0 {
			return false
		}
		rest = slices.Delete(rest, i, i+1)
	}
	return true
}

func samePosting(p, q journal.Posting) bool {
	return p.Account == q.Account && p.Currency == q.Currency && p.Change().Equal(q.Change())
}

// continued reports whether the item has postings of an earlier statement.
func (it *item) continued() bool { return it.postings && len(it.rows) < len(it.entry.Postings) }

// defaults are the values for columns that RETURNING names and a row leaves out.
type defaults struct {
	reference func() string // nil: none
	date      journal.Date
}

// newItem returns the item for one row of a statement. statement is the statement's number in the
// buffer, from 1.
func newItem(w *juno.Write, row, statement int) (*item, error) {
	c, entry, err := rowAt(w, row)
	it := &item{
		Parsed: c, entry: entry, optional: w.SkipConflicts, statement: statement, rows: []int{row},
		several: len(w.Texts) > 1, conflict: *written.Conflict(w),
	}
	if entry == nil {
		return it, err
	}
	it.postings = w.Into == "postings"
	it.unnamed = it.entry.Reference == ""
	it.unique = !it.unnamed && (it.optional || !returns(w, replayedColumn))
	return it, nil
}

// join adds the posting of row to the entry of the item to, and returns the resulting item. If to
// belongs to an earlier statement, it is copied first, because a savepoint may need it unchanged.
func join(to, row *item) (*item, error) {
	if to.statement != row.statement {
		entry, copied := *to.entry, *to
		entry.Postings = slices.Clone(entry.Postings)
		copied.entry, copied.statement, copied.rows = &entry, row.statement, nil
		copied.several, copied.optional, copied.replaces = row.several, row.optional, to
		to = &copied
	}
	e, p := to.entry, row.entry
	e.Date, e.Memo = cmp.Or(e.Date, p.Date), cmp.Or(e.Memo, p.Memo)
	if p.Date != 0 && p.Date != e.Date || p.Memo != "" && p.Memo != e.Memo {
		return nil, fail("22023", "row %d: the postings of one entry have one date and one memo",
			row.rows[0]+1).advise("Give each entry a reference of its own.")
	}
	if len(e.Tags) == 0 {
		e.Tags = p.Tags
	} else if len(p.Tags) > 0 && !slices.Equal(e.Tags, p.Tags) {
		return nil, fail("22023", "row %d: the postings of one entry have the same tags, or NULL",
			row.rows[0]+1)
	}
	e.Postings, to.rows = append(e.Postings, p.Postings...), append(to.rows, row.rows...)
	to.Text = ""
	return to, nil
}

// finish fills in the defaults of an item, generates its text if that is empty, and derives its
// effect from the text.
func (it *item) finish(d defaults) {
	if e := it.entry; e != nil {
		if e.Reference == "" && d.reference != nil {
			e.Reference, it.Text = d.reference(), ""
		}
		if e.Date == 0 && d.date != 0 {
			e.Date, it.Text = d.date, ""
		}
		if it.Text == "" {
			it.Parsed = command.Of(journal.Statement{Verb: journal.Post, Entry: *e})
		}
		it.id, it.Journal = e.ID, nil
	}
	it.effect = effectOf(it)
}

// command returns the item as a parsed command. It restores the field Journal, which an item with
// an entry does not keep.
func (it *item) command() command.Parsed {
	c := it.Parsed
	if it.entry != nil {
		c.Journal = &journal.Command{
			Statements: []journal.Statement{{Verb: journal.Post, Entry: *it.entry}},
		}
	}
	return c
}

// text returns the item as a command of its own. If the item is pinned, the text has "expect
// moves".
func (it *item) text() string {
	if it.moves == "" {
		return it.Text
	}
	c := it.command().Fields()
	c.Group, c.Moves = true, cmp.Or(c.Moves, it.moves)
	return c.String()
}

// group returns items as one command, and the item of each of its statements.
func group(items []*item) (c *journal.Command, owners []*item, err error) {
	c = &journal.Command{Group: true}
	for _, it := range items {
		members, err := it.command().Members()
		if err != nil {
			return nil, nil, fail("0A000", "the command cannot be part of a transaction: %v", err)
		}
		c.Statements = append(c.Statements, members...)
		owners = append(owners, slices.Repeat([]*item{it}, len(members))...)
	}
	return c, owners, nil
}

// bytesMax bounds the writes of a transaction as the text of a group. The rest of a command is for
// the nonce and the precondition.
const bytesMax = juno.CommandTextBytesMax - 128

// checkGroup refuses items that do not fit in one command.
func checkGroup(items []*item) error {
	c, err := together(items)
	if err == nil && (len(c.Text) > juno.CommandTextBytesMax ||
		len(items) > 1 && len(c.Text) > bytesMax) {
		return tooLarge(len(c.Text))
	}
	return err
}

func tooLarge(size int) error {
	return fail("54000", "the writes of the transaction take %d bytes, at most %d", size, bytesMax).
		advise("That is the limit of one command. A transaction can be larger if it has no " +
			"request number and no cosigners.")
}

// randomName returns 100 random bits as a nonce or a reference.
func randomName() string { return strings.ToLower(rand.Text()[:20]) }

// Whole converts a statement whose Texts are complete into one command. It also returns the number
// n of commands that it combines: one for each row, or for each entry if the rows are postings.
// Several commands become a group.
func Whole(w *juno.Write) (c command.Parsed, n int, err error) {
	var b buffer
	if err := b.add(w, defaults{}); err != nil || b.count == 0 {
		return c, 0, err
	}
	c, err = together(b.live())
	return c, b.count, err
}

// together returns the command of one item, or the group of several.
func together(items []*item) (command.Parsed, error) {
	if len(items) == 1 {
		return items[0].command(), nil
	}
	c, _, err := group(items)
	if err != nil {
		return command.Parsed{}, err
	}
	return command.Format(*c), nil
}

// runsProgram reports whether what an item moves may depend on the state, because it has a program
// or a sweep.
func (it *item) runsProgram() bool {
	switch {
	case it.plain:
		return false
	case it.Journal == nil:
		return isProgram(it.Language, it.Text)
	}
	return slices.ContainsFunc(it.Journal.Statements, func(st journal.Statement) bool {
		return st.Entry.Program != "" || st.Entry.Sweeps() ||
			st.Verb == journal.Do && isProgram(juno.CommandLanguage(st.Text), st.Text)
	})
}

// isProgram reports whether a text that is no journal command is a program. It is one if it is in
// Hopper, or has none of the fixed verbs that state.Parse knows.
func isProgram(language juno.Language, text string) bool {
	_, noVerb := state.Parse(language, text)
	return language == juno.LanguageHopper || noVerb != nil && noVerb.Code == juno.CodeLanguage
}
