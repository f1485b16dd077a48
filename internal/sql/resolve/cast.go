package resolve

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno/internal/sql/arrays"
	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// conversion returns the function that converts one type to another, and the context in which that
// cast is allowed. convert is nil if both types have the same representation. The context is 0 if
// there is no such cast.
func (r *resolver) conversion(from, to types.Type) (convert types.Scalar, _ types.Context) {
	if from == to {
		return nil, types.Implicit
	}
	if c := builtin.Cast(r.Profile, from, to); c != nil {
		return c.Convert, c.Context
	}
	// The list has no such cast. An array is converted element by element. Any value can become a
	// Dynamic, as its text if it is not a timestamptz and its stored form is not the one that
	// results show. A cast from or to a string type, or from Dynamic, goes through the text form.
	switch {
	case from.Element() != 0 && to.Element().Array() == to:
		element, context := r.conversion(from.Element(), to.Element())
		return arrays.Cast(from, to, element).Scalar, context
	case to == types.Dynamic && types.ShownAsStored(from), to == types.Dynamic && isClassic(from):
		return nil, types.Loose
	case to == types.Dynamic:
		return throughText(from, types.Text), types.Loose
	case from.Category() == 'S', to.Category() == 'S', from == types.Dynamic:
		return throughText(from, to), types.Explicit
	}
	return nil, 0
}

// throughText returns the cast that reads the text form of one type as another.
func throughText(from, to types.Type) types.Scalar {
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		text, err := args[0].Text, error(nil)
		switch {
		case from == types.Dynamic && args[0].Class == types.Integer:
			text = strconv.FormatInt(args[0].Int, 10)
		case from == types.Dynamic && args[0].Class == types.Float:
			text, err = c.Output(types.Float8, args[0])
		case from != types.Dynamic && from.Category() != 'S':
			text, err = c.Output(from, args[0])
		}
		if err != nil {
			return types.Value{}, err
		}
		return c.Input(to, text)
	}
}

// isImplicit reports whether a type converts without a cast. With Profile.WideIntegers, a bigint
// also converts to an integer.
func (r *resolver) isImplicit(from, to types.Type) bool {
	if from == to || from == types.Unknown ||
		r.WideIntegers && from == types.Int8 && to == types.Int4 {
		return true
	}
	if from.Element() != 0 && to.Element().Array() == to {
		return r.isImplicit(from.Element(), to.Element())
	}
	c := builtin.Cast(r.Profile, from, to)
	return c != nil && c.Context == types.Implicit
}

// typed gives a value without a type the default one, which is Text. In Juno's dialect a NULL
// becomes a Dynamic that is known to be NULL, so that it can still take any other type.
func (r *resolver) typed(v value) value {
	switch {
	case !v.unknown():
		return v
	case v.isNull() && r.LooseTypes:
		v = r.read(v, types.Dynamic)
		v.null = true
		return v
	}
	return r.read(v, types.Text)
}

// force converts a value as an explicit cast does. A context of 0 means that the types have no
// cast, and a nil convert that they have the same representation.
func (r *resolver) force(v value, to types.Type) value {
	switch {
	case v.Type == to:
		return v
	case v.unknown():
		return r.read(v, to)
	case v.null:
		return v.with(null(to, v.Offset).Expr)
	}
	convert, context := r.conversion(v.Type, to)
	switch {
	case r.LooseTypes && r.isTextParameter(v) && (to == types.Bool || to == types.Int8):
		// The dialect's own cast would drop a fraction, or take any number for true.
		return v.with(r.scalar("read", throughText(v.Type, to), 0, to, v.Offset, v).Expr)
	// A boolean is converted to the other numbers by way of an integer.
	case context == 0 && r.LooseTypes && v.Type == types.Bool:
		return r.force(relabel(v, types.Int8), to)
	case context == 0 && v.Type == types.Bool && isNumeric(to):
		return r.force(r.force(v, types.Int4), to)
	case context == 0 && r.LooseTypes && v.Type == types.Int8 && to == types.Timestamptz:
		return r.instant(v)
	case context == 0:
		r.fail(stateNoCast, v.start(), "", "cannot cast type %s to %s", v.Type, to)
	case convert == nil:
		return relabel(v, to)
	}
	r.visit(v.Offset, 1)
	call := r.scalar(to.Name(), convert, 0, to, v.Offset, v)
	// membership must recognize an array parameter under such a cast.
	if to.Element() != 0 {
		r.arrayCasts[call.Func] = true
	}
	// A type such as regclass is converted from and to text by looking in the catalog, which is
	// possible only when the statement runs. So the call is not folded.
	if to.Category() == 'S' && isAlias(v.Type) || v.Type.Category() == 'S' && isAlias(to) {
		r.out.Catalog = r.out.Catalog || v.Type != types.Regtype
		return v.with(call.Expr)
	}
	return v.with(r.fold(call).Expr)
}

// read gives a type to a literal, NULL or parameter that has none.
func (r *resolver) read(v value, to types.Type) value {
	return r.readModified(v, to, types.Modifier{})
}

