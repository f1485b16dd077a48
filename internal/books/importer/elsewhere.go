package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// held is an entry of the ledger.
type held struct {
	date, reference string
	postings        []journal.Posting
}

// usedAt is a reference with the index of an entry that used it.
type usedAt struct {
	index     int64
	reference string
}

func (a usedAt) compare(b usedAt) int {
	return cmp.Or(cmp.Compare(a.index, b.index), strings.Compare(a.reference, b.reference))
}

// eachHeld is eachIn for those indexes whose entries can be read. A ledger that was restored from a
// snapshot has the references of earlier entries, but not the entries.
func (b *books) eachHeld(query string, indexes []int64, visit func([]juno.Value) error) error {
	if len(indexes) == 0 {
		return nil
	}
	first, err := b.firstHeld()
	if err != nil {
		return err
	}
	indexes = slices.Compact(slices.Sorted(slices.Values(indexes)))
	from, _ := slices.BinarySearch(indexes, first)
	return eachIn(b, query+inList, indexes[from:], visit)
}

// firstHeld returns the index of the first entry that can be read, or else the next index.
func (b *books) firstHeld() (int64, error) { return b.firstIn("postings") }

func (b *books) firstIn(table string) (int64, error) {
	first := int64(b.at) + 1
	err := b.each("SELECT log_index FROM "+table+" ORDER BY log_index LIMIT 1",
		func(row []juno.Value) error {
			first = row[0].Integer
			return nil
		})
	return first, err
}

// heldAt returns the entries with a reference that can be read at some indexes.
func (b *books) heldAt(indexes []int64) (map[usedAt]held, error) {
	entries := map[usedAt]held{}
	const query = "SELECT log_index, reference, date, account, side, amount, currency " +
		"FROM postings WHERE reference IS NOT NULL AND log_index"
	err := b.eachHeld(query, indexes, func(row []juno.Value) error {
		at := usedAt{row[0].Integer, row[1].Text}
		postings := append(entries[at].postings, postingOf(row[3:]))
		entries[at] = held{row[2].Plain(), at.reference, postings}
		return nil
	})
	return entries, err
}

// findExported marks the entries of an export that stand in this ledger where the export says.
func (c *checker) findExported(chunk []bookfile.Entry, known []bool) error {
	var indexes []int64
	oldest := -1
	for i := range chunk {
		if n := chunk[i].Origin.Index; !known[i] && n > 0 && n <= int64(c.books.at) {
			if indexes = append(indexes, n); oldest < 0 || n < chunk[oldest].Origin.Index {
				oldest = i
			}
		}
	}
	entries, err := c.books.statementsAt(indexes)
	if err != nil {
		return c.file.Errorf(chunk[oldest].DateCell, "the export may be of this ledger: %v; give "+
			"--columns log_index=- if it is of another", err)
	}
	var st journal.Statement
	for i := range chunk {
		e := &chunk[i]
		if h, ok := entries[e.Origin.Entry]; ok && !known[i] {
			c.statement(e, &st)
			known[i] = h.date == e.Date.String() && h.reference == e.Origin.Reference &&
				sameChanges(h.postings, st.Entry.Postings, "")
		}
	}
	return nil
}

// statementsAt returns the entries at some indexes by their index and place, such as "17.0".
func (b *books) statementsAt(indexes []int64) (map[string]held, error) {
	slices.Sort(indexes)
	entries := map[string]held{}
	const query = "SELECT log_index || '.' || entry, reference, date, account, side, amount, " +
		"currency FROM postings WHERE log_index"
	err := eachIn(b, query+inList, slices.Compact(indexes), func(row []juno.Value) error {
		entries[row[0].Text] = held{
			row[2].Plain(), row[1].Text, append(entries[row[0].Text].postings, postingOf(row[3:])),
		}
		return nil
	})
	return entries, err
}

// postingOf reads the cells account, side, amount and currency.
func postingOf(row []juno.Value) journal.Posting {
	amount, _ := amountOf(row[2])
	return journal.Posting{
		Account: row[0].Text, Debit: row[1].Text == "D", Amount: amount, Currency: row[3].Text,
	}
}

// otherReading is an entry of the ledger that is a row of the file, read in another way.
type otherReading struct {
	reference string
	index     int64
	cell      bookfile.Cell
	// It has the opposite sign, or day and month exchanged. Otherwise a release has misread a cell.
	opposite, exchanged bool
}

