package resolve

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// SQLite's time functions return NULL for what they cannot read, and take 30 February for a day in
// March. Such a time gives a warning, since programs use date(x) to find the texts that are no
// dates. A modifier or a layout is an error if it is a literal, and otherwise gives one too.

const (
	decimalForm = `(\d+\.?\d*|\.\d+)(e[+-]?\d+)?`
	clockForm   = `([01]\d|2[0-4]):[0-5]\d(:[0-5]\d(\.\d+)?)?\s*(z|[+-](0\d|1[0-4]):[0-5]\d)?\s*`
)

var (
	timeForm = regexp.MustCompile(
		`^(?i:now|subsec(ond)?|` + clockForm + `|-?\d{4}-\d\d-\d\d[\sT]*(` + clockForm + `)?)$`)
	modifierForm = regexp.MustCompile(`^(?i:ceiling|floor|localtime|utc|subsec(ond)?|` +
		`(start|end) of (day|month|year)|weekday +[+-]?[0-6](\.0*)? *|` +
		`[+-]?` + decimalForm + `\s+(second|minute|hour|day|month|year)s?|[+-]?` + clockForm +
		`|[+-]\d{4,5}-(0\d|1[01])-([0-2]\d|30)(\s` + clockForm + `)?)$`)
	layoutForm = regexp.MustCompile(`^([^%]|%[defFGgHIjJklmMpPRsSTuUVwWY%])*$`)
)

// The Julian days of the years 1 to 9999.
const julianMin, julianMax = 1721425.5, 5373484.5

// clockArgument is a kind of argument of a time function.
type clockArgument struct {
	what, hint string
	// reads is given the value and, for a time, the first modifier in lower case.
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
		return isUnitModifier(v.Text) || modifierForm.MatchString(v.Text)
	}}
	laterModifier = &clockArgument{"later modifier", modifierHint, matching(modifierForm)}
	clockLayout   = &clockArgument{
		"layout", "write %Y %m %d %H %M %S %j %w %W %V or %s; to_char has names and quarters",
		matching(layoutForm),
	}
)

func matching(form *regexp.Regexp) func(types.Value, string) bool {
	return func(v types.Value, _ string) bool { return form.MatchString(v.Text) }
}

// isUnitModifier reports whether a modifier says how a number counts. It must follow the number.
func isUnitModifier(text string) bool {
	return slices.Contains([]string{"unixepoch", "julianday", "auto"}, strings.ToLower(text))
}

func isClockTime(v types.Value, modifier string) bool {
	n := float64(v.Int) + v.Float
	if v.Class == types.String || v.Class == types.Blob {
		d, isNumber := parseNumber(v.Text)
		if !isNumber {
			return modifier != "unixepoch" && modifier != "julianday" &&
				timeForm.MatchString(v.Text) && hasItsDay(v.Text, modifier)
		}
		n = d.Float64()
	}
	switch modifier {
	case "unixepoch", "auto":
		return n >= -millisMax/4000 && n <= millisMax/1000
	case "julianday":
		return n >= 0 && n < julianMax
	}
	return n >= julianMin && n < julianMax
}

// hasItsDay reports whether the month of a time has its day, or a modifier says what to do if not.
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
	written := slices.Clone(args)
	for i := 1; i < len(args) && s.Native != "timediff"; i++ {
		args[i] = r.checkedMonths(written, i)
	}
}

var monthsForm = regexp.MustCompile(`^(?i)([+-]?\d{1,6})\s+(month|year)s?$`)

// checkedMonths returns a modifier. One that adds months warns where the month lacks the day, which
// SQLite carries into the next one, unless the call says what it wants.
func (r *resolver) checkedMonths(args []value, i int) value {
	text := func(i int) string { return strings.ToLower(args[min(i, len(args)-1)].Value.Text) }
	m := monthsForm.FindStringSubmatch(text(i))
	if m == nil || text(i+1) == "floor" || text(i+1) == "ceiling" ||
		text(i-1) == "start of month" || text(i-1) == "start of year" {
		return args[i]
	}
	months, _ := strconv.Atoi(m[1]) // the form has only digits
	if m[2] == "year" {
		months *= 12
	}
	at := args[i].Offset
	before := apply(r.overloads("datetime", i)[0], types.Text, at, args[:i]...)
	return r.scalar("checked months", checkMonths, types.TakesNull, types.Text, at, args[i],
		r.again(before), constant(types.Int8, types.Int(int64(months)), at))
}

func checkMonths(c *types.Call, args []types.Value) (types.Value, error) {
	t, err := time.Parse(time.DateTime, args[1].Text)
	if err == nil && t.AddDate(0, int(args[2].Int), 0).Day() != t.Day() {
		c.Doubts.Warn("a day that a month lacks was carried into the next month: " +
			"add the modifier 'floor' for its last day, or 'ceiling' to accept that")
	}
	return args[0], nil
}

func (r *resolver) checkedClock(s *types.Signature, kind *clockArgument, v, modifier value) value {
	if v.isNull() || kind == clockTime && !isUnitModifier(modifier.Value.Text) &&
		(v.Type.Category() == 'D' || r.printedLayout(v.Expr).isTime()) {
		return v
	}
	warning := s.Name + " was given a " + kind.what + " that it cannot read, and returned NULL " +
		"or another time: " + kind.hint
	if v.Op == tree.OpConst && modifier.Op == tree.OpConst && isClassic(v.Type) {
		switch r.scan(v.Offset, v.Value.Text); {
		case v.Value.IsNull(), kind.reads(v.Value, strings.ToLower(modifier.Value.Text)):
			return v
		case kind != clockTime:
			r.fail("22007", v.start(), kind.hint, "%s cannot read the %s '%s'", s.Name, kind.what,
				clip(v.Value.Text))
		}
	}
	if !isClassic(v.Type) || v.Type == types.Timestamptz {
		v = r.force(v, types.Text)
	}
	check := func(c *types.Call, args []types.Value) (types.Value, error) {
		if !args[0].IsNull() && !kind.reads(args[0], strings.ToLower(args[1].Text)) {
			c.Doubts.Warn(warning)
		}
		return args[0], c.Work(len(args[0].Text))
	}
	name := "checked " + kind.what + " of " + s.Name
	return v.with(r.scalar(name, check, types.TakesNull, v.Type, v.Offset, v, modifier).Expr)
}
