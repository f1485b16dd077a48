package bankfile

import (
	"strconv"
	"strings"
)

// FurtherPayments returns the warning for rows that an earlier page of a report has too, and that
// count as further payments. It names each of their lines, because the file cannot show whether the
// bank has only repeated them.
func FurtherPayments(lines []string) string {
	return "rows without ids that an earlier page of the report has too count as further " +
		"payments: line " + strings.Join(lines, ", line ") +
		"; if the bank has only repeated them, reverse their entries"
}

// lineOf returns the line of a row, with its file if there are several.
func (s *statement) lineOf(r *Row) string {
	if s.file == "" {
		return strconv.Itoa(r.Line)
	}
	return strconv.Itoa(r.Line) + " of " + s.file
}

// FollowsPage reports whether number, such as "5/2", is a later page of the same report as earlier,
// such as "5/1".
func FollowsPage(number, earlier string) bool {
	report, page, _ := strings.Cut(number, "/")
	earlierPage, same := strings.CutPrefix(earlier, report+"/")
	m, _ := strconv.Atoi(earlierPage)
	n, _ := strconv.Atoi(page)
	return same && m < n
}

// IsCumulative reports whether a page of a report lists the rows of the earlier pages again. If it
// does not, its rows are further payments, as the standard says. rows counts the rows of the page,
// earlier the rows of the earlier pages, and repeated the rows that are on both. A page with a
// single row is never taken for cumulative.
func IsCumulative(rows, earlier, repeated int) bool { return repeated == earlier && rows > 1 }

// reportPages counts the booked payments on the pages so far of the current interim report. rows
// has the count of each payment, and total their sum.
type reportPages struct {
	number string // of the last page
	rows   map[payment]int
	total  int
}

// add records s, and reports whether it is a later page of the current report whose rows are
// further payments.
func (p *reportPages) add(s *statement) bool {
	if !s.interim || s.number == p.number {
		return false
	}
	follows := p.rows != nil && FollowsPage(s.number, p.number)
	if !follows {
		*p = reportPages{rows: map[payment]int{}}
	}
	own, rows, repeated := map[payment]int{}, 0, 0
	for i := range s.rows {
		if key := paymentOf(&s.rows[i]); !key.pending {
			own[key], rows = own[key]+1, rows+1
			if own[key] <= p.rows[key] {
				repeated++
			}
		}
	}
	// A cumulative page replaces the earlier ones.
	if IsCumulative(rows, p.total, repeated) {
		*p = reportPages{s.number, own, rows}
		return false
	}
	for key, n := range own { // order: sums
		p.rows[key] += n
	}
	p.number, p.total = s.number, p.total+rows
	return follows
}
