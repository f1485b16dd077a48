package bookfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"juno/internal/command/journal"
	"juno/internal/text/lazy"
)

// Date is the ledger's type for a day without a zone: the decimal number YYYYMMDD.
type Date = journal.Date

func dateOf(t time.Time) Date { return newDate(t.Year(), int(t.Month()), t.Day()) }

// newDate returns 0 if there is no such day, or if the year is outside 1900 to 2199, which is
// probably a typing error.
func newDate(year, month, day int) Date {
	if year < 1900 || year > 2199 || month < 1 || month > 12 || day < 1 || day > 31 {
		return 0
	}
	d := Date(year*10000 + month*100 + day)
	if day > 28 && d.Time().Day() != day {
		return 0
	}
	return d
}

// The orders in which a date can be read.
const (
	dmy = iota
	mdy
	ymd
	orders
)

var orderNames = [orders]string{"dmy", "mdy", "ymd"}

// dateText is a cell that has the form of a date. For example, 03/04/2026 has the reading 3 April
// under dmy, 4 March under mdy, and none under ymd.
type dateText struct {
	readings  [orders]Date // the day under each order; 0 if there is no such day
	usual     int          // the order that the form implies, or orders
	shortYear bool         // the date is three numbers, and the last has two digits
	serial    bool         // a count of days, as spreadsheets store dates
}

// fixedDate returns a date that reads the same under every order.
func fixedDate(d Date) dateText { return dateText{readings: [orders]Date{d, d, d}, usual: orders} }

// lexDate splits a cell into its possible readings as a date. It ignores a time after the date, so
// the day is the one that is written, whatever the zone.
func lexDate(cell string) (d dateText, ok bool) {
	if len(cell) > 64 {
		return d, false
	}
	s := plain(strings.TrimPrefix(cell, typedMark))
	// A database's timestamps differ in every row, so their form is tried first.
	if len(s) > len(time.DateOnly) && s[4] == '-' && s[7] == '-' && !isDigit(s[10]) &&
		allDigits(s[:4]) && allDigits(s[5:7]) && allDigits(s[8:10]) && isTime(s[10:]) {
		return fixedDate(dayOf(s[:4], s[5:7], s[8:10])), true
	}
	// A number is read without its fraction, which in a spreadsheet is the time of day.
	whole, fraction, _ := strings.Cut(strings.Replace(s, ",", ".", 1), ".")
	if allDigits(whole) && (fraction == "" || allDigits(fraction)) {
		return lexDigits(whole)
	}
	// YYYYMMDD can be followed by a time.
	if len(s) > 8 && allDigits(s[:8]) && (isTime(s[8:]) || zonedStamp().MatchString(s[8:])) {
		return lexDigits(s[:8])
	}
	var numbers [3]string
	n, month, monthAt, dots := 0, 0, 0, 0
	// Collect three numbers, or two numbers and the name of a month. monthAt is how many numbers
	// precede that name.
	for s != "" && n+min(month, 1) < 3 {
		token := s[:tokenEnd(s)]
		s = s[len(token):]
		switch {
		case isDigit(token[0]):
			numbers[n], n = token, n+1
		case token == ".":
			dots++
		case len(token) == 1 && strings.Contains(" /-,'", token):
		case months()[fold(token)] > 0 && (month == 0 || n == 0): // "mar." is also a weekday
			month, monthAt = months()[fold(token)], n
		case !dateFillers()[fold(token)]:
			return d, false
		}
	}
	switch {
	case n+min(month, 1) < 3 || !isTime(s):
		return d, false
	case month > 0:
		return namedDate(numbers[0], numbers[1], month, monthAt), true
	}
	return numericDate(numbers[0], numbers[1], numbers[2], dots == 2), true
}

// tokenEnd returns the length of the first token of s: a run of digits, a run of letters, or one
// other byte.
func tokenEnd(s string) int {
	for i, r := range s {
		digit := r < 0x80 && isDigit(byte(r))
		if digit != isDigit(s[0]) || !digit && !unicode.IsLetter(r) {
			return max(i, 1)
		}
	}
	return len(s)
}

