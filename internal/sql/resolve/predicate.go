package resolve

import (
	"fmt"
	"slices"

	"juno/internal/sql/arrays"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// predicate resolves the conditions that have a syntax of their own.
func (r *resolver) predicate(e *parse.Expr, sc *scope) value {
	switch e.Op {
	case parse.OpIs:
		return r.is(e, sc)
	// IS DISTINCT FROM is the tree's IS NOT, and IS NOT DISTINCT FROM its IS.
	case parse.OpDistinct:
		operator := "IS NOT"
		if e.Not {
			operator = "IS"
		}
		return r.compareWritten(operator, e.At, e.Args[0], e.Args[1], sc)
	case parse.OpLike:
		return notIf(e.Not, r.like(e, r.list(e.Args, sc)))
	case parse.OpBetween:
		return notIf(e.Not, r.between(e, sc))
	case parse.OpIn:
		if e.Query != nil {
			return notIf(e.Not, r.quantifiedQuery(e, "=", false, sc))
		}
		return notIf(e.Not, r.inList(e, sc))
	case parse.OpAny, parse.OpAll:
		if e.Query != nil {
			return r.quantifiedQuery(e, e.Text, e.Op == parse.OpAll, sc)
		}
		return r.quantified(e, r.expr(e.Args[0], sc), r.expr(e.Args[1], sc))
	}
	r.fail(stateSyntax, e.Start, "", "syntax error near %q", r.written(e))
	return value{}
}

// is resolves IS [NOT] NULL, TRUE, FALSE and UNKNOWN.
func (r *resolver) is(e *parse.Expr, sc *scope) value {
	v := r.expr(e.Args[0], sc)
	if e.Text == "null" {
		r.nulls.optional = r.nulls.optional || v.Op == tree.OpConst && v.Value.IsNull()
		return r.nullTest(v, e.Not)
	}
	truth, operator := null(types.Bool, e.At), "IS"
	if e.Text != "unknown" {
		truth = boolean(e.Text == "true", e.At)
	}
	if e.Not {
		operator = "IS NOT"
	}
	return comparison(operator, e.At, r.condition(v, "IS"), truth)
}

// nullTest returns IS NULL or IS NOT NULL, which for a record ask about all of its fields.
func (r *resolver) nullTest(v value, negated bool) value {
	if v.Op == tree.OpParam && v.unknown() { // the test says nothing about its type
		v.Expr = clone(v.Expr)
		v.Type = types.Text
	}
	if v = r.typed(v); v.Type == types.Record {
		return r.scalar("is null", allFields, types.TakesNull, types.Bool, v.Offset, v,
			boolean(!negated, v.Offset))
	}
	test := isNull(v)
	if negated {
		test.Name = "IS NOT"
	}
	return test
}

// allFields takes a record and a boolean. If that is true, it reports whether all fields are NULL,
// and otherwise whether none is. A NULL record counts as one whose fields are all NULL.
func allFields(c *types.Call, args []types.Value) (types.Value, error) {
	want := args[1].Int != 0
	if args[0].IsNull() {
		return args[1], nil
	}
	l, err := c.List(args[0])
	return types.Boolean(!slices.ContainsFunc(l.Items, func(item types.Item) bool {
		return item.Value.IsNull() != want
	})), err
}

// like resolves LIKE and its relatives, without NOT.
func (r *resolver) like(e *parse.Expr, args []value) value {
	operator := "~~"
	switch e.Text {
	case "match":
		r.unsupported(e.Start, "LIKE, GLOB or REGEXP", "MATCH")
	case "glob", "regexp":
		args[0], args[1] = args[1], args[0]
		return r.invoke(e.Text, e.At, args...)
	case "similar":
		return r.invoke("~", e.At, args[0], r.invoke("similar_to_escape", e.At, args[1:]...))
	case "ilike":
		operator = "~~*"
	}
	// Without an overload that takes the escape character, the pattern is rewritten, as in
	// PostgreSQL.
	if len(args) == 3 && len(r.overloads(operator, 3)) == 0 {
		args = []value{args[0], r.invoke("like_escape", e.At, args[1:]...)}
	}
	return r.invoke(operator, e.At, args...)
}

func (r *resolver) between(e *parse.Expr, sc *scope) value {
	x, low, high := r.operand(e.Args[0], sc), r.operand(e.Args[1], sc), r.operand(e.Args[2], sc)
	within := func(low, high operand) value {
		return junction(tree.OpAnd, e.At, r.compareOperands(">=", e.At, r.reuse(x), low),
			r.compareOperands("<=", e.At, x, high))
	}
	if e.Text == "symmetric" {
		return junction(tree.OpOr, e.At, within(low, high), within(r.reuse(high), r.reuse(low)))
	}
	return within(low, high)
}

// inList resolves IN with a list.
func (r *resolver) inList(e *parse.Expr, sc *scope) value {
	if e.Args[0].Op == parse.OpRow {
		var equations []value
		row := r.operand(e.Args[0], sc)
		for _, a := range e.Args[1:] {
			equations = append(equations,
				r.compareOperands("=", e.At, r.reuse(row), r.operand(a, sc)))
		}
		return junction(tree.OpOr, e.At, equations...)
	}
	x := r.expr(e.Args[0], sc)
	values := append([]value{x}, r.listBeside(x, e.Args[1:], sc)...)
	r.watchList(x, values[1:], e.Not)
	if len(values) > 2 && !r.LooseTypes {
		// The items get one type if they have one, and are otherwise compared one by one.
		// PostgreSQL does the same, but always compares separately an item that reads a column
		// of this query.
		t, bad := r.commonType(values)
		if bad >= 0 {
			equations := make([]value, len(values)-1)
			for i, v := range values[1:] {
				equations[i] = r.compare("=", e.At, r.again(values[0]), v)
			}
			return junction(tree.OpOr, e.At, equations...)
		}
		for i := 1; i < len(values); i++ {
			values[i] = r.force(values[i], t)
		}
	}
	return r.inValues(e.At, values)
}

// inValues returns the condition that the first of some values is IN the list of the others.
func (r *resolver) inValues(at int, values []value) value {
	if len(values) == 1 {
		return boolean(false, at)
	}
	r.unifyCompared("=", at, values)
	v := node(tree.OpIn, types.Bool, at, values...)
	if ofNumber(values[0]) == nil {
		return v
	}
	return r.noteAmounts(v, values)
}

func isComparison(operator string) bool {
	return slices.Contains([]string{"=", "<>", "<", "<=", ">", ">="}, operator)
}

// placeholder returns a value of type t that stands for the values of a column or the elements of
// an array while their conversion is chosen. It has the facts of the value of, apart from its
// former currency, which is dropped, and money, which is adjusted to t.
func placeholder(of value, t types.Type, at int) value {
	of.Expr, of.former = &tree.Expr{Op: tree.OpOutput, Type: t, Offset: at}, former{}
	of.money = of.money && holdsText(t) || t == types.Numeric
	return of
}

// quantifiedQuery resolves IN, ANY and ALL with a subquery.
func (r *resolver) quantifiedQuery(e *parse.Expr, operator string, all bool, sc *scope) value {
	left := r.operand(e.Args[0], sc)
	rel := r.subquery(e.Query, sc)
	values := left.values
	switch {
	case len(values) != len(rel.outputs) && !left.row:
		r.fail(stateSyntax, e.Start, "", "IN wants a SELECT of one column, not %d",
			len(rel.outputs))
	case len(values) != len(rel.outputs):
		r.fail(stateSyntax, e.Start, "", "%d values meet %d columns", len(values), len(rel.outputs))
	case !isComparison(operator) && !left.row:
		return r.quantified(e, values[0], r.arrayOfQuery(e, rel))
	}
	// x <> ALL (query) is the same as NOT (x = ANY (query)).
	negated := all && operator == "<>"
	if negated {
		operator, all = "=", false
	}
	if len(values) > 1 && (all || operator != "=") {
		r.unsupported(e.At, "use EXISTS", "%s ANY or ALL with a row", operator)
	}
	rel = r.unifyWithQuery(operator, e.At, values, rel)
	op := tree.OpAny
	if all {
		op = tree.OpAll
	}
	v := r.queryNode(op, types.Bool, e, rel, values...)
	v.Name, rel.outer = operator, sc
	r.meetings[v.Expr], r.relations[v.Query] = meeting{amounts: allIn(values, ofNumber)}, rel
	if negated || e.Op == parse.OpIn && e.Not {
		v = r.watchNotIn(v)
	}
	return notIf(negated, v)
}

// unifyWithQuery prepares values IN (query) and the like. It converts the values in place, and
// returns the query with its columns converted to match. The conversions are found with a
// placeholder for each column. If they are all plain casts, the query's columns are retyped.
// Otherwise the query is wrapped in a SELECT that applies them.
func (r *resolver) unifyWithQuery(op string, at int, values []value, rel *relation) *relation {
	// want has the converted placeholder of each column, and places the placeholder inside it.
	// byValue says that some conversion does more than a cast.
	want, places := make([]value, len(values)), make([]*tree.Expr, len(values))
	byValue := false
	for i, o := range rel.outputs {
		// adaptToNames depends on which table a column comes from, which its placeholder hides. So
		// it gets the real column first.
		printed := []value{values[i], plain(queryColumn(rel.query, i, o.Type))}
		printed[1].file = o.file
		r.adaptToNames(op, printed)
		pair := []value{printed[0], placeholder(o.value, o.Type, at)}
		if places[i] = pair[1].Expr; o.null {
			pair[1] = null(types.Unknown, at)
		} else if printed[1].Type != o.Type {
			pair[1], byValue = r.force(pair[1], types.Text), true
		}
		r.unifyCompared(op, at, pair)
		values[i], want[i] = pair[0], pair[1]
		byValue = byValue || r.contains(want[i].Expr, readsByValue)
	}
	if !byValue {
		return r.retype(rel, want)
	}
	rel = r.wrap(r.settled(rel), at)
	for i, o := range rel.outputs {
		// The placeholder is inside want[i], and now becomes the real column.
		*places[i] = *o.Expr
		rel.outputs[i].value = want[i]
	}
	return r.settled(rel)
}

// quantified resolves ANY and ALL with an array.
func (r *resolver) quantified(e *parse.Expr, x, array value) value {
	all := e.Op == parse.OpAll
	element := placeholder(array, array.Type.Element(), e.At)
	// An array without a type takes the type of x. So does a parameter that is declared as an array
	// of texts, if texts cannot be compared with x.
	if array.unknown() || r.isTextParameter(array) && element.Type != 0 && isComparison(e.Text) &&
		x.Type != types.Dynamic && comparedType(x.Type, element.Type) == 0 {
		element = null(types.Unknown, e.At)
		if x.printed.layout != "" { // a NULL would need no conversion
			element = placeholder(value{}, types.Text, e.At)
		}
	} else if element.Type == 0 {
		r.fail(stateWrongObject, e.At, "", "op ANY/ALL (array) requires array on right side")
	}
	var test *types.Signature
	if pair := []value{x, element}; isComparison(e.Text) {
		r.unifyCompared(e.Text, e.At, pair)
		x, element = pair[0], pair[1]
		test = r.signature(e.Text+x.Type.Name(), func() *types.Signature {
			return arrays.Comparison(e.Text, x.Type)
		})
	} else {
		test = r.bestMatch(e.Text, e.At, sharedOverloads(e.Text, 2), pair)
		if test == nil || test.Result != types.Bool {
			r.failCall(e.Text, e.At, pair)
		}
		call := r.applySignature(test, e.At, pair)
		x, element, test = plain(call.Args[0]), plain(call.Args[1]), call.Func
	}
	if array.Type.Element() != element.Type {
		array = r.force(array, r.arrayType(element.Type, e.At))
	}
	r.watchArguments(test, []value{x, array})
	if testsEquality(e.Text) {
		r.watchDomain(x, []value{array}, tree.DomainTest{})
	}
	array = r.printElements(array, element)
	amounts := []value{x, array.in(either)}
	// If amounts with currencies meet, the call keeps its form, so that it can be watched.
	meets := isFraction(element.Type) && ofNumber(x) != nil && hasCurrency(amounts[1])
	if !meets && (e.Text == "=" && !all || e.Text == "<>" && all) {
		if v, ok := r.membership(e, x, array); ok {
			return notIf(all, v)
		}
	}
	key := fmt.Sprintf("any %p %s %s", test, x.Type, array.Type)
	if all {
		key = "all " + key
	}
	s := r.signature(key, func() *types.Signature { return arrays.Quantified(all, test) })
	r.checkRefused(s, e.At)
	v := apply(s, types.Bool, e.At, x, array)
	if meets {
		r.noteAmounts(v, amounts)
	}
	return v
}

// membership rewrites x = ANY (array) as an IN. It does so for a constant, for ARRAY[…] and for a
// parameter, so that a scan can use them. It also rewrites an uncorrelated ARRAY(query), unless a
// collation could apply. Otherwise ok is false.
func (r *resolver) membership(e *parse.Expr, x, array value) (_ value, ok bool) {
	values, at := []value{x}, e.At
	ofQuery := e.Args[1].Op == parse.OpArray && e.Args[1].Query != nil // which is never NULL
	switch {
	case array.Op == tree.OpConst && array.Value.IsNull():
		return null(types.Bool, at), true
	case array.Op == tree.OpConst:
		l, err := r.env.List(array.Value)
		r.failAt(err, at)
		r.visit(at, len(l.Items))
		for _, item := range l.Items {
			values = append(values, constant(x.Type, item.Value, at))
		}
	case array.Op == tree.OpCall && array.Func.Name == "array":
		for _, a := range array.Args {
			values = append(values, plain(a))
		}
	// The array is a parameter, possibly with casts. It is never NULL, because a NULL argument is
	// resolved as a constant.
	case !r.contains(array.Expr, func(e *tree.Expr) bool {
		return e.Op != tree.OpParam && (e.Op != tree.OpCall || !r.arrayCasts[e.Func])
	}):
		return r.inArray(x, array, at), true
	case r.collates || x.Type == types.Dynamic: // IN would use a collation that ANY ignores
		return x, false
	case ofQuery && r.isUncorrelated(array.Expr):
		// The coalesce keeps it from an index, which would change the order of the rows.
		in := r.inArray(x, array, at)
		return node(tree.OpCoalesce, types.Bool, at, in, null(types.Bool, at)), true
	default:
		return x, false
	}
	return r.inValues(at, values), true
}

// isUncorrelated reports whether an expression reads only the sources of its own subqueries.
func (r *resolver) isUncorrelated(e *tree.Expr) bool {
	own := map[*tree.Source]bool{}
	w := r.walker(func(*tree.Expr) bool { return true })
	w.OnSource = func(s *tree.Source) { own[s] = true }
	w.Exprs(e)
	return !r.contains(e, func(c *tree.Expr) bool {
		return c.Op == tree.OpGroupKey || c.Op == tree.OpColumn && !own[c.Source]
	})
}

// inArray returns x IN (SELECT unnest(array)), which reads the array once and not for each row.
func (r *resolver) inArray(x, array value, at int) value {
	column := []tree.Column{x.column("unnest")}
	source := &tree.Source{Call: r.invoke("unnest", at, array).Expr, Columns: column}
	v := node(tree.OpAny, types.Bool, at, x)
	v.Name, v.Query = "=", &tree.Query{Columns: column, Select: &tree.Select{
		From: source, Results: []*tree.Expr{columnOf(source, 0, at)},
	}}
	return v
}
