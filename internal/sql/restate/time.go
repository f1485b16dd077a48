package restate

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// This file translates dates and times into SQLite's functions. Those compute in UTC, so checkZone
// refuses a statement whose result may depend on another time zone.

// clockWord translates a keyword such as current_date.
func clockWord(x *parse.Expr) term {
	t, known := map[string]term{
		"current_timestamp": {"now()", types.Timestamptz},
		"localtimestamp":    {"now()", types.Timestamp},
		"current_date":      {"date(now())", types.Date},
		"current_time":      {"time(now())", types.Time},
		"localtime":         {"time(now())", types.Time},
	}[x.Text]
	if !known || len(x.Args) > 0 {
		refuse(x.Start, x.Text)
	}
	return t
}

// asTime writes a cast of x to a date or a timestamp. t is the translation of x, and word is its
// folded text if it is a quoted literal.
func (w *writer) asTime(x *parse.Expr, t term, word string, to types.Type) term {
	days, isNamed := namedDays[word]
	switch {
	case word == "now":
		t.text = "now()"
	case isNamed:
		t.text = "date(now(), '" + days + " days')"
	// Refuse integers, numerics, a date literal that is not a plain day, and a timestamp literal
	// with an offset, which PostgreSQL ignores but the translation would apply.
	case isInteger(t.typ), t.typ == types.Numeric,
		x.Op == parse.OpString && to == types.Date && !isDay(word),
		x.Op == parse.OpString && to == types.Timestamp && endsWithOffset.MatchString(word):
		w.refuseForm(x)
	case x.Op == parse.OpString && to == types.Timestamptz: // which keeps its microseconds
		return fill(to, "TIMESTAMP $1", t)
	}
	// date would return NULL for an invalid text. instant, Juno's SQL function that reads a time
	// and cuts it to milliseconds, refuses it.
	if to == types.Date {
		return fill(to, "date(instant($1))", t)
	}
	return fill(to, "instant($1)", t)
}

// truncations has the templates of date_trunc, by unit.
var truncations = map[string]string{
	"second": "strftime('%Y-%m-%dT%H:%M:%S', $1)", "minute": "strftime('%Y-%m-%dT%H:%M', $1)",
	"hour": "strftime('%Y-%m-%dT%H:00', $1)", "day": "date($1)",
	"week": "date($1, '-6 days', 'weekday 1')", "month": "date($1, 'start of month')",
	"quarter": "date($1, 'start of month', '-' || ((" + part("m") + " - 1) % 3) || ' months')",
	"year":    "date($1, 'start of year')",
}

// secondFraction continues a template, and adds the fraction of the second. %f prints SS.SSS.
const secondFraction = " + exact('0' || substr(strftime('%f', $1), 3))"

// extractions has the templates of extract, by field.
var extractions = map[string]string{
	"year": part("Y"), "month": part("m"), "day": part("d"), "hour": part("H"),
	"minute": part("M"), "second": part("S") + secondFraction, "epoch": part("s") + secondFraction,
	"dow": part("w"), "isodow": part("u"), "doy": part("j"), "week": part("V"),
	"isoyear": part("G"), "quarter": "(" + part("m") + " + 2) / 3",
}

// part returns a template for the number that one directive of strftime prints.
func part(directive string) string { return "CAST(strftime('%" + directive + "', $1) AS integer)" }

// timePatterns converts the patterns of to_char to the directives of strftime. A percent sign
// becomes a character that toChar refuses.
var timePatterns = strings.NewReplacer("YYYY", "%Y", "IYYY", "%G", "HH24", "%H", "DDD", "%j",
	"MM", "%m", "DD", "%d", "MI", "%M", "SS", "%S", "IW", "%V", "ID", "%u", "%", "?")

// timeCall writes a function of times, and reports whether x is one.
func (w *writer) timeCall(x *parse.Expr, name string) (term, bool) {
	switch name {
	case "date":
		if len(x.Args) == 1 {
			return w.convert(x.Args[0], types.Date), true
		}
		return term{"date(" + joined(w.terms(x.Args)) + ")", types.Text}, true
	case "date_trunc":
		template := w.unit(x, truncations)
		// PostgreSQL truncates a date as a timestamptz. Only a timestamp keeps its type.
		t := w.expr(x.Args[1])
		if t.typ != types.Timestamp {
			t.typ = types.Timestamptz
		}
		return fill(t.typ, "instant("+template+")", t), true
	case "extract":
		return fill(types.Numeric, "exact($1)", w.extract(x)), true
	case "date_part":
		return fill(types.Float8, "approx($1)", w.extract(x)), true
	case "to_char":
		return w.toChar(x), true
	}
	return term{}, false
}

