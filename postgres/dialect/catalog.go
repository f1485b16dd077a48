package dialect

import (
	"slices"
	"strconv"
	"strings"
)

// This file writes values and functions in the SQL of the catalog: that of SQLite, with the
// functions and tables of package juno/postgres/catalog. Its tables are called as PostgreSQL's are;
// those of information_schema have that word in their names.

// catalogExpr writes an expression if the catalog has it otherwise than the ledger.
func (w *writer) catalogExpr(e *expr) bool {
	switch e.op {
	case opName:
		if e.column == nil {
			return false
		}
		w.catalogColumn(e.column)
	case opWord:
		f, _ := catalogFunctionOf(e.text, 0)
		if f.sql == "" {
			return false
		}
		w.template(f.sql, nil)
	case opBinary:
		return w.catalogBinary(e)
	case opLike:
		w.catalogLike(e)
	case opAny:
		w.catalogAny(e)
	case opQuery:
		w.oneRow(e.query)
	case opArray:
		w.catalogArray(e)
	case opElement:
		w.catalogElement(e)
	case opField:
		w.catalogField(e)
	case opCase:
		if e.base == nil || e.base.kind != "bool" {
			return false
		}
		for _, when := range e.whens {
			w.literal(when, "bool")
		}
		return false
	case opIn:
		for _, a := range e.args[1:] {
			w.literal(a, e.args[0].kind)
		}
		return false
	default:
		return false
	}
	return true
}

// oneRow writes a query that stands for a value. SQLite would take the first of several rows.
func (w *writer) oneRow(q *query) {
	if q.limit != nil && q.limit.op == opInteger && q.limit.text == "1" {
		w.raw("(")
		w.query(q)
		w.raw(")")
		return
	}
	w.raw("(WITH juno(juno) AS (")
	w.query(q)
	w.raw(") SELECT pg_only_row(juno) FROM juno)")
}

func (w *writer) catalogColumn(c *column) {
	if c.make != nil {
		c.make(w)
		return
	}
	if c.of != "" {
		w.raw(quoteName(c.of) + ".")
	}
	w.raw(quoteName(c.name))
}

// literal makes of a text in quotes what it stands for beside a value of a type: 't' is true.
func (w *writer) literal(e *expr, kind string) {
	if e.op != opString {
		return
	}
	switch kind {
	case "bool":
		switch value, ok := truth(e.text); {
		case !ok:
			fail(StateValue, e.start, "", "invalid input syntax for type boolean: %q", cut(e.text))
		case value:
			e.op, e.text = opBool, "true"
		default:
			e.op, e.text = opBool, "false"
		}
	case "oid", "int2", "int4", "int8", "regclass", "regtype", "regnamespace", "regrole":
		if text := strings.TrimSpace(e.text); integerText(text) {
			e.op, e.text = opInteger, text
		} else if strings.HasPrefix(kind, "reg") {
			value := *e
			e.op, e.args, e.typ = opCast, []*expr{&value}, &typeName{name: kind}
		}
	}
}

// truth reads a boolean as PostgreSQL does.
func truth(s string) (value, ok bool) {
	switch lower(strings.TrimSpace(s)) {
	case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1":
		return true, true
	case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0":
		return false, true
	}
	return false, false
}

func integerText(s string) bool {
	_, err := strconv.ParseInt(s, 10, 64)
	return err == nil
}

func (w *writer) catalogBinary(e *expr) bool {
	a, b := e.args[0], e.args[1]
	switch e.text {
	case "=", "<>", "<", "<=", ">", ">=":
		w.literal(a, b.kind)
		w.literal(b, a.kind)
		return false
	case "||":
		if isArray(e.kind) {
			w.function("array_cat", a, b)
			return true
		}
	case "+", "-", "*":
		refuseMoney(e)
	case "/", "%":
		if rank := numberRank(e.kind); rank > 2 { // two integers would lose the fraction
			w.raw("CAST(")
			w.expr(a)
			w.raw(" AS REAL)")
		} else {
			w.operand(a)
		}
		w.raw(" " + e.text + " ")
		if b.op == opInteger && strings.Trim(b.text, "0") != "" {
			w.expr(b)
		} else {
			w.function("pg_divisor", b) // SQLite divides by zero, and gets NULL
		}
		return true
	case "~~", "!~~", "~~*", "!~~*":
		like := &expr{op: opLike, text: "like", args: e.args, not: e.text[0] == '!'}
		if strings.HasSuffix(e.text, "*") {
			like.text = "ilike"
		}
		w.predicate(like)
		return true
	}
	return false
}

