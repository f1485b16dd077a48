package restate

import (
	"cmp"
	"strconv"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// ofArguments stands for the type that the arguments of a function have in common.
const ofArguments = types.AnyElement

// sameCalls maps the functions that both dialects spell alike to the types of their results. The
// type 0 means that the type is not known in advance.
var sameCalls = byName(map[types.Type]string{
	types.Int8: `count row_number rank dense_rank last_index index_at unixepoch to_integer instr
		unicode`,
	types.Int4:    "length octet_length ntile json_array_length",
	types.Numeric: "avg exact balance median percentile total round trunc ceil ceiling floor sign",
	types.Float8: `approx percent_rank cume_dist sqrt exp ln log10 log2 pi pow power julianday sin
		cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh degrees radians`,
	types.Text: `lower upper trim ltrim rtrim replace split_part string_agg group_concat fixed hex
		printf typeof soundex strftime timediff unistr json json_array json_object json_quote
		json_type json_pretty json_insert json_replace json_set json_remove json_group_array
		json_group_object`,
	types.Timestamptz: "now instant end_of_day",
	types.Bool:        "like_case regexp json_valid ed25519_verify",
	types.Bytea:       "unhex zeroblob",
	ofArguments:       "min max abs coalesce ifnull nullif first_value last_value",
	0: `sum mod lag lead nth_value iif if hopper json_extract
		datetime add sub mul neg`,
})

// byName inverts a table whose values are lists of names, separated by white space.
func byName(lists map[types.Type]string) map[string]types.Type {
	all := map[string]types.Type{}
	for t, names := range lists { // order: each name occurs once
		for _, name := range strings.Fields(names) {
			all[name] = t
		}
	}
	return all
}

// renamedCalls are the functions that the dialect juno has under another name.
var renamedCalls = map[string]string{
	"char_length": "length", "character_length": "length", "btrim": "trim", "strpos": "instr",
	"position": "instr", "ascii": "unicode", "bool_and": "min", "every": "min", "bool_or": "max",
	"transaction_timestamp": "now", "substring": "substr",
}

// templates has the functions that the dialect juno computes in another way, and also
// statement_timestamp and clock_timestamp, which stay as they are. A key is the name and the number
// of arguments. The text of each term is a template for fill.
var templates = map[string]term{
	"left/2": {"substr($1, 1, iif($2 < 0, max(length($1) + $2, 0), $2))", types.Text},
	"right/2": {
		"iif($2 = 0, '', iif($2 > 0, substr($1, -$2), substr($1, 1 - $2)))", types.Text,
	},
	"substr/2":              {"substr($1, max($2, 1))", types.Text},
	"substr/3":              {"substr($1, max($2, 1), max(min($2, 1) + $3 - 1, 0))", types.Text},
	"chr/1":                 {"char($1)", types.Text},
	"div/2":                 {"trunc(div($1, $2))", types.Numeric},
	"starts_with/2":         {"(substr($1, 1, length($2)) = $2)", types.Bool},
	"to_timestamp/1":        {"instant(to_integer($1 * 1000))", types.Timestamptz},
	"statement_timestamp/0": {"statement_timestamp()", types.Timestamptz},
	"clock_timestamp/0":     {"clock_timestamp()", types.Timestamptz},
}

// call translates the call of a function.
func (w *writer) call(x *parse.Expr) term {
	c, name := x.Call, cmp.Or(renamedCalls[callName(x)], callName(x))
	if c.Variadic || c.Within || c.ArgNames != nil || c.Schema != "" && c.Schema != "pg_catalog" {
		w.refuseForm(x)
	}
	if t, isTime := w.timeCall(x, name); isTime {
		return t
	}
	var args []term
	switch name {
	case "greatest":
		return extreme("max", w.compared(x.Args))
	case "least":
		return extreme("min", w.compared(x.Args))
	case "nullif":
		args = w.compared(x.Args)
	default:
		args = w.terms(x.Args)
	}
	t, templated := templates[name+"/"+strconv.Itoa(len(args))]
	typ, same := sameCalls[name]
	switch {
	// substring(text FROM 'pattern') matches a regular expression, which substr cannot do.
	case name == "substr" && len(args) > 1 && x.Args[1].Op == parse.OpString:
		w.refuseForm(x)
	case templated:
		return fill(resultType(t.typ, args), t.text, args...)
	case name == "sha256" && len(args) == 1:
		// The dialect juno returns the hash in hexadecimal, and PostgreSQL returns bytes. The
		// result is converted only if the argument is one that PostgreSQL's sha256 would take.
		if x.Args[0].Op == parse.OpString || args[0].typ == types.Bytea {
			return fill(types.Bytea, "unhex(sha256($1))", args...)
		}
	case name == "concat" || name == "concat_ws":
		for i, a := range args {
			args[i] = w.asText(a, x.Start)
			// PostgreSQL's concat writes a boolean as t or f.
			if a.typ == types.Bool {
				args[i] = fill(types.Text, "substr($1, 1, 1)", args[i])
			}
		}
	case name == "sum" && len(args) == 1:
		typ = sumType(args[0].typ)
	case !same:
		parse.Refuse(x.Start, "", "function %.60s is not supported", name)
	}
	text := name + "(" + when(c.Distinct, "DISTINCT ") + when(c.Star, "*") + joined(args) +
		w.order(c.Order, false) + ")"
	if c.Filter != nil {
		text += " FILTER (WHERE " + w.expr(c.Filter).text + ")"
	}
	if c.Over != nil {
		text += " OVER " + w.window(c.Over)
	}
	return term{text, resultType(typ, args)}
}

// extreme writes SQLite's max or min so that it leaves out NULL, as GREATEST and LEAST do.
func extreme(name string, args []term) term {
	t, typ := term{text: "NULL"}, commonType(args)
	for _, a := range args {
		t = fill(typ, "coalesce("+name+"($1, $2), $1, $2)", t, a)
	}
	return t
}

// resultType returns t, unless that is ofArguments and so stands for the common type of args.
func resultType(t types.Type, args []term) types.Type {
	if t == ofArguments {
		return commonType(args)
	}
	return t
}

// sumType returns the type of a sum. The integers of the ledger are bigint, whose sum is numeric.
func sumType(of types.Type) types.Type {
	switch of {
	case types.Int2, types.Int4, types.Bool:
		return types.Int8
	case types.Float8:
		return of
	}
	return types.Numeric
}
