package times

import (
	"strconv"
	"strings"
	"time"

	"juno/internal/sql/types"
)

// formatted holds the fields of the timestamp or interval that to_char prints.
type formatted struct {
	micros   int64 // the time of day, or the time part of an interval
	interval *Interval

	date   time.Time // the local date
	zone   string
	offset int // seconds east of Greenwich
}

// format implements to_char. The result is NULL for an empty template or an infinite timestamp.
func format(c *types.Call, t types.Type, v types.Value, text string) (types.Value, error) {
	elements, err := template(c, text)
	if err != nil || text == "" {
		return types.Value{}, err
	}
	var f formatted
	if t == types.Interval {
		i, err := IntervalOf(v)
		if err != nil {
			return types.Value{}, err
		}
		f.micros, f.interval = i.Micros, &i
	} else {
		at, err := readInstant(v)
		if err != nil || !finite(at) {
			return types.Value{}, err
		}
		if t == types.Timestamptz {
			f.zone, f.offset = zoneAt(zoneOf(c.Env, t), at)
		}
		local := at + int64(f.offset)*microsPerSecond
		if local < year1 {
			return types.Value{}, errYear()
		}
		f.micros, f.date = floorMod(local, microsPerDay), civil(local)
	}
	b := make([]byte, 0, 64)
	for _, e := range elements {
		if b, err = f.append(b, e); err != nil {
			return types.Value{}, err
		}
	}
	return types.Str(string(b)), nil
}

// append appends the text of one element of the template.
func (f *formatted) append(b []byte, e element) ([]byte, error) {
	switch e.key {
	case "":
		return append(b, e.text...), nil
	// FX only affects input.
	case "FX":
		return b, nil
	case "AM", "PM", "A.M.", "P.M.":
		letter := "A"
		if f.micros%microsPerDay >= 12*microsPerHour {
			letter = "P"
		}
		return append(b, e.cased(letter+e.key[1:])...), nil
	case "MS", "US", "FF1", "FF2", "FF3", "FF4", "FF5", "FF6":
		width := fractionDigits(e.key)
		e.fill = false
		return e.appendNumber(b, f.micros%microsPerSecond/powerOfTen(6-width), width), nil
	}
	if n, width, ok := f.number(e.key); ok {
		if n < 0 && width > 1 && e.key != "DD" && e.key != "DDD" {
			width++ // for the sign
		}
		return e.appendNumber(b, n, width), nil
	}
	if f.interval == nil {
		return append(b, f.word(e)...), nil
	}
	switch e.key {
	case "DAY", "DY", "D", "ID", "MONTH", "MON", "TZ", "TZH", "TZM", "OF",
		"AD", "BC", "A.D.", "B.C.":
		return nil, types.Errorf(invalidFormat, "invalid pattern %s for an interval", e.text)
	}
	return nil, types.Unsupported("the pattern %s for an interval", e.text)
}

// fractionDigits returns how many digits of a second's fraction MS, US or FF1 to FF6 stand for.
func fractionDigits(key string) int {
	switch key {
	case "MS":
		return 3
	case "US":
		return 6
	}
	return digits(key[2:])
}

// number returns the value and width of a numeric pattern. ok is false for any other pattern, and
// for one that is not supported for this interval.
func (f *formatted) number(key string) (n int64, width int, ok bool) {
	switch key {
	case "HH24":
		return f.micros / microsPerHour, 2, true
	case "HH", "HH12":
		if n = f.micros / microsPerHour % 12; n == 0 {
			n = 12
		}
		// PostgreSQL widens the hour of a negative interval for a sign, even if it prints 12.
		if n > 0 && f.micros <= -microsPerHour {
			return n, 3, true
		}
		return n, 2, true
	case "MI":
		return f.micros / microsPerMinute % 60, 2, true
	case "SS":
		return f.micros / microsPerSecond % 60, 2, true
	case "SSSS", "SSSSS":
		return f.micros / microsPerSecond, 0, true
	}
	if f.interval == nil {
		n, width := dateNumber(key, f.date)
		return int64(n), width, width > 0
	}
	switch months, days := int64(f.interval.Months), int64(f.interval.Days); key {
	case "YYYY":
		return months / 12, 4, true
	case "YYY", "YY", "Y":
		n = months / 12 % powerOfTen(len(key))
		return n, len(key), months >= 0
	case "MM":
		return months % 12, 2, true
	case "DD":
		return days, 2, true
	case "DDD":
		n = months*daysPerMonth + days
		return n, 3, fits32(n)
	}
	return 0, 0, false
}

