package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// commonType finds the common type of alternatives, such as the branches of a CASE, by PostgreSQL's
// rule. bad is the position of the first one that does not fit, or -1.
func (r *resolver) commonType(values []value) (t types.Type, bad int) {
	t = types.Unknown
	for i, v := range values {
		switch {
		case v.unknown(), v.Type == t:
		case t == types.Unknown:
			t = v.Type
		case v.Type.Category() != t.Category():
			return t, i
		case !t.Preferred() && r.isImplicit(t, v.Type) && !r.isImplicit(v.Type, t):
			t = v.Type
		}
	}
	if t == types.Unknown {
		t = types.Text
	}
	return t, slices.IndexFunc(values, func(v value) bool { return !r.isImplicit(v.Type, t) })
}

// common returns a stand-in value with the common type and the common facts of alternatives. The
// caller replaces its expression. construct names the syntax for an error, such as "CASE".
func (r *resolver) common(values []value, construct string) value {
	r.inferIndexes(values...)
	t, bad := r.commonType(values)
	if bad >= 0 && !r.LooseTypes {
		if adapted := r.adaptedCommonType(values); adapted != 0 {
			t, bad = adapted, -1
		}
	}
	switch {
	case r.LooseTypes && (bad >= 0 ||
		!slices.ContainsFunc(values, func(v value) bool { return !isClassic(v.Type) })):
		t = r.looseCommonType(values)
	case bad >= 0 && values[bad].Type.Category() == t.Category():
		r.fail(stateNoCast, values[bad].start(), "", "%s could not convert type %s to %s",
			construct,
			values[bad].Type, t)
	case bad >= 0:
		r.fail(stateMismatch, values[bad].start(), castHint,
			"%s types %s and %s cannot be matched", construct, t, values[bad].Type)
	}
	// index and null start as true where they can apply, and the loop below clears each if some
	// alternative contradicts it.
	result := node(tree.OpConst, t, values[0].Offset)
	result.index, result.null = t == types.Int8, r.LooseTypes
	if t == types.Text || t == types.Dynamic || t.Element() == types.Text {
		result.printed = commonPrinting(values)
	}
	first := true
	for _, v := range values {
		if v.isNull() {
			continue
		}
		if first {
			result.declared, result.fields, first = v.declared, v.fields, false
		}
		if v.declared != result.declared {
			result.declared = 0
		}
		if !slices.Equal(v.fields, result.fields) {
			result.fields = nil
		}
		result.null, result.shape = false, result.shape.or(v.shape)
		result.collation = max(result.collation, v.collation)
		result.index = result.index && (v.index || r.isOpen(v))
		result.money = result.money || v.money && holdsText(t)
		result.contract = result.contract || v.contract && t == types.Dynamic
	}
	return result
}

// merge is like common, and also converts the alternatives in place to that type.
func (r *resolver) merge(values []value, construct string) value {
	result := r.common(values, construct)
	for i, v := range values {
		values[i] = r.force(v, result.Type)
	}
	return result
}

func (r *resolver) caseExpr(e *parse.Expr, sc *scope) value {
	before := sc.calls
	var conditions []value
	if e.Base != nil {
		conditions = append([]value{r.expr(e.Base, sc)}, r.list(e.Whens, sc)...)
		for _, when := range conditions[1:] {
			r.watchNull("=", conditions[0], when)
		}
		if !r.LooseTypes {
			conditions[0] = r.typed(conditions[0])
		}
		r.adaptToTextColumn("=", conditions)
		r.unifyCompared("=", e.At, conditions)
	} else {
		for _, when := range e.Whens {
			conditions = append(conditions, r.condition(r.expr(when, sc), "CASE/WHEN"))
		}
	}
	// The last branch is the ELSE, which is NULL if it is not written.
	branches := append(r.list(e.Thens, sc), null(types.Unknown, e.Start))
	if e.Else != nil {
		branches[len(e.Thens)] = r.expr(e.Else, sc)
	}
	r.refuseSets(sc, before, e.Start, "CASE")
	v := r.choice(conditions, branches)
	if e.Base != nil && hasCurrency(conditions[0]) {
		r.noteAmounts(v, conditions)
	}
	return v
}

// refuseSets refuses set-returning calls in a construct that may skip them.
func (r *resolver) refuseSets(sc *scope, before calls, at int, construct string) {
	if sc.calls.sets > before.sets {
		r.fail(types.FeatureNotSupported, at, "move the call into FROM",
			"set-returning functions are not allowed in %s", construct)
	}
}

// choice returns a CASE. The last branch is the ELSE. If there are as many conditions as branches,
// the first condition is the operand of a CASE x WHEN ….
func (r *resolver) choice(conditions, branches []value) value {
	r.noteConsulted(conditions...)
	last := len(branches) - 1
	// PostgreSQL considers the type of the ELSE first.
	ordered := append([]value{branches[last]}, branches[:last]...)
	if r.LooseTypes {
		ordered = branches
	}
	v := r.common(ordered, "CASE")
	if v.Op = tree.OpCase; len(conditions) > last {
		v.Op, v.Args, conditions = tree.OpSwitch, exprs(conditions[:1]), conditions[1:]
	}
	for i := range branches {
		if branches[i] = r.force(branches[i], v.Type); i < last {
			v.Args = append(v.Args, conditions[i].Expr)
		}
		v.Args = append(v.Args, branches[i].Expr)
	}
	// The currency of the result is itself a CASE, over the currencies of the branches.
	ofCase := func(branches []value) currency { return r.caseCurrency(v.Expr, branches) }
	v.currency, v.former = ofCase(branches), r.commonFormer(branches, ofCase)
	return v
}

