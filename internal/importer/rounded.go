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

// refuseRounded refuses a row that an earlier release may have posted under its id rounded to 15
// digits. The content cannot decide that: two payments can be equal, and one can be revised. An
// entry with the tag [bookfile.IDTag] has an id that was not rounded.
func (c *checker) refuseRounded(chunk []bookfile.Entry, uses map[string][]use) error {
	var suspects []*bookfile.Entry
	var indexes []int64
	var st journal.Statement
	exact := map[usedAt]bool{}
	for i := range chunk {
		e := &chunk[i]
		held := uses[e.Rounded.Reference]
		whole := e.Reference == e.Rounded.Reference
		if len(held) == 0 || !whole && slices.ContainsFunc(uses[e.Reference], isOwn) {
			continue
		}
		c.statement(e, &st)
		for _, u := range held {
			if whole && sameDigest([]use{u}, &st) { // which shows the tag also before a snapshot
				exact[usedAt{u.index, e.Reference}] = true
			} else {
				suspects, indexes = append(suspects, e), append(indexes, u.index)
			}
		}
	}
	if len(suspects) == 0 {
		return nil
	}
	if err := c.findTagged(indexes, exact); err != nil {
		return err
	}
	for i, e := range suspects {
		if exact[usedAt{indexes[i], e.Rounded.Reference}] {
			continue
		}
		remedy := "store this id as text"
		if e.Rounded.From == e.Rounded.ID {
			remedy = "give the row another id"
		}
		return c.file.Errorf(e.ReferenceCell, "%s entry %d of the ledger has the id %s, which an "+
			"earlier release may have rounded from %s or from another id: remove the row if the "+
			"ledger has it, or else %s", juno.CodeReference, indexes[i], e.Rounded.ID,
			e.Rounded.From, remedy)
	}
	return nil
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
