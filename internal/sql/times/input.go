package times

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"juno/internal/sql/types"
)

// These are the orders of day, month and year in PostgreSQL's DateStyle.
const DMY, MDY, YMD = "DMY", "MDY", "YMD"

// ParseDateOrder returns the types.Env.DateOrder for the name of an order. An empty name is MDY.
func ParseDateOrder(name string) (string, error) {
	switch order := strings.ToUpper(name); order {
	case "", DMY, MDY, YMD:
		return order, nil
	}
	return "", types.Errorf(invalidParameter, "date_order %.40q: want DMY, MDY or YMD", name)
}

// literal collects the fields of a date, time or timestamp while its text is parsed.
type literal struct {
	env *types.Env
	// timeOnly says that the text is a time of day that does not begin with a date.
	timeOnly bool

	// parts are the numbers and the month name of the date so far, in the order of the text.
	parts            [3]string
	count            int
	year, month, day int
	// separated says that the date was written as separate parts. monthFirst says that the first
	// part was read as the number of the month.
	separated, monthFirst bool

	// micros is the time of day, meridiem is "am", "pm" or empty, and weekday says that the text
	// has the name of a day, which is ignored in a date or timestamp.
	micros   int64
	hasClock bool
	meridiem string
	weekday  bool

	zone      *time.Location // set if the text names a zone, except by a fixed abbreviation
	offset    int64
	hasOffset bool
}

// commaFraction matches a decimal comma after the seconds, which the dialect juno accepts.
var commaFraction = pattern(`(:\d\d:\d\d),(\d)`)

// parseInstant reads the text form of a date, timestamp or timestamptz.
func parseInstant(e *types.Env, t types.Type, text string) (int64, problem) {
	if e.Profile.LooseTypes && strings.Contains(text, ",") {
		text = commaFraction().ReplaceAllString(text, "$1.$2")
	}
	tokens, p := tokenize(make([]token, 0, 8), text)
	if p != none {
		return 0, p
	}
	if len(tokens) == 1 {
		switch tokens[0].text {
		case "infinity":
			return infinity, none
		case "-infinity":
			return negativeInfinity, none
		case "epoch":
			return 0, none
		case "now":
			return parseNow(e, t)
		}
	}
	l := literal{env: e}
	if p := l.read(tokens); p != none {
		return 0, p
	}
	if !l.hasDate() {
		return 0, malformed
	}
	l.warnOfOrder(text)
	at := midnight(l.year, l.month, l.day)
	switch {
	case t == types.Date:
		return at, none
	case t == types.Timestamp:
		return at + l.micros, none
	case l.hasOffset:
		return at + l.micros - l.offset, none
	case l.zone != nil:
		return fromLocal(l.zone, at+l.micros), none
	}
	return fromLocal(e.Zone, at+l.micros), none
}

// warnOfOrder warns of a date such as 03/04/2026 that was read month first, and would be a
// different valid date if read day first. Only the first such date gets a warning while a statement
// is resolved, and again only the first while it runs.
func (l *literal) warnOfOrder(text string) {
	const place = math.MinInt64 // a key for Env.First that the resolver never uses
	if !l.monthFirst || l.day > 12 || l.day == l.month || l.env.Warnings == nil {
		return
	}
	if first, _ := l.env.First(place, types.Str(text)); first.Text == text {
		l.env.Warnings.Warn(fmt.Sprintf("'%.40s' was read month first, as %04d-%02d-%02d: "+
			"write that, or '%04[2]d-%02[4]d-%02[3]d' for the day first",
			text, l.year, l.month, l.day))
	}
}

func parseNow(e *types.Env, t types.Type) (int64, problem) {
	at, err := now(e)
	switch {
	case err != nil:
		return 0, needsClock
	case t == types.Timestamptz:
		return at, none
	case t == types.Time:
		return floorMod(toLocal(e.Zone, at), microsPerDay), none
	}
	return toLocal(e.Zone, at), none
}

