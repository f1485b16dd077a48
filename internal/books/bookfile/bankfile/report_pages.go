package bankfile

import (
	"strconv"
	"strings"
)

// FurtherPayments returns the note for the lines whose rows count again. It names each, because
// the file cannot show whether the bank has only repeated them.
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

// FollowsPage reports whether a number such as "5/2" is a later page of the report with another.
func FollowsPage(number, earlier string) bool {
	report, page, _ := strings.Cut(number, "/")
	earlierPage, same := strings.CutPrefix(earlier, report+"/")
	m, _ := strconv.Atoi(earlierPage)
	n, _ := strconv.Atoi(page)
	return same && m < n
}

// IsCumulative reports whether a page with some rows lists those of the earlier pages again, of
// which it repeats some. Otherwise its rows are further payments, as the standard has it.
func IsCumulative(rows, earlier, repeated int) bool { return repeated == earlier && rows > 1 }

// reportPages counts the payments of a report's pages so far.
type reportPages struct {
	number string // of the last page
	rows   map[payment]int
	total  int
}

// add reports whether a statement is a later page whose rows are further payments.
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
