package resolve

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"juno/internal/sql/native"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file checks the arguments of SQLite's time functions, which return NULL for anything that
// they cannot read, and take 30 February for a day in March. Such an argument is an error.

// decimalForm matches a number without a sign. clockForm matches a time of day, HH:MM[:SS[.fff]],
// with an optional zone.
const (
	decimalForm = `(\d+\.?\d*|\.\d+)(e[+-]?\d+)?`
	clockForm   = `([01]\d|2[0-4]):[0-5]\d(:[0-5]\d(\.\d+)?)?\s*(z|[+-](0\d|1[0-4]):[0-5]\d)?\s*`
)

// These match roughly what SQLite can read: a time that is not a number, a modifier such as
// '+1 day', and a layout of strftime.
var (
	timeForm = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(
			`^(?i:now|subsec(ond)?|` + clockForm + `|-?\d{4}-\d\d-\d\d[\sT]*(` + clockForm + `)?)$`)
	})
	modifierForm = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^(?i:ceiling|floor|localtime|utc|subsec(ond)?|` +
			`(start|end) of (day|month|year)|weekday +[+-]?[0-6](\.0*)? *|` +
			`[+-]?` + decimalForm + `\s+(second|minute|hour|day|month|year)s?|[+-]?` + clockForm +
			`|[+-]\d{4,5}-(0\d|1[01])-([0-2]\d|30)(\s` + clockForm + `)?)$`)
	})
	layoutForm = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^([^%]|%[defFGgHIjJklmMpPRsSTuUVwWY%])*$`)
	})
)

// The Julian days of the years 1 to 9999.
const julianMin, julianMax = 1721425.5, 5373484.5

// clockArgument is a kind of argument of a time function: the time, a modifier or the layout. what
// names it in messages, and hint is the advice for an invalid one.
type clockArgument struct {
	what, hint string
	// reads reports whether SQLite can read the value. For a time, it also gets the first modifier
	// in lower case.
	reads func(v types.Value, modifier string) bool
}

const modifierHint = "write '-28 days', '+3 months', 'start of year', 'end of month' or " +
	"'weekday 1'; intervals and date_trunc have weeks and quarters"

var (
	clockTime = &clockArgument{
		"time", timeHint + "; x::date and to_date read other forms, 'unixepoch' reads seconds",
		isClockTime,
	}
	firstModifier = &clockArgument{"modifier", modifierHint, func(v types.Value, _ string) bool {
		return isUnitModifier(v.Text) || modifierForm().MatchString(v.Text)
	}}
	laterModifier = &clockArgument{"later modifier", modifierHint, matching(modifierForm)}
	clockLayout   = &clockArgument{
		"layout", "write %Y %m %d %H %M %S %j %w %W %V or %s; to_char has names and quarters",
		matching(layoutForm),
	}
)

func matching(form func() *regexp.Regexp) func(types.Value, string) bool {
	return func(v types.Value, _ string) bool { return form().MatchString(v.Text) }
}

// isUnitModifier reports whether a modifier gives the unit of a number. Such a modifier must
// directly follow the number.
func isUnitModifier(text string) bool {
	return slices.Contains([]string{"unixepoch", "julianday", "auto"}, strings.ToLower(text))
}

// isUsualTime reports whether a text is a time as Juno and SQLite print them. It spares most rows
// the regular expression.
func isUsualTime(text string) bool {
	var printed [32]byte
	for _, form := range []string{time.DateOnly, time.DateTime, "2006-01-02T15:04:05.000Z"} {
		if len(form) == len(text) {
			t, err := time.Parse(form, text)
			return err == nil && string(t.AppendFormat(printed[:0], form)) == text
		}
	}
	return false
}

