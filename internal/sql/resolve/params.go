package resolve

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// bindParameters finds the argument of every parameter. Each argument must be used, unless the
// settings declare it.
func (r *resolver) bindParameters() {
	r.declareParameters()
	params := slices.Clip(r.in.Params)
	count, numbered := len(r.options.Args), len(params) == 0 || params[0].Number > 0
	// optional is the number of leading arguments that need not occur in the text. If the
	// parameters are numbered, stand-ins for these are appended below, so that parse.Bind does not
	// report them as unused.
	optional := min(len(r.declared), count)
	// Without values, the number of arguments follows from the parameters and the declared types.
	if r.options.Describe {
		for i, e := range params {
			if count = max(count, e.Number); !numbered {
				count = max(count, i+1)
			}
		}
		count = max(count, len(r.declared))
		optional = count
	}
	names := make([]string, count)
	for i, a := range r.options.Args {
		names[i] = a.Name
	}
	for i := 0; i < optional && numbered; i++ {
		params = append(params, &parse.Expr{Number: i + 1, Text: "$" + strconv.Itoa(i+1), At: -1})
	}
	r.arguments = make(map[*parse.Expr]int, len(params))
	for i, n := range parse.Bind(params, names) {
		r.arguments[params[i]] = n
	}
	r.visit(-1, count)
	r.out.Params, r.out.Kinds = make([]types.Type, count), make([]juno.ValueKind, count)
	for i := range count {
		if t := r.givenType(i); t != types.Unknown {
			r.inferred(i, t, r.kindOf(i) == juno.LogIndex)
		}
	}
}

// declareParameters reads the types that the settings declare.
func (r *resolver) declareParameters() {
	if r.in.Settings.Parameters == "" {
		return
	}
	for name := range strings.SplitSeq(r.in.Settings.Parameters, ",") {
		r.visit(-1, 1)
		var t types.Type
		if name = strings.TrimSpace(name); name != "" && name != "unknown" {
			t = r.namedType(name, -1)
		}
		r.declared = append(r.declared, t)
	}
}

// label names a parameter in messages.
func (r *resolver) label(e *parse.Expr) string {
	if e.Text == "?" {
		return "?" + strconv.Itoa(r.arguments[e]+1)
	}
	return e.Text
}

func (r *resolver) kindOf(argument int) juno.ValueKind {
	if argument < len(r.options.Args) {
		return r.options.Args[argument].Kind
	}
	return juno.Null
}

// formOf returns the Argument.Form of an argument, or 0 if there is no such argument.
func (r *resolver) formOf(argument int) types.Type {
	if argument < len(r.options.Args) {
		return r.options.Args[argument].Form
	}
	return 0
}

// givenType returns the type that the settings or the kind give to an argument, or Unknown.
func (r *resolver) givenType(argument int) types.Type {
	switch k := r.kindOf(argument); {
	case argument < len(r.declared) && r.declared[argument] == types.Varchar && r.LooseTypes:
		return types.Text
	case argument < len(r.declared) && r.declared[argument] != 0:
		return r.widened(r.declared[argument])
	case k == juno.Null, k == juno.Text:
		return types.Unknown
	default:
		return schema.TypeOf(k)
	}
}

// parameter resolves a parameter. A NULL argument is a constant, because a plan is made for the
// kinds of its arguments.
func (r *resolver) parameter(e *parse.Expr) value {
	n := r.arguments[e]
	t := r.givenType(n)
	if t == types.Unknown && !r.LooseTypes && r.out.Params[n] != 0 {
		t = r.out.Params[n] // in PostgreSQL the first use decides
	}
	if r.kindOf(n) == juno.Null && !r.options.Describe {
		return null(t, e.Start)
	}
	v := plain(&tree.Expr{Op: tree.OpParam, Type: t, Index: n, Name: r.label(e), Offset: e.Start})
	v.index = t == types.Int8 && r.kindOf(n) == juno.LogIndex
	return v
}

// readParameter gives a parameter without a type the type to. Its argument is converted only once,
// to the type of its first use, and later uses cast that value. In Juno's dialect a text argument
// stays a text, and each use reads it as a literal would be read.
func (r *resolver) readParameter(v value, to types.Type) value {
	bound := to
	if r.LooseTypes && !r.isOpen(v) {
		bound = types.Text
	}
	r.inferred(v.Index, bound, false)
	e := clone(v.Expr)
	if e.Type = r.out.Params[v.Index]; r.options.Describe && r.LooseTypes {
		e.Type = bound
	}
	if v = v.with(e); e.Type == to || e.Type != types.Text || !r.LooseTypes {
		return r.force(v, to)
	}
	// The argument stays a text, which is read as the type when the statement runs.
	read := func(c *types.Call, args []types.Value) (types.Value, error) {
		return c.Input(to, args[0].Text)
	}
	call := r.scalar("parameter "+v.Name, namingParameter(v, to, read), 0, to, v.Offset, v)
	r.arrayCasts[call.Func] = to.Element() != 0
	return v.with(call.Expr)
}

// namingParameter returns read, a function that reads the text of the parameter v as the type to,
// with the name of that parameter in its errors.
func namingParameter(v value, to types.Type, read types.Scalar) types.Scalar {
	label, at := v.Name, v.Offset
	return func(c *types.Call, args []types.Value) (types.Value, error) {
		result, err := read(c, args)
		if q, ok := errors.AsType[*juno.QueryError](looseLiteralError(args[0].Text, to, err)); ok {
			placed := *q
			placed.Message, placed.Offset = "parameter "+label+": "+q.Message, at
			err = &placed
		}
		return result, err
	}
}

// isOpen reports whether a value is an open parameter: one for which neither a type nor the kind of
// its argument is known.
func (r *resolver) isOpen(v value) bool {
	return v.Op == tree.OpParam && v.unknown() && r.kindOf(v.Index) == juno.Null
}

// inferred records the type of an argument, and whether it is a log index. The first use decides,
// but one as a Dynamic does not count.
func (r *resolver) inferred(argument int, t types.Type, index bool) {
	if r.out.Params[argument] != 0 || t == types.Dynamic {
		return
	}
	r.out.Params[argument], r.out.Kinds[argument] = t, schema.KindOf(t)
	if index && t == types.Int8 {
		r.out.Kinds[argument] = juno.LogIndex
	}
}

// inferIndexes records that open parameters are log indexes if another of the values is one.
func (r *resolver) inferIndexes(values ...value) {
	index := false
	for _, v := range values {
		index = index || v.index
	}
	for _, v := range values {
		if index && r.isOpen(v) {
			r.inferred(v.Index, types.Int8, true)
		}
	}
}

// finishParameters makes texts of the arguments that nothing has given a type.
func (r *resolver) finishParameters() {
	used := make([]bool, len(r.out.Params))
	for _, e := range r.in.Params {
		used[r.arguments[e]] = true
	}
	for i, t := range r.out.Params {
		if t == 0 && !used[i] && r.options.Describe && !r.LooseTypes {
			r.fail(stateIndeterminate, -1, "", "could not determine data type of parameter $%d",
				i+1)
		}
		r.inferred(i, types.Text, false)
	}
}
