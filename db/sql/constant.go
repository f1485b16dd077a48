package sql

import (
	"encoding/hex"
	"strings"

	"juno"
)

// constant returns the value of an expression that is a literal or a parameter.
func constant(e *expr, args []juno.Arg) (v juno.Value, ok bool) {
	switch e = e.unparen(); e.op {
	case opNull:
		return juno.Value{}, true
	case opWordValue:
		return juno.BooleanValue(e.text == "TRUE"), e.text == "TRUE" || e.text == "FALSE"
	case opInstant:
		return juno.TimeValue(readInstant(e.text, e.start).at), true
	case opString:
		return juno.TextValue(e.text), true
	case opParam:
		return args[e.param].Value, true
	case opBlob:
		b, err := hex.DecodeString(e.text)
		return juno.BytesValue(b), err == nil
	case opCast:
		return castConstant(e, args)
	case opDecimal:
		a, err := decimalLiteral(e.text)
		return juno.AmountValue(a), err == nil
	case opInteger:
		a, err := parseExact(e.text)
		return juno.AmountValue(a), err == nil
	case opUnary:
		v, ok := constant(e.args[0], args)
		if e.text == "+" && v.Kind == juno.Exact {
			return v, ok
		}
		if e.text != "-" || !ok || v.Kind != juno.Exact {
			return v, false
		}
		a, err := juno.ParseAmount(v.Text)
		return juno.AmountValue(a.Neg()), err == nil
	}
	return v, false
}

// castKinds are the kinds that a constant can be cast to, by the beginning of the type's name.
var castKinds = []struct {
	name string
	kind juno.ValueKind
}{
	{"TEXT", juno.Text},
	{"VARCHAR", juno.Text},
	{"CHAR", juno.Text},
	{"NUMERIC", juno.Exact},
	{"DECIMAL", juno.Exact},
	{"INT", juno.Integer},
	{"BIGINT", juno.Integer},
	{"BOOL", juno.Boolean},
	{"TIMESTAMP", juno.Instant},
	{"DATE", juno.Instant},
}

// castConstant reads a text as a value of another kind, and a value as the text that it was. It
// leaves everything else to SQLite.
func castConstant(e *expr, args []juno.Arg) (v juno.Value, ok bool) {
	v, ok = constant(e.args[0], args)
	for _, to := range castKinds {
		if !ok || !strings.HasPrefix(e.text, to.name) {
			continue
		}
		switch {
		case v.Kind == to.kind, v.Kind == juno.Null:
			return v, true
		case v.Kind != juno.Text && v.Kind != juno.Exact:
			return v, false
		case to.kind == juno.Instant:
			return juno.TimeValue(readInstant(v.Text, e.start).at), true
		}
		v, err := juno.ParseValue(to.kind, v.Text)
		return v, err == nil
	}
	return v, false
}
