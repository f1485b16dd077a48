package sql

import (
	"slices"

	"juno/db/internal/vector"
	"juno/internal/sql/emit"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// SQLite shows a scan only the plain comparisons of its columns, and not which of them join. So a
// table with more to know gets the condition match(number, as_of) beside its others, which is
// always true. The number names a hint, and has a bit for each column that is a join key. A hint
// changes neither the rows nor their order, and every node writes the same ones.

// hint is what the statement says of one of its tables.
type hint struct {
	keys  uint64           // bits of the columns that are equated with those of other tables
	sieve *vector.Fragment // of its own conditions; may be nil
	// partner has keys that its rows must match; it may be nil.
	partner *vector.Partner
	page    // of which alone the rows matter
	// skips says that the history may leave out other accounts, as no condition can fail for those.
	skips bool
}

// hintsMax bounds the hints of a statement, and hintConditionsMax the conditions searched for them.
const hintsMax, hintConditionsMax = 64, 256

// bytes returns about how much memory a hint takes.
func (h *hint) bytes() (n int) {
	const sourceBytes, nodeBytes = 2 << 10, 512
	if h.sieve != nil {
		n += sourceBytes + nodeBytes*h.sieve.Nodes()
	}
	if h.partner != nil {
		n += sourceBytes + nodeBytes*h.partner.Nodes()
	}
	return n
}

// programUse is the state of a run that belongs to the program that SQLite runs.
type programUse struct {
	plan    *plan
	params  []types.Value
	rescans *rescans // may be nil
	hashUse
	ranking
}

func (r *run) hintOf(number int64) *hint {
	if n := int(uint64(number) % hintsMax); n < len(r.plan.hints) {
		return &r.plan.hints[n]
	}
	return nil
}

// hinter finds the hints of a statement.
type hinter struct {
	sources []*tree.Source
	places  []**tree.Expr  // the condition that each source may get its hint in
	holding [][]*tree.Expr // the conditions of each source
	hints   []hint
	// equated are the columns of the equalities that join.
	equated []*tree.Expr
	left    int // conditions
}

// addHints adds the hints to a statement, until remove is called.
func addHints(s *tree.Statement) (hints []hint, remove func()) {
	if !s.Ledger {
		return nil, func() {}
	}
	p := partsOf(s.Query)
	h := hinter{left: hintConditionsMax}
	for _, selection := range p.selects {
		conditions := []*tree.Expr{selection.Where}
		if selection.From != nil && innerConditions(selection.From, &conditions) {
			h.source(selection.From, &selection.Where, h.conjuncts(conditions...))
		} else {
			h.outerSources(selection.From)
		}
	}
	for _, e := range h.equated {
		h.noteKey(e)
	}
	if h.equated != nil && len(h.sources) <= hintsMax && !vector.ReadsArgument(s.Query) {
		h.findPartners()
	}
	order := s.Query.Order
	h.noteOrder(s.Query)
	var changed []**tree.Expr
	var before []*tree.Expr
	for i, place := range h.places {
		if place == nil || h.hints[i] == (hint{}) || len(hints) == hintsMax {
			continue
		}
		number := types.Int(int64(h.hints[i].keys*hintsMax) + int64(len(hints)))
		hints = append(hints, h.hints[i])
		changed, before = append(changed, place), append(before, *place)
		*place = conjunction(slices.DeleteFunc([]*tree.Expr{*place, hintCall(h.sources[i], number)},
			func(e *tree.Expr) bool { return e == nil }))
	}
	return hints, func() {
		s.Query.Order = order
		for i, place := range slices.Backward(changed) {
			*place = before[i]
		}
	}
}

func hintCall(s *tree.Source, number types.Value) *tree.Expr {
	asOf := &tree.Expr{Op: tree.OpColumn, Type: types.Int8, Source: s, Index: asOfIndex(s)}
	return &tree.Expr{
		Op: tree.OpCall, Type: types.Bool, Func: prefixHint,
		Args: []*tree.Expr{{Type: types.Int8, Value: number}, asOf},
	}
}

func asOfIndex(s *tree.Source) int {
	return slices.IndexFunc(s.Columns, func(c tree.Column) bool { return c.Name == asOfColumn })
}

// innerConditions appends those of the inner joins that no outer join fills with NULL. It reports
// false for a RIGHT or FULL JOIN.
func innerConditions(s *tree.Source, list *[]*tree.Expr) bool {
	j := s.Join
	switch {
	case j == nil:
		return true
	case j.Kind == "LEFT":
		return innerConditions(j.Left, list) && innerConditions(j.Right, new([]*tree.Expr))
	case j.Kind != "INNER" && j.Kind != "CROSS":
		return false
	}
	ok := innerConditions(j.Left, list) && innerConditions(j.Right, list)
	*list = append(*list, j.On)
	return ok
}

// conjuncts returns the operands of some conditions, and notes their equalities.
func (h *hinter) conjuncts(conditions ...*tree.Expr) []*tree.Expr {
	list := vector.Conjuncts(conditions...)
	list = list[:min(len(list), h.left)]
	h.left -= len(list)
	for _, e := range list {
		if e.Op != tree.OpCompare || e.Name != "=" {
			continue
		}
		for i, side := range e.Args {
			side = unlabelled(side)
			if side.Op == tree.OpColumn && readsOther(e.Args[1-i], side.Source) {
				h.equated = append(h.equated, side)
			}
		}
	}
	return list
}

// readsOther reports whether an expression has a column of another source than one.
func readsOther(e *tree.Expr, s *tree.Source) bool {
	return e.Op == tree.OpColumn && e.Source != s ||
		slices.ContainsFunc(e.Args, func(a *tree.Expr) bool { return readsOther(a, s) })
}

// source notes the tables of an item of FROM, whose rows matter only if some conditions hold. Their
// hints go into place, or if that is nil, into the ON of an inner join.
func (h *hinter) source(s *tree.Source, place **tree.Expr, conditions []*tree.Expr) {
	switch j := s.Join; {
	case j != nil:
		if place == nil && j.Kind != "LEFT" && j.On != nil {
			place = &j.On
		}
		h.source(j.Left, place, conditions)
		if hidesColumns(j) {
			place = nil
		}
		if j.Kind != "LEFT" {
			h.source(j.Right, place, conditions)
		} else if j.Right.Join == nil {
			h.source(j.Right, &j.On, h.conjuncts(j.On))
		}
	case s.Table != nil && !s.Table.Catalog && asOfIndex(s) >= 0:
		h.sources, h.places = append(h.sources, s), append(h.places, place)
		h.holding = append(h.holding, conditions)
		h.hints = append(h.hints, hint{sieve: vector.Sifting(s, conditions)})
		if t := findTable(s.Table.Name); t != nil && t.reorders {
			h.hints[len(h.hints)-1].skips = namesComeFirst(s, t, conditions)
		}
	}
}

// hidesColumns reports whether the right side of an inner join is written in parentheses. Outside
// them SQLite knows no hidden column, such as the one that a hint names.
func hidesColumns(j *tree.Join) bool {
	right := &tree.Expr{Query: &tree.Query{Select: &tree.Select{From: j.Right}}}
	return j.Right.Join != nil && emit.Parenthesizes(j, hasCorrelatedQuery(right))
}

// namesComeFirst reports whether a table has conditions on its names, and SQLite computes none that
// can fail before the last of them.
func namesComeFirst(s *tree.Source, t *tableInfo, conditions []*tree.Expr) bool {
	isName := func(e *tree.Expr) bool {
		e = unlabelled(e)
		return e.Source == s && t.columns[e.Index].push == pushName
	}
	for i, e := range slices.Backward(conditions) {
		if slices.ContainsFunc(e.Args, isName) {
			return vector.CannotFail(conditions[:i]...)
		}
	}
	return false
}

// outerSources notes the right tables of outer joins, whose own ON is all that is known to hold
// beside a RIGHT or FULL JOIN.
func (h *hinter) outerSources(s *tree.Source) {
	for ; s != nil && s.Join != nil; s = s.Join.Left {
		if j := s.Join; j.Kind != "INNER" && j.On != nil && j.Right.Join == nil {
			h.conjuncts(j.On)
			h.source(j.Right, &j.On, nil)
		}
	}
}

// findPartners gives each table the first that it is joined with and that has conditions.
func (h *hinter) findPartners() {
	for i, s := range h.sources {
		for k := 0; k < len(h.sources) && h.hints[i].partner == nil; k++ {
			h.hints[i].partner = vector.PartnerOf(s, h.sources[k], h.holding[i], h.holding[k])
		}
	}
}

// noteKey marks a column as a join key, also through subqueries, which SQLite may merge into their
// parents. One with an index needs no mark.
func (h *hinter) noteKey(e *tree.Expr) {
	s := e.Source
	if i := slices.Index(h.sources, s); i >= 0 {
		t := findTable(s.Table.Name)
		if isHashable(s.Table.Name) && e.Index < keyColumnsMax &&
			(t == nil || t.columns[e.Index].push.isUnplanned()) {
			h.hints[i].keys |= 1 << e.Index
		}
		return
	}
	if result := resultOf(e); result != nil && unlabelled(result).Op == tree.OpColumn {
		h.noteKey(unlabelled(result))
	}
}

// keyColumnsMax is how many columns the number of a hint has bits for.
const keyColumnsMax = 56

// takeHint takes the hint of the table, if it has one.
func (p *planner) takeHint(tls *libc.TLS, words uintptr) {
	for i := range int(p.info.FnConstraint) {
		c := element[lite.Tsqlite3_index_constraint](p.info.FaConstraint, i)
		if conditionOps[c.Fop] != opPrefix || c.Fusable == 0 || c.FiColumn < 0 ||
			p.bound.columns[c.FiColumn].push != pushAsOf {
			continue
		}
		if value := constantOf(tls, words, i); value != 0 {
			p.keys = uint64(lite.Xsqlite3_value_int64(tls, value)) / hintsMax
			p.take(i, condition{push: pushHint, op: opPrefix}, "", true)
			return
		}
	}
}

// constantOf returns the right side of the i-th condition if that is a constant, and otherwise 0.
func constantOf(tls *libc.TLS, words uintptr, i int) uintptr {
	const wordBytes = 8
	out := tls.Alloc(wordBytes)
	defer tls.Free(wordBytes)
	if lite.Xsqlite3_vtab_rhs_value(tls, words, int32(i), out) != lite.SQLITE_OK {
		return 0
	}
	return *at[uintptr](out)
}