// parseTime reads the text form of a time of day. It ignores a date and a zone.
func parseTime(e *types.Env, text string) (int64, problem) {
	tokens, p := tokenize(make([]token, 0, 8), text)
	switch {
	case p != none:
		return 0, p
	case len(tokens) == 1 && tokens[0].text == "now":
		return parseNow(e, types.Time)
	// "allballs" is PostgreSQL's word for 00:00:00.
	case len(tokens) == 1 && tokens[0].text == "allballs":
		return 0, none
	}
	// The text may begin with a date, as '2026-03-31 10:15' does.
	dated := len(tokens) > 1 && tokens[0].kind == compoundToken && tokens[1].kind == clockToken
	l := literal{env: e, timeOnly: !dated}
	if p := l.read(tokens); p != none {
		return 0, p
	}
	if !l.hasClock || l.weekday {
		return 0, malformed
	}
	if l.zone != nil && !dated { // PostgreSQL wants a date, unless the zone never changed
		return 0, unrecognized
	}
	return l.micros, none
}

func (l *literal) hasDate() bool { return l.count == len(l.parts) }

// read takes the tokens of a text one by one, and then checks the result. The word t is the T of
// ISO 8601, which may only stand before the time of day.
func (l *literal) read(tokens []token) problem {
	for i, t := range tokens {
		p := none
		switch {
		case t.text == "t":
			if i+1 == len(tokens) || !isDigit(tokens[i+1].text[0]) || !l.hasDate() && !l.timeOnly {
				p = unrecognized
			}
		case t.kind == clockToken:
			p = l.clock(t.text)
		case t.kind == signedToken:
			p = l.signed(t.text)
		case t.kind == numberToken:
			p = l.number(t.text)
		case t.kind == wordToken:
			p = l.word(t.text)
		default:
			p = l.compound(t.text)
		}
		if p == overflow && l.timeOnly && len(tokens) > 1 { // PostgreSQL checks the rest first
			p = unrecognized
		}
		if p == unrecognized && hasGarbage(tokens) {
			return malformed
		} else if p != none {
			return p
		}
	}
	return l.finish()
}

// hasGarbage reports whether a word means nothing to PostgreSQL.
func hasGarbage(tokens []token) bool {
	for _, t := range tokens {
		if t.kind == wordToken && !isKeyword(t.text) && !maybeAbbreviation(t.text) {
			if _, err := zoneArgument(t.text); err != nil {
				return true
			}
		}
	}
	return false
}

// finish applies AM and PM, and checks the date.
func (l *literal) finish() problem {
	if l.meridiem != "" {
		if l.micros >= 13*microsPerHour {
			return overflow
		}
		if l.micros %= 12 * microsPerHour; l.meridiem == "pm" {
			l.micros += 12 * microsPerHour
		}
	}
	// There is no date to check if the text has none, or if a word such as today has set it.
	if l.count == 0 || l.year > 0 {
		return none
	}
	if !l.hasDate() {
		return l.incomplete()
	}
	year, month, day, p := l.order()
	if p != none {
		return p
	}
	if l.month = monthOf(month); l.month == 0 {
		l.month = digits(month)
	}
	l.year, l.day = digits(year), digits(day)
	if l.year < 0 || len(day) > 2 || isDigit(month[0]) && len(month) > 2 {
		return unrecognized
	}
	if len(year) <= 2 {
		l.year = nearYear(l.year)
	}
	switch {
	// PostgreSQL has no year 0, but the dialect juno accepts it.
	case l.year == 0 && !l.env.Profile.LooseTypes, !validDay(l.year, l.month, l.day):
		return overflow
	case l.year > 9999:
		return otherYear
	}
	return none
}

