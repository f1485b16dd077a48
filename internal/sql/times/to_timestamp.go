package times

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

// scanned has the fields that to_date and to_timestamp have read. A missing field is 0.
type scanned struct {
	scanner
	exact bool // FX was given: each literal character skips one character of the text
	// spaces counts the skipped spaces that no character of the template has matched.
	spaces int

	year, month, day, dayOfYear, weekday, julian int
	isoYear, isoWeek                             int
	// gregorian and iso say that the template has a pattern of the usual calendar, or of ISO weeks.
	// It may not have both.
	gregorian, iso bool

	hour, minute, second, secondOfDay, millis, micros int
	twelveHours                                       bool
	afternoon                                         int
	precision                                         []int

	zoneSign, zoneHour, zoneMinute int
}

// isoDayNames begins with Monday.
var isoDayNames = slices.Concat(dayNames[1:], dayNames[:1])

// scan parses a text by a template. As in PostgreSQL, it stops at the end of the text or of the
// template, whichever comes first.
func scan(c *types.Call, t types.Type, text, layout string) (int64, error) {
	elements, err := template(c, layout)
	s := scanned{scanner: scanner{text: text}}
	for i := 0; i < len(elements) && s.at < len(text) && err == nil; i++ {
		e := elements[i]
		// Without FX, spaces are skipped at the start of the text and around each pattern.
		if !s.exact && e.key != "FX" && (e.key != "" || i == 0) {
			s.spaces += len(s.skip(isSpace, ""))
		}
		if e.key == "" {
			s.character(e)
			continue
		}
		// A number has a fixed width only if digits follow it directly, as in YYYYMMDD.
		greedy := e.fill || e.ordinal != "" || i+1 == len(elements) || !elements[i+1].numeric()
		if err = s.field(e, greedy); !s.exact {
			s.spaces = len(s.skip(isSpace, ""))
		}
	}
	if err != nil {
		return 0, err
	}
	micros, errClock := s.clock()
	day, errDate := s.date()
	if err := first(errClock, errDate); err != nil {
		return 0, err
	}
	if s.zoneSign != 0 && (s.zoneHour > 15 || s.zoneMinute > 59) {
		return 0, offsetOverflow.err(t, text)
	}
	if t == types.Date {
		return day, nil
	}
	at := fromLocal(c.Zone, day+micros)
	if s.zoneSign != 0 {
		at = day + micros - int64(s.zoneSign*(s.zoneHour*60+s.zoneMinute))*microsPerMinute
	}
	// Only the patterns FF1 to FF6 set a precision. It is applied as in modifyTimestamp.
	at, err = roundMicros(at-year2000, types.Modifier{Args: s.precision})
	return at + year2000, err
}

// numeric reports whether an element matches digits, so that the number before it has a fixed
// width.
func (e element) numeric() bool {
	switch e.key {
	case "":
		return isDigit(e.text[0])
	case "A.D.", "A.M.", "AD", "AM", "B.C.", "BC", "P.M.", "PM", "DAY", "DY", "MONTH", "MON", "RM",
		"FX", "OF", "TZ", "TZH", "FF1", "FF2", "FF3", "FF4", "FF5", "FF6":
		return false
	}
	return true
}

func isSeparator(c byte) bool { return isSpace(c) || ' ' < c && c <= '~' && !isAlphanumeric(c) }

func (s *scanned) skipCharacter() {
	_, size := utf8.DecodeRuneInString(s.text[s.at:])
	s.at += size
}

// character skips the input that a literal character of the template stands for. Without FX, a
// separator matches any one separator or none, and a space that was already skipped counts as the
// match of any character.
func (s *scanned) character(e element) {
	separator := !e.quoted && isSeparator(e.text[0])
	switch {
	case s.exact:
		s.skipCharacter()
	case separator && isSeparator(s.peek()):
		s.at++
	case separator || s.spaces > 0:
		s.spaces--
	default:
		s.skipCharacter()
	}
}

