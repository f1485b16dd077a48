package importer

import (
	"slices"
	"strings"

	"juno/internal/books/bookfile"
	"juno/internal/books/bookfile/bankfile"
)

// Rows without ids can be equal in two interim reports because the second repeats the first, or
// because they are two payments. bankfile.FollowsPage and bankfile.IsCumulative decide.

// reportMark begins the recorded number of a report, so that no statement seems to continue it.
const reportMark = "R"

// earlierPages are the imported pages of the file's report.
type earlierPages struct {
	imports    map[int64]int // keyed by the import's index, as in matching.chained
	equalLines []string      // the lines of the file's rows that equal rows of those pages
}

// findEarlierPages returns nil unless rows of the file were taken for the rows of earlier pages,
// although they are further payments.
func (c *checker) findEarlierPages() (*earlierPages, error) {
	if !c.lastStatement().Interim || len(c.registerList) != 1 || !slices.Contains(c.known, true) {
		return nil, nil
	}
	// Of the earlier pages' entries, rows counts all and repeated the claimed ones. Over all
	// reports of these days, byID says that a claimed entry has an id, and ambiguous that one has
	// none.
	g, pages, ambiguous := c.registerList[0], map[int64]int{}, false
	rows, repeated, byID := 0, 0, false
	for _, s := range g.book.Statements {
		at := slices.IndexFunc(c.books.runs, func(r *run) bool { return r.index == s.Index })
		number, isReport := strings.CutPrefix(s.LastNumber, reportMark)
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
