package importer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// The digest of an entry before the snapshot covers its notes, so a row without an id does not
// match it once they were changed or removed. The state still has the entry's postings, and its
// date if it was applied under juno.RulesAtomic. So a missing row with the same date and amounts
// may be that entry, and can be refused.

// renoted is a missing row that may be an entry before the snapshot with other notes.
type renoted struct {
	rowAt
	hasID bool // the row has an id, so the entry is at most its twin (twins.go)
}

// datedMoney is what the state knows of an entry before the snapshot: its date, which may be 0, and
// a hash of its amounts.
type datedMoney struct {
	date  journal.Date
	money uint64
}

// notedForms returns a row, and the row as it was before it got notes.
func (c *checker) notedForms(r *row) []*row {
	if !c.file.HasNotes() {
		return []*row{r}
	}
	bare := *r
	bare.st.Entry.Memo = r.Description()
	bare.st.Entry.Tags = slices.DeleteFunc(slices.Clone(r.st.Entry.Tags), func(t journal.Tag) bool {
		return strings.HasPrefix(t.Key, "comment")
	})
	return []*row{r, &bare}
}

// seekByMoney notes a row for refuseRenoted. Of the rows with the same date and amounts it keeps
// the first, but prefers one without an id, because only such a row is refused.
func (c *checker) seekByMoney(r *row) {
	// The date 0 stands for the entries whose date the state lacks.
	dates := []journal.Date{0}
	// For a statement without notes, matching compares the row with the dated entries instead.
	if c.file.Shape != bookfile.Statement || c.file.HasNotes() {
		dates = append(dates, r.Date)
	}
	sought := renoted{rowAt{r.n, r.DateCell}, !c.lacksID(r.Entry)}
	for _, date := range dates {
		key := datedMoney{date, c.contentHash(0, r.st.Entry.Postings)}
		if first, found := c.equals.renoted[key]; !found || first.hasID && !sought.hasID {
			c.equals.renoted[key] = sought
		}
	}
}

// refuseRenoted refuses a row that has the money of a free entry before the snapshot.
func (c *checker) refuseRenoted() (refusal error) {
	if len(c.equals.renoted) == 0 {
		return nil
	}
	first, err := c.books.firstHeld()
	if err != nil {
		return err
	}
	where := fmt.Sprint("reversed_by IS NULL AND starts_with(reference, ?) AND log_index < ", first)
	visit := func(s *entry) {
		key := datedMoney{s.date, c.contentHash(0, s.postings)}
		switch r, found := c.equals.renoted[key]; {
		// Only the first refusal is kept. An entry with a derived reference was compared by that
		// reference.
		case !found, refusal != nil, bookfile.IsDerived(s.reference), c.isClaimed(s.usedAt):
		case r.hasID:
			c.twins = append(c.twins, r.rowAt)
			delete(c.equals.renoted, key)
		default:
			refusal = c.file.Errorf(r.cell, undecided, juno.CodeReference, s.index, s.reference,
				"precedes the snapshot and may differ only in its notes", "give the row an id")
		}
	}
	for _, prefix := range slices.Sorted(maps.Keys(c.equals.prefixes)) {
		if err := c.books.eachStored(where, visit, prefix); err != nil {
			return err
		}
	}
	return refusal
}
