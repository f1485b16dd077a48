package importer

import (
	"slices"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/books/bookfile/bankfile"
)

// An interim report is a bank's list of transactions before the statement of their day. It may come
// as several files, called pages: the number "5/2" means page 2 of report 5. Rows without ids can
// be equal in two such files because the second repeats the first, or because they are two
// payments. bankfile.FollowsPage and bankfile.IsCumulative decide.

// reportMark begins the recorded number of a report, so that no statement seems to continue it.
const reportMark = "R"

// earlierPages are the imported pages of the file's report.
type earlierPages struct {
	// imports has the value precedes for the log index of each page's import. It is copied into
	// matching.chained, so that the file's rows are not matched with the entries of those pages.
	imports map[int64]int
	// equalLines has the line numbers of the file's rows that were first taken for imported rows.
	equalLines []string
}

// findEarlierPages detects new payments that the check has mistaken for rows of earlier pages of
// the same report. It returns those pages, and the caller repeats the check with them. If there are
// no such payments it returns nil, and adds a note if rows without ids were taken for repeats.
func (c *checker) findEarlierPages() (*earlierPages, error) {
	if !c.lastStatement().Interim || len(c.registerList) != 1 || !slices.Contains(c.known, true) {
		return nil, nil
	}
	// An imported entry is claimed if the check has matched it with a row of the file or of a
	// consecutive statement. rows counts the entries of the earlier pages, and repeated the claimed
	// ones among them.
	//
	// The two flags cover all other reports that have no balance and end within the file's days.
	// byID says that a claimed entry has an id from the bank, and ambiguous that one has none.
	g, pages, ambiguous := c.registerList[0], map[int64]int{}, false
	rows, repeated, byID := 0, 0, false
	for _, s := range g.book.Statements {
		at := slices.IndexFunc(c.books.runs, func(r *run) bool { return r.index == s.Index })
		number, isReport := strings.CutPrefix(s.LastNumber, reportMark)
		// Skip ordinary statements, reports of other days, and an earlier import of this very file.
		if !isReport || !g.spans(s.Through) || c.books.runs[at].digest == c.file.Digest {
			continue
		}
		entries, err := c.books.standing(c.books.runs[at])
		if err != nil {
			return nil, err
		}
		claimed := without(entries, func(e *entry) bool { return !c.isClaimed(e.usedAt) })
		named := without(claimed, func(e *entry) bool { return bookfile.IsDerived(e.reference) })
		ambiguous, byID = ambiguous || len(named) < len(claimed), byID || len(named) > 0
		if bankfile.FollowsPage(c.file.Statements[0].Number, number) {
			pages[s.Index], rows, repeated = precedes, rows+len(entries), repeated+len(claimed)
		}
	}
	if repeated > 0 && !byID && !bankfile.IsCumulative(len(c.known), rows, repeated) {
		found := &earlierPages{imports: pages}
		return found, c.eachRow(func(_ *register, e *bookfile.Entry, n int) error {
			if c.known[n] {
				found.equalLines = append(found.equalLines, c.lineOf(e.DateCell))
			}
			return nil
		})
	}
	if ambiguous {
		c.Notes = append(c.Notes, "rows without ids that another interim report has too count "+
			"once; if they are further payments, the statement of their day adds them")
	}
	return nil, nil
}
