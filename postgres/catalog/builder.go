package catalog

import (
	"context"
	"database/sql"
	_ "embed" // for the lists
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno/postgres/system"
)

// row is a row of a relation: values by column. A column that is missing has the zero value of its
// type if it cannot be NULL.
type row map[string]any

// builder makes the tables. The first error stays, and ends everything after it.
type builder struct {
	conn      *sql.Conn
	relations map[string]*system.Relation
	inserts   map[string]*sql.Stmt
	oids      map[uint32]bool
	err       error
}

func (b *builder) exec(text string, args ...any) {
	if b.err == nil {
		if _, err := b.conn.ExecContext(context.Background(), text, args...); err != nil {
			b.err = fmt.Errorf("%.100s: %w", text, err)
		}
	}
}

// tableName returns what a relation is called in SQLite.
func tableName(r *system.Relation) string {
	if r.Schema == "information_schema" {
		return r.Schema + "." + r.Name
	}
	return r.Name
}

// declare makes the tables of PostgreSQL's own relations, and those that its functions read.
func (b *builder) declare() {
	b.relations, b.inserts = map[string]*system.Relation{}, map[string]*sql.Stmt{}
	b.oids = map[uint32]bool{}
	relations := system.Relations()
	for i := range relations {
		r := &relations[i]
		b.relations[tableName(r)] = r
		var columns []string
		for _, c := range r.Columns {
			columns = append(columns, `"`+c.Name+`" `+affinity(c.Type))
		}
		b.exec(`CREATE TABLE "` + tableName(r) + `" (` + strings.Join(columns, ", ") + ")")
	}
	for _, text := range strings.Split(`
		CREATE TABLE juno_session (version TEXT, database TEXT, schema TEXT, user TEXT,
			process INTEGER, client TEXT, run INTEGER, now TEXT, started TEXT,
			transaction_id INTEGER);
		INSERT INTO juno_session (schema) VALUES ('public');
		CREATE TABLE juno_objects (kind TEXT, oid INTEGER, schema TEXT, name TEXT,
			visible INTEGER, shown TEXT, PRIMARY KEY (kind, oid)) WITHOUT ROWID;
		CREATE TABLE juno_definitions (kind TEXT, object INTEGER, place INTEGER, definition TEXT,
			PRIMARY KEY (kind, object, place)) WITHOUT ROWID;
		CREATE TABLE juno_keywords (word TEXT, catcode TEXT, barelabel INTEGER, catdesc TEXT,
			baredesc TEXT)`, ";") {
		b.exec(text)
	}
}

// affinity returns the type that SQLite gives a column.
func affinity(typ string) string {
	switch typ {
	case "bool", "int2", "int4", "int8", "oid", "xid", "cid", "regclass", "regtype":
		return "INTEGER"
	case "float4", "float8":
		return "REAL"
	}
	return "TEXT"
}

// insert adds a row to a relation.
func (b *builder) insert(table string, values row) {
	if b.err != nil {
		return
	}
	r := b.relations[table]
	args, used := make([]any, len(r.Columns)), 0
	for i, c := range r.Columns {
		value, given := values[c.Name]
		if given {
			used++
		} else if c.NotNull {
			value = any("")
			if affinity(c.Type) != "TEXT" {
				value = 0
			}
		}
		args[i] = value
	}
	if used != len(values) {
		b.err = fmt.Errorf("%s lacks a column of %s", table, slices.Sorted(maps.Keys(values)))
		return
	}
	b.prepared(table, len(args), args)
}

// prepared runs an INSERT that is prepared once.
func (b *builder) prepared(table string, columns int, args []any) {
	statement := b.inserts[table]
	if statement == nil {
		text := `INSERT INTO "` + table + `" VALUES (?` + strings.Repeat(", ?", columns-1) + ")"
		if statement, b.err = b.conn.PrepareContext(context.Background(), text); b.err != nil {
			return
		}
		b.inserts[table] = statement
	}
	if _, err := statement.Exec(args...); err != nil {
		b.err = fmt.Errorf("insert into %s: %w", table, err)
	}
}

// object notes the name of something that has an oid, for casts from and to regclass and its kin.
func (b *builder) object(kind string, oid uint32, schema, name string) {
	visible := schema == "public" || schema == "pg_catalog"
	shown := quoteIdent(name)
	if !visible && schema != "" {
		shown = quoteIdent(schema) + "." + shown
	}
	if b.err == nil {
		b.prepared("juno_objects", 6,
			[]any{kind, oid, schema, name, visible || schema == "", shown})
	}
}

// define notes what a function such as pg_get_indexdef says of an object.
func (b *builder) define(kind string, oid uint32, place int, definition string) {
	if b.err == nil {
		b.prepared("juno_definitions", 4, []any{kind, oid, place, definition})
	}
}

// firstOID is the first oid that PostgreSQL gives to what users make.
const firstOID = 16384

// oid returns a number for an object of the ledger. It depends on the name, and so stays the same
// when tables come and go.
func (b *builder) oid(name string) uint32 {
	const prime, span = 16777619, 1 << 30
	hash := uint32(2166136261) // FNV-1a
	for i := range len(name) {
		hash = (hash ^ uint32(name[i])) * prime
	}
	oid := firstOID + hash%span
	for b.oids[oid] {
		oid++
	}
	b.oids[oid] = true
	return oid
}
