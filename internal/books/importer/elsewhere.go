package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// findExported finds the known rows of a file that juno export wrote. A row is known if this ledger
// has an entry with its date, reference and amounts at the position that the export names.
//
// It is for rows that the ledger has under none of their own references.
func (c *checker) findExported(chunk []bookfile.Entry, known []bool) error {
	var indexes []int64
	// oldest is the row with the lowest position, for the error if the log lacks that entry.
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
			"%s if it is of another", err, c.file.ColumnsFlag("log_index=-"))
	}
	var st journal.Statement
	for i := range chunk {
		e := &chunk[i]
		if h, ok := entries[e.Origin.Entry]; ok && !known[i] {
			c.statement(e, &st)
			known[i] = h.date == e.Date && h.reference == e.Origin.Reference &&
				sameChanges(h.postings, st.Entry.Postings, "")
		}
	}
	return c.findJoinedExports(chunk, known)
}

// otherReading is an entry of the ledger that seems to be a row of the file, with a cell or a
// column that an earlier import has misread. Its derived reference is the one that the row would
// have in that reading.
type otherReading struct {
	reference string
	index     int64
	cell      bookfile.Cell
}

// findOtherReadings records the missing entries of a chunk that the ledger has as an otherReading.
// The chunk begins with row n.
func (c *checker) findOtherReadings(chunk []bookfile.Entry, n int) error {
	known := c.known[n:]
	forms := map[string]otherReading{}
	for i := range chunk {
		e := &chunk[i]
		if known[i] || !e.Derived || !c.books.derived {
			continue
		}
		misread, err := c.file.Misread(e)
		if err != nil {
			return err
		}
		for _, reference := range misread {
			forms[reference] = otherReading{cell: e.DateCell}
		}
	}
	const query = "SELECT reference, log_index, reversed_by FROM entry_references WHERE reference"
	references := slices.DeleteFunc(slices.Collect(maps.Keys(forms)), c.isUnused)
	slices.Sort(references)
	return eachIn(c.books, query+inList, references, func(row []juno.Value) error {
		if o := forms[row[0].Text]; row[2].Kind == juno.Null {
			o.reference, o.index = row[0].Text, row[1].Integer
			c.otherReadings = append(c.otherReadings, o)
		}
		return nil
	})
}

// refuseOtherReadings refuses a row that the ledger has as an otherReading, unless the file has
// both readings, such as a purchase and its refund.
func (c *checker) refuseOtherReadings() error {
	if len(c.otherReadings) == 0 {
		return nil
	}
	// alone has the references of the entries that no row of the file accounts for.
	alone := map[string]bool{}
	for _, o := range c.otherReadings {
		alone[o.reference] = !c.isClaimed(usedAt{o.index, o.reference})
	}
	err := c.file.Each(func(e *bookfile.Entry) error {
		delete(alone, e.Reference)
		return nil
	})
	slices.SortStableFunc(c.otherReadings, func(a, b otherReading) int {
		return cmp.Compare(a.index, b.index)
	})
	for _, o := range c.otherReadings {
		if err == nil && alone[o.reference] {
			return c.file.Errorf(o.cell, undecided, juno.CodeReference, o.index, o.reference,
				"differs only in cells that an earlier release may have misread",
				"reverse the entry if it is wrong, or "+together)
		}
	}
	return err
}

// checkWithdrawn refuses a file which says that a row has failed, although an earlier import has
// posted it. A row that is pending, as in an older download, or that a rule skips only gets a note.
func (c *checker) checkWithdrawn() error {
	var references []string
	skipped := map[string]bookfile.SkippedID{}
	for _, s := range c.file.SkippedIDs {
		references, skipped[s.Reference] = append(references, s.Reference), s
	}
	const query = "SELECT reference, log_index, date FROM entry_references " +
		"WHERE reversed_by IS NULL AND reference"
	return eachIn(c.books, query+inList, references, func(row []juno.Value) error {
		s := skipped[row[0].Text]
		text := fmt.Sprintf("line %d is skipped, but the ledger holds it as entry %d", s.Line,
			row[1].Integer)
		if !s.Failed {
			c.Notes = append(c.Notes, text)
			return nil
		}
		reversal := journal.Statement{Verb: journal.Reverse}
		reversal.Entry.Reverses, reversal.Entry.Date = s.Reference, dateOf(row[2])
		if reversal.Entry.Date != 0 {
			reversal.Entry.Date = c.books.openDate(reversal.Entry.Date)
		}
		return fmt.Errorf("%s: remove the line if the file is out of date, or else first run: %s",
			text, reversal.String())
	})
}