// conditional resolves a call of a function that returns one of its arguments, and reports whether
// it is one. These work on every type, and so have no signatures. Juno's dialect has signatures for
// min and max with several arguments, so only PostgreSQL's dialect resolves them here.
func (r *resolver) conditional(e *parse.Expr, name string, sc *scope) (_ value, ok bool) {
	n, before := len(e.Args), sc.calls
	// least and most bound the number of arguments. The empty cases keep these defaults.
	least, most := 1, n
	switch {
	case name == "coalesce", name == "greatest", name == "least":
	case (name == "min" || name == "max") && n > 1 && !r.LooseTypes:
	case name == "nullif", name == "ifnull":
		least, most = 2, 2
	case name == "iif", name == "if":
		least = 2
	default:
		return value{}, false
	}
	if n < least || n > most {
		r.fail(stateSyntax, e.Call.Name.End, "", "wrong number of arguments for %s: %d", name, n)
	}
	r.checkScalar(e, name)
	args := r.list(e.Args, sc)
	switch name {
	case "nullif":
		return r.noteAmounts(r.nullIf(e.Start, args[0], args[1]), args), true
	case "iif", "if":
		// The arguments are pairs of a condition and a result, and then an optional ELSE.
		var conditions, branches []value
		for ; len(args) > 1; args = args[2:] {
			conditions, branches = append(conditions, r.condition(args[0], name)), append(branches,
				args[1])
		}
		args = append(args, null(types.Unknown, e.Start))
		return r.choice(conditions, append(branches, args[0])), true
	case "coalesce", "ifnull":
		r.refuseSets(sc, before, e.Start, "COALESCE")
		v := r.merge(args, "COALESCE")
		if n == 1 {
			return args[0], true
		}
		v.Op, v.Args = tree.OpCoalesce, exprs(args)
		v.currency, v.former = r.anyCurrency(args), r.commonFormer(args, r.anyCurrency)
		return v, true
	}
	// The rest is for greatest, least, min and max.
	r.prepareExtremes(args)
	v := r.merge(args, strings.ToUpper(name))
	v.src, v.currency = e.Args[0], r.extremeCurrency(args)
	v.former = r.commonFormer(args, r.extremeCurrency)
	r.needSortable(v)
	f, flags := extremum(1), types.TakesNull
	if name == "least" || name == "min" {
		f = extremum(-1)
	}
	// greatest and least skip NULLs, whereas SQLite's min and max are NULL if any argument is.
	if name == "min" || name == "max" {
		flags = 0
	}
	v = v.with(r.scalar(name, f, flags, v.Type, e.Start, args...).Expr)
	return r.noteAmounts(v, args), true
}

// extremum returns GREATEST for a positive sign, and LEAST for a negative one.
func extremum(sign int) types.Scalar {
	return func(c *types.Call, args []types.Value) (best types.Value, _ error) {
		for _, v := range args {
			order := c.Compare(c.Result, v, best)
			// A Dynamic text and a Dynamic number are compared by value, and not by their classes.
			if c.Result == types.Dynamic && !v.IsNull() && !best.IsNull() {
				byValue, err := orderOf(c, []types.Value{v, best, types.Boolean(false)})
				if err != nil {
					return best, err
				}
				order = int(byValue.Int)
			}
			if !v.IsNull() && (best.IsNull() || sign*order > 0) {
				best = v
			}
		}
		return best, nil
	}
}

// nullIf resolves NULLIF. Its result is the first argument, normally in the type in which =
// compares it.
func (r *resolver) nullIf(at int, a, b value) value {
	pair := []value{a, b}
	// The result must not be a text that was reformatted for the comparison.
	printed := r.comparedPrinting(pair).layout != ""
	column := r.adaptToTextColumn("=", pair)
	r.unifyCompared("=", at, pair)
	t := pair[0].Type
	// The switch chooses the form of a that is returned. In the first case a was converted only for
	// the comparison, as when a text column or a printed time meets another type, or when = has an
	// overload for the two types in PostgreSQL. So a keeps its own type and value.
	switch {
	case column, printed && t == types.Text, r.LooseTypes && t != types.Numeric,
		isInteger(a.Type) && isInteger(b.Type), isFloat(a.Type),
		a.Type.Category() == 'D' && b.Type != types.Interval, a.Type == types.Name:
		a = r.typed(a)
	// The operands are Dynamic, for example because boundIndexes has converted them. So use the
	// type in which their original types are compared.
	case t == types.Dynamic:
		a = r.force(a, comparedType(a.Type, b.Type))
	default:
		a = pair[0]
	}
	// A Go function suffices if the result is the compared value itself. Otherwise a CASE leaves
	// the comparison to the executor. That is also needed for a Dynamic, and for a text in Juno's
	// dialect, which may have one of SQLite's collations or the mark of JSON.
	if a.Expr == pair[0].Expr && t != types.Dynamic && (t != types.Text || !r.LooseTypes) {
		return a.with(r.scalar("nullif", nullIfEqual, types.TakesNull, t, at, pair...).Expr)
	}
	return a.with(node(tree.OpCase, a.Type, at, comparison("=", at, pair[0], pair[1]),
		null(a.Type, at), r.again(a)).Expr)
}

func nullIfEqual(c *types.Call, args []types.Value) (types.Value, error) {
	if c.Compare(c.Result, args[0], args[1]) == 0 {
		return types.Value{}, nil
	}
	return args[0], nil
}