// findOtherReadings notes the missing entries that the ledger has in such a form.
func (c *checker) findOtherReadings(chunk []bookfile.Entry, known []bool) error {
	forms, signs := map[string]otherReading{}, c.file.SignFlags() != ""
	for i := range chunk {
		e := &chunk[i]
		if known[i] || !e.Derived || !c.books.derived {
			continue
		}
		misread, err := c.file.Misread(e)
		if err != nil {
			return err
		}
		exchanged, err := c.file.Exchanged(e)
		if err != nil {
			return err
		}
		if exchanged != "" {
			forms[exchanged] = otherReading{cell: e.DateCell, exchanged: true}
		}
		for _, reference := range misread {
			forms[reference] = otherReading{cell: e.DateCell}
		}
		if signs && e.Postings[0].Amount.Sign() != 0 {
			forms[c.file.Opposite(e)] = otherReading{cell: e.Postings[0].AmountCell, opposite: true}
		}
	}
	const query = "SELECT reference, log_index, reversed_by FROM entry_references WHERE reference"
	references := slices.Sorted(maps.Keys(forms))
	return eachIn(c.books, query+inList, references, func(row []juno.Value) error {
		if o := forms[row[0].Text]; row[2].Kind == juno.Null {
			o.reference, o.index = row[0].Text, row[1].Integer
			c.otherReadings = append(c.otherReadings, o)
		}
		return nil
	})
}

// refuseOtherReadings refuses such a row, unless the file has both, as a purchase and its refund.
// Exchanged dates only get a note, as rent may well be paid on 4 March and on 3 April.
func (c *checker) refuseOtherReadings() error {
	if len(c.otherReadings) == 0 {
		return nil
	}
	alone := map[string]bool{}
	for _, o := range c.otherReadings {
		alone[o.reference] = !c.isClaimed(usedAt{o.index, o.reference}) || o.opposite
	}
	err := c.file.Each(func(e *bookfile.Entry) error {
		delete(alone, e.Reference)
		return nil
	})
	slices.SortStableFunc(c.otherReadings, func(a, b otherReading) int {
		return cmp.Compare(a.index, b.index)
	})
	var exchanged tally
	for _, o := range c.otherReadings {
		switch {
		case err != nil || !alone[o.reference]:
		case o.exchanged:
			exchanged.addCell(o.cell)
		case o.opposite:
			return c.file.Errorf(o.cell, "entry %d of the ledger is this row with the opposite "+
				"sign: say how the file's signs are meant with %s", o.index, c.file.SignFlags())
		default:
			return c.file.Errorf(o.cell, undecided, juno.CodeReference, o.index, o.reference,
				"differs only in cells that an earlier release may have misread",
				"reverse the entry if it is wrong, or "+together)
		}
	}
	c.noteTally(exchanged, "is posted, and the ledger has it with day and month exchanged",
		"; if an import had the wrong --date-order, undo it")
	return err
}

// noteWithdrawn reports the skipped rows that an earlier import posted.
func (c *checker) noteWithdrawn() error {
	var references []string
	lines := map[string]int{}
	for _, s := range c.file.SkippedIDs {
		references, lines[s.Reference] = append(references, s.Reference), s.Line
	}
	const query = "SELECT reference, log_index FROM entry_references " +
		"WHERE reversed_by IS NULL AND reference"
	return eachIn(c.books, query+inList, references, func(row []juno.Value) error {
		c.Notes = append(c.Notes, fmt.Sprintf("line %d is skipped, but the ledger holds it as "+
			"entry %d: Reverse %q takes it back", lines[row[0].Text], row[1].Integer, row[0].Text))
		return nil
	})
}

// refuseOtherAmounts refuses a file whose rows another statement has posted with the amounts of a
// column that is now ignored. One such row among others may be chance.
func (c *checker) refuseOtherAmounts() error {
	type key struct {
		*register
		day  journal.Date
		size string
	}
	items, missing := map[key]*item{}, 0
	for _, g := range c.registerList {
		missing += g.missing
		for _, it := range g.items {
			if it.stated && !it.void && it.line == nil && g.spans(it.day) {
				items[key{g, it.day, it.amount.Abs().String()}] = it
			}
		}
	}
	if len(items) == 0 || missing == 0 || c.options.Match == matchNone {
		return nil
	}
	var found tally
	var first *item
	err := c.eachRow(func(g *register, e *bookfile.Entry, n int) error {
		if c.known[n] {
			return nil
		}
		sizes, err := c.file.OtherAmounts(e)
		for _, size := range sizes {
			if it := items[key{g, journal.Date(e.Date), size.String()}]; it != nil {
				first = cmp.Or(first, it)
				found.add(e)
				break
			}
		}
		return err
	})
	if err != nil || found.count < min(2, missing) {
		return err
	}
	remedy := "reverse the entry if it is wrong"
	if r := c.books.runAt(first.index, first.actor); r != nil {
		remedy += ", or its import with " + c.undoLine(r)
	}
	return c.file.Errorf(found.first, "%s %s of the ledger has the day of this row, and the "+
		"amount of a column that is ignored: %s; --match none posts the row all the same",
		juno.CodeReference, first.name(), remedy)
}