// timeOfDay matches what may follow a date: a point, a zone, or a time such as " at 9.30" or
// "T09:30:00Z".
var timeOfDay = lazy.Regexp(`^(?:\.?|Z|[+-]\d\d:\d\d|` +
	`(?:T|,? +|,? +(?:at|um|à|om|-) +|:)\d\d?[:.h]?\d\d[^;|\t,]*(?:,\d+)?)$`)

// zonedStamp matches what follows the day in a time of OFX, such as 20091224120000[0:GMT].
var zonedStamp = lazy.Regexp(`^(?:\d{4}|\d{6}(?:\.\d+)?)?\[[+-]?[\d.]+(?::\w+)?\]$`)

// isTime reports whether s, the text after a date, is empty or may be a time. The first two tests
// are shortcuts for common forms.
func isTime(s string) bool {
	if len(s) == len(" 00:00:00") && (s[0] == ' ' || s[0] == 'T') && s[3] == ':' && s[6] == ':' {
		return true
	}
	// A database's timestamps differ in every row, and the pattern is slow.
	if len(s) > len(" 00:00") && (s[0] == ' ' || s[0] == 'T') && allDigits(s[1:3]) && s[3] == ':' &&
		allDigits(s[4:6]) && !strings.ContainsAny(s, ";|\t,") {
		return true
	}
	return s == "" || timeOfDay().MatchString(s)
}

// lexDigits reads a date without separators.
func lexDigits(s string) (dateText, bool) {
	n, _ := strconv.ParseInt(s, 10, 64)
	switch len(s) {
	// A spreadsheet's count of days. The accepted range is about the years 1954 to 2118.
	case 5:
		d := fixedDate(dateOf(time.Date(1899, 12, 30+int(n), 0, 0, 0, 0, time.UTC)))
		d.serial = true
		return d, n >= 20000 && n < 80000
	case 6:
		return numericDate(s[:2], s[2:4], s[4:], false), true
	// The forms are DDMMYYYY, MMDDYYYY and YYYYMMDD, with 14 digits if a time follows.
	case 8, 14:
		d := numericDate(s[:2], s[2:4], s[4:8], false)
		d.readings[ymd], d.usual = dayOf(s[:4], s[4:6], s[6:8]), ymd
		return d, true
	// Unix time in seconds, in the years 2001 to 2033.
	case 10:
		return fixedDate(dateOf(time.Unix(n, 0).UTC())), s[0] == '1'
	case 13, 16, 19: // with milliseconds, microseconds or nanoseconds
		return lexDigits(s[:10])
	}
	return dateText{}, false
}

// numericDate reads a date of three numbers. A first number of four digits is the year. dotted says
// that points separate the numbers, as in 01.02.2026, which implies that the day comes first.
func numericDate(a, b, c string, dotted bool) dateText {
	if len(a) == 4 {
		return fixedDate(dayOf(a, b, c))
	}
	d := dateText{usual: orders, shortYear: len(c) == 2}
	d.readings = [orders]Date{dmy: dayOf(c, b, a), mdy: dayOf(c, a, b), ymd: dayOf(a, b, c)}
	if dotted {
		d.usual = dmy
	}
	return d
}

// namedDate reads a date of two numbers and the name of a month, which follows monthAt of the
// numbers. A form such as 12-Jan-24 can also have the year first, although the day is usual.
func namedDate(a, b string, month, monthAt int) dateText {
	m := strconv.Itoa(month)
	if len(a) == 4 {
		return fixedDate(dayOf(a, m, b))
	}
	d := fixedDate(dayOf(b, m, a))
	if len(b) == 2 && monthAt == 1 {
		d.readings[ymd], d.usual = dayOf(a, m, b), dmy
	}
	return d
}

