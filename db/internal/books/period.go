package books

import (
	"fmt"
	"time"

	"juno/internal/command/journal"
)

// LastDate is the end of a period that has no end.
const LastDate journal.Date = 9999_12_31

// DateText returns a date as YYYY-MM-DD, and "" for 0.
func DateText(date journal.Date) string {
	if date == 0 {
		return ""
	}
	return date.String()
}

// Period is the accounting dates From to To, both included. From is 0 if it has no beginning.
type Period struct{ From, To journal.Date }

// Covers reports whether a date is in the period.
func (p Period) Covers(day journal.Date) bool { return p.From <= day && day <= p.To }

// Overlaps reports whether two periods share a day. The zero Period has none.
func (p Period) Overlaps(other Period) bool {
	return max(p.From, other.From, 1) <= min(p.To, other.To)
}

// eve returns the day before the period, 0 if there is none.
func (p Period) eve() journal.Date { return DayBefore(p.From) }

// DayBefore returns the day before a date, 0 if there is none.
func DayBefore(day journal.Date) journal.Date {
	if before := journal.DateOfTime(day.Time().AddDate(0, 0, -1)); day != 0 && before.Valid() {
		return before
	}
	return 0
}

// YearTo returns the period from 1 January of a day's year to that day. A journal.Date is the
// number YYYYMMDD.
func YearTo(day journal.Date) Period { return Period{day/1_00_00*1_00_00 + 1_01, day} }

// Column is a period with its heading.
type Column struct {
	Period
	Name string
}

// Units lists the units that Divide accepts, for error messages.
const Units = "'month', 'quarter', 'year' or 'prior year'"

// Divide splits a period into calendar months, quarters or years, of which the first and the last
// may be cut short. For the unit "prior year" it returns the same days of the year before, if those
// are valid dates, and then the period itself. For an unknown unit it returns nothing.
func (p Period) Divide(unit string) (all []Column) {
	if unit == "prior year" {
		if prior := (Period{yearBefore(p.From), yearBefore(p.To)}); prior.From.Valid() {
			all = append(all, Column{prior, "prior year"})
		}
		return append(all, Column{p, "current"})
	}
	months := map[string]int{"month": 1, "quarter": 3, "year": 12}[unit]
	for from := p.From; months > 0 && from <= p.To; {
		// number is the position of the column's month or quarter in its year, from 1. next is the
		// first day after that month, quarter or year.
		year, number := from.Time().Year(), (int(from.Time().Month())-1)/months+1
		next := time.Date(year, time.Month(number*months+1), 1, 0, 0, 0, 0, time.UTC)
		c := Column{Period{from, min(journal.DateOfTime(next.AddDate(0, 0, -1)), p.To)}, ""}
		switch c.Name = fmt.Sprintf("%04d", year); months {
		case 1:
			c.Name += fmt.Sprintf("-%02d", number)
		case 3:
			c.Name += fmt.Sprint(" Q", number)
		}
		all, from = append(all, c), journal.DateOfTime(next)
	}
	return all
}

// yearBefore returns the same day of the year before. The end of February stays the end.
func yearBefore(day journal.Date) journal.Date {
	if next := day.Time().AddDate(0, 0, 1); next.Day() == 1 {
		return journal.DateOfTime(next.AddDate(-1, 0, -1))
	}
	return day - 1_00_00
}
