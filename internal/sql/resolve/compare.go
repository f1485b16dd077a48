package resolve

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/parse"
	"juno/internal/sql/times"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// operand is a side of a comparison: one value, or the fields of a row constructor.
type operand struct {
	values []value
	row    bool
}

func (r *resolver) operand(e *parse.Expr, sc *scope) operand {
	if e.Op != parse.OpRow {
		return operand{values: []value{r.expr(e, sc)}}
	}
	o := operand{row: true}
	for _, f := range r.rowFields(e, sc) {
		o.values = append(o.values, f.value)
	}
	return o
}

// reuse pays for another use of an operand.
func (r *resolver) reuse(o operand) operand {
	for _, v := range o.values {
		r.repeat(v.Expr)
	}
	return o
}

// compareWritten resolves a comparison of two expressions, which may be rows.
func (r *resolver) compareWritten(operator string, at int, a, b *parse.Expr, sc *scope) value {
	left := r.operand(a, sc)
	// In (a, b) = (SELECT x, y …), each column of the subquery is a field of a row.
	if left.row && b.Op == parse.OpQuery {
		rel := r.subquery(b.Query, sc)
		right := operand{values: r.columnsOf(rel, b.Start), row: true}
		return r.compareOperands(operator, at, left, right)
	}
	// X'…' is a bit string in PostgreSQL, but Juno reads it as a bytea if the left operand is one.
	if !left.row && b.Op == parse.OpBytes {
		x := left.values[0]
		return r.compare(operator, at, x, r.listBeside(x, []*parse.Expr{b}, sc)[0])
	}
	right := r.operand(b, sc)
	if !left.row && !right.row {
		r.compareSign(left.values[0], right.values[0], sc)
		r.compareSign(right.values[0], left.values[0], sc)
	}
	return r.compareOperands(operator, at, left, right)
}

// compareOperands compares two values, or two rows field by field.
func (r *resolver) compareOperands(operator string, at int, a, b operand) value {
	if !a.row || !b.row {
		return r.compare(operator, at, r.single(a, at), r.single(b, at))
	}
	n := len(a.values)
	if n != len(b.values) {
		r.fail(stateSyntax, at, "",
			"a row of values can only be compared with another of the same length")
	}
	r.visit(at, 2*n)
	switch operator {
	case "=", "IS", "<>", "IS NOT":
		op, parts := tree.OpAnd, make([]value, n)
		if operator == "<>" || operator == "IS NOT" {
			op = tree.OpOr
		}
		for i := range n {
			parts[i] = r.compare(operator, at, a.values[i], b.values[i])
		}
		if n > 0 || equatesNulls(operator) {
			return junction(op, at, parts...)
		}
	}
	if n == 0 {
		r.unsupported(at, "", "a comparison of rows of zero length")
	}
	// A comparison by order is decided by the first pair of fields that is not equal, also if that
	// pair has a NULL. It becomes a CASE with a branch for each pair.
	var branches []value
	for i := range n - 1 {
		x, y := r.again(a.values[i]), r.again(b.values[i])
		branches = append(branches,
			comparison("IS NOT", at, r.compare("=", at, x, y), boolean(true, at)),
			r.compare(operator, at, x, y))
	}
	v := r.compare(operator, at, a.values[n-1], b.values[n-1])
	if n == 1 {
		return v
	}
	v = node(tree.OpCase, types.Bool, at, append(branches, v)...)
	if a.values[0].Op != tree.OpColumn {
		return v
	}
	// (a, b) > (x, y) implies a >= x. Add that condition, because a scan can use it.
	return junction(tree.OpAnd, at,
		r.compare(operator[:1]+"=", at, a.values[0], r.again(b.values[0])), v)
}

// single returns an operand as one value.
func (r *resolver) single(o operand, at int) value {
	if !o.row {
		return o.values[0]
	}
	fields := make([]output, len(o.values))
	for i, v := range o.values {
		fields[i].value = v
	}
	return r.record(fields, at)
}

// equatesNulls reports whether a comparison takes two NULLs for equal.
func equatesNulls(operator string) bool { return operator == "IS" || operator == "IS NOT" }

// testsEquality reports whether a comparison needs no order.
func testsEquality(operator string) bool {
	return operator == "=" || operator == "<>" || equatesNulls(operator)
}

// compare compares two values.
func (r *resolver) compare(operator string, at int, a, b value) value {
	// A test for NULL needs no equality, so it also works on a type such as json.
	if equatesNulls(operator) && (a.isNull() || b.isNull()) {
		if a.isNull() {
			a = b
		}
		a = r.typed(a)
		return comparison(operator, at, a, null(a.Type, at))
	}
	r.watchComparison(operator, a, b)
	pair := []value{a, b}
	r.printAlike(operator, pair)
	if v, ok := r.orderByValue(operator, at, pair); ok {
		return v
	}
	r.adaptToTextColumn(operator, pair)
	r.unifyCompared(operator, at, pair)
	return r.noteAmounts(comparison(operator, at, pair[0], pair[1]), pair)
}

