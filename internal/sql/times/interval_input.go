package times

import (
	"math"
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

// intervalSum collects the fields of an interval.
type intervalSum struct {
	years, months, days, micros int64
	overflowed                  bool
	seen                        uint32 // a bit for each unit
}

// parseInterval reads the text form of an interval. fields is its qualifier, which gives a number
// without a unit its meaning: it is "day" in INTERVAL '7' DAY.
func parseInterval(text, fields string) (Interval, error) {
	var sum intervalSum
	var p problem
	if strings.HasPrefix(text, "P") {
		p = sum.readISO(text[1:])
	} else {
		p = sum.read(text, fields)
	}
	if sum.overflowed {
		p = overflow
	}
	if p != none {
		return Interval{}, p.err(types.Interval, text)
	}
	return newInterval(sum.years*12+sum.months, sum.days, sum.micros)
}

// addTo adds n × scale to a field, and notes an overflow. All fields but micros must fit 32 bits.
func (s *intervalSum) addTo(field *int64, n, scale int64) {
	total, ok := addProduct(*field, n, scale)
	*field, s.overflowed = total, s.overflowed || !ok || field != &s.micros && !fits32(total)
}

// add adds a quantity. A fraction of a year is rounded to months; other fractions spill over into
// days and microseconds.
func (s *intervalSum) add(u unit, whole int64, fraction float64) {
	switch {
	case u >= yearUnit:
		years := unitMonths[u] / 12
		s.addTo(&s.years, whole, years)
		s.addTo(&s.months, int64(math.RoundToEven(fraction*float64(years)*12)), 1)
		return
	case u == monthUnit:
		s.addTo(&s.months, whole, 1)
		days, rest := math.Modf(fraction * daysPerMonth)
		s.add(dayUnit, int64(days), rest)
		return
	case u == weekUnit:
		s.addTo(&s.days, whole, 7)
		days, rest := math.Modf(fraction * 7)
		s.add(dayUnit, int64(days), rest)
		return
	case u == dayUnit:
		s.addTo(&s.days, whole, 1)
	default:
		s.addTo(&s.micros, whole, unitMicros[u])
	}
	micros, rest := math.Modf(fraction * float64(unitMicros[u]))
	if math.Abs(rest) > 0.5 {
		micros += math.Copysign(1, rest)
	}
	s.addTo(&s.micros, int64(micros), 1)
}

// mark records that the units from least to most have been given. It returns malformed if one of
// them was given before.
func (s *intervalSum) mark(least, most unit) problem {
	bits := uint32(1)<<(most+1) - uint32(1)<<least
	if s.seen&bits != 0 {
		return malformed
	}
	s.seen |= bits
	return none
}

// read reads the verbose form, such as '1 day 2 hours ago', and the form of the SQL standard, such
// as '1-6 3 04:05:06'. It goes backwards, because the unit of a number depends on what follows it.
func (s *intervalSum) read(text, fields string) problem {
	tokens, p := tokenize(make([]token, 0, 8), text)
	ago := len(tokens) > 1 && tokens[len(tokens)-1].text == "ago"
	// next is the unit of the number that is read next, or 0 if that needs a unit of its own. named
	// says that the last token was the name of that unit.
	next, named := lastField(fields), false
	if ago {
		tokens, next = tokens[:len(tokens)-1], 0
	}
	for i := len(tokens) - 1; i >= 0 && p == none && !s.overflowed; i-- {
		switch t := tokens[i]; {
		case t.kind == wordToken:
			if next = unitOf(t.text); t.text == "ago" || next != 0 && named {
				return unrecognized
			} else if next == 0 || next >= epochUnit {
				return malformed
			}
			named = true
			continue
		case isLetter(t.text[0]):
			return malformed
		case strings.Contains(t.text, ":"):
			// A number before a time of day counts days, as in '3 04:05:06'.
			p, next = s.readClock(t.text, fields == "minute to second"), dayUnit
		default:
			next, p = s.readQuantity(t.text, next)
		}
		named = false
	}
	if p == none && s.seen == 0 {
		return malformed
	}
	if ago && p == none {
		// "ago" negates every field.
		for _, field := range []*int64{&s.years, &s.months, &s.days, &s.micros} {
			s.overflowed = s.overflowed || *field == math.MinInt64
			n := -*field
			*field = 0
			s.addTo(field, n, 1)
		}
	}
	return p
}

// readQuantity reads a number of the unit u, or years and months as in 1-6. It returns the unit
// that a preceding number has if it names none.
func (s *intervalSum) readQuantity(text string, u unit) (unit, problem) {
	r := scanner{text: text}
	negative := r.accept('-')
	r.accept('+')
	r.skip(isDigit, "")
	whole, err := strconv.ParseInt(text[:r.at], 10, 64)
	if err != nil && r.at > 0 {
		return 0, overflow
	}
	fraction := 0.0
	switch rest := text[r.at:]; {
	case r.accept('-'):
		months := int64(digits(rest[1:]))
		if months < 0 {
			return 0, unrecognized
		} else if months > 11 || !fits32(whole) {
			return 0, overflow
		} else if negative {
			months = -months
		}
		whole, u = whole*12+months, monthUnit
	case r.accept('.') && r.skip(isDigit, "") == rest[1:]:
		if fraction, _ = strconv.ParseFloat("0"+rest, 64); negative {
			fraction = -fraction
		}
	case rest != "":
		return 0, malformed
	}
	if u == 0 || u == quarterUnit || u > millenniumUnit {
		return 0, malformed
	}
	s.add(u, whole, fraction)
	switch {
	case u == secondUnit && fraction != 0:
		// A fraction of a second also gives the milliseconds and the microseconds.
		return u, s.mark(microsecondUnit, u)
	case u == hourUnit:
		// A number without a unit before the hours counts days, as in '1 12 hours'.
		return dayUnit, s.mark(u, u)
	}
	return u, s.mark(u, u)
}

// intervalClock captures the sign, two or three fields, and the fraction.
var intervalClock = pattern(`^([-+]?)(\d{1,18}):(\d{1,9})(?::(\d{1,9}))?(\.\d*)?$`)

// readClock reads the time part of an interval, such as -4:05:06.5. Two fields are hours and
// minutes, unless they have a fraction or minutesFirst is set. Then they are minutes and seconds.
func (s *intervalSum) readClock(text string, minutesFirst bool) problem {
	m := intervalClock().FindStringSubmatch(text)
	if m == nil {
		return unrecognized
	}
	hours, _ := strconv.ParseInt(m[2], 10, 64)
	minutes, seconds := int64(digits(m[3])), int64(max(digits(m[4]), 0))
	if m[4] == "" && (minutesFirst || m[5] != "") {
		hours, minutes, seconds = 0, hours, minutes
	}
	rest := (minutes*60+seconds)*microsPerSecond + fractionMicros(strings.TrimPrefix(m[5], "."))
	micros, ok := addProduct(rest, hours, microsPerHour)
	if !ok || minutes > 59 || seconds > 60 {
		// PostgreSQL reports a syntax error instead of an overflow if the time has a sign.
		if m[1] != "" {
			return malformed
		}
		return overflow
	}
	if p := s.mark(microsecondUnit, hourUnit); p != none {
		return p
	}
	// A field that stands later in the text has spilled over into the microseconds, as in '1:00 1.5
	// days'. PostgreSQL would drop that fraction.
	if s.micros != 0 {
		return unrecognized
	}
	if s.micros = micros; m[1] == "-" {
		s.micros = -micros
	}
	return none
}

// isoAlternative matches the alternative format of ISO 8601, which readISO rewrites with
// designators.
var isoAlternative = pattern(`^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d):(\d\d):(\d\d(?:\.\d+)?))?$`)

// readISO reads what follows the P of ISO 8601: 1Y2M3DT4H5M6S or 0001-02-03T04:05:06.
func (s *intervalSum) readISO(text string) problem {
	if text == "" {
		return malformed
	} else if len(text) > inputBytesMax {
		return unrecognized
	}
	if strings.IndexByte(text, '-') == 4 && isoAlternative().MatchString(text) {
		text = isoAlternative().ReplaceAllString(text, "${1}Y${2}M${3}DT0${4}H0${5}M0${6}S")
	}
	designators, units := "YMWD", []unit{yearUnit, monthUnit, weekUnit, dayUnit}
	for r := (scanner{text: text}); r.at < len(text); r.at++ {
		if r.peek() == 'T' {
			designators, units = "HMS", []unit{hourUnit, minuteUnit, secondUnit}
			continue
		}
		number := r.skip(isDigit, "-.")
		if number == "" {
			return malformed
		}
		n, err := strconv.ParseFloat(number, 64)
		i := strings.IndexByte(designators, r.peek())
		if err != nil || i < 0 || math.Abs(n) > 1e15 {
			return unrecognized
		}
		whole, fraction := math.Modf(n)
		s.add(units[i], int64(whole), fraction)
	}
	return none
}
