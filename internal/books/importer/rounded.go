package importer

import (
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// neighborsMax is how many log entries on each side of an entry are searched for other entries of
// its import.
const neighborsMax = 8

// suspect is a row (entry), with a reference that rounding may have given it or another row, and
// the log index of the entry that has this reference. Derived says that the reference comes from
// the content. Unchanged says that it is the row's own id, which looks as if it had been rounded.
type suspect struct {
	bookfile.Rounded
	index int64
	entry *bookfile.Entry
}

// refuseRounded handles the rows of a workbook with numbers of more than 15 digits, which release
// 0.3.0 rounded. It refuses a row that release 0.3.0 may have posted with rounded numbers, or whose
// id it may have produced by rounding another id. The content cannot decide that: two payments can
// be equal, and one can be revised. uses has the ledger's uses of the rows' references.
func (c *checker) refuseRounded(chunk []bookfile.Entry, uses map[string][]use) error {
	var suspects []suspect
	var indexes []int64
	// inFile has the references of the rows that have such numbers.
	inFile := map[string]bool{}
	for i := range chunk {
		e := &chunk[i]
		if len(e.Rounded) > 0 {
			inFile[e.Reference] = true
		}
		for _, form := range e.Rounded {
			for _, u := range uses[form.Reference] {
				if !c.hasExactly(e, form, uses) {
					suspects = append(suspects, suspect{form, u.index, e})
					indexes = append(indexes, u.index)
				}
			}
		}
	}
	if len(suspects) == 0 {
		return nil
	}
	tagged, fromTexts, err := c.books.findExactIDs(indexes)
	if err != nil {
		return err
	}
	entries, err := c.books.heldAt(indexes)
	if err != nil {
		return err
	}
	var st journal.Statement
	for _, s := range suspects {
		at := usedAt{s.index, s.Reference}
		c.statement(s.entry, &st)
		same := c.sameMoney(entries[at], s.entry, &st)
		memo, probablyExact := fromTexts[at]
		// alike says that the entry has the row's money, or else its memo and either its date or
		// its amounts. A column can mix texts and numbers, so such an entry may be a revision of
		// the row. The memo does not count if inFile has the entry's reference.
		alike := same || !inFile[s.Reference] && memo == s.entry.Memo && memo != "" &&
			(entries[at].date == s.entry.Date ||
				sameChanges(entries[at].postings, st.Entry.Postings, ""))
		switch {
		// The entry keeps its id in a tag, so that id is exact, and the entry is no rounded form of
		// the row.
		case !s.Derived && tagged[at]:
		// The entry has the row's id and money, and the id is probably exact. That only gets a
		// note.
		case !s.Derived && probablyExact && s.Unchanged && same:
			c.roundable.add(s.entry)
		// The id is probably exact. Either it is the row's own id, which the ordinary search
		// compares, or the entry is not like the row.
		case !s.Derived && probablyExact && (s.Unchanged || !alike):
		default:
			return c.file.Errorf(s.entry.ReferenceCell, "%s entry %d of the ledger (%s) may be "+
				"this row or another, as an earlier release rounded numbers to 15 digits: remove "+
				"the row if the ledger has it, or else put a letter before its id, or before its "+
				"description if it has no id", juno.CodeReference, s.index, s.Reference)
		}
	}
	return nil
}

// hasExactly reports whether the ledger has the row e with all its digits, so that the entry under
// the rounded reference form does not matter.
func (c *checker) hasExactly(e *bookfile.Entry, form bookfile.Rounded, uses map[string][]use) bool {
	var st journal.Statement
	c.statement(e, &st)
	found := uses[e.Reference]
	if form.Unchanged { // only the tag, which the digest covers, distinguishes it from a rounded id
		return sameDigest(found, &st)
	}
	// A reference that is derived from the content leaves out a numeric id, but its tag has it.
	if (!e.Derived || e.ID == "") && slices.ContainsFunc(found, isOwn) || sameContent(found, st) {
		return true
	}
	// Another download may have posted the row under its alias, with the id in a tag.
	other := *e
	other.Reference = e.Alias
	isID := func(t bookfile.Tag) bool { return t.Name == bookfile.IDTag }
	if !slices.ContainsFunc(e.Tags, isID) {
		other.Tags = append(slices.Clip(e.Tags), bookfile.Tag{Name: bookfile.IDTag, Value: e.ID})
	}
	c.statement(&other, &st)
	return sameContent(uses[e.Alias], st)
}

// findExactIDs looks at the entries at some indexes for signs that their ids were not rounded.
// tagged says which entries have the tag [bookfile.IDTag]. fromTexts has the memos of the entries
// that were committed together with an id of more than 15 digits, which shows that the file's ids
// were texts. Entries before the snapshot cannot be read.
func (b *books) findExactIDs(indexes []int64) (
	tagged map[usedAt]bool, fromTexts map[usedAt]string, err error,
) {
	type batch struct{ actor, time string }
	var near []int64
	for _, index := range indexes {
		for n := index - neighborsMax; n <= min(index+neighborsMax, int64(b.at)); n++ {
			near = append(near, n)
		}
	}
	tagged, fromTexts = map[usedAt]bool{}, map[usedAt]string{}
	batches, exact := map[usedAt]batch{}, map[batch]bool{}
	query := "SELECT log_index, reference, " + tagSQL(bookfile.IDTag) +
		", actor, committed_at, memo FROM journal WHERE log_index"
	err = b.eachHeld(query, near, func(row []juno.Value) error {
		at, in := usedAt{row[0].Integer, row[1].Text}, batch{row[3].Text, row[4].Plain()}
		id := at.reference[strings.LastIndexByte(at.reference, '/')+1:]
		batches[at], exact[in] = in, exact[in] || bookfile.Round(id) != id
		tagged[at], fromTexts[at] = row[2].Text != "", row[5].Text
		return nil
	})
	maps.DeleteFunc(fromTexts, func(at usedAt, _ string) bool { return !exact[batches[at]] })
	return tagged, fromTexts, err
}