// order says which part of a complete date is which. The environment's DateOrder decides, unless
// the first part is a long number, which is the year, or the month has a name.
func (l *literal) order() (year, month, day string, _ problem) {
	year, month, day = l.parts[2], l.parts[0], l.parts[1]
	switch named := func(i int) bool { return isLetter(l.parts[i][0]) }; {
	// The name of a month cannot come last or twice, and 'March 2026 5' is not supported.
	case named(2) || named(0) && (named(1) || len(l.parts[1]) > 2):
		return "", "", "", unrecognized
	case !l.separated: // A number such as 20260331 has only one reading.
	case len(l.parts[0]) > 2 && !named(0):
		year, month, day = l.parts[0], l.parts[1], l.parts[2]
	case named(0) || named(1):
		if named(1) {
			month, day = day, month
		}
		if l.env.DateOrder == YMD && len(year) <= 2 {
			year, day = day, year
		}
	case l.env.DateOrder == YMD:
		year, month, day = l.parts[0], l.parts[1], l.parts[2]
	case l.env.DateOrder == DMY:
		month, day = day, month
	default:
		l.monthFirst = true
	}
	return year, month, day, none
}

// incomplete returns the problem of a date that lacks a part. PostgreSQL is known to refuse a year
// with at most a month, such as '2026 03', and the name of a month alone. It may accept other
// forms.
func (l *literal) incomplete() problem {
	if len(l.parts[0]) == 4 && digits(l.parts[0]) > 0 && len(l.parts[1]) <= 2 {
		if month := digits(l.parts[1]); month == 0 || month > 12 {
			return overflow
		}
		return malformed
	}
	if l.count == 1 && isLetter(l.parts[0][0]) {
		return malformed
	}
	return unrecognized
}

// nearYear returns the year of 1970 to 2069 that ends in two digits.
func nearYear(year int) int { return 1970 + (year+30)%100 }

// addPart adds a number or the name of a month to the parts of the date.
func (l *literal) addPart(part string) problem {
	if l.hasDate() || l.timeOnly || digits(part) < 0 && monthOf(part) == 0 {
		return unrecognized
	}
	l.parts[l.count], l.separated = part, true
	l.count++
	return none
}

// number reads a token of digits. After a date it may be a time such as 1015 or 101500. At the
// beginning it may be a whole date such as 20260331. Otherwise it is one part of a date.
func (l *literal) number(s string) problem {
	whole, fraction, hasFraction := strings.Cut(s, ".")
	switch {
	case (l.hasDate() || l.timeOnly) && !l.hasClock && (len(whole) == 4 || len(whole) == 6):
		hour, minute, second := digits(whole[:2]), digits(whole[2:4]), max(digits(whole[4:]), 0)
		if hour > 23 || minute > 59 || second > 59 {
			return unrecognized
		}
		return l.setClock(hour, minute, second, fraction)
	case hasFraction || l.timeOnly:
		return unrecognized
	case l.count == 0 && !l.hasClock && (len(s) == 6 || len(s) == 8):
		year, month, day := s[:len(s)-4], s[len(s)-4:len(s)-2], s[len(s)-2:]
		l.parts, l.count = [3]string{month, day, year}, 3
		return none
	case len(s) > 4:
		return unrecognized
	}
	return l.addPart(s)
}

// compound reads a token with punctuation: a zone such as europe/berlin, or a date such as
// 2026-03-05.
func (l *literal) compound(s string) problem {
	if isLetter(s[0]) && (l.hasDate() || l.timeOnly) {
		z := findZone(s)
		if z == nil && strings.ContainsAny(s, "0123456789") { // perhaps a rare POSIX form
			return unrecognized
		} else if z == nil {
			return unknownZone
		}
		return l.setZone(z)
	}
	// What remains is a date. Its first separator must also separate its other parts. If it begins
	// with a word, that must be a keyword, such as the name of a month.
	at := strings.IndexAny(s, "-/.")
	if isLetter(s[0]) && l.count == 0 && (at < 0 || !isKeyword(s[:at])) {
		return malformed
	}
	if l.count > 0 || l.hasClock || l.weekday || l.meridiem != "" || at < 0 {
		return unrecognized
	}
	for part := range strings.SplitSeq(s, s[at:at+1]) {
		if p := l.addPart(part); p != none {
			return p
		}
	}
	if !l.hasDate() && len(l.parts[1]) == 3 { // perhaps a day of the year
		return unrecognized
	} else if !l.hasDate() {
		return malformed
	}
	return none
}

