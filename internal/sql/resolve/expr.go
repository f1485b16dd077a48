package resolve

import (
	"errors"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// expr resolves an expression.
func (r *resolver) expr(e *parse.Expr, sc *scope) value {
	r.visit(e.Start, 1)
	r.scan(e.Start, e.Text)
	v := r.operation(e, sc)
	// The text form of these types is a name in the catalog.
	if v.src = e; v.Type == types.Regclass || v.Type == types.Regnamespace ||
		v.Type == types.Regrole || v.Type == types.Regprocedure {
		r.needCatalog(e.Start, v.Type.String())
	}
	return v
}

func (r *resolver) list(list []*parse.Expr, sc *scope) []value {
	values := make([]value, len(list))
	for i, e := range list {
		values[i] = r.expr(e, sc)
	}
	return values
}

func (r *resolver) typedList(list []*parse.Expr, sc *scope) []value {
	values := r.list(list, sc)
	for i, v := range values {
		values[i] = r.typed(v)
	}
	return values
}

// needCatalog notes that the statement reads the catalog or the session, and refuses that in Juno's
// dialect. what names the function or type for the error.
func (r *resolver) needCatalog(at int, what string) {
	if r.out.Catalog = true; r.SQLiteTokens {
		r.unsupported(at, "only the PostgreSQL port has the catalog and a session", "%s", what)
	}
}

// operation resolves an expression according to its kind of node.
func (r *resolver) operation(e *parse.Expr, sc *scope) value {
	switch e.Op {
	case parse.OpNull:
		return null(types.Unknown, e.Start)
	case parse.OpBool:
		return boolean(e.Text == "true", e.Start)
	case parse.OpInteger, parse.OpDecimal:
		return r.number(e, false)
	case parse.OpString:
		return constant(types.Unknown, types.Str(e.Text), e.Start)
	case parse.OpBytes:
		if !r.SQLiteTokens {
			parse.RefuseBits(e.Start)
		}
		return r.bytes(e)
	case parse.OpParam:
		return r.parameter(e)
	case parse.OpName:
		v, _ := r.name(e, sc)
		return v
	case parse.OpStar:
		if len(e.Names) > 0 {
			if it, s := r.findItem(e.Names, sc); it != nil {
				s.references++
				return r.wholeRow(it, e.Start)
			}
		}
		return r.record(r.visible(r.star(e, sc), e.Start), e.Start)
	case parse.OpWord:
		return r.word(e)
	case parse.OpUnary:
		return r.unary(e, sc)
	case parse.OpBinary:
		return r.binary(e, sc)
	case parse.OpCall:
		return r.call(e, sc)
	case parse.OpCast:
		return r.cast(e, sc)
	case parse.OpCase:
		return r.caseExpr(e, sc)
	case parse.OpCollate:
		return r.collate(e, r.expr(e.Args[0], sc))
	case parse.OpQuery:
		v, _ := r.scalarQuery(e, sc)
		return v
	case parse.OpExists:
		return r.queryNode(tree.OpExists, types.Bool, e, r.subquery(e.Query, sc))
	case parse.OpRow:
		return r.record(r.rowFields(e, sc), e.Start)
	case parse.OpArray:
		return r.array(e, sc, 0)
	case parse.OpElement:
		return r.element(e, sc)
	case parse.OpField:
		return r.field(e, sc)
	case parse.OpZone:
		return r.invoke("timezone", e.At, r.expr(e.Args[1], sc), r.expr(e.Args[0], sc))
	case parse.OpOverlaps:
		return r.invoke("overlaps", e.At, r.list(e.Args, sc)...)
	}
	return r.predicate(e, sc)
}

// number resolves a numeric literal. negated says that a minus precedes it. An integer gets the
// type Int4 if it fits and the profile has that type, and otherwise Int8, or Numeric if it is too
// large for that.
func (r *resolver) number(e *parse.Expr, negated bool) value {
	text := e.Text
	if negated {
		// A hexadecimal literal may be negative already.
		text = strings.TrimPrefix("-"+text, "--")
	}
	n, err := strconv.ParseInt(text, 10, 64)
	switch {
	// These are read as Numeric below: decimals, integers beyond 64 bits, and in Juno's dialect
	// -9223372036854775808, which is the only number but 0 with n == -n.
	case e.Op == parse.OpDecimal, err != nil, r.WideIntegers && n == -n && n != 0 && negated:
	case n == int64(int32(n)):
		return constant(r.widened(types.Int4), types.Int(n), e.Start)
	default:
		return constant(types.Int8, types.Int(n), e.Start)
	}
	v, err := r.env.Input(types.Numeric, text)
	if q, ok := errors.AsType[*juno.QueryError](err); ok && r.ExactNumbers {
		r.fail(q.Code, e.Start, "", "number %.40s: %v", e.Text, juno.ErrAmountRange)
	}
	r.failAt(err, e.Start)
	return constant(types.Numeric, v, e.Start)
}

// failAt ends with the error of a function, if there is one.
func (r *resolver) failAt(err error, at int) {
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		r.fail(q.Code, at, q.Hint, "%s", q.Message)
	}
	check(err)
}

// widened returns the type that the profile uses in place of t. In Juno's dialect all integers are
// Int8, and all floats Float8.
func (r *resolver) widened(t types.Type) types.Type {
	switch {
	case r.WideIntegers && isInteger(t):
		return types.Int8
	case r.WideIntegers && t == types.Float4:
		return types.Float8
	}
	return t
}

