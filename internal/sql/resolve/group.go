package resolve

import (
	"slices"

	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// grouping is what a scope knows of its groups.
type grouping struct {
	// grouped is set if the SELECT has GROUP BY, HAVING or an aggregate.
	grouped bool
	// keys has the distinct expressions of GROUP BY. A grouping set is a sorted list of positions
	// in it.
	keys []*tree.Expr
	// hasSets is set if there are several grouping sets, as with ROLLUP.
	hasSets bool
	// repeated is an item of GROUP BY that refers to a result that equals an earlier result, or
	// nil.
	repeated *parse.Expr
	// merged are the pairs of columns that USING makes one.
	merged    [][2]*tree.Expr
	extrema   []*tree.Expr // its calls of the aggregates min and max
	bare      bool         // results may read ungrouped columns
	groupings []*tree.Expr // the calls of GROUPING
	sums      []sum
	rankings  []ranking
}

// The limits of PostgreSQL.
const (
	groupingSetsMax = 4096
	cubeItemsMax    = 12
	groupingArgsMax = 31
)

// groupBy resolves GROUP BY.
func (r *resolver) groupBy(s *parse.Select, rel *relation) {
	sc := rel.scope
	sc.clause = clause{name: "GROUP BY"}
	// The sets of the whole clause are the cross product of the sets of its items.
	sets := [][]int{nil}
	for _, e := range s.GroupBy {
		own := r.groupingSets(e, rel)
		r.checkSets(e, len(sets)*len(own))
		var product [][]int
		for _, a := range sets {
			for _, b := range own {
				product = append(product, r.union(a, b))
			}
		}
		sets = product
	}
	if s.GroupDistinct {
		var distinct [][]int
		for _, set := range sets {
			r.step(-1, len(distinct)*(1+len(set)))
			if !slices.ContainsFunc(distinct, func(d []int) bool { return slices.Equal(d, set) }) {
				distinct = append(distinct, set)
			}
		}
		sets = distinct
	}
	rel.query.Select.GroupBy = sc.keys
	if sc.hasSets = len(sets) > 1; sc.hasSets {
		rel.query.Select.Sets = sets
	}
	if sc.hasSets && sc.repeated != nil { // PostgreSQL makes it a key of its own
		r.unsupported(sc.repeated.Start, "repeat the column in an outer query",
			"a repeated result column in grouping sets")
	}
}

func (r *resolver) checkSets(e *parse.Expr, n int) {
	if n > groupingSetsMax {
		r.fail(stateTooComplex, e.Start, "", "too many grouping sets present (maximum %d)",
			groupingSetsMax)
	}
}

// union returns the sorted union of two sets.
func (r *resolver) union(a, b []int) []int {
	r.visit(-1, 1+(len(a)+len(b))/shortNameBytes)
	both := slices.Concat(a, b)
	slices.Sort(both)
	return slices.Compact(both)
}

// groupingSets returns the sets that an item of GROUP BY stands for.
func (r *resolver) groupingSets(e *parse.Expr, rel *relation) (sets [][]int) {
	if e.Op != parse.OpGroups {
		return [][]int{r.groupKeys(e, rel)}
	}
	if e.Text == "sets" {
		for _, a := range e.Args {
			sets = append(sets, r.groupingSets(a, rel)...)
			r.checkSets(e, len(sets))
		}
		return sets
	}
	if e.Text == "cube" && len(e.Args) > cubeItemsMax {
		r.fail(stateTooManyColumns, e.Start, "", "CUBE is limited to %d elements", cubeItemsMax)
	}
	// Each item of CUBE is added to all sets so far. Each item of ROLLUP is added only to the
	// largest, which comes first.
	sets = [][]int{nil}
	for _, a := range e.Args {
		keys, smaller := r.groupKeys(a, rel), sets
		if e.Text == "rollup" {
			smaller = sets[:1]
		}
		var larger [][]int
		for _, set := range smaller {
			larger = append(larger, r.union(set, keys))
		}
		sets = append(larger, sets...)
		r.checkSets(e, len(sets))
	}
	return sets
}

// groupKeys resolves an expression of GROUP BY, or a list of them in parentheses. It adds new ones
// to the scope's keys, and returns their positions there.
func (r *resolver) groupKeys(e *parse.Expr, rel *relation) (keys []int) {
	if e.Op == parse.OpRow && e.Text == "" {
		for _, a := range e.Args {
			keys = r.union(keys, r.groupKeys(a, rel))
		}
		return keys
	}
	sc := rel.scope
	r.refuseParameter(e, "GROUP BY")
	i := r.groupedOutput(e, rel)
	var v value
	if i >= 0 {
		r.admit(sc, rel.outputs[i].calls, e.Start, rel.outputs[i].name)
		v = r.again(r.sortable(rel, i, "an equality"))
		same := func(o output) bool { return r.equal(o.Expr, v.Expr) }
		if slices.ContainsFunc(rel.outputs[:i], same) {
			sc.repeated = e
		}
	} else {
		v = r.typed(r.expr(e, sc))
		r.needOrder(v, "an equality")
	}
	if i = r.position(sc.keys, v.Expr); i < 0 {
		r.noteKey(v, sc)
		i, sc.keys = len(sc.keys), append(sc.keys, v.Expr)
	}
	return []int{i}
}

// groupedOutput returns the result that an item of GROUP BY names or numbers, or -1. Unlike in
// ORDER BY, a column of the SELECT's tables takes precedence over a result of the same name.
func (r *resolver) groupedOutput(e *parse.Expr, rel *relation) int {
	if e.Op == parse.OpName && (len(e.Names) > 1 || r.lookup(e, rel.scope) != nil) {
		return -1
	}
	return r.findOutput(e, rel, "GROUP BY")
}

// groupingCall resolves GROUPING(…), whose arguments checkGroups looks up.
func (r *resolver) groupingCall(e *parse.Expr, sc *scope) value {
	if len(e.Args) > groupingArgsMax {
		r.fail("54023", e.Start, "", "GROUPING must have fewer than %d arguments",
			groupingArgsMax+1)
	}
	v := node(tree.OpGrouping, r.widened(types.Int4), e.Start, r.typedList(e.Args, sc)...)
	if r.level(v.Expr, sc) != sc {
		r.unsupported(e.Start, "", "GROUPING of the columns of an outer query")
	}
	r.admit(sc, calls{aggregates: 1}, e.Start, "grouping")
	sc.groupings = append(sc.groupings, v.Expr)
	return v
}

// checkGroups refuses expressions whose value differs within a group. With grouping sets, it also
// replaces the grouping expressions by references to their keys.
func (r *resolver) checkGroups(rel *relation) {
	sc, q := rel.scope, rel.query
	if !sc.grouped {
		return
	}
	for _, call := range sc.groupings {
		for i, a := range call.Args {
			key := r.position(sc.keys, a)
			if key < 0 {
				r.fail(stateGrouping, a.Offset, "",
					"arguments to GROUPING must be grouping expressions of its query")
			}
			call.Args[i] = groupKey(sc.id, key, a)
		}
		// With a single grouping set every key is part of it, so GROUPING is always 0.
		if !sc.hasSets {
			*call = *constant(call.Type, types.Int(0), call.Offset).Expr
		}
	}
	// Unless there are grouping sets, Juno's dialect allows ungrouped columns whose row a min or
	// max chooses. It allows one among the results only if sc.bare is set, by a * or by that call.
	if r.LooseNames && !sc.hasSets {
		q.Select.Extreme = r.rowChooser(rel)
		r.checkHavingAlias(rel)
	}
	strict := q.Select.Extreme == nil
	for i := range rel.outputs {
		r.checkGrouped(sc, &rel.outputs[i].Expr, strict || !sc.bare)
	}
	r.checkGrouped(sc, &q.Select.Having, strict)
	for i := range q.Order {
		r.checkGrouped(sc, &q.Order[i].Expr, strict && !r.ignoresOrder(sc))
	}
	for i := range q.Select.DistinctOn {
		r.checkGrouped(sc, &q.Select.DistinctOn[i], true)
	}
	// From here on, sc.bare says that the query really reads such a column.
	sc.bare = !strict
}

func groupKey(owner tree.SelectID, i int, key *tree.Expr) *tree.Expr {
	return &tree.Expr{
		Op: tree.OpGroupKey, Owner: owner, Type: key.Type, Index: i, Offset: key.Offset,
	}
}

// checkGrouped refuses an ungrouped column in *e, and replaces its grouping expressions as keyed
// does. It does nothing unless strict is set.
func (r *resolver) checkGrouped(sc *scope, e **tree.Expr, strict bool) {
	if *e == nil || !strict {
		return
	}
	if c := r.ungrouped(sc, *e); c != nil {
		name := sc.nameOf(c)
		if !r.LooseNames {
			r.fail(stateGrouping, c.Offset, "group by it or aggregate it",
				"column %.160q must appear in the GROUP BY clause or be "+
					"used in an aggregate function", c.Source.Alias+"."+name)
		}
		if len(sc.items) > 1 && c.Source.Alias != "" {
			name = c.Source.Alias + "." + name
		}
		r.fail(stateGrouping, c.Offset, "GROUP BY "+clip(name)+", or min("+clip(name)+")",
			"%s is not the same in all rows of a group", clip(name))
	}
	*e = r.keyed(sc, *e)
}

// nameOf returns the name by which a query reads a column of one of the scope's tables. It is not
// the source's own name if a list such as t(a, b) has renamed the column.
func (sc *scope) nameOf(e *tree.Expr) string {
	for _, it := range sc.items {
		for _, c := range it.columns {
			if c.source == e.Source && c.position == e.Index {
				return c.name
			}
		}
	}
	return e.Source.Columns[e.Index].Name
}

// aggregates reports whether an expression is an aggregate over the rows of the scope.
func (sc *scope) aggregates(e *tree.Expr) bool {
	return e.Aggregate != nil && e.Window == nil && e.Owner == sc.id
}

// ungrouped returns a column in e that differs within a group, or nil.
func (r *resolver) ungrouped(sc *scope, e *tree.Expr) (found *tree.Expr) {
	var visit func(*tree.Expr) bool
	visit = func(part *tree.Expr) bool {
		switch {
		// A grouping expression is the same in all rows of a group, whatever it reads.
		case found != nil, r.position(sc.keys, part) >= 0:
		case part.Op == tree.OpColumn:
			if r.owners[part.Source] == sc && !r.isDetermined(sc, part) {
				found = part
			}
		// Only the direct arguments of an aggregate, before WITHIN GROUP, must be grouped.
		case sc.aggregates(part):
			r.walkList(visit, part.Args[:part.Func.Direct]...)
		default:
			return true
		}
		return false
	}
	r.walk(e, visit)
	return found
}

// isDetermined reports whether the keys determine a column that is not itself a key: they include a
// unique key of its table, or in Juno's dialect the column with which USING has merged it. With
// grouping sets the result is always false.
func (r *resolver) isDetermined(sc *scope, c *tree.Expr) bool {
	if sc.hasSets {
		return false
	}
	for _, pair := range sc.merged {
		if i := r.position(pair[:], c); r.LooseNames && i >= 0 &&
			r.position(sc.keys, pair[1-i]) >= 0 {
			return true
		}
	}
	r.step(c.Offset, len(sc.items))
	for _, it := range sc.items {
		if it.table == nil || it.columns[0].source != c.Source {
			continue
		}
		for _, key := range it.table.Unique {
			if !slices.ContainsFunc(key, func(name string) bool {
				return r.position(sc.keys, columnOf(c.Source, it.table.Column(name), -1)) < 0
			}) {
				return true
			}
		}
	}
	return false
}

// keyed returns e with OpGroupKey for its grouping expressions, if the scope has grouping sets.
func (r *resolver) keyed(sc *scope, e *tree.Expr) *tree.Expr {
	if !sc.hasSets || e.Op == tree.OpGrouping || sc.aggregates(e) {
		return e
	}
	if i := r.position(sc.keys, e); i >= 0 && (e.Op != tree.OpConst || sc.keys[i] == e) {
		return groupKey(sc.id, i, e)
	}
	r.walkQuery(e.Query, func(part *tree.Expr) bool {
		if part.Op == tree.OpColumn && r.owners[part.Source] == sc {
			r.unsupported(part.Offset, "group in a subquery of FROM",
				"a subquery that refers to a column of grouping sets")
		}
		return true
	})
	r.visit(e.Offset, 1)
	c := clone(e)
	r.noteKeyed(e, c, sc)
	c.Operands(func(p **tree.Expr) { *p = r.keyed(sc, *p) })
	return c
}
