package dialect

import "strings"

// expr finds the type of an expression, and returns it: the name that pg_type has, or "" for one
// that is not known, as that of a text in quotes.
func (r *resolver) expr(e *expr, sc *scope) string {
	for _, a := range e.args {
		if a != nil {
			r.expr(a, sc)
		}
	}
	e.kind = r.kind(e, sc)
	return e.kind
}

func (r *resolver) kind(e *expr, sc *scope) string {
	switch e.op {
	case opInteger:
		e.notNull = true
		return integerKind(e.text)
	case opDecimal:
		e.notNull = true
		return "numeric"
	case opBytes:
		return "bytea"
	case opParam:
		return r.params[e.number]
	case opName:
		r.search(e.start, sc.width())
		return r.name(e, sc)
	case opWord:
		return wordKinds[e.text]
	case opUnary:
		if e.text == "NOT" {
			r.literals("bool", e.args[0])
			return "bool"
		}
		return e.args[0].kind
	case opBinary:
		return r.binary(e)
	case opCase:
		return r.caseExpr(e, sc)
	case opCast:
		return r.cast(e)
	case opCollate:
		return e.args[0].kind
	case opCall:
		return r.call(e, sc)
	case opQuery, opExists:
		columns := r.query(e.query, sc, sc.with)
		if e.op == opQuery && len(columns) > 0 {
			return columns[0].kind
		}
	}
	return r.other(e, sc)
}

// other finds the type of predicates, arrays and fields.
func (r *resolver) other(e *expr, sc *scope) string {
	switch e.op {
	case opIn, opAny:
		return r.in(e, sc)
	case opDistinct, opBetween:
		r.compare(e.args...)
	case opLike:
		r.param(e.args[0], "text")
		r.param(e.args[1], "text")
	case opArray:
		return r.array(e, sc)
	case opElement:
		if e.text == ":" {
			return e.args[0].kind
		}
		return elementKind(e.args[0].kind)
	case opField:
		if e.names[0].text == "n" {
			return "int4"
		}
		return elementKind(e.args[0].kind)
	case opZone:
		return "timestamp"
	case opInterval:
		return "interval"
	case opNull, opString, opRow, opStar:
		return ""
	}
	return "bool"
}

func integerKind(text string) string {
	const int4Max = "2147483647"
	text = strings.TrimLeft(text, "0")
	switch {
	case len(text) < len(int4Max) || len(text) == len(int4Max) && text <= int4Max:
		return "int4"
	case len(text) < 19 || len(text) == 19 && text <= "9223372036854775807":
		return "int8"
	}
	return "numeric"
}

// wordKinds are the types of the functions that are called without brackets.
var wordKinds = map[string]string{
	"current_date": "date", "current_time": "timetz", "localtime": "time",
	"current_timestamp": "timestamptz", "localtimestamp": "timestamp",
	"current_user": "name", "session_user": "name", "user": "name", "current_role": "name",
	"current_catalog": "name", "current_schema": "name",
}

// name finds a column.
func (r *resolver) name(e *expr, sc *scope) string {
	if len(e.names) == 1 { // ORDER BY and GROUP BY may name a column of the result
		for i := range sc.results {
			if c := &sc.results[i]; c.name == e.names[0].text && sc.find(e) == nil {
				e.notNull = c.notNull
				return c.kind
			}
		}
	}
	c := sc.find(e)
	if c == nil {
		c = sc.hidden(e)
	}
	if c == nil {
		r.wholeRow(e, sc)
		return ""
	}
	e.column, e.notNull = c, c.notNull
	return c.kind
}

// wholeRow refuses a name that is no column: that of a table stands for its whole row.
func (r *resolver) wholeRow(e *expr, sc *scope) {
	if !r.inCatalog || sc.open(e) {
		return
	}
	for s := sc; s != nil; s = s.outer {
		for _, t := range s.items {
			if t.name == e.names[len(e.names)-1].text {
				refuse(e.start, "name its columns", "a whole row as a value is not supported")
			}
		}
	}
	fail(StateNoColumn, e.start, "", "column %.80q does not exist", e.names[len(e.names)-1].text)
}

// param notes the type of a parameter that had none.
func (r *resolver) param(e *expr, kind string) {
	if e.op == opParam && e.kind == "" && kind != "" {
		r.params[e.number], e.kind = kind, kind
	}
}

// compare gives parameters the type of what they are compared with.
func (r *resolver) compare(all ...*expr) {
	kind := ""
	for _, e := range all {
		kind = common(kind, e.kind)
	}
	for _, e := range all {
		r.param(e, kind)
	}
	r.literals(kind, all...)
	if len(all) == 2 && all[0].op == opRow && all[1].op == opRow {
		for i := range min(len(all[0].args), len(all[1].args)) {
			r.compare(all[0].args[i], all[1].args[i])
		}
	}
}

// numbers are the numeric types, the wider ones later.
var numbers = []string{"int2", "int4", "int8", "numeric", "float4", "float8"}

