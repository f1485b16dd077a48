package importer

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// roundedGroup is the entries of a file whose ids are one number when rounded to 15 digits. Ledgers
// hold such entries under that number, followed by #2, #3 and so on, if an earlier release imported
// them. The number may as well be the whole id of another entry, so the content decides.
type roundedGroup struct {
	entries []numbered
	held    []roundedUse // that no entry of the file has been matched with
}

// numbered is an entry with its place in the file, from 0.
type numbered struct {
	bookfile.Entry
	place int
}

// roundedUse is a use of a rounded id.
type roundedUse struct {
	use
	reference string
}

// findRounded returns the places of the entries that the ledger has under a rounded id.
func (c *checker) findRounded() (map[int]bool, error) {
	if !c.file.LongIDs || !c.books.references {
		return nil, nil
	}
	groups, err := c.groupRounded()
	known := map[int]bool{}
	for i := 0; err == nil && i < len(groups); i++ {
		g := groups[i]
		if err = c.listHeld(g); err == nil {
			c.matchIdentical(g, known)
			err = c.matchChanged(g, known)
		}
	}
	return known, err
}

// groupRounded returns the groups whose rounded id the ledger has, without the entries that it has
// under a longer id.
func (c *checker) groupRounded() (groups []*roundedGroup, err error) {
	var references []string
	err = c.file.Each(func(e *bookfile.Entry) error {
		if rounded := c.file.RoundedReference(e, 1); rounded != "" && rounded != e.Reference {
			references = append(references, strings.Clone(e.Reference), strings.Clone(rounded))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	slices.Sort(references)
	uses, err := c.usesOf(slices.Compact(references))
	if err != nil {
		return nil, err
	}
	byReference, place := map[string]*roundedGroup{}, -1
	err = c.file.Each(func(e *bookfile.Entry) error {
		place++
		rounded := c.file.RoundedReference(e, 1)
		if len(uses[rounded]) == 0 ||
			rounded != e.Reference && slices.ContainsFunc(uses[e.Reference], isOwn) {
			return nil
		}
		g := byReference[rounded]
		if g == nil {
			g = &roundedGroup{}
			byReference[strings.Clone(rounded)], groups = g, append(groups, g)
		}
		g.entries = append(g.entries, numbered{e.Clone(), place})
		return nil
	})
	return slices.DeleteFunc(groups, func(g *roundedGroup) bool {
		return len(g.entries) == 1 && c.isWhole(&g.entries[0])
	}), err
}

// isWhole reports whether rounding leaves the id of an entry as it is.
func (c *checker) isWhole(e *numbered) bool {
	return e.Reference == c.file.RoundedReference(&e.Entry, 1)
}

// listHeld looks up the occurrences of a group's id until there are no more.
func (c *checker) listHeld(g *roundedGroup) error {
	for from := 1; ; from += siblingsMax {
		references := make([]string, siblingsMax)
		for i := range references {
			references[i] = c.file.RoundedReference(&g.entries[0].Entry, from+i)
		}
		uses, err := c.usesOf(references)
		if err != nil || len(uses) == 0 {
			return err
		}
		for _, reference := range references {
			for _, u := range uses[reference] {
				g.held = append(g.held, roundedUse{u, reference})
			}
		}
	}
}

// matchIdentical takes the entries out of a group that the ledger has with the same digest. An
// entry with the whole id comes first, so that an equal one with a longer id cannot take its place.
func (c *checker) matchIdentical(g *roundedGroup, known map[int]bool) {
	if at := slices.IndexFunc(g.entries, func(e numbered) bool { return c.isWhole(&e) }); at > 0 {
		g.entries[0], g.entries[at] = g.entries[at], g.entries[0]
	}
	var st journal.Statement
	g.entries = slices.DeleteFunc(g.entries, func(e numbered) bool {
		c.statement(&e.Entry, &st)
		st.Entry.Tags = withoutIDTag(st.Entry.Tags)
		at := slices.IndexFunc(g.held, func(h roundedUse) bool {
			st.Entry.Reference = h.reference
			return sameDigest([]use{h.use}, &st)
		})
		if at >= 0 {
			known[e.place], g.held = true, slices.Delete(g.held, at, at+1)
		}
		return at >= 0
	})
}

// matchChanged compares the rest of a group by date and amounts. With the same memo, other rules
// made the difference. With another memo the entry may be revised or new, and is refused.
func (c *checker) matchChanged(g *roundedGroup, known map[int]bool) error {
	var st journal.Statement
	for _, h := range g.held {
		if !h.own || len(g.entries) == 0 {
			continue
		}
		was, memo, err := c.readHeld(h)
		if err != nil {
			return err
		}
		alike := func(e numbered) bool {
			c.statement(&e.Entry, &st)
			return was.date == "" || c.sameMoney(was.date, was.postings, &e.Entry, &st)
		}
		at := slices.IndexFunc(g.entries, func(e numbered) bool {
			return was.date != "" && e.Memo == memo && alike(e)
		})
		if at < 0 {
			at = slices.IndexFunc(g.entries, alike)
		}
		if at < 0 {
			continue
		}
		e := &g.entries[at]
		if !c.isWhole(e) && (was.date == "" || e.Memo != memo) {
			return c.file.Errorf(e.ReferenceCell, "%s entry %d of the ledger may be this one, "+
				"with its id rounded to 15 digits: remove the row if it is, or else store the id "+
				"as text", juno.CodeReference, h.index)
		}
		if !c.isWhole(e) { // findKnown counts the other one
			known[e.place] = true
			c.Changed++
		}
		g.entries = slices.Delete(g.entries, at, at+1)
	}
	return nil
}

// readHeld returns the entry that used a reference. It has no date if it precedes the snapshot.
func (c *checker) readHeld(h roundedUse) (was held, memo string, err error) {
	first, err := c.books.firstHeld()
	if err != nil || h.index < first {
		return was, "", err
	}
	const query = "SELECT reference, date, memo, account, side, amount, currency " +
		"FROM postings WHERE log_index"
	err = eachIn(c.books, query+inList, []int64{h.index}, func(row []juno.Value) error {
		if row[0].Text == h.reference {
			was.date, memo = row[1].Plain(), row[2].Text
			was.postings = append(was.postings, postingOf(row[3:]))
		}
		return nil
	})
	return was, memo, err
}
