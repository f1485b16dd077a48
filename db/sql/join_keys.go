package sql

import (
	"slices"
	"strings"

	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// side is an item of FROM that equalities join with other sources, of its own query or of an
// enclosing one. In "b LEFT JOIN p ON upper(p.memo) = b.reference", p has the key upper(p.memo),
// whose probe is b.reference.
type side struct {
	source *tree.Source
	keys   []sideKey
	// alternatives has the bits of the keys that are operands of one OR.
	alternatives uint64
	plain        []int // the columns that are keys as they are
	// where has its own conditions. Between them it computes what SQLite would for the rows that
	// match nothing, so that an error in one of those is not lost.
	where []*tree.Expr
	// checks do that for the other sources. They match every row.
	checks []sideKey
	// exists is the query of an EXISTS that reads only this side, or nil.
	exists *tree.Query
}

// sideKey has the digests of the operands of an equality.
type sideKey struct {
	own, probe *tree.Expr
	place      **tree.Expr // the WHERE or ON that has it
}

// conjunct is an operand of the AND in a WHERE or ON.
type conjunct struct {
	*tree.Expr
	place **tree.Expr
}

// sideKeysMax bounds the keys of a side, and its checks.
const sideKeysMax = 4

// mayNeedSide reports whether a comparison may be part of a join that hash_join.go cannot serve by
// itself.
func mayNeedSide(e *tree.Expr) bool {
	isGiven := func(a *tree.Expr) bool { return a.Op == tree.OpConst || a.Op == tree.OpParam }
	isComputed := func(a *tree.Expr) bool {
		return a.Op != tree.OpColumn || a.Source.Table == nil || !isHashable(a.Source.Table.Name)
	}
	compares := func(c *tree.Expr) bool {
		return c.Op == tree.OpCompare && !slices.ContainsFunc(c.Args, isGiven)
	}
	if e.Op == tree.OpOr || e.Op == tree.OpIn {
		return slices.ContainsFunc(vector.Conjuncts(vector.Alternatives(e)...), compares)
	}
	return compares(e) && (e.Name != "=" || slices.ContainsFunc(e.Args, isComputed))
}

// sidesOf returns the sides of a statement, each after those that it reads.
func sidesOf(s *tree.Statement) []*side {
	f := sideFinder{env: s.Env, left: 4 * hintConditionsMax, exists: map[*tree.Source]*tree.Query{}}
	w := tree.Walker{Once: true, AfterQuery: func(q *tree.Query) {
		if q.Select != nil && q.Select.From != nil {
			f.source(q.Select.From, "INNER", conjunctsAt(&q.Select.Where), nil)
		}
	}}
	w.OnExpr = func(e *tree.Expr) bool {
		if e.Op == tree.OpExists && e.Query.Select != nil {
			f.exists[e.Query.Select.From] = e.Query
		}
		return true
	}
	w.Query(s.Query)
	return f.sides
}

type sideFinder struct {
	env    *types.Env
	sides  []*side
	left   int // conditions that may still be examined
	exists map[*tree.Source]*tree.Query
}

func conjunctsAt(place **tree.Expr) (list []conjunct) {
	var add func(*tree.Expr)
	add = func(e *tree.Expr) {
		switch {
		case e == nil:
		case e.Op != tree.OpAnd:
			list = append(list, conjunct{e, place})
		default:
			for _, operand := range e.Args {
				add(operand)
			}
		}
	}
	add(*place)
	return list
}

// source finds the sides in the operand of a kind of join. SQLite computes the conditions of WHERE
// before those of ON.
func (f *sideFinder) source(s *tree.Source, kind string, where, on []conjunct) {
	j := s.Join
	if j == nil {
		f.add(s, kind, slices.Concat(where, on))
		return
	}
	if kind != "INNER" {
		on = nil
	}
	switch own := conjunctsAt(&j.On); j.Kind {
	case "INNER", "CROSS":
		f.source(j.Left, "INNER", where, slices.Concat(own, on))
		f.source(j.Right, "INNER", where, slices.Concat(own, on))
	case "LEFT":
		f.source(j.Left, "INNER", where, on)
		f.source(j.Right, j.Kind, nil, own)
	default:
		f.source(j.Left, "INNER", nil, nil)
		f.source(j.Right, j.Kind, nil, own)
	}
}

// add adds the side of a source, if it has keys.
func (f *sideFinder) add(source *tree.Source, kind string, conditions []conjunct) {
	if f.left -= len(conditions); f.left < 0 {
		return
	}
	s := &side{source: source, exists: f.exists[source]}
	var guards [readsBoth][]*tree.Expr // the conditions so far that read one part of the join
	var risks []conjunct               // the operands since the last key
	var keyChecks []*tree.Expr         // which are needed only before a further condition
	digest := func(function *types.Signature, e *tree.Expr) *tree.Expr {
		return guarded(guards[s.reads(e)], callOf(function, e))
	}
	closed := false // no later key may drop a pair of rows
	for _, c := range conditions {
		equalities := f.equalities(s, c.Expr)
		switch reads := s.reads(c.Expr); {
		case equalities != nil && !closed:
			for _, risk := range risks {
				s.check(risk, digest(alwaysTrue, risk.Expr))
			}
			for _, e := range equalities {
				own, probe := s.equated(e)
				if len(equalities) > 1 {
					s.alternatives |= 1 << len(s.keys)
				} else if column := unlabelled(own); column.Op == tree.OpColumn {
					s.plain = append(s.plain, column.Index)
				}
				by := digestOf(f.env, e)
				s.keys = append(s.keys, sideKey{digest(by, own), digest(by, probe), c.place})
				if mayFail(own) {
					keyChecks = append(keyChecks, digest(alwaysTrue, own))
				}
			}
			risks, closed = nil, len(s.keys) == sideKeysMax
		case hasCorrelatedQuery(c.Expr) && c.Op != tree.OpAny: // which SQLite computes last
		case reads == readsSide && (kind == "INNER" || kind == "LEFT"):
			s.where, keyChecks = append(append(s.where, keyChecks...), c.Expr), nil
		case reads == readsBoth:
			closed = closed || !s.split(c, &risks)
		case kind != "INNER":
			guards[reads] = append(guards[reads], c.Expr)
		}
	}
	if s.keys != nil && len(s.checks) <= sideKeysMax {
		f.sides = append(f.sides, s)
	}
}

// equalities returns one that can be a further key of a side for each alternative of a condition,
// or nil. Nothing else in the condition can fail, so no error is lost with the skipped rows.
func (f *sideFinder) equalities(s *side, condition *tree.Expr) (list []*tree.Expr) {
	isKey := func(e *tree.Expr) bool {
		own, _ := s.equated(e)
		return own != nil && digestOf(f.env, e) != nil
	}
	for _, alternative := range vector.Alternatives(condition) {
		all := vector.Conjuncts(alternative)
		i := slices.IndexFunc(all, isKey)
		if i < 0 || slices.ContainsFunc(slices.Concat(all[:i], all[i+1:]), mayFail) {
			return nil
		}
		list = append(list, all[i])
	}
	if len(s.keys)+len(list) > sideKeysMax || len(list) > 1 && s.alternatives != 0 {
		return nil
	}
	return list
}

// check adds a test that computes an operand, and is true or NULL.
func (s *side) check(operand conjunct, test *tree.Expr) {
	if s.reads(operand.Expr) == readsSide {
		s.where = append(s.where, callOf(alwaysTrue, test))
	} else {
		s.checks = append(s.checks, sideKey{callOf(alwaysTrue), test, operand.place})
	}
}

// keysAmong returns how many of some columns are keys.
func (s *side) keysAmong(columns []int) (n int) {
	for _, column := range columns {
		if slices.Contains(s.plain, column) {
			n++
		}
	}
	return n
}

// reading says which parts of a join an expression depends on.
type reading int

const (
	readsNothing reading = 0
	readsSide    reading = 1
	readsOthers  reading = 2
	readsBoth            = readsSide | readsOthers
)

func (s *side) reads(e *tree.Expr) (r reading) {
	sources, volatile := vector.SourcesOf(e)
	if volatile {
		return readsBoth
	}
	for _, source := range sources {
		if source == s.source {
			r |= readsSide
		} else {
			r |= readsOthers
		}
	}
	return r
}

// equated returns the operands of an equality between the side and other sources, or nil.
func (s *side) equated(e *tree.Expr) (own, probe *tree.Expr) {
	if e.Op != tree.OpCompare || e.Name != "=" && e.Name != "IS" {
		return nil, nil
	}
	for i, operand := range e.Args {
		if s.reads(operand) == readsSide && s.reads(e.Args[1-i]) == readsOthers {
			return operand, e.Args[1-i]
		}
	}
	return nil, nil
}

// totalOperations fail only by overflow.
var totalOperations = strings.Fields("+ - * || abs round")

// split appends the operands of a condition that read one part of the join and may fail. It reports
// false if an error can also depend on the pair of rows.
func (s *side) split(c conjunct, risks *[]conjunct) bool {
	switch reads := s.reads(c.Expr); {
	case reads != readsBoth:
		if reads != readsNothing && mayFail(c.Expr) {
			*risks = append(*risks, c)
		}
		return true
	case c.Op != tree.OpCall, slices.Contains(totalOperations, c.Func.Name):
	case c.Type == types.Bool, c.Func.Flags&types.TakesNull != 0: // tests and watches
	case c.Func.Name == "/" && s.reads(c.Args[1]) != readsBoth && c.Args[0].Type == c.Args[1].Type:
		byItself := *c.Expr
		byItself.Args = []*tree.Expr{c.Args[1], c.Args[1]}
		s.split(conjunct{&byItself, c.place}, risks)
	default:
		return false
	}
	return !slices.ContainsFunc(c.Args, func(operand *tree.Expr) bool {
		return !s.split(conjunct{operand, c.place}, risks)
	})
}

// mayFail reports whether an expression may fail for some rows. SQLite may compute the column of a
// subquery only where it is read.
func mayFail(e *tree.Expr) bool {
	if e.Op == tree.OpColumn {
		result := resultOf(e)
		return result != nil && result.Aggregate == nil && result.Window == nil && mayFail(result)
	}
	return !vector.CannotFail(e) || slices.ContainsFunc(e.Args, mayFail)
}

// resultOf returns the expression of the column of a SELECT in FROM, or nil.
func resultOf(column *tree.Expr) *tree.Expr {
	q := column.Source.Query
	if cte := column.Source.CTE; cte != nil && !cte.Recursive {
		q = cte.Query
	}
	if q == nil || q.Select == nil || column.Index >= len(q.Select.Results) {
		return nil
	}
	return q.Select.Results[column.Index]
}

func hasCorrelatedQuery(e *tree.Expr) bool {
	outer, _ := vector.SourcesOf(&tree.Expr{Query: e.Query})
	return outer != nil || slices.ContainsFunc(e.Args, hasCorrelatedQuery)
}

// guarded returns an expression that is NULL unless some conditions hold.
func guarded(conditions []*tree.Expr, e *tree.Expr) *tree.Expr {
	if conditions == nil {
		return e
	}
	args := []*tree.Expr{conjunction(conditions), e, {Type: e.Type}}
	return &tree.Expr{Op: tree.OpCase, Type: e.Type, Args: args}
}

func callOf(f *types.Signature, args ...*tree.Expr) *tree.Expr {
	return &tree.Expr{Op: tree.OpCall, Type: f.Result, Func: f, Args: args}
}
