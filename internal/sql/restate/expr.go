package restate

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// term is a translated expression. Its text has any parentheses that it needs to stand beside an
// operator.
type term struct {
	text string
	typ  types.Type // its type in PostgreSQL, as far as its form tells; 0: not known
}

func joined(terms []term) string {
	texts := make([]string, len(terms))
	for i, t := range terms {
		texts[i] = t.text
	}
	return strings.Join(texts, ", ")
}

func typesOf(terms []term) (all []types.Type) {
	for _, t := range terms {
		all = append(all, t.typ)
	}
	return all
}

// textBytesMax bounds a translation, in which a template may repeat its arguments.
const textBytesMax = 1 << 20

// fill returns a term of the type t, whose text is a template with $1, $2 … replaced by args.
func fill(t types.Type, template string, args ...term) term {
	var b strings.Builder
	for i := 0; i < len(template); i++ {
		if template[i] != '$' {
			b.WriteByte(template[i])
			continue
		}
		i++
		b.WriteString(args[template[i]-'1'].text)
	}
	if b.Len() > textBytesMax {
		refuse(-1, "a query of this size")
	}
	return term{b.String(), t}
}

func isInteger(t types.Type) bool { return t == types.Int2 || t == types.Int4 || t == types.Int8 }

func isInstant(t types.Type) bool { return t == types.Timestamptz || t == types.Timestamp }

func hasDate(t types.Type) bool { return t == types.Date || isInstant(t) }

// columnType returns the type that the name of a column implies, if it is a time or a date.
func columnType(name string) types.Type {
	switch {
	case name == "date":
		return types.Date
	case strings.HasSuffix(name, "_at"), name == "last_seen", name == "until":
		return types.Timestamptz
	}
	return 0
}

func (w *writer) terms(all []*parse.Expr) []term {
	terms := make([]term, len(all))
	for i, x := range all {
		terms[i] = w.expr(x)
	}
	return terms
}

// condition writes an expression where a quoted literal is a boolean.
func (w *writer) condition(x *parse.Expr) term {
	if x.Op == parse.OpString {
		return w.convert(x, types.Bool)
	}
	return w.expr(x)
}

// expr translates an expression. A form that the switch does not translate is left to predicate,
// which refuses the unknown ones.
func (w *writer) expr(x *parse.Expr) term {
	switch x.Op {
	case parse.OpNull:
		return term{text: "NULL"}
	case parse.OpBool:
		return term{x.Text, types.Bool}
	case parse.OpInteger:
		return term{x.Text, types.Int4}
	case parse.OpDecimal:
		return term{x.Text, types.Numeric}
	case parse.OpString:
		return term{text: quote(x.Text)}
	case parse.OpBytes:
		return term{"x" + quote(x.Text), types.Bytea}
	case parse.OpParam:
		return w.param(x)
	case parse.OpName:
		// The writer knows no tables. The type of a name comes from an earlier alias, or else is
		// guessed from the name itself.
		name := x.Names[len(x.Names)-1].Text
		t, alias := w.named[name]
		if !alias {
			t = columnType(name)
		}
		// A schema before the table is dropped.
		return term{identifiers(x.Names[max(len(x.Names)-2, 0):], "."), t}
	case parse.OpStar:
		table := identifiers(x.Names[max(len(x.Names)-1, 0):], "")
		return term{text: when(table != "", table+".") + "*"}
	case parse.OpWord:
		return clockWord(x)
	case parse.OpBinary:
		return w.binary(x)
	case parse.OpCase:
		return w.choice(x)
	case parse.OpCast:
		return w.cast(x)
	case parse.OpCall:
		return w.call(x)
	case parse.OpQuery:
		// A scalar subquery has the type of its first column. The appended 0 serves if of is empty.
		text, of := w.query(x.Query)
		return term{"(" + text + ")", append(of, 0)[0]}
	case parse.OpRow:
		// ROW(…) is a value of its own, which SQLite lacks. The type of a quoted number would
		// depend on the row that this one is compared with.
		if x.Text == "row" || slices.ContainsFunc(x.Args, isQuotedNumber) {
			w.refuseForm(x)
		}
		return term{text: "(" + joined(w.terms(x.Args)) + ")"}
	case parse.OpUnary:
		switch x.Text {
		case "NOT":
			return fill(types.Bool, "(NOT $1)", w.condition(x.Args[0]))
		case "+", "-", "~":
			t := w.expr(x.Args[0])
			return fill(t.typ, "("+x.Text+"$1)", t)
		}
	case parse.OpZone:
		// SQLite's times are in UTC, so AT TIME ZONE 'UTC' changes only the type.
		if x.Args[1].Op == parse.OpString && isUTC(x.Args[1].Text) {
			t := w.expr(x.Args[0])
			return term{text: t.text, typ: otherInstant[t.typ]}
		}
	}
	return term{"(" + w.predicate(x) + ")", types.Bool}
}

