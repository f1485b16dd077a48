package journal

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"juno"
)

// Deadline is when a pending entry ends: at a time, or after a duration from the commit of the
// command that gives it. The zero value is none.
type Deadline struct{ Until, For juno.Millis }

// At returns the time of the deadline for a command that commits at now; 0 for none.
func (d Deadline) At(now juno.Millis) juno.Millis {
	if d.For != 0 {
		return now + d.For
	}
	return d.Until
}

var (
	unitNames  = []string{"seconds", "minutes", "hours", "days"}
	unitMillis = []juno.Millis{1000, 60_000, 3_600_000, 86_400_000}
)

// DeadlineDaysMax bounds the duration of a deadline.
const DeadlineDaysMax = 36_500

// deadline takes the clause that begins with a word, until or for.
func (s *scanner) deadline(word string, d *Deadline) {
	s.once("the deadline", *d != Deadline{})
	if word == "until" {
		d.Until = s.time()
		return
	}
	n := juno.Millis(s.count("a whole number and a unit, such as 7 days"))
	number := s.token
	// The unit may be singular or plural.
	unit := slices.Index(unitNames, strings.TrimSuffix(s.word(), "s")+"s")
	if unit < 0 {
		s.want("seconds, minutes, hours or days")
		return
	}
	if n == 0 || n > DeadlineDaysMax*unitMillis[3]/unitMillis[unit] {
		s.token = number
		s.fail(juno.CodeRange, "want a duration from 1 second to %d days", DeadlineDaysMax)
	}
	d.For = n * unitMillis[unit]
}

// ParseDuration reads what follows the word for, such as 7 days.
func ParseDuration(text string) (juno.Millis, error) {
	var d Deadline
	s := scanner{text: text}
	s.deadline("for", &d)
	if s.peek(); s.at < len(text) {
		s.want("the end of the duration")
	}
	if s.err != nil {
		return 0, errors.New(s.err.Cause)
	}
	return d.For, nil
}

// time takes a time in quotes, or a placeholder for one.
func (s *scanner) time() juno.Millis {
	var text string
	if s.atValue() {
		text = s.value(AsTime, "2027-01-08T12:00:00Z")
	} else {
		text = s.quoted("a time")
	}
	t, err := ParseTime(text)
	if err != nil {
		s.fail(juno.CodeSyntax, "%v", err)
	}
	return t
}

// appendText appends the clause until or for, if there is a deadline. A duration is written in the
// largest unit that divides it.
func (d Deadline) appendText(b []byte) []byte {
	if d.Until != 0 {
		return appendClause(b, " until ", FormatTime(d.Until))
	}
	if d.For == 0 {
		return b
	}
	unit := len(unitMillis) - 1
	for unit > 0 && d.For%unitMillis[unit] != 0 {
		unit--
	}
	return fmt.Appendf(b, " for %d %s", int64(d.For/unitMillis[unit]), unitNames[unit])
}

// timeForm is RFC 3339, and what PostgreSQL and Python write: a space for the T, and an offset
// without minutes. The rules must not depend on what a version of package time tolerates.
var timeForm = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(\d{4}-\d\d-\d\d)[T ]([01]\d|2[0-3]):([0-5]\d):([0-5]\d)` +
		`(?:\.(\d{1,9}))?(?:Z|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?)$`)
})

// timeMax is the last millisecond of the year 9999.
const timeMax = 253_402_300_799_999

// ParseTime reads a time with its offset from UTC. It rounds up to a millisecond, so that no
// deadline comes early.
func ParseTime(text string) (juno.Millis, error) {
	m := timeForm().FindStringSubmatch(text)
	if m == nil {
		return 0, fmt.Errorf("%.40q is no time with its zone, such as 2027-01-08T12:00:00Z", text)
	}
	day, err := ParseDate(m[1])
	if err != nil {
		return 0, err
	}
	number := func(digits string) int64 {
		n, _ := strconv.ParseInt(digits, 10, 64) // 0 for a part that is absent
		return n
	}
	// The groups of timeForm are the date (1), hour, minute and second (2 to 4), the fraction (5),
	// and the sign, hours and minutes of the offset (6 to 8).
	offset := number(m[7])*60 + number(m[8])
	if m[6] == "-" {
		offset = -offset
	}
	seconds := (number(m[2])*60+number(m[3])-offset)*60 + number(m[4])
	t := day.Time().UnixMilli() + seconds*1000 + (number((m[5] + "000000000")[:9])+999_999)/1e6
	if t <= 0 || t > timeMax {
		return 0, fmt.Errorf("%q is not in the years 1970 to 9999", text)
	}
	return juno.Millis(t), nil
}

// FormatTime returns the canonical text of a time.
func FormatTime(t juno.Millis) string {
	return time.UnixMilli(int64(t)).UTC().Format("2006-01-02T15:04:05.999Z")
}