// isClockTime reports whether SQLite reads v as a plausible time, given the first modifier. A
// number is a Julian day, unless the modifier says that it counts seconds since 1970.
func isClockTime(v types.Value, modifier string) bool {
	// The modifiers unixepoch and julianday need a number.
	if isUsualTime(v.Text) {
		return modifier != "unixepoch" && modifier != "julianday"
	}
	n := float64(v.Int) + v.Float
	if v.Class == types.String || v.Class == types.Blob {
		d, isNumber := parseNumber(v.Text)
		if !isNumber {
			return modifier != "unixepoch" && modifier != "julianday" &&
				timeForm().MatchString(v.Text) && hasItsDay(v.Text, modifier)
		}
		n = d.Float64()
	}
	switch modifier {
	case "unixepoch", "auto":
		// The seconds must lie roughly between the years 0 and 9999.
		return n >= -millisMax/4000 && n <= millisMax/1000
	case "julianday":
		return n >= 0 && n < julianMax
	}
	return n >= julianMin && n < julianMax
}

// hasItsDay reports whether the day of a time exists in its month, or the modifier chooses what to
// do if it does not.
func hasItsDay(text, modifier string) bool {
	text = strings.TrimPrefix(text, "-")
	if len(text) < len(time.DateOnly) || text[4] != '-' {
		return true
	}
	day := text[:len(time.DateOnly)]
	if (modifier == "floor" || modifier == "ceiling") && day[8:] >= "29" && day[8:] <= "31" {
		day = day[:8] + "28"
	}
	_, err := time.Parse(time.DateOnly, day)
	return err == nil
}

// checkClockArguments checks the arguments of a call, if it is one of SQLite's time functions.
func (r *resolver) checkClockArguments(s *types.Signature, args []value) {
	if !slices.Contains(clockFunctions, s.Native) {
		return
	}
	none := constant(types.Text, types.Str(""), -1)
	if s.Native == "strftime" {
		args[0], args = r.checkedClock(s, clockLayout, args[0], none), args[1:]
	}
	for i, a := range args {
		kind, modifier := laterModifier, none
		// Both arguments of timediff are times. The other functions take a time and then modifiers.
		switch {
		case s.Native == "timediff", len(args) == 1:
			kind = clockTime
		case i == 0:
			kind, modifier = clockTime, r.again(args[1])
		case i == 1:
			kind = firstModifier
		}
		args[i] = r.checkedClock(s, kind, a, modifier)
	}
}

// isKnownTime reports whether a value is a date or a time by its type, or a text that is known to
// be in the layout of date() or datetime().
func isKnownTime(v value) bool {
	return v.Type.Category() == 'D' || v.printed.layout.isTime() && !v.printed.mixed
}

// checkedClock checks one argument of the time function s. A NULL needs no check, nor does a known
// time without a unit modifier. A constant whose type passes isClassic is checked at once if
// modifier is constant too. Unless that settles it, the argument is wrapped in a function that
// fails when the statement runs. modifier is the first modifier if v is a time that has one, and
// otherwise an empty text.
func (r *resolver) checkedClock(s *types.Signature, kind *clockArgument, v, modifier value) value {
	if v.isNull() || kind == clockTime && !isUnitModifier(modifier.Value.Text) && isKnownTime(v) {
		return v
	}
	refusal := func(v types.Value) error {
		err := types.Errorf("22007", "%s cannot read the %s '%s'", s.Name, kind.what,
			clip(native.Text(v)))
		err.Hint = kind.hint
		return err
	}
	if v.Op == tree.OpConst && modifier.Op == tree.OpConst && isClassic(v.Type) {
		switch r.scan(v.Offset, v.Value.Text); {
		case v.Value.IsNull(), kind.reads(v.Value, strings.ToLower(modifier.Value.Text)):
			return v
		case kind != clockTime:
			r.failAt(refusal(v.Value), v.start())
		}
	}
	if !isClassic(v.Type) || v.Type == types.Timestamptz {
		v = r.force(v, types.Text)
	}
	check := func(c *types.Call, args []types.Value) (types.Value, error) {
		if !args[0].IsNull() && !kind.reads(args[0], strings.ToLower(args[1].Text)) {
			return types.Value{}, refusal(args[0])
		}
		return args[0], c.Work(len(args[0].Text))
	}
	name := "checked " + kind.what + " of " + s.Name
	return v.with(r.scalar(name, check, types.TakesNull, v.Type, v.Offset, v, modifier).Expr)
}