// word resolves CURRENT_DATE and the like.
func (r *resolver) word(e *parse.Expr) value {
	if v, ok := r.setting(e.Text, e.Start); ok {
		return v
	}
	switch {
	case e.Text == "current_time" && r.LooseTypes:
		return r.invoke("time", e.Start, r.invoke("now", e.Start))
	case e.Text == "current_time":
		r.unsupported(e.Start, "use LOCALTIME", "type time with time zone")
	}
	v := r.invoke(e.Text, e.Start)
	if len(e.Args) > 0 {
		precision, _ := strconv.Atoi(e.Args[0].Text)
		v = r.modify(v, types.Modifier{Args: []int{precision}})
	}
	return v
}

// setting returns the value of a function such as current_user, if the statement's settings give
// it. Otherwise ok is false.
func (r *resolver) setting(name string, at int) (_ value, ok bool) {
	var text string
	switch name {
	case "current_user", "current_role", "session_user", "user":
		text = r.in.Settings.User
	case "current_database", "current_catalog":
		text = r.in.Settings.Database
	}
	v := constant(types.Name, types.Str(text), at)
	v.collation = implicitASCII
	return v, text != ""
}

// signedNumber returns the numeric literal that an expression consists of, or nil, and whether it
// is negated. Any number of minus signs are part of the literal; with Profile.WideIntegers only one
// is.
func (r *resolver) signedNumber(e *parse.Expr) (number *parse.Expr, negated bool) {
	for e.Op == parse.OpUnary && e.Text == "-" && (!negated || !r.WideIntegers) {
		r.step(e.Start, 1)
		e, negated = e.Args[0], !negated
	}
	if e.Op != parse.OpInteger && e.Op != parse.OpDecimal {
		return nil, false
	}
	return e, negated
}

func (r *resolver) unary(e *parse.Expr, sc *scope) value {
	if number, negated := r.signedNumber(e); number != nil {
		return r.number(number, negated)
	}
	v := r.expr(e.Args[0], sc)
	switch {
	case e.Text == "NOT":
		return not(r.condition(v, "NOT"))
	case e.Text == "+" && r.LooseTypes:
		return v
	case e.Text == "~" && r.ExactNumbers && v.money:
		r.fail(stateNoFunction, e.Start, "", "~ works on the bits of an integer, not on an amount")
	}
	return r.invoke(e.Text, e.At, v)
}

func (r *resolver) binary(e *parse.Expr, sc *scope) value {
	switch e.Text {
	case "AND", "OR":
		op := tree.OpAnd
		if e.Text == "OR" {
			op = tree.OpOr
		}
		a := r.condition(r.expr(e.Args[0], sc), e.Text)
		return joined(op, e.At, a, r.condition(r.expr(e.Args[1], sc), e.Text))
	case "=", "<>", "<", "<=", ">", ">=":
		return r.compareWritten(e.Text, e.At, e.Args[0], e.Args[1], sc)
	}
	args := r.list(e.Args, sc)
	if r.LooseTypes {
		r.prepareOperands(e, args)
	}
	return r.invoke(e.Text, e.At, args...)
}

// condition converts a value that is used as a condition to a boolean. clause names the place for
// an error, such as "WHERE". Both dialects accept an integer, which is true unless it is 0.
func (r *resolver) condition(v value, clause string) value {
	switch {
	case v.Type == types.Bool:
		return v
	case v.unknown() && (!r.LooseTypes || v.isNull() || r.isOpen(v) || r.canRead(v, types.Bool)):
		return r.read(v, types.Bool)
	case !r.LooseTypes && isInteger(v.Type):
		return comparison("<>", v.Offset, v, constant(v.Type, types.Int(0), v.Offset))
	case r.adapts(v):
		return r.force(v, types.Bool)
	case !r.LooseTypes, !isClassic(v.Type):
		r.fail(stateMismatch, v.start(), "compare it with a value",
			"argument of %s must be type boolean, not type %s", clause, v.Type)
	case v.money:
		r.fail(stateMismatch, v.start(), r.written(v.src)+" <> 0", "an amount is not a condition")
	}
	// Juno's dialect accepts any other value of a classic type as a condition, as SQLite does.
	if v.Type == types.Int8 {
		return comparison("<>", v.Offset, v, constant(v.Type, types.Int(0), v.Offset))
	}
	return plain(r.force(r.force(v, types.Dynamic), types.Bool).Expr)
}

// collate resolves COLLATE. All of PostgreSQL's collations that Juno has order by bytes.
func (r *resolver) collate(e *parse.Expr, v value) value {
	name := e.Names[len(e.Names)-1].Text
	switch upper := strings.ToUpper(name); {
	case name == "C", name == "POSIX", name == "default", name == "ucs_basic", name == "C.utf8",
		name == "C.UTF-8":
		if !v.unknown() && !isCollatable(v.Type) {
			r.fail(stateMismatch, e.At, "", "collations are not supported by type %s", v.Type)
		}
		if v.collation = explicitASCII; name == "default" || strings.HasPrefix(name, "C.") {
			v.collation = explicitUnicode
		}
		return v
	case !r.SQLiteTokens:
		r.unsupported(e.At, `texts are ordered as by "C"`, "collation %.40q", name)
	case upper == "EXACT":
		// COLLATE EXACT orders texts by their values as amounts.
		return r.force(v, types.Numeric)
	case upper == "BINARY", upper == "NOCASE", upper == "RTRIM":
		if v = r.typed(v); v.Type == types.Numeric {
			v = relabel(v, types.Text)
		}
		v = v.with(node(tree.OpCollate, v.Type, e.At, v).Expr)
		v.Name, r.collates = upper, true
		return v
	}
	r.fail(stateNoObject, e.Start, "BINARY, NOCASE, RTRIM or EXACT", "no such collation: %.40s",
		name)
	return v
}