// dayOf reads a year of two digits as POSIX does: 69 is 1969, and 68 is 2068.
func dayOf(year, month, day string) Date {
	if len(year) != 2 && len(year) != 4 || len(month) > 2 || len(day) > 2 {
		return 0
	}
	y, _ := strconv.Atoi(year)
	m, _ := strconv.Atoi(month)
	d, _ := strconv.Atoi(day)
	if len(year) == 2 {
		y = 1969 + (y+31)%100
	}
	return newDate(y, m, d)
}

var months = sync.OnceValue(func() map[string]int {
	all := map[string]int{}
	for i, names := range [...]string{
		"jan january januar jänner jän janvier janv enero ene januari",
		"feb february februar février févr fév febrero februari",
		"mar march märz mär mrz mars marzo maart mrt",
		"apr april avril avr abril abr",
		"may mai mayo mei",
		"jun june juni juin junio",
		"jul july juli juillet juil julio",
		"aug august août aoû agosto ago augustus",
		"sep sept september septembre septiembre set",
		"oct october oktober okt octobre octubre",
		"nov november novembre noviembre",
		"dec december dezember dez décembre diciembre dic",
	} {
		for name := range strings.FieldsSeq(names) {
			all[fold(name)] = i + 1
		}
	}
	return all
})

// dateFillers are the words that lexDate skips: ordinal suffixes, prepositions and weekdays.
var dateFillers = keywords(`st, nd, rd, th, er, of, de, del, den, le,
		mon, tue, tues, wed, thu, thur, thurs, fri, sat, sun, mo, di, mi, do, fr, sa, so, ma, wo,
		vr, za, zo, lun, mer, jeu, ven, sam, dim, mié, jue, vie, sáb, dom,
		monday, tuesday, wednesday, thursday, friday, saturday, sunday,
		montag, dienstag, mittwoch, donnerstag, freitag, samstag, sonntag,
		lundi, mardi, mercredi, jeudi, vendredi, samedi, dimanche,
		lunes, martes, miércoles, jueves, viernes, sábado, domingo,
		maandag, dinsdag, woensdag, donderdag, vrijdag, zaterdag, zondag`)

// dateColumn collects the survey of a column of dates, from which its order is decided.
type dateColumn struct {
	lastCell string // with last and lastOK, a cache: most rows repeat the date before them
	last     dateText
	lastOK   bool
	anyYear  bool // accept any year, because the file is an export of a ledger

	order      int          // the chosen order: dmy, mdy or ymd
	fits       [orders]int  // the number of cells that are a valid day in each order
	firstBad   [orders]*int // the first row that is no valid day in each order
	low, high  [orders]Date // the earliest and the latest day in each order
	differ     [orders]*int // first row in which the two other orders give different days
	usual      [orders]bool // the form of some cell implies the order
	shortYears bool
}

// lex is lexDate with a cache of one cell. With anyYear, it falls back to lexExportedDate.
func (c *dateColumn) lex(cell string) (dateText, bool) {
	if cell != c.lastCell {
		c.last, c.lastOK = lexDate(cell)
		if c.anyYear && (!c.lastOK || c.last.readings == [orders]Date{}) {
			c.last, c.lastOK = lexExportedDate(cell)
		}
		c.lastCell = cell
	}
	return c.last, c.lastOK
}

// survey adds the date d, from the row with the given index, to the counts.
func (c *dateColumn) survey(d dateText, index int) {
	if d.usual < orders {
		c.usual[d.usual] = true
	}
	c.shortYears = c.shortYears || d.shortYear
	for o, day := range d.readings {
		if c.differ[o] == nil && d.readings[(o+1)%orders] != d.readings[(o+2)%orders] {
			c.differ[o] = new(index)
		}
		if day == 0 {
			if c.firstBad[o] == nil {
				c.firstBad[o] = new(index)
			}
			continue
		}
		if c.fits[o]++; c.low[o] == 0 || day < c.low[o] {
			c.low[o] = day
		}
		c.high[o] = max(c.high[o], day)
	}
}

