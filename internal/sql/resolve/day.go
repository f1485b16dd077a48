package resolve

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file reads a time that is given where a day is wanted, as in balances($1). The day of a time
// depends on a zone: midnight in Berlin is still the day before in UTC. A text with an offset names
// its own zone, and so means the day that is written. Any other time must be a midnight.

// errNoMidnight is the cause of the error for a valid time that stands for no day.
var errNoMidnight = errors.New("the time is no midnight")

const dayHint = "send the day as a date, such as '2026-03-31', set the session's time zone to " +
	"that of the time, or append ::date for its day in the session's zone"

// offsetForm matches the offset after a day or a time of day, as in '2026-03-31T00:00:00+02:00' and
// in the '2026-03-31 +02' that drivers send for a date.
var offsetForm = regexp.MustCompile(`(?i)(:\d\d([.,]\d*)?( *[ap]m)? *|\d +)[+-]\d\d?(:?\d\d)?\b`)

// clocks lists the functions that return the current time.
var clocks = strings.Fields(`now current_timestamp transaction_timestamp statement_timestamp
	clock_timestamp localtimestamp`)

// wantedDay converts a value that stands for a day to a date. A text that is neither a literal nor
// a parameter stays a text, so that its consumer can refuse all forms but YYYY-MM-DD.
func (r *resolver) wantedDay(v value) value {
	isClock := func(e *tree.Expr) bool {
		return e.Op == tree.OpCall && slices.Contains(clocks, e.Func.Name)
	}
	switch {
	// The current time has no zone but the session's.
	case v.Type == types.Date, v.Type == types.Time, v.isNull(), r.isOpen(v),
		v.Type.Category() == 'D' && r.contains(v.Expr, isClock):
		return r.force(v, types.Date)
	// In PostgreSQL's dialect, the first use of a parameter decides its type for all others.
	case v.Op == tree.OpParam && v.unknown() && !r.LooseTypes &&
		r.formOf(v.Index) != types.Timestamptz:
		return r.force(v, types.Date)
	case v.unknown():
		return r.readWith("day", dayOf, v, types.Date)
	case v.Type.Category() == 'D':
		return r.fold(r.scalar("day", dayOf, 0, types.Date, v.start(), v))
	}
	return r.fold(r.scalar("day", dayOf, 0, types.Text, v.start(), r.force(v, types.Text)))
}

// besideDate converts a literal or a parameter that Juno's dialect compares with a date to a time.
// A local time, as in date <= '2026-03-31 23:59:59', stays as it is, because its day is certain.
func (r *resolver) besideDate(v value) value {
	if v.unknown() {
		return r.readWith("compared day", comparedDay, v, types.Timestamptz)
	}
	return r.force(r.wantedDay(v), types.Timestamptz)
}

// readWith reads a literal or a parameter without a type by the function f, which takes its text.
func (r *resolver) readWith(name string, f types.Scalar, v value, to types.Type) value {
	if v.Op == tree.OpParam {
		name, f = "parameter "+v.Name+" as "+name, namingParameter(v, to, f)
	} else if !r.canRead(v, types.Timestamptz) {
		return r.read(v, types.Date)
	}
	return v.with(r.fold(r.scalar(name, f, 0, to, v.start(), r.typed(v))).Expr)
}

// dayOf returns the day that a text or a time stands for.
func dayOf(c *types.Call, args []types.Value) (types.Value, error) {
	text, err := c.Output(c.Args[0], args[0])
	if err != nil {
		return types.Value{}, err
	}
	switch isText := c.Args[0] == types.Text; {
	case c.Result == types.Text && formOf(new(juno.TextValue(text))) != types.Timestamptz:
		return args[0], nil
	case !strings.Contains(text, ":"), isText && namesItsDay(c, text):
		return c.Input(types.Date, text)
	}
	at, err := c.Input(types.Timestamptz, text)
	if err != nil {
		return at, err
	}
	day, err := times.DateBound(c.Zone, at)
	if err == nil && strings.HasSuffix(day.Text, "T") {
		refusal := types.Errorf("22007",
			"'%.40s' is a time and not a day, because it is no midnight in the time zone %s", text,
			c.Zone)
		refusal.Hint, refusal.Cause = dayHint, errNoMidnight
		return day, refusal
	}
	return day, err
}

// namesItsDay reports whether the text of a time has an offset, or is a midnight as it is written.
func namesItsDay(c *types.Call, text string) bool {
	if offsetForm.MatchString(text) {
		return true
	}
	written, err := c.Input(types.Timestamp, text)
	if err != nil {
		return false
	}
	t, _, err := times.ToTime(written)
	return err == nil && t.Hour()+t.Minute()+t.Second()+t.Nanosecond() == 0
}

// comparedDay reads the text for besideDate. A time that ends with Z is no local time: libraries
// print every time in that form, whatever its zone was.
func comparedDay(c *types.Call, args []types.Value) (types.Value, error) {
	text := args[0].Text
	if offsetForm.MatchString(text) || strings.HasSuffix(strings.ToUpper(text), "Z") {
		day, err := dayOf(c, args)
		if err != nil {
			return day, err
		}
		text = day.Text
	}
	return c.Input(types.Timestamptz, text)
}
