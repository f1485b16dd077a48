package reference

import (
	"cmp"
	"math/big"
	"slices"
	"strings"
	"unicode"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// order compares the values of one type under a collation.
type order struct {
	env       *types.Env
	t         types.Type
	collation string
}

// orderOf returns the order of some operands. The first that has a collation decides.
func (x *interpreter) orderOf(operands ...*tree.Expr) order {
	o := order{env: x.env, t: operands[0].Type}
	for i := 0; x.collates && i < len(operands) && o.collation == ""; i++ {
		o.collation = x.collationOf(operands[i])
	}
	return o
}

func (x *interpreter) collationOf(e *tree.Expr) string {
	x.spend(1)
	switch {
	case e.Type.Category() != 'S' && e.Type != types.Dynamic:
		return ""
	case e.Op == tree.OpCollate:
		return e.Name
	case e.Op == tree.OpCall && e.Func.Native == "hopper":
		panic(abort{errUnsupported})
	case e.Op == tree.OpColumn && queryOf(e.Source) != nil:
		return x.collationOf(results(queryOf(e.Source), e.Index)[0])
	}
	for _, a := range e.Args {
		if name := x.collationOf(a); name != "" {
			return name
		}
	}
	return ""
}

// results returns the expressions of a column in each branch of a query.
func results(q *tree.Query, i int) []*tree.Expr {
	switch {
	case q.SetOp != nil:
		return append(results(q.SetOp.Left, i), results(q.SetOp.Right, i)...)
	case q.Select != nil:
		return []*tree.Expr{q.Select.Results[i]}
	}
	return []*tree.Expr{{Type: q.Columns[i].Type}}
}

// columnOrder returns the order of a column of a query. A branch that is a column always decides.
func (x *interpreter) columnOrder(q *tree.Query, i int) order {
	all := results(q, i)
	isColumn := func(e *tree.Expr) bool { return unlabelled(e).Op == tree.OpColumn }
	if n := slices.IndexFunc(all, isColumn); n >= 0 {
		all = all[:n+1]
	}
	return x.orderOf(all...)
}

func unlabelled(e *tree.Expr) *tree.Expr {
	for e.Op == tree.OpRelabel {
		e = e.Args[0]
	}
	return e
}

// compare puts NULL before numbers, those before texts, and those before blobs.
func (o order) compare(a, b types.Value) int {
	switch {
	case a.Class == types.Integer && b.Class == types.Float:
		return new(big.Float).SetInt64(a.Int).Cmp(big.NewFloat(b.Float))
	case a.Class == types.Float && b.Class == types.Integer:
		return -o.compare(b, a)
	case a.Class != b.Class:
		return cmp.Compare(a.Class, b.Class)
	case a.Class != types.String:
		return cmp.Or(cmp.Compare(a.Int, b.Int), cmp.Compare(a.Float, b.Float),
			strings.Compare(a.Text, b.Text))
	case o.collation == "NOCASE":
		a.Text, b.Text = strings.Map(lowerASCII, a.Text), strings.Map(lowerASCII, b.Text)
	case o.collation == "RTRIM":
		a.Text, b.Text = strings.TrimRight(a.Text, " "), strings.TrimRight(b.Text, " ")
	}
	return o.env.Compare(o.t, a, b)
}

func lowerASCII(r rune) rune {
	if r > unicode.MaxASCII {
		return r
	}
	return unicode.ToLower(r)
}

func (o order) test(a types.Value, operator string, b types.Value) types.Value {
	switch n := o.compare(a, b); {
	case operator == "IS", operator == "IS NOT":
		return types.Boolean((n == 0) == (operator == "IS"))
	case a.IsNull() || b.IsNull():
		return null
	case n < 0:
		return types.Boolean(strings.Contains(operator, "<"))
	case n > 0:
		return types.Boolean(strings.Contains(operator, ">"))
	}
	return types.Boolean(strings.Contains(operator, "="))
}

// key is a value that is sorted by.
type key struct {
	types.Value
	order
	descending, nullsFirst bool
}

func compareKey(a, b key) int {
	reversed := a.descending
	if a.IsNull() || b.IsNull() {
		reversed = !a.nullsFirst
	}
	if reversed {
		a, b = b, a
	}
	return a.compare(a.Value, b.Value)
}

func (x *interpreter) keys(terms []tree.Order, f *frame) []key {
	all := make([]key, len(terms))
	for i, t := range terms {
		all[i] = key{x.eval(t.Expr, f), x.orderOf(t.Expr), t.Descending, t.NullsFirst}
	}
	return all
}

func ascending(list []*tree.Expr, nullsFirst bool) (terms []tree.Order) {
	for _, e := range list {
		terms = append(terms, tree.Order{Expr: e, NullsFirst: nullsFirst})
	}
	return terms
}

// sortIntoTies sorts items, and returns those with equal keys together, in their own order.
func sortIntoTies[T any](x *interpreter, items []T, keysOf func(T) []key) (ties [][]T) {
	keys, sorted := make([][]key, len(items)), positions(len(items))
	for i, item := range items {
		keys[i] = keysOf(item)
	}
	compare := func(i, j int) int {
		x.spend(1)
		return slices.CompareFunc(keys[i], keys[j], compareKey)
	}
	slices.SortStableFunc(sorted, compare)
	for n, i := range sorted {
		if n == 0 || compare(sorted[n-1], i) != 0 {
			ties = append(ties, nil)
		}
		ties[len(ties)-1] = append(ties[len(ties)-1], items[i])
	}
	return ties
}

func (x *interpreter) sortFrames(rows []*frame, terms []tree.Order) [][]*frame {
	return sortIntoTies(x, rows, func(f *frame) []key { return x.keys(terms, f) })
}

// distinct returns the first of the items with equal keys, in their own order.
func distinct[T any](x *interpreter, items []T, keysOf func(T) []key) (kept []T) {
	ties := sortIntoTies(x, positions(len(items)), func(i int) []key { return keysOf(items[i]) })
	slices.SortFunc(ties, slices.Compare)
	for _, equal := range ties {
		kept = append(kept, items[equal[0]])
	}
	return kept
}
