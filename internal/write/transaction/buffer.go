package transaction

import (
	"cmp"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/written"
	"juno/internal/write/submit"
)

// buffer holds the items of a block, in order. A dropped item keeps its index, so that adding a
// statement and returning to a savepoint normally cost only as much as the items concerned.
type buffer struct {
	items []*item
	mark
	count, bytes int // the number and the size of the live items

	// request is the request number that the application chose for the commit, or 0.
	request juno.RequestID
	// logged is the command that the log already has under that number. It is not empty in a
	// resend, and loggedAt is then the index of its entry.
	logged   string
	loggedAt juno.Index

	// entries has the journal entries that further rows of postings can join, by reference. If it
	// is nil, join rebuilds it.
	entries map[string]*item
	summary summary
	// independent says that the application has not asked for the items to be one transaction, as
	// in an implicit block. Each of them may then be a replay, unless it is unique; see
	// reference.go.
	independent bool
}

// mark is the part of a buffer's state that a savepoint restores.
type mark struct {
	length     int // the number of items
	tried      int // how many items have been tried
	identified int // how many items have got their payment ids
	memory     int // an estimate for all items, including the dropped ones

	statements int  // how many statements have been added
	generated  int  // how many references have been generated
	untried    bool // an item has cosigners or a gas limit; see Statement.Untried
	shownAsNew bool // RETURNING has told the application that a row is no replay
}

// restore discards what was added after a mark.
func (b *buffer) restore(m mark) {
	for _, it := range slices.Backward(b.items[m.length:]) {
		b.drop(it)
		// The item had continued the postings of an earlier one, which becomes live again.
		if old := it.replaces; old != nil {
			old.dropped, b.summary = 0, summary{}
			b.account(old, 1)
		}
		if it.postings {
			b.entries = nil
		}
	}
	// The summary cannot subtract items, so it is rebuilt if it covers any that are no longer
	// tried.
	if b.summary.upto > m.tried {
		b.summary = summary{}
	}
	clear(b.items[m.length:])
	b.items, b.mark = b.items[:m.length], m
}

// account adds an item to the size of the buffer, or with the sign -1 takes it out.
func (b *buffer) account(it *item, sign int) {
	b.count += sign
	b.bytes += sign * len(it.Text)
	if !it.plain {
		b.bytes += sign * pinBytes
	}
}

// pinBytes is a generous allowance for the bytes that the clause "expect moves", which pins a
// program, adds to a command.
const pinBytes = 128

// drop takes an item out of the transaction.
func (b *buffer) drop(it *item) {
	if it.dropped != 0 {
		return
	}
	it.dropped = b.statements
	b.account(it, -1)
}

// add adds the rows of a statement. After an error the caller restores a mark.
func (b *buffer) add(w *juno.Write, d defaults) error {
	b.statements++
	added := make([]*item, 0, len(w.Texts))
	for row := range w.Texts {
		it, err := newItem(w, row, b.statements)
		if err == nil && it.postings {
			it, err = b.join(it)
		}
		if err != nil {
			b.entries = nil
			return err
		}
		if it == nil { // the row has joined an item
			b.memory += postingBytes + len(w.Texts[row]) + returnedMemory(w)
			continue
		}
		b.memory += rowMemory(w, w.Texts[row])
		added = append(added, it)
	}
	// Refuse postings that may be a retry of a whole entry, because joining them would double the
	// entry's amounts.
	if i := slices.IndexFunc(added, (*item).isAmbiguous); i >= 0 {
		b.entries = nil
		return ambiguousEntry(added[i])
	}
	if i := slices.IndexFunc(added, (*item).repeatsEntry); i >= 0 && b.independent {
		b.entries = nil
		return fail("23505", "reference %q has these postings already",
			added[i].entry.Reference).advise("Write the equal lines of an entry in one statement.")
	}
	for _, it := range added {
		it.finish(d)
		b.account(it, 1)
		// The item continues an entry of an earlier statement. The entry moves to the end of the
		// buffer, because it applies after everything that precedes its last posting. If the old
		// item was complete, the summary may include it, and is rebuilt.
		if old := it.replaces; old != nil {
			b.drop(old)
			b.memory += postingBytes*len(old.entry.Postings) + len(old.Text)
			if !old.incomplete() {
				b.summary = summary{}
			}
		}
	}
	b.items = append(b.items, added...)
	b.length = len(b.items)
	return nil
}

