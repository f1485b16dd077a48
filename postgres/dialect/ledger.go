package dialect

import (
	"regexp"
	"strconv"
	"strings"

	"juno/internal/syntax"
)

// This file writes values and functions in the SQL of the ledger.

// renamedCalls are functions that the ledger has by another name.
var renamedCalls = map[string]string{
	"char_length": "length", "character_length": "length", "btrim": "trim", "strpos": "instr",
	"ascii": "unicode", "chr": "char", "bool_and": "min",
	"every": "min", "bool_or": "max", "transaction_timestamp": "now",
	"statement_timestamp": "now", "clock_timestamp": "now", "power": "pow",
}

func (w *writer) call(e *expr) {
	c := e.call
	if c.variadic {
		refuse(e.start, "", "VARIADIC is not supported")
	}
	if w.catalog {
		w.catalogCall(e)
		return
	} else {
		if c.schema != "" && c.schema != "pg_catalog" {
			refuse(e.start, "hopper('module.function', …)", "function %.60s.%.60s is not supported",
				c.schema, c.name.text)
		}
		if w.special(e) {
			return
		}
	}
	name := c.name.text
	if other := renamedCalls[name]; other != "" {
		name = other
	}
	w.plainCall(e, name)
}

// plainCall writes a function with its arguments and what belongs to them.
func (w *writer) plainCall(e *expr, name string) {
	c := e.call
	w.mark(e.start)
	w.raw(name + "(")
	if c.distinct {
		w.raw("DISTINCT ")
	}
	if c.star {
		w.raw("*")
	}
	w.list(e.args)
	if c.within {
		refuse(e.start, "percentile(x, 95)", "WITHIN GROUP is not supported")
	}
	w.order(c.order, " ORDER BY ")
	w.raw(")")
	w.tail(c)
}

// tail writes FILTER and OVER.
func (w *writer) tail(c *call) {
	if c.filter != nil {
		w.raw(" FILTER (WHERE ")
		w.expr(c.filter)
		w.raw(")")
	}
	if d := c.over; d != nil {
		w.raw(" OVER ")
		if d.base != "" && d.partition == nil && d.order == nil && d.frame == "" {
			w.raw(quoteName(d.base))
			return
		}
		w.window(d)
	}
}

// sessionWord writes CURRENT_DATE and its kin.
func (w *writer) sessionWord(e *expr) {
	switch e.text {
	case "current_timestamp", "localtimestamp":
		w.raw("now()")
	case "current_date":
		w.raw("date(now())")
	case "current_time", "localtime":
		w.raw("time(now())")
	default:
		w.raw(e.text + "()")
	}
}

// cast writes x::type.
func (w *writer) cast(e *expr) {
	if w.catalog {
		w.catalogCast(e)
		return
	}
	x, t := e.args[0], e.typ
	if t.array {
		refuse(e.start, "", "a cast to an array is not supported here")
	}
	if x.op == opNull {
		w.raw("NULL")
		return
	}
	switch t.name {
	case "text", "varchar", "bpchar", "name", "char", "uuid", "unknown":
		if len(t.mods) == 1 {
			w.raw("substr(")
			w.asText(x)
			w.raw(", 1, " + t.mods[0] + ")")
			return
		}
		if w.asText(x); x.kind == "numeric" {
			w.raw(" COLLATE BINARY") // 10 is less than 9 then
		}
	case "int2", "int4", "int8", "oid":
		w.integerCast(x)
	case "numeric":
		w.numericCast(x, t)
	case "float4", "float8":
		w.function("approx", x)
	case "date":
		w.dateCast(x)
	case "timestamp", "timestamptz":
		w.instantCast(x, t)
	case "time", "timetz":
		w.timeCast(x)
	case "bool":
		w.boolCast(e, x)
	case "json", "jsonb":
		w.function("json", x)
	case "bytea":
		w.bytesCast(e, x)
	default:
		refuse(e.start, "", "a cast to %.60s is not supported", t.name)
	}
}

// asText writes a value as the text that PostgreSQL makes of it.
func (w *writer) asText(x *expr) {
	switch x.kind {
	case "bool":
		w.template("CASE WHEN $1 THEN 'true' WHEN NOT $1 THEN 'false' END", []*expr{x})
	case "timestamptz":
		w.template(instantText+" || '+00'", []*expr{x})
	case "timestamp":
		w.template(instantText, []*expr{x})
	case "text", "varchar", "date", "time":
		w.expr(x)
	default:
		if x.op == opString {
			w.expr(x)
			return
		}
		w.raw("CAST(")
		w.expr(x)
		w.raw(" AS text)")
	}
}

// instantText is a time without a zone; zeros at the end of its second are left out.
const instantText = "strftime('%Y-%m-%d %H:%M:%S', $1) || " + secondFraction

// secondFraction is the part of a second as a text: .5, or nothing.
const secondFraction = "rtrim(rtrim(substr(strftime('%f', $1), 3), '0'), '.')"

