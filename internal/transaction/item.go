package transaction

import (
	"cmp"
	"crypto/rand"
	"slices"
	"strings"

	"juno"
	"juno/internal/command"
	"juno/internal/journal"
)

// item is one command: that of a CALL, of a row, or of the postings of one entry. It is immutable.
type item struct {
	command.Parsed
	// entry is set if the item comes from an INSERT and is a Post. finish makes the command of it.
	entry *journal.Entry
	// postings says that further rows of postings may join the entry, and unnamed that they do so
	// without giving a reference.
	postings, unnamed bool
	// unique says that a repeated reference is a duplicate, even with the same content.
	unique bool
	// optional is ON CONFLICT DO NOTHING.
	optional bool
	// statement is the number of the statement that wrote it last, and rows are its rows there.
	statement int
	rows      []int
}

// incomplete reports whether the item is postings that do not balance yet.
func (it *item) incomplete() bool {
	if !it.postings {
		return false
	}
	currency, _, _ := journal.Imbalance(it.entry.Postings)
	return currency != ""
}

// continued reports whether the item has postings of an earlier statement.
func (it *item) continued() bool { return it.postings && len(it.rows) < len(it.entry.Postings) }

// buffer is the commands of a block, in order. A copy is not affected by later changes.
type buffer struct {
	items      []*item
	statements int            // how many were added
	generated  int            // how many references were
	request    juno.RequestID // that the application chose for the commit
	logged     string         // the command that the log has under that number
	repeated   juno.Index     // the entry that the only write of the block repeats; 0: none
}

// defaults are the values of columns that RETURNING names and a row leaves out.
type defaults struct {
	reference func() string // nil: none
	date      journal.Date
}

// add returns the buffer with the rows of a statement.
func (b buffer) add(w *juno.Write, d defaults) (buffer, error) {
	b.items = slices.Clone(b.items)
	b.statements++
	named := make(map[string]int) // the places of entries that postings can join
	for i, it := range b.items {
		switch {
		case it.postings && it.unnamed && it.incomplete():
			named[""] = i
		case it.postings && !it.unnamed:
			named[it.entry.Reference] = i
		}
	}
	for row := range w.Texts {
		it, err := newItem(w, row, b.statements)
		if err != nil {
			return b, err
		}
		if it.postings {
			if at, found := named[it.entry.Reference]; found {
				if b.items[at], err = join(b.items[at], it); err != nil {
					return b, err
				}
				continue
			}
			named[it.entry.Reference] = len(b.items)
		}
		b.items = append(b.items, it)
	}
	// An entry applies after everything that precedes its last posting.
	slices.SortStableFunc(b.items, func(x, y *item) int { return x.statement - y.statement })
	for _, it := range b.newest() {
		it.finish(d)
	}
	return b, nil
}

// newest returns the items of the statement that was added last.
func (b buffer) newest() []*item {
	i := len(b.items)
	for i > 0 && b.items[i-1].statement == b.statements {
		i--
	}
	return b.items[i:]
}

// complete returns the items that can be executed as they are.
func (b buffer) complete() []*item {
	return slices.DeleteFunc(slices.Clone(b.items), (*item).incomplete)
}

// without returns the buffer without one item.
func (b buffer) without(it *item) buffer {
	b.items = slices.DeleteFunc(slices.Clone(b.items), func(x *item) bool { return x == it })
	return b
}

func newItem(w *juno.Write, row, statement int) (*item, error) {
	c, entry, err := command.At(w, row)
	it := &item{
		Parsed: c, entry: entry, optional: w.SkipConflicts, statement: statement, rows: []int{row},
	}
	if entry == nil {
		return it, err
	}
	it.postings = w.Into == "postings"
	it.unnamed = it.entry.Reference == ""
	it.unique = !it.unnamed && (it.optional || !returns(w, "replayed"))
	return it, nil
}

// join returns an entry with the posting of a row. An entry of the same statement is not shared
// with a savepoint yet, and is extended in place.
func join(to, row *item) (*item, error) {
	if to.statement != row.statement {
		entry, copied := *to.entry, *to
		entry.Postings = slices.Clone(entry.Postings)
		copied.entry, copied.statement, copied.rows = &entry, row.statement, nil
		to = &copied
	}
	e, p := to.entry, row.entry
	e.Date, e.Memo = cmp.Or(e.Date, p.Date), cmp.Or(e.Memo, p.Memo)
	if p.Date != 0 && p.Date != e.Date || p.Memo != "" && p.Memo != e.Memo {
		return nil, fail("22023", "row %d: the postings of one entry have one date and one memo",
			row.rows[0]+1).advise("Give each entry a reference of its own.")
	}
	e.Postings, to.rows = append(e.Postings, p.Postings...), append(to.rows, row.rows...)
	return to, nil
}

// finish fills in the defaults of a new item, and makes its command.
func (it *item) finish(d defaults) {
	if it.entry == nil {
		return
	}
	if it.entry.Reference == "" && d.reference != nil {
		it.entry.Reference = d.reference()
	}
	it.entry.Date = cmp.Or(it.entry.Date, d.date)
	it.Parsed = command.Of(journal.Statement{Verb: journal.Post, Entry: *it.entry})
}

// group returns items as one command, and the item of each of its statements.
func group(items []*item) (c *journal.Command, owners []*item, err error) {
	c = &journal.Command{Group: true}
	for _, it := range items {
		members, err := it.Members()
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

// checkSize refuses items that do not fit in one command.
func checkSize(items []*item) error {
	c, err := together(items)
	if err == nil && (len(c.Text) > juno.CommandTextBytesMax ||
		len(items) > 1 && len(c.Text) > bytesMax) {
		return tooLarge(len(c.Text))
	}
	return err
}

func tooLarge(size int) error {
	return fail("54000", "the writes of the transaction take %d bytes, at most %d", size, bytesMax).
		advise("Commit more often. SET " + ModeSetting + " = immediate has no such limit, but " +
			"gives up atomicity: each row commits at once, and ROLLBACK cannot undo it.")
}

// randomName returns 100 random bits as a nonce or a reference.
func randomName() string { return strings.ToLower(rand.Text()[:20]) }

// Whole returns a statement whose Texts are complete as one command, and how many it is made of:
// one for each row, or for each entry if the rows are postings. Several are a group.
func Whole(w *juno.Write) (c command.Parsed, n int, err error) {
	b, err := buffer{}.add(w, defaults{})
	if err == nil && len(b.items) > 0 {
		c, err = together(b.items)
	}
	return c, len(b.items), err
}

// together returns the command of one item, or the group of several.
func together(items []*item) (command.Parsed, error) {
	if len(items) == 1 {
		return items[0].Parsed, nil
	}
	c, _, err := group(items)
	if err != nil {
		return command.Parsed{}, err
	}
	return command.Format(*c), nil
}
