package explorer

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"juno/internal/command/journal"
)

// periodColumnsMax bounds the columns of a report by period: three years of months.
const periodColumnsMax = 36

// byPriorYear is the value of paramBy that compares a period with the same days a year earlier.
const byPriorYear = "prior year"

// monthsOf gives the length in months of the other values of paramBy.
var monthsOf = map[string]int{"month": 1, "quarter": 3, "year": 12}

// layout describes the columns of a report's amounts.
type layout struct {
	headings []string
	// periods are the values of the SQL column period, one for each column except a total. It is
	// nil unless the report is by period.
	periods []string
	// spans are the first and the last day of each column.
	spans []span
	// totaled says that a last column adds up the periods.
	totaled bool
	// year is the first day of the financial year, or empty. In a report by period, the other years
	// begin on the same day of the same month.
	year string
	// since is the day from which income and expenses count if the report has no first date.
	since string
	// hasClosing says that closing entries have moved earnings of a balance sheet to accounts.
	hasClosing bool
}

// yearOf returns the first day of the financial year in which a column ends, or "" if the report
// does not separate that year from the earlier ones.
func (l *layout) yearOf(s span) string {
	if l.periods == nil {
		return l.year
	}
	return financialYear(l.year, s.to)
}

// financialYear returns the first day of the financial year that has a day. start is the first day
// of any financial year, or "" for calendar years.
func financialYear(start, day string) string {
	if start == "" {
		return yearStart(day)
	}
	first, _ := time.Parse(time.DateOnly, start) // the filters are valid dates
	last, _ := time.Parse(time.DateOnly, day)
	years := last.Year() - first.Year()
	if first.AddDate(years, 0, 0).After(last) {
		years--
	}
	return max(addDate(start, years, 0), firstDate)
}

// span is the accounting dates of a column and the postings that its amounts add up, such as
// {"2026-01-01", "2026-03-31", sumOfPeriod}.
type span struct {
	from, to string
	sum      summed
}

// summed says which postings the amounts of a column add up.
type summed int

const (
	sumOfPeriod summed = iota // the postings of its days
	sumOfSide                 // only the debits of its days, or only the credits
	sumOfAll                  // also the earlier ones, so the amounts are balances
)

// today returns the commit day of the entry that is shown.
func (v *visit) today() string { return journal.DateOf(v.Time).String() }

// yearStart returns the first day of the year of a date.
func yearStart(date string) string { return date[:len("2026")] + "-01-01" }

// yearBefore returns the same day a year earlier, as the reports in SQL compute it. The last day of
// February maps to the last day of February.
func yearBefore(date string) string {
	if next := addDate(date, 0, 1); strings.HasSuffix(next, "-03-01") {
		return addDate(next, -1, -1)
	}
	return addDate(date, -1, 0)
}

// periodLayout returns the columns of a report by period, that is, of a filter with paramBy. It
// also fills in the filter's missing dates. The last day defaults to the journal's last date, as
// datesSQL estimates it, or to the first day if that is later. The first day defaults to the
// beginning of that year, or of the journal's first year if the columns are years. ofDays says that
// each column has the balances of its last day, as in a balance sheet, and not sums over its
// period.
func (v *visit) periodLayout(f filter, ofDays bool) (l layout, _ error) {
	row, err := v.one(datesSQL)
	if err != nil || row == nil {
		return l, err
	}
	l.year = f[paramYear]
	sum := sumOfPeriod
	if ofDays {
		sum = sumOfAll
	}
	cutsEnd := f[paramTo] != ""
	f[paramTo] = cmp.Or(f[paramTo], max(cmp.Or(row[1].Text, v.today()), f[paramFrom]))
	if f[paramBy] == "year" && f[paramFrom] == "" && row[0].Text != "" {
		f[paramFrom] = yearStart(min(row[0].Text, f[paramTo]))
	}
	f[paramFrom] = cmp.Or(f[paramFrom], yearStart(f[paramTo]))
	if f[paramBy] == byPriorYear {
		headings := []string{yearBefore(f[paramTo]), f[paramTo]}
		if !ofDays {
			headings = []string{yearBefore(f[paramFrom]) + " to " + headings[0], f.period()}
		}
		l.spans = []span{
			{yearBefore(f[paramFrom]), yearBefore(f[paramTo]), sum},
			{f[paramFrom], f[paramTo], sum},
		}
		l.headings, l.periods = headings, []string{byPriorYear, "current"}
		return l, nil
	}
	// The periods are collected backwards from the last day. The labels that periodUpTo gives them
	// are also the values of the SQL column period.
	from, errFrom := time.Parse(time.DateOnly, f[paramFrom])
	last, err := time.Parse(time.DateOnly, f[paramTo])
	for err = cmp.Or(errFrom, err); err == nil && !last.Before(from); {
		if len(l.periods) == periodColumnsMax {
			return l, wrong("%s has more than %d %ss: choose a shorter period", f.period(),
				periodColumnsMax, f[paramBy])
		}
		p := periodUpTo(last, monthsOf[f[paramBy]])
		first := max(p.first.Format(time.DateOnly), f[paramFrom])
		l.spans = append(l.spans, span{first, last.Format(time.DateOnly), sum})
		heading := p.label
		if first > p.first.Format(time.DateOnly) && !ofDays {
			heading += " from " + first[len("2026-"):]
		}
		if cutsEnd && last.Before(p.first.AddDate(0, monthsOf[f[paramBy]], -1)) {
			heading += " to " + last.Format("01-02")
		}
		l.headings = append(l.headings, heading)
		l.periods, last = append(l.periods, p.label), p.first.AddDate(0, 0, -1)
	}
	slices.Reverse(l.periods)
	slices.Reverse(l.spans)
	slices.Reverse(l.headings)
	if !ofDays && len(l.periods) > 1 { // balances of several days have no meaningful sum
		l.headings, l.totaled = append(l.headings, "Total"), true
		l.spans = append(l.spans, span{f[paramFrom], f[paramTo], sum})
	}
	return l, err
}

// byPeriods returns the statement of a financial report with a column for each period.
func (f filter) byPeriods(function string) string {
	return "SELECT period, first_day, last_day, " + financialColumns + function + "_by(" +
		quoted(f[paramBy]) + ", " + quoted(f[paramFrom]) + ", " + quoted(f[paramTo]) +
		f.converted() + ")" + f.ofTree("account", "section")
}

// sheetsByFinancialYear is byPeriods for a balance sheet whose years do not begin on January 1, as
// balance_sheet_by assumes.
func (f filter) sheetsByFinancialYear(l layout) string {
	sheets := make([]string, len(l.periods))
	for i, s := range l.spans {
		sheets[i] = "SELECT " + quoted(l.periods[i]) + " AS period, " + quoted(s.from) +
			" AS first_day, " + quoted(s.to) + " AS last_day, *\n    FROM " +
			f.sheet(s.to, l.yearOf(s))
	}
	return "SELECT period, first_day, last_day, " + financialColumns + "(" +
		strings.Join(sheets, "\n  UNION ALL ") + ") b" + f.ofTree("account", "section")
}

// converted returns the last argument of a financial report, if it has a reporting currency.
func (f filter) converted() string {
	if f[paramConvert] == "" {
		return ""
	}
	// The rows of a converted report do not tell their own currency, so the report chooses it.
	if only := f[paramCurrency]; only != "" {
		return ", " + quoted(only+"/"+f[paramConvert])
	}
	return ", " + quoted(f[paramConvert])
}
