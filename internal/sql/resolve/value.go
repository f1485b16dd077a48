package resolve

import (
	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// value is a resolved expression. A quoted literal, a NULL or a parameter may have the type
// Unknown, until its context gives it a type.
type value struct {
	*tree.Expr
	facts
	src *parse.Expr // for messages; may be nil
}

// facts are what is known of a value or column besides its type.
type facts struct {
	index bool // it is a log index
	// money is true if it is an amount or may contain one, for example as a part of a text. With
	// Profile.ExactNumbers, reading it as a float is normally refused, unless approx(x) asks for
	// that.
	money bool
	// contract marks a Dynamic that comes from hopper(), the SQL function that calls a contract.
	// Such a value has its numbers as texts.
	contract  bool
	null      bool           // a column that is always NULL, with Profile.LooseTypes
	declared  uint32         // see tree.Column.Declared
	fields    []types.Column // the fields of a record, if they are known
	cast      bool           // it is written as a cast
	file      bool           // it is a column of a client's file
	printed   printing
	shape     shape
	collation collation
	currency  currency
	former    former
}

// collation decides which characters have an upper and lower case and belong to classes such as
// letters. It does not affect the order of texts. Of the operands of an expression, the greatest
// collation wins.
type collation uint8

const (
	implicitUnicode collation = iota
	implicitASCII             // "C", as the type name and the columns of the catalog have it
	explicitUnicode
	explicitASCII
)

func (c collation) isASCII() bool { return c == implicitASCII || c == explicitASCII }

// ofColumn returns the collation of a column or field that holds such a value, which is implicit.
func (c collation) ofColumn() collation {
	if c.isASCII() {
		return implicitASCII
	}
	return implicitUnicode
}

func isCollatable(t types.Type) bool { return t.Category() == 'S' || t.Element().Category() == 'S' }

func (v value) unknown() bool { return v.Type == types.Unknown }

// isNull reports whether the value is a NULL without a type.
func (v value) isNull() bool { return v.unknown() && v.Op == tree.OpConst && v.Value.IsNull() }

// isLiteral reports whether the value is a quoted literal without a type.
func (v value) isLiteral() bool { return v.unknown() && v.Op == tree.OpConst && !v.Value.IsNull() }

// isNumber reports whether the value is written as a number, with or without a sign.
func (v value) isNumber() bool {
	e := v.src
	if e != nil && e.Op == parse.OpUnary && (e.Text == "-" || e.Text == "+") {
		e = e.Args[0]
	}
	return e != nil && (e.Op == parse.OpInteger || e.Op == parse.OpDecimal)
}

// start returns where the value begins in the text.
func (v value) start() int {
	if v.src != nil {
		return v.src.Start
	}
	return v.Offset
}

// with returns a value for another expression, and keeps the facts that still apply to its type.
func (v value) with(e *tree.Expr) value {
	v.Expr, v.null, v.declared, v.cast = e, false, 0, false
	v.index = v.index && e.Type == types.Int8
	v.contract = v.contract && e.Type == types.Dynamic
	v.money = e.Type == types.Numeric || v.money && holdsText(e.Type)
	if e.Type != types.Text && e.Type != types.Dynamic && e.Type.Element() != types.Text {
		v.printed = printing{}
	}
	if !holdsRecords(e.Type) {
		v.shape = shape{}
	}
	if !isCollatable(e.Type) {
		v.collation = implicitUnicode
	}
	return v
}

// holdsText reports whether a type can contain the text of an amount.
func holdsText(t types.Type) bool {
	return t.Category() == 'S' || t.Category() == 'U' || t.Category() == 'A'
}

// column describes the value as a column.
func (v value) column(name string) tree.Column {
	c := tree.Column{Name: name, Type: v.Type, Kind: schema.KindOf(v.Type), Declared: v.declared}
	if v.index {
		c.Kind = juno.LogIndex
	}
	c.Money = v.money && v.Type == types.Dynamic
	return c
}

// plain returns the value of an expression about which nothing but its type is known.
func plain(e *tree.Expr) value {
	return value{
		Expr:  e,
		facts: facts{money: e.Type == types.Numeric},
	}
}

func constant(t types.Type, v types.Value, at int) value {
	return plain(&tree.Expr{Op: tree.OpConst, Type: t, Value: v, Offset: at})
}

func null(t types.Type, at int) value { return constant(t, types.Value{}, at) }

func boolean(b bool, at int) value { return constant(types.Bool, types.Boolean(b), at) }

func exprs(values []value) []*tree.Expr {
	list := make([]*tree.Expr, len(values))
	for i, v := range values {
		list[i] = v.Expr
	}
	return list
}

// node returns a new expression of the type t with the given operands.
func node(op tree.Op, t types.Type, at int, args ...value) value {
	return plain(&tree.Expr{Op: op, Type: t, Offset: at, Args: exprs(args)})
}

// apply returns a call of the function s, whose result has the type t.
func apply(s *types.Signature, t types.Type, at int, args ...value) value {
	v := node(tree.OpCall, t, at, args...)
	v.Func = s
	return v
}

func not(v value) value { return node(tree.OpNot, types.Bool, v.Offset, v) }

func notIf(negated bool, v value) value {
	if negated {
		return not(v)
	}
	return v
}

// junction returns the AND or OR of conditions. Without any, AND is true and OR is false.
func junction(op tree.Op, at int, conditions ...value) value {
	switch len(conditions) {
	case 0:
		return boolean(op == tree.OpAnd, at)
	case 1:
		return conditions[0]
	}
	return node(op, types.Bool, at, conditions...)
}

// comparison compares two values of one type.
func comparison(operator string, at int, a, b value) value {
	v := node(tree.OpCompare, types.Bool, at, a, b)
	v.Name = operator
	return v
}

func isNull(v value) value { return comparison("IS", v.Offset, v, null(v.Type, v.Offset)) }

// relabel returns the value as another type with the same representation.
func relabel(v value, t types.Type) value {
	switch {
	case v.Type == t:
		return v
	case v.Op == tree.OpConst:
		return v.with(constant(t, v.Value, v.Offset).Expr)
	}
	return v.with(node(tree.OpRelabel, t, v.Offset, v).Expr)
}

// signature returns the signature with a key, and calls build to create it the first time. Equal
// calls thus share a signature, and compare as equal.
func (r *resolver) signature(key string, build func() *types.Signature) *types.Signature {
	s := r.made[key]
	if s == nil {
		s = build()
		r.made[key] = s
	}
	return s
}

// scalar returns a call of the Go function f, which package builtin does not list. Calls with the
// same name and types share the first f, so the name must identify what f does.
func (r *resolver) scalar(
	name string, f types.Scalar, flags types.Flags, t types.Type, at int, args ...value,
) value {
	key := []byte(name + ":" + t.Name())
	list := make([]types.Type, len(args))
	for i, a := range args {
		list[i] = a.Type
		key = append(append(key, ','), a.Type.Name()...)
	}
	return apply(r.signature(string(key), func() *types.Signature {
		return &types.Signature{Name: name, Args: list, Result: t, Scalar: f, Flags: flags}
	}), t, at, args...)
}

// fold evaluates a call whose arguments are constants. An error is left to the executor, which may
// never reach the call.
func (r *resolver) fold(v value) value {
	// A function with flags may be volatile, need the ledger or the session, or take NULL
	// arguments. Only KeepsCurrency makes no difference here.
	if v.Op != tree.OpCall || v.Func.Scalar == nil || v.Func.Flags&^types.KeepsCurrency != 0 {
		return v
	}
	call := &types.Call{Env: &r.env, Result: v.Type}
	var args []types.Value
	for _, a := range v.Args {
		if a.Op != tree.OpConst {
			return v
		}
		if a.Value.IsNull() {
			v.Expr = null(v.Type, v.Offset).Expr
			return v
		}
		r.scan(v.Offset, a.Value.Text)
		call.Args, args = append(call.Args, a.Type), append(args, a.Value)
	}
	if result, err := v.Func.Scalar(call, args); err == nil {
		v.Expr = constant(v.Type, result, v.Offset).Expr
	}
	return v
}

func isInteger(t types.Type) bool { return t == types.Int2 || t == types.Int4 || t == types.Int8 }

func isFloat(t types.Type) bool { return t == types.Float4 || t == types.Float8 }

// isAlias reports whether a type is an oid whose text form is a name in the catalog.
func isAlias(t types.Type) bool {
	if t.Element() != 0 {
		t = t.Element()
	}
	return t == types.Regproc || t == types.Regclass || t == types.Regtype ||
		t == types.Regnamespace || t == types.Regrole || t == types.Regprocedure
}

// noun names a type in the messages of Juno's dialect.
func noun(t types.Type) string {
	switch {
	case isInteger(t), t == types.Bool:
		return "an integer"
	case isFloat(t):
		return "a floating-point number"
	case t == types.Numeric:
		return "an amount"
	case t == types.Timestamptz:
		return "a time"
	case t == types.Bytea:
		return "a blob"
	case t == types.Dynamic:
		return "a value"
	case t == types.Unknown, t == types.Text:
		return "a text"
	}
	return "a value of type " + t.String()
}