// field reads the input of one pattern. greedy is passed on to number.
func (s *scanned) field(e element, greedy bool) error {
	switch e.key {
	case "YYYY", "YYY", "YY", "Y", "MM", "MON", "MONTH", "DD", "DDD", "D":
		s.gregorian = true
	case "IYYY", "IW", "ID":
		s.iso = true
	}
	if s.gregorian && s.iso {
		return types.Errorf(invalidFormat, "invalid combination of date conventions")
	}
	switch e.key {
	case "FX":
		s.exact = true
		return nil
	case "MONTH", "MON":
		return s.name(e, &s.month, monthNames, 1)
	case "DAY", "DY":
		return s.name(e, &s.weekday, isoDayNames, 1)
	case "AM", "PM":
		s.twelveHours = true
		return s.name(e, &s.afternoon, []string{"am", "pm"}, 0)
	case "A.M.", "P.M.":
		s.twelveHours = true
		return s.name(e, &s.afternoon, []string{"a.m.", "p.m."}, 0)
	case "TZH":
		// The sign may have been taken for a separator.
		if s.zoneSign = 1; s.accept('-') {
			s.zoneSign = -1
		} else if !s.accept('+') && !s.accept(' ') && s.spaces > 0 && s.text[s.at-1] == '-' {
			s.zoneSign = -1
		}
		e.ordinal = ""
	case "TZM":
		s.zoneSign, e.ordinal = cmp.Or(s.zoneSign, 1), ""
	}
	return s.number(e, greedy)
}

// name reads one of the names, and sets *field to base plus its position in names.
func (s *scanned) name(e element, field *int, names []string, base int) error {
	for i, name := range names {
		if e.key == "MON" || e.key == "DY" {
			name = name[:3]
		}
		end := s.at + len(name)
		if end <= len(s.text) && strings.EqualFold(s.text[s.at:end], name) {
			s.at = end
			return set(e, field, base+i)
		}
	}
	return s.invalid(e)
}

func (s *scanned) invalid(e element) error {
	return types.Errorf(invalidFormat, "invalid value %.20q for %q", s.text[s.at:], e.text)
}

// set assigns a field, and refuses a second, different value for it unless the first was 0.
func set(e element, field *int, n int) error {
	if *field != 0 && *field != n {
		return types.Errorf(invalidFormat, "conflicting values for %q field in formatting string",
			e.text)
	}
	*field = n
	return nil
}

// target returns the field of a numeric pattern and its width, or nil.
func (s *scanned) target(key string) (field *int, width int) {
	switch key {
	case "YYYY", "YYY", "YY", "Y":
		return &s.year, len(key)
	case "IYYY":
		return &s.isoYear, 4
	case "IW":
		return &s.isoWeek, 2
	case "ID", "D":
		return &s.weekday, 1
	case "Q":
		// PostgreSQL reads the quarter, and ignores it.
		return new(int), 1
	case "J":
		return &s.julian, 1
	case "MM":
		return &s.month, 2
	case "DD":
		return &s.day, 2
	case "DDD":
		return &s.dayOfYear, 3
	case "HH", "HH12", "HH24":
		s.twelveHours = s.twelveHours || key != "HH24"
		return &s.hour, 2
	case "MI":
		return &s.minute, 2
	case "SS":
		return &s.second, 2
	case "SSSS":
		return &s.secondOfDay, 4
	case "SSSSS":
		return &s.secondOfDay, 5
	case "MS":
		return &s.millis, 3
	case "US":
		return &s.micros, 6
	case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6":
		s.precision = []int{fractionDigits(key)}
		return &s.micros, s.precision[0]
	case "TZH":
		return &s.zoneHour, 2
	case "TZM":
		return &s.zoneMinute, 2
	}
	return nil, 0
}