// candidates returns the orders that the survey leaves possible, and at least one. option is the
// value of --date-order.
func (c *dateColumn) candidates(option string) (left []int) {
	// The option decides, or else an order that the form of some cell implies. dmy is implied by
	// points, as in 01.02.2026, and holds even if no cell is valid under it. best is the order that
	// fits most cells; it is returned if none fits all, so that the error names a likely cell.
	best := dmy
	for o := range orders {
		if option == orderNames[o] || option == "" && c.usual[o] && (o == dmy || c.fits[o] > 0) {
			return []int{o}
		}
		if c.fits[o] > c.fits[best] {
			best = o
		}
	}
	for o := range orders {
		fits := c.firstBad[o] == nil
		// If days are misread as two-digit years, a few weeks spread over decades. So an order is
		// ruled out if it spans more than about a year, and a valid order that takes the year from
		// the other end spans less than a quarter of that.
		for other := range orders {
			if fits && c.shortYears && (o == ymd) != (other == ymd) && c.firstBad[other] == nil &&
				c.span(o) > 360*24*time.Hour && c.span(o)/4 > c.span(other) {
				fits = false
			}
		}
		if fits {
			left = append(left, o)
		}
	}
	if len(left) == 0 {
		return []int{best}
	}
	return left
}

// span returns the time from the earliest to the latest day in an order.
func (c *dateColumn) span(o int) time.Duration { return c.high[o].Time().Sub(c.low[o].Time()) }

// decideDates chooses the order of the date column. It fails if a cell is no valid day in that
// order, or if another possible order reads some cell as a different day.
func (f *File) decideDates() error {
	c, column := &f.dates, f.at[roleDate]
	left := c.candidates(f.options.dateOrder)
	c.order = left[0]
	if bad := c.firstBad[c.order]; bad != nil {
		// The order is worth naming only if it makes a difference for some cell.
		cause, option := "there is no such day", f.options.spell("date-order", "")
		if c.differ[dmy] != nil || c.differ[mdy] != nil {
			cause += fmt.Sprintf(" in the order %s, which %s", orderNames[c.order],
				map[bool]string{
					true:  option + " gives",
					false: "the column has (" + option + " changes it)",
				}[f.options.dateOrder != ""])
		} else {
			cause += " in the years 1900 to 2199"
		}
		return f.Errorf(Cell{*bad, column}, "%s", cause)
	}
	for _, other := range left[1:] {
		// The index is the third order, which is neither c.order nor other.
		if at := c.differ[dmy+mdy+ymd-c.order-other]; at != nil {
			var r row
			if err := f.rows.read(*at, &r); err != nil {
				return err
			}
			d, _ := lexDate(r.raw(column))
			// With day and month exchanged, a month spreads over a year.
			answers := []string{
				"date-order " + orderNames[c.order], "date-order " + orderNames[other],
			}
			if c.span(other) < c.span(c.order) {
				slices.Reverse(answers)
			}
			return Ask(f.fault(&r, column,
				"the dates are ambiguous: this is %s with %s, and %s with %s",
				d.readings[c.order], f.options.spell("date-order", orderNames[c.order]),
				d.readings[other], f.options.spell("date-order", orderNames[other])),
				answers...)
		}
	}
	return nil
}

// date returns the date of a row, or 0 if it has none.
func (f *File) date(r *row) Date { return f.dateIn(r, f.at[roleDate]) }

// dateIn is date for any column.
func (f *File) dateIn(r *row, column int) Date {
	d, ok := f.dates.lex(r.raw(column))
	if !ok {
		return 0
	}
	day := d.readings[f.dates.order]
	if d.serial && f.since1904 {
		// The count from 1904 begins 1462 days after the usual one.
		day = dateOf(day.Time().AddDate(0, 0, 1462))
	}
	return day
}
