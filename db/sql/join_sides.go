package sql

import (
	"fmt"
	"math"
	"slices"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"

	lite "modernc.org/sqlite/lib"
)

// The rows of a stored side are in a rowFile, and are read as a virtual table, which hash_join.go
// treats like any other.

// sidesMax bounds the sides of a statement that are stored, and sideWidthMax their columns.
const sidesMax, sideWidthMax = 16, 56

// storedSide describes the table of a side whose last columns are digests.
type storedSide struct {
	keys, checks int
	// alternatives has the bits of the key columns of which only one needs to match.
	alternatives uint64
	// SQLite is told what it knew of the side: its estimates, and that it has the wanted order.
	cost, rows int64
	sorted     bool
	// partly says that some of the sources that it is joined with may be read after it.
	partly bool
}

func (s storedSide) isAlternative(column int) bool { return s.alternatives>>column&1 != 0 }

// The beginnings of the names of those columns.
const keyColumn, checkColumn = "key", "check"

// sideTable returns the table of the n-th side. It can take no argument, since SQLite passes none
// to the scan for unmatched rows.
func sideTable(n int, kinds []kind, stored storedSide) *tableInfo {
	t := &tableInfo{computed: true, side: stored}
	t.name = fmt.Sprint(resultPrefix, "side_", n, stored)
	add := func(prefix string, k kind) {
		t.name += itoa(int(k.class))
		t.columns = append(t.columns, columnInfo{name: prefix + itoa(len(t.columns)+1), kind: k})
	}
	for _, k := range kinds {
		add("c", k)
	}
	for range stored.keys {
		add(keyColumn, kindInteger)
	}
	for range stored.checks {
		add(checkColumn, kindInteger)
	}
	t.open = func(r *run, _ *scan) (reader, error) {
		return &fileRows{of: r.sides[n], to: r.sides[n].size()}, nil
	}
	return t
}

// takeProbes plans the scan of a side by its digests. It reports false if the loop would be outside
// those that it is joined with.
func (p *planner) takeProbes() bool {
	side, columns := p.bound.side, p.bound.columns
	firstCheck, lacks, keyed := len(columns)-side.checks, false, false
	var usable []int
	missing := side.alternatives
	constraint := func(i int) *lite.Tsqlite3_index_constraint {
		return element[lite.Tsqlite3_index_constraint](p.info.FaConstraint, i)
	}
	for i := range int(p.info.FnConstraint) {
		switch c := constraint(i); {
		case int(c.FiColumn) < firstCheck-side.keys || conditionOps[c.Fop] != opPrefix:
		case c.Fusable == 0:
			lacks = true
		default:
			usable, missing = append(usable, i), missing&^(1<<c.FiColumn)
		}
	}
	for _, i := range usable {
		column := int(constraint(i).FiColumn)
		if missing != 0 && side.isAlternative(column) {
			continue // a row may match only the missing alternative
		}
		keyed = keyed || column < firstCheck
		key := condition{op: '=', takes: classInteger, column: column}
		p.take(i, key, columns[column].name, true)
	}
	if side.sorted {
		p.info.ForderByConsumed = 1
	}
	// Each probe makes it just enough cheaper that SQLite passes it.
	p.info.FestimatedCost = float64(side.cost) * math.Pow(0.85, float64(len(p.plan.conditions)-1))
	p.info.FestimatedRows = max(1, side.rows)
	return !lacks || keyed && side.partly
}

// storeAll stores the sides of a rewritten statement.
func (a *answer) storeAll(found *rewritten, args []juno.Arg) error {
	r := a.run
	// Only the program as it was written can say whether the result lacks history.
	lacking := r.lacking
	defer func() { r.lacking = lacking }()
	for _, p := range found.sides {
		if err := a.eachRow(p, args, r.newSide().add); err != nil {
			return err
		}
		a.abandonAttempt()
	}
	if r.lacking != lacking {
		return r.lacks()
	}
	return r.take(int64(found.plan.size()))
}

func (r *run) newSide() *rowFile {
	r.sides = append(r.sides, r.newRowFile())
	return r.sides[len(r.sides)-1]
}

// closeSides releases the sides from the n-th on.
func (r *run) closeSides(n int) {
	for _, f := range r.sides[n:] {
		f.close()
	}
	r.sides = r.sides[:n]
}

// isStoredFirst reports whether the right side of a join is stored before the statement begins.
// That keeps its ORDER BY, which SQLite would ignore, and released nodes sign the rows in this
// order.
func isStoredFirst(j *tree.Join) bool {
	s := j.Right
	return (j.Kind == "RIGHT" || j.Kind == "FULL") && j.On != nil &&
		len(s.Columns) <= sideWidthMax &&
		(s.Query != nil || s.Call != nil || s.CTE != nil && !s.CTE.Recursive)
}

// prepareSides takes the place of a statement's first attempt.
func (a *answer) prepareSides(args []juno.Arg) (err error) {
	r := a.run
	if err := a.bindProgram(a.plan, args); err != nil {
		return err
	}
	a.abandonAttempt()
	if r.first > 1 || r.head.Index < r.limits.EntriesMin || !a.findFragments() {
		r.statement, err = a.plan.resolveAgain(r.ctx)
	}
	return err
}

// storeSides changes the statement to read stored rows. A side that fails stays as it is.
func (a *answer) storeSides(args []juno.Arg) {
	r := a.run
	if r.statement == nil {
		return
	}
	sides := partsOf(r.statement.Query).sides
	for _, s := range slices.Backward(sides[:min(len(sides), sidesMax)]) {
		all, kinds := make([]int, len(s.Columns)), make([]kind, len(s.Columns))
		for i, c := range s.Columns {
			all[i], kinds[i] = i, kindOfType(c.Type)
		}
		whole := &side{source: s}
		q, t := whole.query(all, math.MaxUint64), sideTable(len(r.sides), kinds, storedSide{})
		if vector.StandsAlone(q) &&
			a.selectPart(&vector.Part{Query: q}, args, r.newSide().add) == nil &&
			a.conn.provideTable(t) == nil {
			whole.readFrom(t, all)
		}
	}
}

func kindOfType(t types.Type) kind {
	switch t {
	case types.Text, types.Varchar, types.Date, types.Timestamp, types.Timestamptz:
		return kindText
	case types.Numeric:
		return kindExact
	case types.Int2, types.Int4, types.Int8, types.Bool:
		return kindInteger
	}
	return kindBlob
}