// readModified is read for a type with a modifier, such as numeric(5,2).
func (r *resolver) readModified(v value, to types.Type, m types.Modifier) value {
	switch {
	case v.isNull():
		return v.with(null(to, v.Offset).Expr)
	case to == types.Dynamic:
		return relabel(r.typed(v), to)
	case v.Op == tree.OpParam:
		return r.readParameter(v, to)
	}
	codec := builtin.Codec(to)
	if codec == nil || codec.Input == nil {
		r.unsupported(v.start(), "", "a literal of type %s", to)
	}
	r.scan(v.Offset, v.Value.Text)
	result, err := codec.Input(&r.env, v.Value.Text, m)
	if errors.Is(err, types.ErrNeedsClock) {
		// A literal such as 'today', or the name of a table as a regclass, can be read only when
		// the statement runs.
		if isAlias(to) {
			r.needCatalog(v.start(), to.String())
		}
		text := relabel(v, types.Text)
		return v.with(r.scalar(to.Name(), throughText(types.Text, to), 0, to, v.Offset, text).Expr)
	}
	if err != nil && r.LooseTypes {
		err = looseLiteralError(v.Value.Text, to, err)
	}
	r.failAt(err, v.start())
	return v.with(constant(to, result, v.Offset).Expr)
}

// canRead reports whether a value is a literal that is valid for a type.
func (r *resolver) canRead(v value, t types.Type) bool {
	if !v.isLiteral() {
		return false
	}
	r.scan(v.Offset, v.Value.Text)
	_, err := r.env.Input(t, v.Value.Text)
	return err == nil || errors.Is(err, types.ErrNeedsClock)
}

// cast resolves CAST, :: and a literal after the name of its type.
func (r *resolver) cast(e *parse.Expr, sc *scope) value {
	to, m := r.castType(e)
	a := e.Args[0]
	var v value
	if a.Op == parse.OpArray && a.Query == nil && to.Element() != 0 {
		v = r.array(a, sc, to.Element())
	} else {
		v = r.expr(a, sc)
	}
	if r.LooseTypes {
		v = r.prepareCast(e, v, to)
	}
	// The type "name" and the text domains of information_schema have the collation "C".
	if to == types.Name && !isCollatable(v.Type) || to.Element() == types.Name && v.unknown() ||
		isCollatable(domains[e.Type.Name]) {
		v.collation = max(v.collation, implicitASCII)
	}
	if v.unknown() {
		v = r.readModified(v, to, m)
	}
	// In PostgreSQL's dialect a log index stays one if the cast does not change its type.
	index := v.index && v.Type == to && !r.LooseTypes
	v = r.modify(r.force(v, to), m)
	v.index, v.declared, v.cast = index, 0, true
	return v
}

// castType returns the type and modifier of a cast.
func (r *resolver) castType(e *parse.Expr) (types.Type, types.Modifier) {
	name, m := e.Type.Name, e.Type.Modifier
	if r.LooseTypes && !e.Type.Array {
		if t := r.looseType(e); t != 0 {
			return t, types.Modifier{}
		}
	}
	t := r.namedType(name, e.Type.Start)
	if e.Type.Array && t.Element().Array() != t {
		t = r.arrayType(r.widened(t), e.Type.Start)
	}
	return t, m
}

// domains are the domains of information_schema.
var domains = map[string]types.Type{
	"sql_identifier": types.Name, "character_data": types.Varchar, "yes_or_no": types.Varchar,
	"cardinal_number": types.Int4, "time_stamp": types.Timestamptz,
}

// namedType returns the type that has the given name in pg_type.
func (r *resolver) namedType(name string, at int) types.Type {
	t := types.Named(name)
	switch {
	case t != 0 && t != types.Dynamic && t != types.Unknown &&
		(t.Category() != 'P' || t == types.Record || t == types.Void):
		return t
	case domains[name] != 0:
		return domains[name]
	case schema.PostgresHasType(name), schema.Ledger(name) != nil:
		r.unsupported(at, "", "type %.60s", name)
	}
	hint := map[string]string{"string": "write text", "datetime": "write timestamptz"}[name]
	r.fail(stateNoObject, at, hint, "type %.60q does not exist", name)
	return 0
}

func (r *resolver) arrayType(element types.Type, at int) types.Type {
	if element.Array() == 0 {
		r.unsupported(at, "", "an array of %s", element)
	}
	return element.Array()
}

// modify applies the modifier of a cast, as in numeric(5,2).
func (r *resolver) modify(v value, m types.Modifier) value {
	if len(m.Args) == 0 && m.Fields == "" {
		return v
	}
	t := v.Type
	if t.Element() != 0 {
		t = t.Element()
	}
	codec := builtin.Codec(t)
	if codec == nil || codec.Modify == nil {
		r.fail(stateSyntax, v.start(), "", "type modifier is not allowed for type %q", t.Name())
	}
	f := func(c *types.Call, args []types.Value) (types.Value, error) {
		return codec.Modify(c.Env, args[0], m)
	}
	if t != v.Type {
		f = arrays.Cast(v.Type, v.Type, f).Scalar
	}
	name := strings.TrimSpace(fmt.Sprint(t.Name(), m.Args, " ", m.Fields))
	return v.with(r.fold(r.scalar(name, f, 0, v.Type, v.Offset, v)).Expr)
}