// dateNumber returns the value and the width of a numeric pattern for a date. The width is 0 if the
// pattern is not numeric.
func dateNumber(key string, t time.Time) (n, width int) {
	switch key {
	case "YYYY":
		return t.Year(), 4
	case "YYY", "YY", "Y":
		return t.Year() % int(powerOfTen(len(key))), len(key)
	case "IYYY":
		return dateField(isoyearUnit, t), 4
	case "IYY", "IY", "I":
		return dateField(isoyearUnit, t) % int(powerOfTen(len(key))), len(key)
	case "CC":
		return dateField(centuryUnit, t), 2
	case "Q":
		return dateField(quarterUnit, t), 1
	case "MM":
		return int(t.Month()), 2
	case "WW":
		return (t.YearDay() + 6) / 7, 2
	case "IW":
		return dateField(weekUnit, t), 2
	case "W":
		return (t.Day() + 6) / 7, 1
	case "DDD":
		return t.YearDay(), 3
	case "IDDD":
		return (dateField(weekUnit, t)-1)*7 + isoWeekday(t), 3
	case "DD":
		return t.Day(), 2
	case "D":
		return int(t.Weekday()) + 1, 1
	case "ID":
		return isoWeekday(t), 1
	case "J":
		return int(julianDay(t.UnixMicro())), 1
	}
	return 0, 0
}

var romanMonths = strings.Fields("I II III IV V VI VII VIII IX X XI XII")

// word formats a pattern of a timestamp that is not a plain number, such as a name or a zone.
func (f *formatted) word(e element) string {
	month, day := monthNames[f.date.Month()-1], dayNames[f.date.Weekday()]
	sign := "+"
	if f.offset < 0 {
		sign = "-"
	}
	hours, minutes := int64(abs(f.offset)/3600), int64(abs(f.offset)/60%60)
	var plain element
	switch e.key {
	case "MONTH":
		return e.padded(month, 9)
	case "MON":
		return e.cased(month[:3])
	case "DAY":
		return e.padded(day, 9)
	case "DY":
		return e.cased(day[:3])
	case "RM":
		e.localize = false
		return e.padded(romanMonths[f.date.Month()-1], 4)
	case "AD", "BC":
		return e.cased("AD")
	case "A.D.", "B.C.":
		return e.cased("A.D.")
	case "Y,YYY":
		e.fill = false
		year := int64(f.date.Year())
		return strconv.FormatInt(year/1000, 10) + "," + string(e.appendNumber(nil, year%1000, 3))
	case "TZ":
		return e.cased(f.zone)
	case "TZH":
		return string(plain.appendNumber([]byte(sign), hours, 2))
	case "TZM":
		return string(plain.appendNumber(nil, minutes, 2))
	}
	b := element{fill: e.fill}.appendNumber([]byte(sign), hours, 2) // OF
	if f.offset%3600 != 0 {
		b = plain.appendNumber(append(b, ':'), minutes, 2)
	}
	return string(b)
}

// cased returns a word in the case in which its pattern is written.
func (e element) cased(word string) string {
	switch {
	case e.text == e.key:
		return strings.ToUpper(word)
	case e.text[0] == e.key[0]:
		return strings.ToUpper(word[:1]) + word[1:]
	}
	return strings.ToLower(word)
}

func (e element) padded(word string, width int) string {
	if e.fill || e.localize {
		return e.cased(word)
	}
	return e.cased(word) + strings.Repeat(" ", width-len(word))
}

// appendNumber appends a number with leading zeros. The width includes the sign.
func (e element) appendNumber(b []byte, n int64, width int) []byte {
	if n < 0 {
		b, n, width = append(b, '-'), -n, width-1
	}
	for ; width > 1 && n < powerOfTen(width-1) && !e.fill; width-- {
		b = append(b, '0')
	}
	b = strconv.AppendInt(b, n, 10)
	if e.ordinal == "" {
		return b
	}
	suffix := "th"
	if last := n % 10; 1 <= last && last <= 3 && n/10%10 != 1 {
		suffix = [...]string{"st", "nd", "rd"}[last-1]
	}
	if e.ordinal == "TH" {
		suffix = strings.ToUpper(suffix)
	}
	return append(b, suffix...)
}