// refuseMoney refuses to calculate with decimal numbers that stand in the statement: SQLite would
// do so in binary fractions.
func refuseMoney(e *expr) {
	if e.kind == "numeric" && constant(e) {
		refuse(e.start, "ask for it in a statement of its own",
			"calculating beside a question about the session is not supported")
	}
}

// constant reports whether an expression names nothing.
func constant(e *expr) bool {
	switch e.op {
	case opInteger, opDecimal, opParam, opString:
		return true
	case opUnary, opBinary, opCast:
		return !slices.ContainsFunc(e.args, func(a *expr) bool { return !constant(a) })
	}
	return false
}

// function writes a call.
func (w *writer) function(name string, args ...*expr) {
	w.raw(name + "(")
	w.list(args)
	w.raw(")")
}

// catalogLike writes LIKE, whose case counts.
func (w *writer) catalogLike(e *expr) {
	if e.not {
		w.raw("NOT ")
	}
	w.function("pg_"+e.text, e.args...)
}

func (w *writer) catalogAny(e *expr) {
	if e.text != "=" && !(e.text == "<>" && e.not) {
		refuse(e.start, "x = ANY (…) or x <> ALL (…)",
			"this comparison with ANY or ALL is not supported")
	}
	if e.not {
		w.raw("NOT ")
	}
	if e.query != nil {
		w.operand(e.args[0])
		w.raw(" IN (")
		w.query(e.query)
		w.raw(")")
		return
	}
	w.function("pg_any", e.args...)
}

func (w *writer) catalogArray(e *expr) {
	if e.query == nil {
		w.function("pg_array", e.args...)
		return
	}
	w.raw("coalesce((SELECT array_agg(juno.juno) FROM (WITH juno(juno) AS (")
	w.query(e.query)
	w.raw(") SELECT juno FROM juno) juno), '{}')")
}

func (w *writer) catalogElement(e *expr) {
	if e.text == ":" {
		refuse(e.start, "", "a part of an array is not supported")
	}
	w.element(elementKind(e.args[0].kind), func() { w.list(e.args) })
}

// element writes pg_element(array, place), as a number if the array has some.
func (w *writer) element(kind string, args func()) {
	number := numberRank(kind) >= 0 || kind == "oid"
	if number {
		w.raw("CAST(")
	}
	w.raw("pg_element(")
	args()
	w.raw(")")
	if number {
		w.raw(" AS INTEGER)")
	}
}

// catalogField writes (_pg_expandarray(array)).n and .x, the only rows there are.
func (w *writer) catalogField(e *expr) {
	field := e.names[0].text
	if field != "n" && field != "x" {
		fail(StateNoColumn, e.start, "", "column %.80q does not exist", field)
	}
	if call := e.args[0]; call.op == opCall && call.call.name.text == "_pg_expandarray" {
		if field == "n" {
			w.raw(w.steps + ".value")
			return
		}
		w.element(e.kind, func() { w.atStep(call.args[0]) })
		return
	}
	w.function("pg_field_"+field, e.args[0])
}

// atStep writes an array and the place in it that belongs to the present row.
func (w *writer) atStep(array *expr) {
	w.expr(array)
	w.raw(", " + w.steps + ".value - 1 + pg_first(")
	w.expr(array)
	w.raw(")")
}

