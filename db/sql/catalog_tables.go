package sql

import (
	"strings"
	"sync"

	"juno/db/internal/execute"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/pgsystem"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
)

// The relations of PostgreSQL's catalog are rows in memory. A statement finds them in the session
// that its context carries.

// catalogSource is the Source of an engine that answers queries of the catalog. Such an engine
// does not decide the memory limit of the process.
type catalogSource interface{ ServesCatalog() }

func servesCatalog(s Source) bool {
	_, serves := s.(catalogSource)
	return serves
}

// relations describes the relations of the catalog, by name.
var relations = sync.OnceValue(func() map[string]*execute.Table {
	all := map[string]*execute.Table{}
	for _, declared := range pgsystem.Relations() {
		relation := schema.Relation(declared.Schema, declared.Name)
		t := &execute.Table{Handle: relation, Position: -1}
		for _, c := range relation.Columns {
			column := execute.Column{Operators: "="}
			// Only the name and the type of a column are known here, so they serve to guess how
			// many rows an equality leaves.
			switch {
			case c.Name == "oid":
				column.Index = execute.FewRows
			case strings.HasSuffix(c.Name, "id"), strings.HasSuffix(c.Name, "name"):
				column.Index = execute.SomeRows
			case c.Type == types.Oid:
				column.Index = execute.ManyRows
			}
			t.Columns = append(t.Columns, column)
		}
		all[relation.Name] = t
	}
	return all
})

// openRelation opens a relation of the catalog. Of the equalities that have an index and whose
// value is not floating point, it uses the one that finds the fewest rows. Without any, it reads
// all rows.
func (r *run) openRelation(name string, bounds []execute.Bound) reader {
	rows := &relationRows{session: r.session, at: -1}
	if r.session != nil {
		rows.table = r.session.Table(name)
	}
	for _, b := range bounds {
		found, indexed := rows.table.Lookup(b.Column, b.Value)
		if indexed && b.Value.Class != types.Float &&
			(!rows.indexed || len(found) < len(rows.found)) {
			rows.found, rows.indexed = found, true
		}
	}
	return rows
}

// relationRows reads the rows that a lookup has found, or else all.
type relationRows struct {
	session *pgcatalog.Session
	table   *pgcatalog.Table
	indexed bool
	// found has the numbers of the rows that are still to be read. It counts only if indexed is
	// set.
	found []int32
	// at is the number of the current row, or -1 before the first.
	at int
}

func (r *relationRows) next() (bool, error) {
	switch {
	case !r.indexed:
		r.at++
		return r.at < r.table.Len(), nil
	case len(r.found) == 0:
		return false, nil
	}
	r.at, r.found = int(r.found[0]), r.found[1:]
	return true, nil
}

func (r *relationRows) column(i int, out *result) { out.Value = r.table.Cell(r.session, r.at, i) }

func (r *relationRows) close() {}
