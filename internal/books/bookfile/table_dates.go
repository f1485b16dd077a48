package bookfile

import (
	"cmp"
	"strings"
	"time"

	"juno/internal/text/lazy"
)

// clockSuffix matches the time of day after a date, with AM or PM and with a zone.
var clockSuffix = lazy.Regexp(
	`[ T](\d\d?:\d\d)(:\d\d(?:[.,]\d+)?)? ?([AP]M)?(?:UHR)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?$`)

const midnight = "00:00:00"

// lexClock returns the time of day in a cell with a date, and its zone, in the forms that SQL
// reads, such as "17:30:00" and "+01:00". A cell without a time has midnight and no zone.
func lexClock(cell string) (clock, zone string, ok bool) {
	if !strings.Contains(cell, ":") {
		return midnight, "", true
	}
	m := clockSuffix().FindStringSubmatch(strings.ToUpper(plain(cell)))
	if m == nil {
		return "", "", false
	}
	layout := time.TimeOnly
	if m[3] != "" {
		layout = "3:04:05PM"
	}
	zone = m[4]
	if zone == "UTC" || zone == "GMT" {
		zone = "Z"
	} else if digits := strings.ReplaceAll(zone, ":", "") + "00"; len(zone) > 1 {
		zone = digits[:3] + ":" + digits[3:5]
	}
	at, err := time.Parse(layout, m[1]+cmp.Or(m[2], ":00")+m[3])
	return at.Format("15:04:05.999999"), zone, err == nil
}

// surveyDates returns the type of the dates in a column, and says how many of its cells they are.
func (t *tableReader) surveyDates(i int) (string, coverage) {
	t.dates, t.at[roleDate] = dateColumn{}, i
	named := t.columns[i].role == roleDate
	// timed and zoned say that some cell has a time other than midnight, or a zone. unclear is the
	// first row whose time cannot be read.
	timed, zoned := false, false
	var unclear *row
	fit := t.fit(i, "a date", named, func(r *row) bool {
		cell := r.raw(i)
		d, ok := t.lexDate(i, cell)
		if !ok {
			return false
		}
		clock, zone, ok := lexClock(cell)
		if !ok {
			unclear = cmp.Or(unclear, r)
		}
		timed, zoned = timed || clock != midnight, zoned || zone != ""
		t.dates.survey(d, r.index)
		return true
	})
	switch {
	case fit == fewCells:
		return typeText, fit
	case unclear != nil:
		t.note("%v", t.fault(unclear, i, "unknown time or zone, so the column has only the days"))
	case timed && zoned:
		return typeInstant, fit
	case timed:
		return typeTimestamp, fit
	}
	return typeDate, fit
}

// lexDate reads a cell of column i. A bare number, such as 46023 or 20260101, is a date only under
// a header that names one.
func (t *tableReader) lexDate(i int, cell string) (dateText, bool) {
	d, ok := t.dates.lex(cell)
	if ok && allDigits(cell) {
		return d, t.columns[i].role == roleDate && (d.serial || isWrittenDate(cell))
	}
	return d, ok && isWrittenDate(cell)
}

// convertDates decides the order of the dates in column i, and rewrites them in ISO 8601. timed
// says that they keep their times. Other cells stay as they are, so that the dates of a text column
// compare rightly too.
func (t *tableReader) convertDates(i int, timed bool) error {
	if err := t.decideDates(); err != nil {
		return err
	}
	if t.dates.order == ymd {
		// decideDates may have ruled out another order because its two-digit years span decades.
		// But unlike a bank statement, a list can have the same day of the month over many years.
		// So decide again without that heuristic, which fails if the dates are ambiguous.
		t.dates.shortYears = false
		if err := t.decideDates(); err != nil {
			return err
		}
	}
	if timed && t.columns[i].role == roleDate {
		t.inform("column %s has times of day: append ::date to compare whole days",
			t.columnName(i))
	}
	for k, cells := range t.table.Rows {
		_, isDate := t.lexDate(i, cells[i])
		switch day := t.date(&t.data[k]); {
		case isBlank(cells[i]):
			cells[i] = ""
		case !isDate:
		case timed:
			clock, zone, _ := lexClock(cells[i])
			cells[i] = day.String() + " " + clock + zone
		default:
			cells[i] = day.String()
		}
	}
	return nil
}
