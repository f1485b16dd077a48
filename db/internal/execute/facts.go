package execute

import (
	"slices"

	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// facts is what the planner knows of an expression, a query or a source.
type facts struct {
	// columns has the columns that it reads from sources outside itself, each once.
	columns []*tree.Expr
	// owners has the SELECTs outside it whose groups or windows it reads, each once.
	owners []tree.SelectID
	traits
	// size counts its nodes, a shared one as often as it is used.
	size int
	// setDepth is how deep set-returning calls are nested in an expression.
	setDepth int
}

// traits is a set of properties. A node inherits them from its parts, but a query keeps only some
// (see queryFacts).
type traits uint8

const (
	isVolatile      traits = 1 << iota // its value can differ from one computation to the next
	readsWorkingRow                    // it reads the current row of a recursive query
	hasQuery
	hasCorrelatedQuery
	hasCall    // it calls a scalar function that is not volatile
	readsGroup // it reads an aggregate, or a key of a grouping set
	readsWindow
	// hasEffects marks a node that contains a call with types.HasEffects. Unlike isVolatile, it is
	// also set for an uncorrelated subquery with such a call, which has only one value.
	hasEffects

	// changesUnseen are the traits, other than isVolatile, of a node whose value can change while
	// its columns stay the same.
	changesUnseen = readsGroup | readsWindow | readsWorkingRow
)

// has reports whether any of the given traits is set.
func (t traits) has(some traits) bool { return t&some != 0 }

// isFixed reports whether an expression has one value in an execution.
func (f *facts) isFixed() bool { return len(f.columns) == 0 && f.isPure() }

// isPure reports whether an expression is a function of its columns. An uncorrelated subquery
// counts as pure even if it has effects, because it runs only once.
func (f *facts) isPure() bool {
	return f.traits&^(hasQuery|hasCorrelatedQuery|hasCall|hasEffects) == 0 && f.setDepth == 0
}

// isCorrelated reports whether a query can have other rows each time it is reached.
func (f *facts) isCorrelated() bool { return len(f.columns) > 0 || f.has(changesUnseen) }

// A statement may have sizeMax nodes, and planning it may take workMax steps.
const sizeMax, workMax = 1 << 20, 1 << 25

// analysis computes and remembers facts.
type analysis struct {
	plan *Plan
	// known has the facts of the nodes that are not in plan.facts. Executions share the plan, so
	// they must not add to it.
	known map[any]*facts
	work  int
}

func tooComplex() {
	err := types.Errorf("54001", "statement too complex to plan")
	err.Hint = "split the statement, or name repeated expressions in a subquery"
	check(err)
}

// spend counts steps of planning, and raises an error beyond workMax. A small tree with shared
// parts can stand for a huge one, so its size alone does not bound the work.
func (a *analysis) spend(steps int) {
	a.work += steps
	if a.work > workMax {
		tooComplex()
	}
}

// remembered returns the facts of a node of the tree, which find computes the first time.
func (a *analysis) remembered(part any, find func(*facts)) *facts {
	a.spend(1)
	if f := a.plan.facts[part]; f != nil {
		return f
	}
	if f := a.known[part]; f != nil {
		return f
	}
	if a.known == nil {
		a.known = map[any]*facts{}
	}
	f := &facts{size: 1}
	find(f)
	a.known[part] = f
	return f
}

// include adds the facts of a part to f, the facts of the whole.
func (a *analysis) include(f, part *facts) {
	// Merging the lists of columns is quadratic, so it counts as work.
	a.spend(len(f.columns) * len(part.columns) / 8)
	f.traits, f.size = f.traits|part.traits, f.size+part.size
	f.setDepth = max(f.setDepth, part.setDepth)
	if f.size > sizeMax {
		tooComplex()
	}
	f.addOwners(part.owners...)
	for _, e := range part.columns {
		same := func(other *tree.Expr) bool {
			return other.Source == e.Source && other.Index == e.Index
		}
		if !slices.ContainsFunc(f.columns, same) {
			f.columns = append(f.columns, e)
		}
	}
}

func (f *facts) addOwners(owners ...tree.SelectID) {
	for _, id := range owners {
		if !slices.Contains(f.owners, id) {
			f.owners = append(f.owners, id)
		}
	}
}

func (a *analysis) includeExprs(f *facts, list ...*tree.Expr) {
	for _, e := range list {
		a.include(f, a.factsOf(e))
	}
}

// constantFacts are the facts of a constant, a parameter, or a part of the statement that is
// absent.
var constantFacts = &facts{}

// factsOf returns the facts of an expression, which may be nil.
func (a *analysis) factsOf(e *tree.Expr) *facts {
	if e == nil || e.Op == tree.OpConst || e.Op == tree.OpParam {
		return constantFacts
	}
	return a.remembered(e, func(f *facts) {
		e.Operands(func(p **tree.Expr) { a.includeExprs(f, *p) })
		// A node has the facts of its operands, and adds its own by its kind.
		switch {
		case e.Op == tree.OpColumn:
			f.columns = []*tree.Expr{e}
		case e.Window != nil:
			f.traits |= readsWindow
			f.addOwners(e.Owner)
		case e.Aggregate != nil, e.Op == tree.OpGroupKey:
			f.traits |= readsGroup
			f.addOwners(e.Owner)
		case e.Query != nil:
			inner := *a.queryFacts(e.Query)
			inner.traits |= hasQuery | hasCorrelatedQuery
			if !inner.isCorrelated() { // it runs once, so it is not volatile for its reader
				inner.traits = hasQuery | inner.traits&hasEffects
			}
			a.include(f, &inner)
		case e.Op != tree.OpCall:
		case e.Func.Rows != nil:
			f.setDepth++
		case isCallWithEffects(e):
			f.traits |= isVolatile | hasEffects
		case e.Func.Flags&types.Volatile != 0:
			f.traits |= isVolatile
		default:
			f.traits |= hasCall
		}
	})
}

func (a *analysis) queryFacts(q *tree.Query) *facts {
	return a.remembered(q, func(f *facts) {
		a.includeExprs(f, q.Limit, q.Offset)
		for _, o := range q.Order {
			a.includeExprs(f, o.Expr)
		}
		for _, row := range q.Values {
			a.includeExprs(f, row...)
		}
		if q.SetOp != nil {
			a.include(f, a.queryFacts(q.SetOp.Left))
			a.include(f, a.queryFacts(q.SetOp.Right))
		}
		if s := q.Select; s != nil {
			a.includeExprs(f, slices.Concat(s.Results, s.GroupBy, s.DistinctOn)...)
			a.includeExprs(f, s.Where, s.Having, s.Extreme)
			a.include(f, a.sourceFacts(s.From))
			f.define(s.From)
			isOwn := func(id tree.SelectID) bool { return id == s.ID }
			f.owners = slices.DeleteFunc(f.owners, isOwn)
		}
		// Only these traits matter outside the query. It reads a group if it still has an owner,
		// which is then an enclosing SELECT.
		f.traits, f.setDepth = f.traits&(isVolatile|hasEffects|readsWorkingRow), 0
		if len(f.owners) > 0 {
			f.traits |= readsGroup
		}
		if a.plan.recursive[q] {
			f.traits &^= readsWorkingRow
		}
	})
}

func (a *analysis) sourceFacts(s *tree.Source) *facts {
	if s == nil {
		return constantFacts
	}
	return a.remembered(s, func(f *facts) {
		a.includeExprs(f, s.Args...)
		a.includeExprs(f, s.AsOf, s.Call)
		switch {
		case s.Join != nil:
			a.include(f, a.sourceFacts(s.Join.Left))
			a.include(f, a.sourceFacts(s.Join.Right))
			a.includeExprs(f, s.Join.On)
			f.define(s)
		case queryOf(s) != nil:
			a.include(f, a.queryFacts(queryOf(s)))
		case a.plan.working[s] != nil:
			f.traits |= readsWorkingRow
		}
	})
}

// define removes from f.columns the columns that the sources of a FROM provide.
func (f *facts) define(from *tree.Source) {
	own := leaves(nil, from)
	f.columns = slices.DeleteFunc(f.columns,
		func(e *tree.Expr) bool { return slices.Contains(own, e.Source) })
}

// hasOneRow reports whether a query is certain to have at most one row.
func (a *analysis) hasOneRow(q *tree.Query) bool {
	if q.Limit != nil && !q.WithTies && bare(q.Limit).Value == types.Int(1) {
		return true
	}
	s := q.Select
	return s != nil && (s.From == nil || s.Grouped && len(s.GroupBy) == 0) && s.Sets == nil &&
		a.resultFacts(q).setDepth == 0
}

// resultFacts returns the facts of all that a SELECT computes after HAVING.
func (a *analysis) resultFacts(q *tree.Query) *facts {
	return a.remembered(q.Select, func(f *facts) {
		a.includeExprs(f, q.Select.Results...)
		a.includeExprs(f, q.Select.DistinctOn...)
		for _, o := range q.Order {
			a.includeExprs(f, o.Expr)
		}
	})
}
