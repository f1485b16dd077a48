package sql

import (
	"math"
	"strings"

	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
	"juno/postgres/system"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// The relations of PostgreSQL's catalog are virtual tables over rows in memory. A statement finds
// them in the session that its context carries. They share the cursors of the ledger's tables, and
// differ in how a scan is planned: by the one equality that leaves the fewest rows.

// catalogSource is the Source of an engine that answers queries of the catalog. Such an engine
// does not decide the memory limit of the process.
type catalogSource interface{ ServesCatalog() }

func servesCatalog(s Source) bool {
	_, serves := s.(catalogSource)
	return serves
}

// openCatalog gives a statement of the catalog its session, and registers the relations.
func (c *conn) openCatalog(r *run) error {
	const key = "the relations of the catalog"
	if !servesCatalog(r.source) {
		return nil
	}
	r.session = pgcatalog.From(r.ctx)
	if r.env.Session = r.session; c.provided[key] {
		return nil
	}
	c.provided[key] = true
	ledger := c.modules
	defer func() { c.modules = ledger }()
	c.modules = c.module()
	m := at[lite.Sqlite3_module](c.modules)
	m.FxBestIndex, m.FxFilter = funcWord(planLookup), funcWord(startLookup)
	m.FxRowid = funcWord(relationRowID)
	for _, declared := range system.Relations() {
		described := schema.Relation(declared.Schema, declared.Name)
		t := &tableInfo{name: described.Name, untyped: true}
		for _, column := range described.Columns {
			t.columns = append(t.columns, columnInfo{name: column.Name})
		}
		if err := c.registerTable(t); err != nil {
			return err
		}
	}
	return nil
}

// relation returns the rows that the current statement sees in a relation.
func (t *boundTable) relation() *pgcatalog.Table {
	if r := t.conn.run; r != nil && r.session != nil {
		return r.session.Table(t.name)
	}
	return nil
}

// planLookup numbers a plan by the column that it looks up, from 1; plan 0 reads all rows.
func planLookup(tls *libc.TLS, table, words uintptr) int32 {
	t := at[boundTable](at[liteTable](table).bound).relation()
	info := at[lite.Sqlite3_index_info](words)
	best, distinct := -1, 1
	for i := range int(info.FnConstraint) {
		c := element[lite.Tsqlite3_index_constraint](info.FaConstraint, i)
		if c.Fusable == 0 || c.Fop != lite.SQLITE_INDEX_CONSTRAINT_EQ || c.FiColumn < 0 ||
			!strings.EqualFold(libc.GoString(lite.Xsqlite3_vtab_collation(tls, words, int32(i))),
				"BINARY") {
			continue
		}
		if n := t.Distinct(int(c.FiColumn)); n > distinct {
			best, distinct, info.FidxNum = i, n, c.FiColumn+1
		}
	}
	if best >= 0 {
		element[lite.Tsqlite3_index_constraint_usage](info.FaConstraintUsage, best).FargvIndex = 1
	}
	rows := math.Ceil(float64(t.Len()) / float64(distinct))
	info.FestimatedRows, info.FestimatedCost = max(1, int64(rows)), rows+1
	return lite.SQLITE_OK
}

func startLookup(tls *libc.TLS, p uintptr, plan int32, _ uintptr, count int32,
	words uintptr,
) int32 {
	cur := at[cursor](at[liteCursor](p).bound)
	r, t := cur.table.conn.run, cur.table.relation()
	rows := &relationRows{session: r.session, table: t, at: -1}
	if args := (arguments{tls: tls, words: words, count: int(count)}); plan > 0 {
		switch args.storage(0) {
		case lite.SQLITE_NULL:
			rows.indexed = true
		case lite.SQLITE_INTEGER:
			rows.found, rows.indexed = t.Lookup(int(plan-1), types.Int(args.integer(0)))
		case lite.SQLITE_TEXT:
			rows.found, rows.indexed = t.Lookup(int(plan-1), types.Str(args.text(0)))
		}
	}
	cur.reader, cur.scan = rows, scan{}
	if err := cur.advance(r); err != nil {
		r.fail(err)
		return lite.SQLITE_ERROR
	}
	return lite.SQLITE_OK
}

func relationRowID(_ *libc.TLS, p, out uintptr) int32 {
	if rows, ok := at[cursor](at[liteCursor](p).bound).reader.(*relationRows); ok {
		*at[int64](out) = int64(rows.at)
	}
	return lite.SQLITE_OK
}

// relationRows reads the rows that a lookup has found, or else all.
type relationRows struct {
	session *pgcatalog.Session
	table   *pgcatalog.Table
	indexed bool
	found   []int32
	at      int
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

func (r *relationRows) column(i int, out *result) {
	switch v := r.table.Cell(r.session, r.at, i); v.Class {
	case types.Null:
		out.null()
	case types.Integer:
		out.integer(v.Int)
	case types.Float:
		out.real(v.Float)
	case types.Blob:
		out.blob(v.Text)
	default:
		out.string(v.Text)
	}
}

func (r *relationRows) close() {}