// otherInstant gives the type of x AT TIME ZONE 'UTC' by the type of x.
var otherInstant = map[types.Type]types.Type{
	types.Timestamptz: types.Timestamp, types.Timestamp: types.Timestamptz,
}

// refuseForm refuses an expression, and quotes it in the error.
func (w *writer) refuseForm(x *parse.Expr) {
	parse.Refuse(x.Start, "", "%.60q is not supported", w.Text[x.Start:x.End])
}

// predicate translates a test such as EXISTS, BETWEEN, LIKE or IN, and refuses any other
// expression.
func (w *writer) predicate(x *parse.Expr) string {
	// <> ALL is written as NOT IN.
	not := when(x.Not || x.Op == parse.OpAll, " NOT")
	switch {
	case x.Op == parse.OpExists:
		text, _ := w.query(x.Query)
		return "EXISTS (" + text + ")"
	case x.Op == parse.OpIs:
		return w.expr(x.Args[0]).text + " IS" + not + " " +
			strings.Replace(x.Text, "unknown", "null", 1)
	case x.Op == parse.OpDistinct:
		// IS DISTINCT FROM is SQLite's IS NOT, and IS NOT DISTINCT FROM is its IS.
		return fill(0, "$1 IS"+when(!x.Not, " NOT")+" $2", w.compared(x.Args)...).text
	case x.Op == parse.OpBetween && x.Text == "":
		return fill(0, "$1"+not+" BETWEEN $2 AND $3", w.compared(x.Args)...).text
	case x.Op == parse.OpBetween:
		// This is BETWEEN SYMMETRIC.
		return fill(0, "$1"+not+" BETWEEN min($2, $3) AND max($2, $3)", w.compared(x.Args)...).text
	case x.Op == parse.OpLike && x.Text == "like":
		// SQLite's LIKE ignores case, so the function like_case is used.
		return not + fill(0, " like_case($1, $2, $3)", w.pattern(x.Args)...).text
	case x.Op == parse.OpLike && x.Text == "ilike":
		return fill(0, "$1"+not+" ILIKE $2 ESCAPE $3", w.pattern(x.Args)...).text
	case x.Op != parse.OpIn && !isMembership(x):
		w.refuseForm(x)
	case x.Query != nil:
		text, _ := w.query(x.Query)
		return w.expr(x.Args[0]).text + not + " IN (" + text + ")"
	case x.Op == parse.OpIn:
		return w.inList(not, x.Args)
	}
	// What remains is = ANY or <> ALL with an array. A literal array becomes an IN list. A
	// parameter stays an array, which editor.spread expands if the node needs that.
	array := x.Args[1]
	for array.Op == parse.OpCast && array.Type.Array {
		array = array.Args[0]
	}
	if array.Op != parse.OpParam {
		return w.inList(not, append(x.Args[:1:1], w.elements(array)...))
	}
	test := " = ANY ("
	if x.Op == parse.OpAll {
		test = " <> ALL ("
	}
	return w.expr(x.Args[0]).text + test + w.param(array).text + ")"
}

// inList writes an IN test of the first expression against the others.
func (w *writer) inList(not string, list []*parse.Expr) string {
	terms := w.compared(list)
	return terms[0].text + not + " IN (" + joined(terms[1:]) + ")"
}

// pattern returns the operands of LIKE, followed by the backslash. That is the third term, and so
// the escape character, unless the statement names one.
func (w *writer) pattern(args []*parse.Expr) []term {
	return append(w.terms(args), term{text: `'\'`})
}

// elements returns the elements of ARRAY[…] or of a quoted array, and refuses any other array.
func (w *writer) elements(array *parse.Expr) (all []*parse.Expr) {
	switch {
	case array.Op == parse.OpArray && array.Query == nil:
		return array.Args
	case array.Op != parse.OpString:
		w.refuseForm(array)
	}
	for _, item := range elements(array.Text) {
		x := new(*array)
		x.Text = item.Value.Text
		if item.Value.IsNull() {
			x.Op = parse.OpNull
		}
		all = append(all, x)
	}
	return all
}

