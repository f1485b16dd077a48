package importer

import (
	"fmt"

	"juno/internal/command/imports"
)

// A person who reverses an imported entry has cancelled it, or has posted the row in another way.
// So the entry still accounts for its row if no standing entry does, and the row is normally not
// posted again. Most checks that refuse a row for resembling an entry skip such an entry, because
// reversing an entry is the remedy for such refusals.

// reversals are the reversed entries that the search for known rows has met.
type reversals struct {
	// void has the entries that account for no row, such as the entries of an undone import.
	// cancelled has the entries that were reversed by hand and can still account for a row.
	void, cancelled map[usedAt]bool
	// kept has the cancelled entries that account for a row.
	kept []keptRow
	// reversedRows has the rows whose own reference belongs to an entry that was reversed by hand.
	reversedRows []rowAt
}

// keptRow is the nth row of the file, with the reversed entry that accounts for it.
type keptRow struct {
	usedAt
	n int
}

// addReversed records what a reversed entry means for its row, and reports whether it is cancelled.
// undone says that its import was undone. A void entry is claimed at once, so that its row stays
// missing and gets the next reference of its series.
func (c *checker) addReversed(at usedAt, undone bool) bool {
	switch {
	// A wallet's payment that was reversed has been made and refunded. It counts like a standing
	// entry, so that it is not made again.
	case c.Wallets && !undone:
	case undone, c.reposts(at):
		c.claim(at)
		c.void[at] = true
	default:
		c.cancelled[at] = true
	}
	return c.cancelled[at]
}

// reposts reports whether the row of an entry that was reversed by hand is to be posted again.
func (c *checker) reposts(at usedAt) bool {
	return c.options.Repost || c.options.reposted[at] || c.options.renewed[at]
}

// standingFirst orders candidates so that a row that was posted again finds its new entry.
func standingFirst(a, b *candidate) int {
	switch {
	case a.cancelled == b.cancelled:
		return 0
	case a.cancelled:
		return 1
	}
	return -1
}

// voidUnclaimed makes the cancelled entries void that no row has claimed.
func (c *checker) voidUnclaimed() {
	for at := range c.cancelled {
		if c.claim(at) {
			c.void[at] = true
		}
	}
}

// noteReversed reports the rows whose entries were reversed by hand.
func (c *checker) noteReversed() {
	c.noteTally(c.missingOf(c.reversedRows), "is posted again, as its entry was reversed", "")
	if len(c.kept) == 0 {
		return
	}
	note := fmt.Sprintf("entry %d (%q) was reversed, and its row stays known", c.kept[0].index,
		c.kept[0].reference)
	if len(c.kept) > 1 {
		note += fmt.Sprintf("; so do %d more", len(c.kept)-1)
	}
	c.Notes = append(c.Notes, note+"; --repost posts such rows again")
}

// findUnlinked finds the rows without other evidence whose link has ended, because its entry is
// reversed and has no correction. The payment may have been booked again in another way.
func (c *checker) findUnlinked(g *register, lines []*line, others []*evidence) (all []*evidence) {
	ended := map[movement][]*item{}
	for _, it := range g.items {
		for i := 0; it.Status == imports.Void && i < len(it.Links); i++ {
			_, amount := it.Links[i].Row()
			key := movement{date: it.Links[i].Date, amount: amount}
			ended[key] = append(ended[key], it)
		}
	}
	if len(ended) == 0 || c.options.Repost {
		return nil
	}
	explained := map[int]bool{}
	for _, e := range others {
		for _, l := range e.rows {
			explained[l.n] = true
		}
	}
	for _, l := range lines {
		key := movement{date: l.date, amount: l.amount.String()}
		if items := ended[key]; len(items) > 0 && !explained[l.n] {
			ended[key] = items[1:]
			all = append(all, &evidence{
				rows: []*line{l}, entries: items[:1], reason: unlinked, register: g,
			})
		}
	}
	return all
}
