package restate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/arrays"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// declare converts the arguments to their declared types, for a node that accepts no settings and
// so cannot learn those types. names has the name of each parameter's type. A time stays a text,
// which a node compares to the microsecond. Such a node has no arrays either, so declare also
// expands array parameters.
func (e *editor) declare(names []string) {
	declared := make([]types.Type, len(e.args))
	for i, name := range names[:min(len(names), len(declared))] {
		declared[i] = types.Named(name)
	}
	given := slices.Clone(e.args)
	(&parse.Walker{Source: func(s *parse.Source) {
		if a := s.AsOf; a != nil && !a.Time && !a.Moment.Parens {
			// Without its type, a parameter after AS OF would be read as a log index, so TIMESTAMP
			// is added. That is right for a date too: under the rules versions of these nodes, a
			// date means the start of its day.
			if i := e.argument(a.Moment); i >= 0 && hasDate(declared[i]) {
				e.insert(a.Moment.Start, " TIMESTAMP ")
			}
		}
	}, Expr: func(x *parse.Expr) bool {
		if isMembership(x) && x.Query == nil {
			if i := e.argument(x.Args[1]); i >= 0 {
				e.spread(x, i, given[i].Value, declared[i].Element())
			}
		}
		return true
	}}).WalkQuery(e.Query)
	for i, t := range declared {
		e.args[i].Value = typed(e.args[i].Value, t)
	}
}

// isMembership reports whether an expression is = ANY or <> ALL.
func isMembership(x *parse.Expr) bool {
	return x.Op == parse.OpAny && x.Text == "=" || x.Op == parse.OpAll && x.Text == "<>"
}

// spread rewrites a comparison with an array parameter as an IN list. For example, a = ANY ($1)
// with the array {1,2} becomes a IN ($1, 2) with the argument 1. The parameter stays as the first
// element, because a node refuses an argument that is not used. arg is its position.
func (e *editor) spread(x *parse.Expr, arg int, array juno.Value, element types.Type) {
	// A NULL array makes the comparison NULL, as a list with one NULL does.
	items := []types.Item{{}}
	if array.Kind != juno.Null {
		items = elements(array.Text)
	}
	param := x.Args[1].Text
	// This subquery without rows remains only if the array is empty.
	list := []string{"SELECT " + param + " WHERE 0"}
	for i, item := range items {
		v := juno.Value{}
		if !item.Value.IsNull() {
			v = typed(juno.TextValue(item.Value.Text), element)
		}
		if i == 0 {
			list[0], e.args[arg].Value = param, v
		} else {
			list = append(list, literal(v))
		}
	}
	// If the whole comparison is in parentheses, x.End includes the closing ones. They are replaced
	// along with the array, and must be written again.
	opened := strings.Count(e.Text[x.Start:x.Args[0].Start], "(")
	text := when(x.Op == parse.OpAll, " NOT") + " IN (" + strings.Join(list, ", ") +
		strings.Repeat(")", 1+opened)
	e.edits = append(e.edits, edit{x.Args[0].End, x.End, text})
}

// elements returns the items of an array's text form.
func elements(text string) []types.Item {
	items, err := arrays.Elements(text)
	if err != nil {
		parse.Abort(err)
	}
	return items
}

// typed returns a text as a value of a type, if that is a number or a boolean.
func typed(v juno.Value, t types.Type) juno.Value {
	var kind juno.ValueKind
	text := strings.TrimSpace(v.Text)
	switch {
	case v.Kind != juno.Text:
		return v
	case isInteger(t):
		kind = juno.Integer
	case t == types.Numeric:
		kind = juno.Exact
	case t == types.Float4, t == types.Float8:
		kind = juno.Float
	case t == types.Bool:
		kind, text = juno.Boolean, cmp.Or(truths[strings.ToLower(text)], text)
	default:
		return v
	}
	value, err := juno.ParseValue(kind, text)
	if err != nil {
		parse.Fail("22P02", -1, "", "invalid input syntax for type %s: %.40q", t, v.Text)
	}
	return value
}

// truths maps PostgreSQL's usual spellings of a boolean to "true" and "false".
var truths = map[string]string{
	"t": "true", "true": "true", "yes": "true", "y": "true", "on": "true", "1": "true",
	"f": "false", "false": "false", "no": "false", "n": "false", "off": "false", "0": "false",
}

// literal returns a value as a literal of the dialect juno.
func literal(v juno.Value) string {
	switch v.Kind {
	case juno.Null:
		return "NULL"
	case juno.Text:
		return quote(v.Text)
	case juno.Exact:
		return "exact(" + quote(v.Text) + ")"
	case juno.Float:
		return v.Plain()
	}
	return strconv.FormatInt(v.Integer, 10)
}

func quote(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }
