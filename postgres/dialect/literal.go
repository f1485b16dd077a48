package dialect

import (
	"strings"
	"time"

	"juno/internal/syntax"
)

// PostgreSQL gives a text in quotes the type of what stands beside it: in length(x) IN ('3', '4')
// are integers. SQLite does not, and finds no integer equal to a text.

// literals gives the texts among some values the type that all of them have together.
func (r *resolver) literals(kind string, all ...*expr) {
	if r.inCatalog && kind != "bool" && (numberRank(kind) < 0 || numberRank(kind) > 2) {
		return
	}
	for _, e := range all {
		if e != nil && e.op == opString && e.kind == "" {
			typed(e, kind)
		}
	}
}

// typed makes of a text in quotes a value of a type. Times the ledger reads by itself.
func typed(e *expr, kind string) {
	text := strings.TrimSpace(e.text)
	switch kind {
	case "bool":
		value, ok := truth(text)
		if !ok {
			badLiteral(e, kind)
		}
		e.op, e.text = opBool, map[bool]string{true: "true", false: "false"}[value]
	case "int2", "int4", "int8", "oid":
		if !integerText(text) {
			badLiteral(e, kind)
		}
		e.op, e.text = opInteger, strings.TrimPrefix(text, "+")
	case "numeric":
		if _, err := syntax.PlainNumber(text); err != nil {
			return // the ledger writes 1%3 for a third
		}
		e.op, e.text = opDecimal, strings.TrimPrefix(text, "+")
	case "date", "time", "float4", "float8", "bytea":
		value := *e
		e.op, e.args, e.typ = opCast, []*expr{&value}, &typeName{name: kind}
	default:
		return
	}
	e.kind = kind
}

func badLiteral(e *expr, kind string) {
	if name := typeTitles[kind]; name != "" {
		kind = name
	}
	fail(StateValue, e.start, "", "invalid input syntax for type %s: %q", kind, cut(e.text))
}

// typeTitles are the names that PostgreSQL's messages have for types.
var typeTitles = map[string]string{
	"bool": "boolean", "int2": "smallint", "int4": "integer", "int8": "bigint",
}

// dayOf returns a day as 2026-03-31. A time behind it does not count.
func dayOf(s string) (day string, ok bool) {
	for _, layout := range []string{
		"2006-1-2", "20060102", "2006-1-2 15:04:05", "2006-1-2 15:04", "2006-1-2T15:04:05",
	} {
		if t, err := time.Parse(layout, s); err == nil {
			return t.Format(time.DateOnly), true
		}
	}
	return "", false
}

// clockOf returns a time of day as 09:05:06.
func clockOf(s string) (clock string, ok bool) {
	for _, layout := range []string{"15:4:5", "15:4"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t.Format("15:04:05.999"), true
		}
	}
	return "", false
}

// quotient writes a division whose result PostgreSQL gives a fraction and the ledger, which sees
// two integers, would not: sum(log_index) / 2 is numeric there. It reports whether it is one.
func (w *writer) quotient(e *expr) bool {
	a, b := e.args[0], e.args[1]
	function := map[string]string{"numeric": "exact", "float8": "approx"}[e.kind]
	if function == "" || fractional(a) || fractional(b) {
		return false
	}
	w.function(function, a)
	w.raw(" / ")
	w.operand(b)
	return true
}

// fractional reports whether the ledger, too, knows that a value may have a fraction.
func fractional(e *expr) bool {
	switch e.op {
	case opDecimal:
		return true
	case opCast:
		return e.typ.name == "numeric" || e.typ.name == "float8"
	case opName:
		return e.column != nil && e.column.stored && e.kind == "numeric"
	case opUnary:
		return fractional(e.args[0])
	case opBinary:
		return fractional(e.args[0]) || fractional(e.args[1])
	case opCall:
		switch e.call.name.text {
		case "avg":
			return true
		case "sum", "max", "min", "abs", "round":
			return len(e.args) > 0 && fractional(e.args[0])
		}
	}
	return false
}

// notNegative refuses LIMIT -1, which is all rows in SQLite and an error in PostgreSQL.
func notNegative(e *expr, clause, state string) {
	if e != nil && (e.op == opUnary && e.text == "-" || strings.HasPrefix(e.text, "-")) {
		fail(state, e.start, "", "%s must not be negative", clause)
	}
}