var (
	isNumber = regexp.MustCompile(`^-?\d+(\.\d+)?$`).MatchString
	isRatio  = regexp.MustCompile(`^-?\d+%\d+$`).MatchString
	isDay    = regexp.MustCompile(`^\d{4}-\d\d-\d\d$`).MatchString
)

func isQuotedNumber(x *parse.Expr) bool { return x.Op == parse.OpString && isNumber(x.Text) }

// quotedNumber writes a quoted literal that is compared with a number. It may be a decimal, or a
// fraction such as '1%3'.
func (w *writer) quotedNumber(x *parse.Expr) string {
	if isRatio(x.Text) {
		return "exact(" + quote(x.Text) + ")"
	}
	if !isNumber(x.Text) {
		w.refuseForm(x)
	}
	return "(" + x.Text + ")"
}

// compared writes the operands of a comparison. A quoted literal takes the type of the others.
func (w *writer) compared(args []*parse.Expr) []term {
	terms := w.terms(args)
	of := typesOf(terms)
	for i, x := range args {
		switch {
		case x.Op != parse.OpString:
		case slices.ContainsFunc(of, isInteger) || slices.Contains(of, types.Numeric):
			terms[i].text = w.quotedNumber(x)
		case slices.Contains(of, types.Date):
			terms[i] = w.convert(x, types.Date)
		case slices.Contains(of, types.Bool):
			terms[i] = w.convert(x, types.Bool)
		}
	}
	return terms
}

func (w *writer) binary(x *parse.Expr) term {
	plain := "($1 " + x.Text + " $2)"
	switch x.Text {
	case "=", "<>", "<", "<=", ">", ">=":
		return fill(types.Bool, plain, w.compared(x.Args)...)
	case "AND", "OR":
		return fill(types.Bool, plain, w.condition(x.Args[0]), w.condition(x.Args[1]))
	case "+", "-", "*", "/", "%", "&", "|", "<<", ">>":
		return w.arithmetic(x, plain)
	case "||":
		args := w.terms(x.Args)
		return fill(types.Text, plain, w.asText(args[0], x.At), w.asText(args[1], x.At))
	case "->":
		return fill(0, plain, w.terms(x.Args)...)
	// SQLite's ->> turns a number with a fraction into a float, and true into 1.
	case "->>":
		return fill(types.Text, "CAST(iif(typeof($1 ->> $2) IN ('text', 'null'), $1 ->> $2, "+
			"$1 -> $2) AS text)", w.terms(x.Args)...)
	case "~", "!~", "~*", "!~*":
		// The flag s makes a dot match a newline, as it does in PostgreSQL.
		flags := "'(?s" + when(strings.HasSuffix(x.Text, "*"), "i") + ")'"
		return fill(types.Bool, "($1"+when(x.Text[0] == '!', " NOT")+" REGEXP ("+flags+" || $2))",
			w.terms(x.Args)...)
	}
	w.refuseForm(x)
	return term{}
}

// arithmetic translates an arithmetic operator. plain is the template of the same operator in the
// dialect juno, which serves unless the types of the operands need another.
func (w *writer) arithmetic(x *parse.Expr, plain string) term {
	left, right, adds := x.Args[0], x.Args[1], x.Text == "+" || x.Text == "-"
	if adds && right.Op == parse.OpCast && right.Type.Name == "interval" {
		return plusInterval(w.expr(left), x.Text, right)
	}
	a, b := w.expr(left), w.expr(right)
	switch {
	case x.Text == "-" && a.typ == types.Date && b.typ == types.Date:
		return fill(types.Int4, "CAST(julianday($1) - julianday($2) AS integer)", a, b)
	case adds && a.typ == types.Date && isInteger(b.typ):
		return fill(types.Date, "date($1, (0 "+x.Text+" $2) || ' days')", a, b)
	case hasDate(a.typ) || hasDate(b.typ):
		w.refuseForm(x)
	case a.typ == types.Float8 || b.typ == types.Float8:
		return fill(types.Float8, plain, a, b)
	// The value of a numeric may be an integer in SQLite, which would truncate the quotient.
	case a.typ == types.Numeric && x.Text == "/":
		return fill(types.Numeric, "(exact($1) / $2)", a, b)
	case b.typ == types.Numeric && x.Text == "/":
		return fill(types.Numeric, "($1 / exact($2))", a, b)
	case a.typ == types.Numeric || b.typ == types.Numeric:
		return fill(types.Numeric, plain, a, b)
	case isInteger(a.typ) && isInteger(b.typ):
		return fill(cmp.Or(commonType([]term{a, b}), types.Int8), plain, a, b)
	}
	return fill(0, plain, a, b)
}