// numericCast writes x::numeric. With a scale it rounds.
func (w *writer) numericCast(x *expr, t *typeName) {
	if x.kind == "bool" {
		refuse(x.start, "", "a boolean is no number")
	}
	if x.op == opString {
		if plain, err := syntax.PlainNumber(x.text); err == nil {
			number := *x
			number.text = plain
			x = &number
		}
	}
	if len(t.mods) == 0 {
		w.function("exact", x)
		return
	}
	places := "0"
	if len(t.mods) > 1 {
		places = t.mods[1]
	}
	w.raw("round(")
	w.function("exact", x)
	w.raw(", " + places + ")")
}

// dateCast writes x::date, and days that have a name.
func (w *writer) dateCast(x *expr) {
	if x.op != opString {
		w.function("date", x)
		return
	}
	text := strings.TrimSpace(x.text)
	if named := days[lower(text)]; named != "" {
		w.raw(named)
		return
	}
	day, ok := dayOf(text)
	if !ok && len(text) == len("2026-03-31") && strings.Count(text, "-") == 2 && text[4] == '-' {
		fail("22008", x.start, "", "date/time field value out of range: %q", text)
	}
	if !ok {
		refuse(x.start, "'2026-03-31'", "date %q is not supported", cut(x.text))
	}
	w.string(day)
}

// timeCast writes x::time.
func (w *writer) timeCast(x *expr) {
	if x.op != opString {
		w.template("(strftime('%H:%M:%S', $1) || "+secondFraction+")", []*expr{x})
		return
	}
	clock, ok := clockOf(strings.TrimSpace(x.text))
	if !ok {
		refuse(x.start, "'09:30'", "time %q is not supported", cut(x.text))
	}
	w.string(clock)
}

var days = map[string]string{
	"today": "date(now())", "now": "date(now())", "tomorrow": "date(now(), '+1 day')",
	"yesterday": "date(now(), '-1 day')",
}

func (w *writer) instantCast(x *expr, t *typeName) {
	if len(t.mods) == 1 && t.mods[0] == "0" {
		w.template("instant(strftime('%Y-%m-%dT%H:%M:%S', $1, '+0.5 seconds'))",
			[]*expr{{op: opCast, typ: &typeName{name: t.name}, args: []*expr{x}}})
		return
	}
	if x.op != opString {
		w.function("instant", x)
		return
	}
	if text := lower(strings.TrimSpace(x.text)); days[text] != "" {
		w.raw(map[bool]string{true: "now()", false: "instant(" + days[text] + ")"}[text == "now"])
		return
	}
	text := x.text
	if t.name == "timestamp" { // a zone does not count
		text = zoneOfTime.ReplaceAllString(text, "$1")
	}
	w.raw("TIMESTAMP ")
	w.string(text)
}

// zoneOfTime finds the zone behind a time of day.
var zoneOfTime = regexp.MustCompile(`(:[0-9.]+) *(?:[+-][0-9:]+|[zZ]|[uU][tT][cC])$`)

func (w *writer) bytesCast(e, x *expr) {
	digits, hexadecimal := strings.CutPrefix(x.text, `\x`)
	if x.op != opString || !hexadecimal || len(digits)%2 != 0 ||
		strings.Trim(digits, "0123456789abcdefABCDEF") != "" {
		refuse(e.start, `'\x00ff'::bytea`, "this cast to bytea is not supported")
	}
	w.raw("x'" + digits + "'")
}

// integerCast rounds, as PostgreSQL does.
func (w *writer) integerCast(x *expr) {
	if x.op == opInteger || x.op == opParam {
		w.expr(x)
		return
	}
	if x.op == opString {
		n, err := strconv.ParseInt(strings.TrimSpace(x.text), 10, 64)
		if err != nil {
			fail("22P02", x.start, "", "invalid input syntax for an integer: %q", cut(x.text))
		}
		w.raw(strconv.FormatInt(n, 10))
		return
	}
	if rank := numberRank(x.kind); rank >= 0 && rank < 3 {
		w.expr(x)
		return
	}
	if x.kind == "bool" {
		w.template("CASE WHEN $1 THEN 1 WHEN NOT $1 THEN 0 END", []*expr{x})
		return
	}
	w.raw("to_integer(round(")
	w.expr(x)
	w.raw("))")
}

func (w *writer) boolCast(e, x *expr) {
	value, ok := truth(x.text)
	switch {
	case x.kind == "bool":
		w.expr(x)
	case x.op == opString && ok:
		w.raw(strings.ToUpper(strconv.FormatBool(value)))
	case numberRank(x.kind) >= 0 && numberRank(x.kind) < 3:
		w.template("($1 <> 0)", []*expr{x})
	default:
		refuse(e.start, "x <> 0, or x = 'true'", "this cast to boolean is not supported")
	}
}