func numberRank(kind string) int {
	for i, n := range numbers {
		if n == kind {
			return i
		}
	}
	return -1
}

// common returns the type of a value that has one or the other.
func common(a, b string) string {
	switch {
	case a == "":
		return b
	case b == "" || a == b:
		return a
	case numberRank(a) >= 0 && numberRank(b) >= 0:
		return numbers[max(numberRank(a), numberRank(b))]
	case a == "oid" && numberRank(b) >= 0:
		return a
	case b == "oid" && numberRank(a) >= 0:
		return b
	case a == "date" && strings.HasPrefix(b, "timestamp"):
		return b
	case a == "name" && b != "bool":
		return "text"
	}
	return a
}

func (r *resolver) binary(e *expr) string {
	a, b := e.args[0], e.args[1]
	switch e.text {
	case "AND", "OR":
		r.literals("bool", a, b)
		return "bool"
	case "=", "<>", "<", "<=", ">", ">=":
		r.compare(a, b)
		return "bool"
	case "~", "~*", "!~", "!~*", "~~", "!~~", "~~*", "!~~*":
		r.param(b, "text")
		return "bool"
	case "||":
		if isArray(a.kind) {
			return a.kind
		}
		if isArray(b.kind) {
			return b.kind
		}
		return "text"
	case "->", "->>":
		return map[string]string{"->": "json", "->>": "text"}[e.text]
	case "+", "-", "*", "/":
		if kind := timeKind(e.text, a.kind, b.kind); kind != "" {
			return kind
		}
	}
	r.compare(a, b)
	return common(a.kind, b.kind)
}

// timeKind returns the type of a sum or a difference of times, "" if neither is one.
func timeKind(operator, a, b string) string {
	if operator == "*" || operator == "/" {
		if a == "interval" || b == "interval" {
			return "interval"
		}
		return ""
	}
	isTime := func(kind string) bool { return kind == "date" || strings.HasPrefix(kind, "time") }
	switch {
	case isTime(a) && isTime(b):
		if a == "date" && b == "date" {
			return "int4"
		}
		return "interval"
	case isTime(a) || isTime(b):
		kind := a
		if !isTime(a) {
			kind, b = b, a
		}
		if kind == "date" && b == "interval" {
			return "timestamp"
		}
		return kind
	case a == "interval" || b == "interval":
		return "interval"
	}
	return ""
}

func (r *resolver) caseExpr(e *expr, sc *scope) string {
	kind := ""
	if e.base != nil {
		r.expr(e.base, sc)
	}
	if e.other != nil {
		kind = r.expr(e.other, sc)
	}
	for i := range e.whens {
		r.expr(e.whens[i], sc)
		if e.base != nil {
			r.compare(e.base, e.whens[i])
		} else {
			r.literals("bool", e.whens[i])
		}
		kind = common(kind, r.expr(e.thens[i], sc))
	}
	r.literals(kind, append(e.thens, e.other)...)
	return kind
}

func (r *resolver) cast(e *expr) string {
	kind := e.typ.name
	if e.typ.array {
		kind = "_" + kind
	}
	r.param(e.args[0], kind)
	e.notNull = e.args[0].notNull || e.args[0].op == opString
	return kind
}

func isArray(kind string) bool {
	return strings.HasPrefix(kind, "_") || kind == "int2vector" || kind == "oidvector" ||
		kind == "anyarray"
}

// elementKind returns the type of the elements of an array.
func elementKind(kind string) string {
	switch kind {
	case "int2vector":
		return "int2"
	case "oidvector":
		return "oid"
	case "anyarray":
		return "text"
	}
	return strings.TrimPrefix(kind, "_")
}

// in finds the types of x IN (…) and x = ANY (…).
func (r *resolver) in(e *expr, sc *scope) string {
	if e.query != nil {
		if columns := r.query(e.query, sc, sc.with); len(columns) == 1 {
			r.param(e.args[0], columns[0].kind)
			r.literals(columns[0].kind, e.args[0])
		}
		return "bool"
	}
	if e.op == opIn {
		r.compare(e.args...)
		return "bool"
	}
	if kind := e.args[0].kind; kind != "" {
		r.param(e.args[1], "_"+kind)
	} else {
		r.param(e.args[0], elementKind(e.args[1].kind))
	}
	return "bool"
}

func (r *resolver) array(e *expr, sc *scope) string {
	if e.query != nil {
		if columns := r.query(e.query, sc, sc.with); len(columns) == 1 && columns[0].kind != "" {
			return "_" + columns[0].kind
		}
		return "_text"
	}
	kind := ""
	for _, a := range e.args {
		kind = common(kind, a.kind)
	}
	if kind == "" {
		kind = "text"
	}
	return "_" + kind
}

func (r *resolver) window(w *window, sc *scope) {
	if w == nil {
		return
	}
	for _, e := range w.partition {
		r.expr(e, sc)
	}
	for _, t := range w.order {
		r.expr(t.expr, sc)
	}
	for _, b := range w.bounds {
		if b.value != nil {
			r.expr(b.value, sc)
		}
	}
}
