package importer

import (
	"encoding/json"
	"slices"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// usedAt is a reference with the index of an entry that used it.
type usedAt struct {
	index     int64
	reference string
}

// refuseRounded refuses a row that release eb8a9c4 may have posted with numbers that it rounded to
// 15 digits. The content cannot decide that: two payments can be equal, and one can be revised. An
// entry under an id that has the tag [bookfile.IDTag] was not rounded.
func (c *checker) refuseRounded(chunk []bookfile.Entry, uses map[string][]use) error {
	type suspect struct {
		usedAt
		entry   *bookfile.Entry
		derived bool
	}
	var suspects []suspect
	var indexes []int64
	for i := range chunk {
		e := &chunk[i]
		for _, form := range e.Rounded {
			for _, u := range uses[form.Reference] {
				if !c.hasExactly(e, uses) {
					at := usedAt{u.index, form.Reference}
					suspects = append(suspects, suspect{at, e, form.Derived})
					indexes = append(indexes, u.index)
				}
			}
		}
	}
	if len(suspects) == 0 {
		return nil
	}
	tagged := map[usedAt]bool{}
	if err := c.findTagged(indexes, tagged); err != nil {
		return err
	}
	for _, s := range suspects {
		if s.derived || !tagged[s.usedAt] {
			return c.file.Errorf(s.entry.ReferenceCell, "%s entry %d of the ledger (%s) may be "+
				"this row with a number that an earlier release rounded to 15 digits: remove the "+
				"row if the ledger has it, or else put a letter before its id, or before its "+
				"description if it has no id", juno.CodeReference, s.index, s.reference)
		}
	}
	return nil
}

// hasExactly reports whether the ledger has an entry with all its digits.
func (c *checker) hasExactly(e *bookfile.Entry, uses map[string][]use) bool {
	var st journal.Statement
	c.statement(e, &st)
	// A reference that is derived from the content leaves out a numeric id, but its tag has it.
	found, complete := uses[e.Reference], !e.Derived || e.ID == ""
	if complete && slices.ContainsFunc(found, isOwn) || sameContent(found, st) {
		return true
	}
	other := *e
	other.Reference = e.Alias
	isID := func(t bookfile.Tag) bool { return t.Name == bookfile.IDTag }
	if !slices.ContainsFunc(e.Tags, isID) {
		other.Tags = append(slices.Clip(e.Tags), bookfile.Tag{Name: bookfile.IDTag, Value: e.ID})
	}
	c.statement(&other, &st)
	return sameContent(uses[e.Alias], st)
}

// findTagged marks the entries at some indexes that have the tag of an id. The tags of those before
// the snapshot cannot be read.
func (c *checker) findTagged(indexes []int64, tagged map[usedAt]bool) error {
	first, err := c.books.firstHeld()
	if err != nil {
		return err
	}
	indexes = slices.Compact(slices.Sorted(slices.Values(indexes)))
	indexes = slices.DeleteFunc(indexes, func(index int64) bool { return index < first })
	const query = "SELECT log_index, reference, tags FROM journal " +
		"WHERE tags IS NOT NULL AND log_index"
	return eachIn(c.books, query+inList, indexes, func(row []juno.Value) error {
		var tags map[string]string
		if err := json.Unmarshal([]byte(row[2].Text), &tags); err != nil {
			return err
		}
		if tags[bookfile.IDTag] != "" {
			tagged[usedAt{row[0].Integer, row[1].Text}] = true
		}
		return nil
	})
}