// choice translates CASE.
func (w *writer) choice(x *parse.Expr) term {
	var conditions []term
	text := "CASE"
	if x.Base != nil {
		conditions = w.compared(append([]*parse.Expr{x.Base}, x.Whens...))
		text, conditions = text+" "+conditions[0].text, conditions[1:]
	} else {
		for _, c := range x.Whens {
			conditions = append(conditions, w.condition(c))
		}
	}
	results := w.terms(x.Thens)
	for i, c := range conditions {
		text += " WHEN " + c.text + " THEN " + results[i].text
	}
	if x.Else != nil {
		results = append(results, w.expr(x.Else))
		text += " ELSE " + results[len(results)-1].text
	}
	return term{text + " END", commonType(results)}
}

// commonType returns the type of alternatives, if all that are not NULL have the same, or
// are integers beside a numeric.
func commonType(terms []term) types.Type {
	terms = slices.DeleteFunc(slices.Clone(terms), func(t term) bool { return t.text == "NULL" })
	of := typesOf(terms)
	if slices.Contains(of, types.Numeric) {
		of = slices.DeleteFunc(of, isInteger)
	}
	if len(slices.Compact(of)) == 1 {
		return of[0]
	}
	return 0
}

// cast translates a cast. Of the modifiers it supports only varchar(n), numeric(p) and numeric(p,
// s). The precision p is not checked.
func (w *writer) cast(x *parse.Expr) term {
	to, modifier := types.Named(x.Type.Name), x.Type.Modifier.Args
	if to == 0 || to.Element() != 0 || x.Type.Array ||
		len(modifier) > 0 && to != types.Numeric && to != types.Varchar {
		w.refuseForm(x)
	}
	t := w.convert(x.Args[0], to)
	switch {
	case len(modifier) == 0:
		return t
	case to == types.Varchar:
		return fill(to, "substr($1, 1, "+strconv.Itoa(modifier[0])+")", t)
	}
	// numeric(p, s) rounds to s decimal places, and numeric(p) to none.
	return fill(to, "round($1, "+strconv.Itoa(append(modifier[1:], 0)[0])+")", t)
}

// convert writes an expression as a value of a type, or refuses the conversion.
func (w *writer) convert(x *parse.Expr, to types.Type) term {
	// word is the folded text of x if that is a quoted literal, and otherwise empty.
	t, word := w.expr(x), when(x.Op == parse.OpString, folded(x.Text))
	switch {
	case x.Op == parse.OpNull, t.typ == to && x.Op != parse.OpParam:
		return term{t.text, to}
	case to == types.Text, to == types.Varchar:
		// Without the collation, the text of an amount would be ordered as a number.
		return fill(to, "(CAST($1 AS text) COLLATE BINARY)", w.asText(t, x.Start))
	case hasDate(to):
		return w.asTime(x, t, word, to)
	case hasDate(t.typ):
		// A date or timestamp converts to none of the remaining types.
	case isInteger(to) && (isInteger(t.typ) || t.typ == types.Bool):
		return fill(to, "CAST($1 AS integer)", t)
	// PostgreSQL rounds a number to an integer, but refuses a quoted literal with a fraction.
	case isInteger(to) && !strings.Contains(word, "."):
		return fill(to, "to_integer(round(exact($1)))", t)
	case to == types.Numeric:
		return fill(to, "exact($1)", t)
	case to == types.Float8:
		return fill(to, "approx($1)", t)
	case to == types.JSON, to == types.JSONB:
		return fill(to, "json($1)", t)
	case to == types.Bool && truths[word] != "":
		return term{truths[word], to}
	case to == types.Bool && (isInteger(t.typ) || x.Op == parse.OpParam && t.typ == to):
		return fill(to, "($1 <> 0)", t)
	case to == types.Bytea && strings.HasPrefix(word, `\x`):
		return term{"x" + quote(word[len(`\x`):]), to}
	}
	parse.Refuse(x.Start, "", "this cast to %s is not supported", to)
	return t
}

// asText returns a term whose text in SQLite is the one that it has in PostgreSQL.
func (w *writer) asText(t term, at int) term {
	switch {
	case t.typ == types.Bool:
		return fill(types.Text, "CASE WHEN $1 THEN 'true' WHEN NOT $1 THEN 'false' END", t)
	case isInstant(t.typ):
		needUTC(w.Statement, at)
		return fill(types.Text, "(rtrim(rtrim(strftime('%Y-%m-%d %H:%M:%f', $1), '0'), '.')"+
			when(t.typ == types.Timestamptz, " || '+00'")+")", t)
	}
	return t
}