// unit returns the template for the part of a time that the first of two arguments names.
func (w *writer) unit(x *parse.Expr, templates map[string]string) string {
	if len(x.Args) != 2 || x.Args[0].Op != parse.OpString {
		w.refuseForm(x)
	}
	template := templates[strings.TrimSuffix(strings.ToLower(x.Args[0].Text), "s")]
	if template == "" {
		w.refuseForm(x)
	}
	return template
}

// extract translates the arguments of extract or date_part to the value of the field.
func (w *writer) extract(x *parse.Expr) term {
	template, of := w.unit(x, extractions), x.Args[1]
	// A translation has no values of the type interval, so the epoch of a difference of two times
	// becomes the difference of their epochs.
	if template == extractions["epoch"] && of.Op == parse.OpBinary && of.Text == "-" &&
		isTime(of.Args[1]) {
		return fill(0, "($1) - ($2)", fill(0, template, w.expr(of.Args[0])),
			fill(0, template, w.expr(of.Args[1])))
	}
	return fill(0, template, fill(0, "instant($1)", w.expr(of)))
}

// toChar translates to_char of a date or timestamp, if its template is a literal that has only
// timePatterns and the separators listed below.
func (w *writer) toChar(x *parse.Expr) term {
	if len(x.Args) != 2 || x.Args[1].Op != parse.OpString {
		w.refuseForm(x)
	}
	t, format := w.expr(x.Args[0]), timePatterns.Replace(strings.ToUpper(x.Args[1].Text))
	for i := 0; i < len(format); i++ {
		if format[i] == '%' {
			i++
		} else if !strings.Contains(" -/:,.;", format[i:i+1]) {
			w.refuseForm(x)
		}
	}
	if !hasDate(t.typ) {
		w.refuseForm(x)
	}
	return fill(types.Text, "strftime($1, $2)", term{text: quote(format)}, t)
}

// units gives the length of each unit of an interval in months, days and seconds.
var units = map[string][3]int64{
	"year": {12}, "month": {1}, "mon": {1}, "week": {0, 7}, "day": {0, 1}, "hour": {0, 0, 3600},
	"minute": {0, 0, 60}, "min": {0, 0, 60}, "second": {0, 0, 1}, "sec": {0, 0, 1},
}

// span reads a literal interval of whole units: '1 month 2 days', or '7' DAY.
func span(x *parse.Expr) (months, days, seconds int64) {
	words := strings.Fields(strings.ToLower(x.Args[0].Text + " " + x.Type.Modifier.Fields))
	if x.Args[0].Op != parse.OpString || len(words) == 0 || len(words)%2 != 0 {
		refuse(x.Start, "this interval")
	}
	for ; len(words) > 0; words = words[2:] {
		n, err := strconv.ParseInt(words[0], 10, 24)
		u, known := units[strings.TrimSuffix(words[1], "s")]
		if err != nil || !known {
			refuse(x.Start, "this interval")
		}
		months, days, seconds = months+n*u[0], days+n*u[1], seconds+n*u[2]
	}
	return months, days, seconds
}

// plusInterval adds or subtracts the parts of an interval one after the other, as PostgreSQL does.
// With SQLite's modifier 'floor', a month after 31 January is the last day of February.
func plusInterval(t term, sign string, interval *parse.Expr) term {
	months, days, seconds := span(interval)
	if sign == "-" {
		months, days, seconds = -months, -days, -seconds
	}
	if t.typ == types.Date {
		t.typ = types.Timestamp
	}
	return fill(cmp.Or(t.typ, types.Timestamptz), fmt.Sprintf(
		"instant(strftime('%s', $1, '%+d months', 'floor', '%+d days', '%+d seconds'))",
		"%Y-%m-%dT%H:%M:%fZ", months, days, seconds), t)
}
