package sql

import (
	"fmt"
	"slices"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// SQLite builds no index on a derived table at the right side of a RIGHT or FULL JOIN. So its rows
// are stored first, and read as a virtual table, which hash_join.go treats like any other.

// sidesMax bounds the sides of a statement that are stored, and sideWidthMax their columns.
const sidesMax, sideWidthMax = 16, 56

func hasUnindexedSide(j *tree.Join) bool {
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
		q, t := vector.Alone(s), sideTable(len(r.sides), s.Columns)
		if q == nil {
			continue
		}
		rows := r.newRowFile()
		r.sides = append(r.sides, rows)
		err := a.selectPart(&vector.Part{Query: q}, args, rows.add)
		if err != nil || a.conn.provideTable(t) != nil {
			continue
		}
		*s = tree.Source{
			Alias: s.Alias, Table: &tree.Table{Name: t.name, Catalog: true},
			Columns: slices.Clone(s.Columns),
		}
		for i := range s.Columns {
			s.Columns[i].Name, s.Columns[i].NotNull = t.columns[i].name, false
		}
	}
}

// sideTable returns the table of the n-th side. It can take no argument, since SQLite passes none
// to the scan for unmatched rows.
func sideTable(n int, columns []tree.Column) *tableInfo {
	t := &tableInfo{name: fmt.Sprint(resultPrefix, "side_", n, "_"), computed: true}
	for i, c := range columns {
		k := kindBlob
		switch c.Type {
		case types.Text, types.Varchar, types.Date, types.Timestamp, types.Timestamptz:
			k = kindText
		case types.Numeric:
			k = kindExact
		case types.Int2, types.Int4, types.Int8, types.Bool:
			k = kindInteger
		}
		t.name += itoa(int(k.class))
		t.columns = append(t.columns, columnInfo{name: "c" + itoa(i+1), kind: k})
	}
	t.open = func(r *run, _ *scan) (reader, error) {
		return &fileRows{of: r.sides[n], to: r.sides[n].size()}, nil
	}
	return t
}