// template writes the SQL of a function with its arguments in it.
func (w *writer) template(sql string, args []*expr) {
	for {
		i := strings.IndexByte(sql, '$')
		if i < 0 {
			w.raw(sql)
			return
		}
		w.raw(sql[:i])
		if n := int(sql[i+1] - '1'); n < len(args) {
			w.operand(args[n])
		} else {
			w.raw("NULL")
		}
		sql = sql[i+2:]
	}
}

func (w *writer) catalogCall(e *expr) {
	c := e.call
	if setFunctions[c.name.text] {
		w.setFunction(e)
		return
	}
	f, _ := catalogFunctionOf(c.name.text, len(e.args))
	switch {
	case f.sql == "":
		w.plainCall(e, c.name.text)
	case strings.Trim(f.sql, "abcdefghijklmnopqrstuvwxyz_") == "":
		w.plainCall(e, f.sql) // another name
	default:
		w.raw("(")
		w.template(f.sql, e.args)
		w.raw(")")
		w.tail(c)
	}
}

// catalogCast writes x::type.
func (w *writer) catalogCast(e *expr) {
	x, kind := e.args[0], e.kind
	if e.typ.mods != nil {
		refuseMoney(e)
	}
	w.literal(x, kind)
	switch {
	case x.kind == kind, x.op == opNull, x.op == opBool && kind == "bool":
		w.expr(x)
	case isArray(kind):
		w.arrayCast(x, kind)
	case strings.HasPrefix(kind, "reg"):
		w.regCast(x, kind)
	case kind == "text" || kind == "varchar" || kind == "name" || kind == "bpchar":
		w.shown(x)
	case kind == "char":
		w.raw("substr(")
		w.shown(x)
		w.raw(", 1, 1)")
	case numberRank(kind) >= 0 && numberRank(kind) < 3 || kind == "oid":
		w.raw("CAST(")
		w.expr(x)
		w.raw(" AS INTEGER)")
	case kind == "date" && strings.HasPrefix(x.kind, "timestamp"):
		w.raw("substr(")
		w.expr(x)
		w.raw(", 1, 10)")
	case kind == "bool":
		w.function("pg_bool", x)
	default:
		w.expr(x)
	}
}

// arrayCast writes a cast between arrays; types become their names.
func (w *writer) arrayCast(x *expr, kind string) {
	switch {
	case kind == "_regtype" || kind == "_text" && x.kind == "_regtype":
		w.function("pg_type_names", x)
	default:
		w.function("pg_array_of", x)
	}
}

// regCast writes a cast to the oid of an object, from its name or its number.
func (w *writer) regCast(x *expr, kind string) {
	if numberRank(x.kind) >= 0 || x.kind == "oid" || strings.HasPrefix(x.kind, "reg") {
		w.expr(x)
		return
	}
	f := catalogFunctions()["to_"+kind]
	if f.sql == "" { // regproc and its kin are kept by name
		w.function("pg_proc_name", x)
		return
	}
	w.raw("coalesce(pg_oid(")
	w.expr(x)
	w.raw("), ")
	w.template(f.sql, []*expr{x})
	w.raw(", iif(")
	w.expr(x)
	w.raw(" IS NULL, NULL, pg_missing('" + kind + "', ")
	w.expr(x)
	w.raw(")))")
}

// shown writes a value as its text.
func (w *writer) shown(x *expr) {
	switch x.kind {
	case "bool":
		w.raw("iif(")
		w.expr(x)
		w.raw(", 'true', 'false')")
	case "regclass", "regtype", "regnamespace", "regrole":
		w.raw("pg_shown(")
		w.expr(x)
		w.raw(", ")
		if x.kind == "regtype" {
			w.raw("pg_format_type(")
			w.expr(x)
			w.raw(", NULL), ")
		}
		w.raw("(SELECT juno.shown FROM juno_objects juno WHERE juno.kind = '" + x.kind +
			"' AND juno.oid = ")
		w.operand(x)
		w.raw("))")
	case "text", "name", "varchar", "":
		w.expr(x)
	default:
		w.raw("CAST(")
		w.expr(x)
		w.raw(" AS TEXT)")
	}
}
