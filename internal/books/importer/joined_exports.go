package importer

import (
	"regexp"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// Releases up to 0.9.0 misread an export of the table postings. They joined the entries of a day
// into one, and took the transfer id of its first row for the reference, if it had one. The money
// of such an entry is right, so the rows that it contains are known.

// transferID matches a reference such as 12.0, which is a position in another ledger's log.
var transferID = regexp.MustCompile(`^(\d+)\.\d+$`)

// joinedPosting is a posting of an entry that such a release may have posted from an export.
type joinedPosting struct {
	// index is the entry's log index in the exporting ledger, or "" if it joins several entries.
	index                     string
	date                      journal.Date
	account, change, currency string
}

func countPostings(index string, date journal.Date, all []journal.Posting) map[joinedPosting]int {
	counts := map[joinedPosting]int{}
	for _, p := range all {
		counts[joinedPosting{index, date, p.Account, p.Change().String(), p.Currency}]++
	}
	return counts
}

// findJoinedExports finds the missing entries of a chunk whose postings such entries have.
func (c *checker) findJoinedExports(chunk []bookfile.Entry, known []bool) error {
	if !c.file.PostingsTable || !c.books.references {
		return nil
	}
	if err := c.loadJoinedPostings(); err != nil || len(c.joinedPostings) == 0 {
		return err
	}
	var st journal.Statement
	for i := range chunk {
		if known[i] {
			continue
		}
		e := &chunk[i]
		c.statement(e, &st)
		index, _, _ := strings.Cut(e.Origin.Entry, ".")
		known[i] = c.claimPostings(countPostings(index, e.Date, st.Entry.Postings)) ||
			c.claimPostings(countPostings("", e.Date, st.Entry.Postings))
	}
	return nil
}

// loadJoinedPostings fills c.joinedPostings, once.
func (c *checker) loadJoinedPostings() error {
	if c.joinedPostings != nil {
		return nil
	}
	c.joinedPostings = map[joinedPosting]int{}
	const where = "reversed_by IS NULL AND (reference LIKE 'import:%' OR reference LIKE '%.%')"
	return c.books.eachStored(where, func(s *entry) {
		m := transferID.FindStringSubmatch(s.reference)
		index := ""
		switch {
		case m == nil && !bookfile.IsDerived(s.reference), c.isClaimed(s.usedAt):
			return
		case joinsEntries(s.postings):
		case m == nil:
			return
		default:
			index = m[1]
		}
		for p, n := range countPostings(index, s.date, s.postings) {
			c.joinedPostings[p] += n
		}
	})
}

// claimPostings takes some postings out of c.joinedPostings, if it has all of them.
func (c *checker) claimPostings(wanted map[joinedPosting]int) bool {
	for p, n := range wanted {
		if c.joinedPostings[p] < n {
			return false
		}
	}
	for p, n := range wanted {
		c.joinedPostings[p] -= n
	}
	return true
}

// joinsEntries reports whether some postings balance before their end.
func joinsEntries(postings []journal.Posting) bool {
	open := map[string]juno.Amount{}
	for i, p := range postings {
		if i > 0 && len(open) == 0 {
			return true
		}
		open[p.Currency] = plus(open[p.Currency], p.Change())
		if open[p.Currency].Sign() == 0 {
			delete(open, p.Currency)
		}
	}
	return false
}