// word reads a token of letters: a keyword, a zone, or the name of a month or a day.
func (l *literal) word(s string) problem {
	switch s {
	case "am", "pm":
		if l.meridiem != "" || !l.hasClock {
			return unrecognized
		}
		l.meridiem = s
		return none
	case "at", "on":
		return none
	case "bc":
		return otherYear
	case "yesterday":
		return l.relativeDay(-1)
	case "today":
		return l.relativeDay(0)
	case "tomorrow":
		return l.relativeDay(1)
	}
	switch z := abbreviations()[s]; {
	case z != nil:
		return l.setOffset(offsetAt(z, 0))
	case monthOf(s) > 0:
		return l.addPart(s)
	case isWeekday(s) && !l.weekday:
		l.weekday = true
		return none
	}
	if z := findZone(cmp.Or(abbreviatedZones[s], s)); z != nil {
		return l.setZone(z)
	}
	return unrecognized
}

// relativeDay sets the date to some days from today.
func (l *literal) relativeDay(days int64) problem {
	if l.count > 0 || l.timeOnly {
		return malformed
	}
	at, err := localNow(l.env)
	if err != nil {
		return needsClock
	}
	year, month, day := civil(at + days*microsPerDay).Date()
	l.year, l.month, l.day, l.count = year, int(month), day, len(l.parts)
	return none
}

// clock reads a time of day with colons. Two fields with a fraction, as in 10:15.5, are minutes and
// seconds.
func (l *literal) clock(s string) problem {
	whole, fraction, hasFraction := strings.Cut(s, ".")
	a, rest, _ := strings.Cut(whole, ":")
	b, c, hasSeconds := strings.Cut(rest, ":")
	hour, minute, second := digits(a), digits(b), digits(c)
	if !hasSeconds && hasFraction {
		hour, minute, second = 0, hour, minute
	} else if !hasSeconds {
		second = 0
	}
	// digits returns -1 for an invalid number, which makes the union of the bits negative.
	if hour|minute|second < 0 || strings.ContainsAny(fraction, ".:") {
		return unrecognized
	}
	return l.setClock(hour, minute, second, fraction)
}

// setClock sets the time of day. Like PostgreSQL, it accepts 24:00:00 and a leap second.
func (l *literal) setClock(hour, minute, second int, fraction string) problem {
	if hour > 24 || minute > 59 || second > 60 {
		return overflow
	}
	l.micros = int64((hour*60+minute)*60+second)*microsPerSecond + fractionMicros(fraction)
	if l.micros > microsPerDay {
		return overflow
	}
	if l.hasClock {
		return malformed
	}
	l.hasClock = true
	return none
}

// fractionMicros returns the microseconds of the digits after a decimal point.
func fractionMicros(fraction string) int64 {
	if len(fraction) <= 6 {
		return int64(max(digits(fraction), 0)) * powerOfTen(6-len(fraction))
	}
	f, _ := strconv.ParseFloat("."+fraction, 64)
	return int64(math.RoundToEven(f * microsPerSecond))
}

func powerOfTen(n int) int64 { return int64(math.Pow10(n)) }

// signed reads an offset: +2, +0530, +05:30 or +00:53:28.
func (l *literal) signed(s string) problem {
	a, rest, hasMinutes := strings.Cut(s[1:], ":")
	b, c, hasSeconds := strings.Cut(rest, ":")
	hour, minute, second := digits(a), 0, 0
	if hasMinutes {
		minute = digits(b)
	} else if len(a) > 2 {
		hour, minute = hour/100, hour%100
	}
	if hasSeconds {
		second = digits(c)
	}
	if hour|minute|second < 0 {
		return unrecognized
	}
	if hour > 15 || minute > 59 || second > 59 {
		return offsetOverflow
	}
	offset := int64((hour*60+minute)*60+second) * microsPerSecond
	if s[0] == '-' {
		offset = -offset
	}
	return l.setOffset(offset)
}

func (l *literal) setOffset(offset int64) problem {
	if l.hasOffset || l.zone != nil {
		return malformed
	}
	l.offset, l.hasOffset = offset, true
	return none
}

func (l *literal) setZone(z *time.Location) problem {
	if l.hasOffset || l.zone != nil {
		return malformed
	}
	l.zone = z
	return none
}