// join adds a row of postings to the journal entry with its reference, or begins a new entry. It
// returns the entry if that is a new item, and nil if it has extended an item in place.
func (b *buffer) join(row *item) (*item, error) {
	if b.entries == nil {
		b.entries = make(map[string]*item)
		for _, it := range b.items {
			if it.postings && it.dropped == 0 {
				b.entries[it.joinedBy()] = it
			}
		}
	}
	to := b.entries[row.joinedBy()]
	// Without a reference, a row joins the entry of an earlier statement only while that entry does
	// not balance.
	if to == nil || to.dropped != 0 ||
		to.unnamed && to.statement != row.statement && !to.incomplete() {
		b.entries[row.joinedBy()] = row
		return row, nil
	}
	joined, err := join(to, row)
	if err != nil || joined == to {
		return nil, err
	}
	b.entries[row.joinedBy()] = joined
	return joined, nil
}

// joinedBy returns the reference by which further postings join an entry.
func (it *item) joinedBy() string {
	if it.unnamed {
		return ""
	}
	return it.entry.Reference
}

// addStatement adds the rows of a statement. If RETURNING names the date or the reference, an entry
// that has none gets one now, so that the returned value is the one that is committed. A date of 0
// leaves the date to the ledger.
func (b *buffer) addStatement(st *Statement, date journal.Date) error {
	var d defaults
	if returns(st.Write, "date") {
		d.date = date
	}
	if returns(st.Write, "reference") {
		d.reference = randomName
	}
	if d.reference != nil && b.request != 0 { // a resend must produce the same command
		d.reference = func() string {
			b.generated++
			return requestReference(b.request, b.generated)
		}
	}
	err := b.add(st.Write, d)
	*written.Of(st.Write) = nil // the items have the fields now, and there may be 100,000
	return err
}

// requestReference returns the n-th reference that is generated under a request number.
func requestReference(request juno.RequestID, n int) string {
	return fmt.Sprintf("request-%d-%d", request, n)
}

// live returns the items that were not dropped.
func (b *buffer) live() []*item { return liveOf(b.items) }

func liveOf(items []*item) []*item {
	return slices.DeleteFunc(slices.Clone(items), func(it *item) bool { return it.dropped != 0 })
}

// complete returns the items that can be executed as they are.
func complete(items []*item) []*item {
	return slices.DeleteFunc(liveOf(items), (*item).incomplete)
}

// checkBatch returns an error unless count commands with bytes of text fit into an atomic batch,
// together with one more command for a precondition.
func checkBatch(count, bytes int) error {
	if submit.CheckAtomic(count+1, bytes+pinBytes) == nil {
		return nil
	}
	return fail("54000", "a transaction holds at most %d writes and %d MiB of commands",
		juno.AtomicCommandsMax-1, juno.AtomicTextBytesMax>>20).advise(writeLess)
}

// writeLess is the hint for a statement or a block that is too large to be atomic.
const writeLess = "Write fewer rows at a time, or load a file with juno import. Outside a " +
	"transaction, SET " + ModeSetting + " = immediate applies any number of rows one by one."

// identify gives a payment id to every payment that has none. Except in a resend, it is called only
// when the application may be about to see an id, because the ledger keeps each id for ever. A
// resend takes the ids from its first commit, so that it is the same command.
func (b *buffer) identify() {
	// In a resend, logged has the statements of the first commit that correspond to the items
	// without ids. next takes the id from each of them in turn.
	var logged []journal.Statement
	if first, err := journal.Parse(b.logged); b.logged != "" && err == nil {
		before, _, _ := group(liveOf(b.items[:b.identified]))
		if before != nil && len(before.Statements) <= len(first.Statements) {
			logged = first.Statements[len(before.Statements):]
		}
	}
	next := func() string {
		if b.logged == "" {
			return randomName()
		}
		if len(logged) == 0 {
			return ""
		}
		id := logged[0].Entry.ID
		logged = logged[1:]
		return id
	}
	for _, it := range liveOf(b.items[b.identified:]) {
		b.account(it, -1)
		it.identify(next)
		b.account(it, 1)
	}
	// The writes that the nodes keep lack the new ids, which a later command may name.
	if b.identified < b.summary.kept.upto {
		b.summary.kept = kept{}
	}
	b.identified = len(b.items)
}

// identify calls next for each statement of the item, and uses the id where one is missing.
func (it *item) identify(next func() string) {
	if it.entry != nil {
		it.entry.ID, it.Text = cmp.Or(it.entry.ID, next()), ""
		it.finish(defaults{})
		return
	}
	c := it.Fields()
	// An item that is no inserted entry may have several statements, or be in another language,
	// which Fields wraps in a statement Do.
	c.Statements = slices.Clone(c.Statements)
	for i := range c.Statements {
		st, id := &c.Statements[i], next()
		if st.Pays() && it.opens == "" && st.Entry.ID == "" && id != "" && it.Invalid == nil {
			st.Entry.ID, it.id = id, cmp.Or(it.id, id)
		}
	}
	if it.id != "" {
		it.Parsed = command.Format(c)
	}
}