// unifyCompared converts values that are compared with each other to one type. It converts
// constants and parameters rather than columns, so that scans can use the comparison.
func (r *resolver) unifyCompared(operator string, at int, values []value) {
	r.watchEquality(operator, values)
	r.printAlike(operator, values)
	r.inferIndexes(values...)
	r.noteNamed(values...)
	r.adaptCompared(values)
	if r.LooseTypes &&
		!slices.ContainsFunc(values, func(v value) bool { return !isClassic(v.Type) }) {
		r.unifyLoosely(operator, values)
		return
	}
	t := types.Unknown
	for _, v := range values {
		// next stays 0 if the types cannot be compared. The type xid has equality but no order.
		next := comparedType(t, v.Type)
		if next == 0 && r.LooseTypes && (t.Category() == 'S' || t == types.Dynamic) {
			next = v.Type // a text is read as what it meets
		} else if next == 0 && r.LooseTypes &&
			(v.Type.Category() == 'S' || v.Type == types.Dynamic) {
			next = t
		}
		if next == 0 || isUnordered(next) ||
			next == types.Xid && operator != "<>" && (operator[0] == '<' || operator[0] == '>') {
			r.failCall(operator, at, []value{placeholder(v, values[0].Type, at), v})
		}
		t = next
	}
	// t is now the common type. Some types are compared as another one, as in PostgreSQL.
	switch {
	case t == types.Unknown, t == types.Varchar:
		t = types.Text
	case isAlias(t) && t.Element() == 0:
		t = types.Oid
	case t == types.Xid:
		for i, v := range values {
			if isInteger(v.Type) {
				values[i] = relabel(r.force(v, types.Oid), t)
			}
		}
	case holdsRecords(t):
		r.checkRecords(values, at)
	}
	if r.boundDates(values, t) || r.boundIndexes(values, t) {
		return
	}
	for i, v := range values {
		values[i] = r.force(v, t)
	}
}

// comparedType returns the type in which PostgreSQL compares two types, or 0 if it cannot compare
// them. Unlike PostgreSQL, it also lets an xid be compared with a bigint. Two equal types give that
// type, even one such as json that has no comparison.
func comparedType(a, b types.Type) types.Type {
	either := func(t types.Type) bool { return a == t || b == t }
	both := func(f func(types.Type) bool) bool { return f(a) && f(b) }
	switch {
	case a == b, b == types.Unknown:
		return a
	case a == types.Unknown:
		return b
	case both(func(t types.Type) bool { return isInteger(t) || isFloat(t) || t == types.Numeric }):
		for _, t := range []types.Type{types.Float4, types.Float8, types.Numeric, types.Int8} {
			if either(t) && isFloat(t) {
				return types.Float8
			} else if either(t) {
				return t
			}
		}
		return types.Int4
	case both(func(t types.Type) bool {
		return isInteger(t) || t == types.Oid || isAlias(t) && t.Element() == 0
	}):
		return types.Oid
	case either(types.Xid) && (isInteger(a) || isInteger(b)):
		return types.Xid
	case either(types.Bpchar) && either(types.Varchar):
		return types.Bpchar
	case both(func(t types.Type) bool { return t.Category() == 'S' || t == types.Char }):
		return types.Text
	case either(types.Time) && either(types.Interval):
		return types.Interval
	case either(types.Time), a.Category() != 'D', b.Category() != 'D':
		return 0
	case either(types.Timestamptz):
		return types.Timestamptz
	}
	return types.Timestamp
}

// boundDates prepares a comparison of a date with fixed times, and reports whether the values are
// such a comparison. It converts the times instead of the date: each becomes a text that sorts
// among dates as the time does among their midnights.
func (r *resolver) boundDates(values []value, t types.Type) bool {
	if t != types.Timestamp && t != types.Timestamptz ||
		!slices.ContainsFunc(values, func(v value) bool { return v.Type == types.Date }) ||
		slices.ContainsFunc(values, func(v value) bool {
			return v.Type != types.Date && !r.isFixed(v.Expr)
		}) {
		return false
	}
	for i, v := range values {
		if v.Type != types.Date {
			v = r.force(v, t)
			values[i] = r.fold(r.scalar("date bound", dateBound, 0, types.Date, v.Offset, v))
		}
	}
	return true
}

func dateBound(c *types.Call, args []types.Value) (types.Value, error) {
	if c.Args[0] == types.Timestamp {
		return times.DateBound(time.UTC, args[0])
	}
	return times.DateBound(c.Zone, args[0])
}

// boundIndexes prepares a comparison of a log index column with fixed numbers, and reports whether
// the values are such a comparison. It converts the numbers instead of the column: each numeric
// becomes an integer, or a float between the same two indexes.
func (r *resolver) boundIndexes(values []value, t types.Type) bool {
	column := slices.IndexFunc(values,
		func(v value) bool { return v.index && v.Op == tree.OpColumn })
	if t != types.Numeric && t != types.Float8 || column < 0 {
		return false
	}
	for i, v := range values {
		if i != column && !r.isFixed(v.Expr) {
			return false
		}
	}
	for i, v := range values {
		if i != column {
			v = r.force(v, t)
		}
		if v.Type == types.Numeric {
			v = r.fold(r.scalar("index bound", indexBound, 0, types.Dynamic, v.Offset, v))
		}
		values[i] = relabel(v, types.Dynamic)
	}
	return true
}

// indexBound converts a numeric to a value that compares with every log index as the numeric does.
// For example, 7 stays 7, and 7.2 becomes the float 7.5. A numeric writes a fraction as 1%3.
func indexBound(c *types.Call, args []types.Value) (types.Value, error) {
	n, ok := new(big.Rat).SetString(strings.Replace(args[0].Text, "%", "/", 1))
	if err := c.Work(len(args[0].Text)); err != nil || !ok {
		return types.Value{}, cmp.Or(err, juno.ErrAmountRange)
	}
	if n.IsInt() && n.Num().IsInt64() {
		return types.Int(n.Num().Int64()), nil
	}
	floor, _ := new(big.Float).SetInt(new(big.Int).Div(n.Num(), n.Denom())).Float64()
	return types.Real(max(-math.MaxFloat64, min(floor+0.5, math.MaxFloat64))), nil
}