// number reads a numeric pattern. If greedy is set, it takes all digits that follow, and otherwise
// exactly the width of the pattern.
func (s *scanned) number(e element, greedy bool) error {
	field, width := s.target(e.key)
	if field == nil {
		return types.Unsupported("the pattern %s in input", e.text)
	}
	start := s.at
	s.skip(isSpace, "")
	r := scanner{text: s.text[s.at:]}
	if !greedy {
		r.text = r.text[:min(width, len(r.text))]
	}
	_ = r.accept('+') || r.accept('-')
	if r.skip(isDigit, "") == "" || !greedy && r.at < width {
		return s.invalid(e)
	}
	n, err := strconv.ParseInt(r.text[:r.at], 10, 32)
	if err != nil {
		return types.Errorf(fieldOverflow, "value for %q in source string is out of range", e.text)
	} else if n < 0 || n == 0 && e.key == "ID" {
		return types.Unsupported("the value %d for %q", n, e.text)
	}
	s.at += r.at
	if err := set(e, field, int(n)); err != nil {
		return err
	}
	// The digits of MS and US are a fraction, so .5 is 500 milliseconds.
	switch length := s.at - start; {
	case field == &s.millis:
		s.millis *= int(powerOfTen(max(3-length, 0)))
	case field == &s.micros:
		s.micros *= int(powerOfTen(max(6-length, 0)))
	case field == &s.year && width < 4 && length < 4 && n < 100:
		s.year = nearYear(s.year)
	case field == &s.year && width < 4 && length < 4:
		// A year of three digits is the one from 1520 to 2519 that ends in them.
		s.year = 1520 + (s.year+480)%1000
	}
	for range len(e.ordinal) {
		s.skipCharacter()
	}
	return nil
}

// clock returns the time of day that was read.
func (s *scanned) clock() (int64, error) {
	hour := cmp.Or(s.hour, s.secondOfDay/3600)
	minute, second := cmp.Or(s.minute, s.secondOfDay/60%60), cmp.Or(s.second, s.secondOfDay%60)
	if s.twelveHours {
		if hour < 1 || hour > 12 {
			err := types.Errorf(invalidFormat, `hour "%d" is invalid for the 12-hour clock`, hour)
			err.Hint = "use HH24, or give an hour between 1 and 12"
			return 0, err
		}
		hour = hour%12 + 12*s.afternoon
	}
	micros := int64(s.millis)*microsPerMilli + int64(s.micros)
	if hour > 23 || minute > 59 || second > 59 || micros >= microsPerSecond {
		return 0, overflow.err(types.Timestamptz, s.text)
	}
	return int64((hour*60+minute)*60+second)*microsPerSecond + micros, nil
}

// date returns the midnight of the date that was read. Without a year or a Julian day, the date is
// in 1 BC, as in PostgreSQL. The empty cases are combinations of fields that are not supported.
func (s *scanned) date() (int64, error) {
	month, day := cmp.Or(s.month, 1), cmp.Or(s.day, 1)
	switch {
	case s.year > 9999 || s.isoYear > 9999 || s.julian > 2*daysMax:
		return 0, errYear()
	case s.julian != 0 && !s.gregorian && !s.iso:
		return int64(s.julian-julianDay1970) * microsPerDay, nil
	case s.isoYear != 0 && s.isoWeek != 0 && s.isoWeek <= 53 && s.weekday <= 7 && s.julian == 0:
		fourth := midnight(s.isoYear, 1, 4) // is always in week 1
		days := (s.isoWeek-1)*7 + cmp.Or(s.weekday, 1) - isoWeekday(civil(fourth))
		return fourth + int64(days)*microsPerDay, nil
	case s.julian != 0 || s.iso:
	case s.dayOfYear != 0 && s.year != 0 && s.month == 0 && s.day == 0:
		if at := midnight(s.year, 1, min(s.dayOfYear, 367)); civil(at).Year() == s.year {
			return at, nil
		}
		return 0, overflow.err(types.Date, s.text)
	case s.dayOfYear != 0:
	case validDay(s.year, month, day):
		return midnight(s.year, month, day), nil
	case s.year != 0 || month > 12 || day > 31:
		return 0, overflow.err(types.Date, s.text)
	}
	return 0, types.Unsupported("this combination of date fields")
}
