// Package pgsystem lists the built-in objects of PostgreSQL 15: its common types, and the relations
// of pg_catalog and information_schema with their columns. Package juno/internal/sql/dialect needs
// them to classify a query, and package juno/internal/serve/postgres/catalog to answer it.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// Both lists were taken from a PostgreSQL server. Oids, the numbers of objects, are the same on
// every server below 10000, and clients rely on some of them. The higher ones are as on that
// server. The package is pure, and pg_type is the only relation whose rows it holds.
package pgsystem

import (
	_ "embed" // for the lists
	"strconv"
	"strings"
	"sync"
)

// Relation is a table or a view.
type Relation struct {
	Schema  string // "pg_catalog" or "information_schema"
	Name    string
	OID     uint32
	Kind    string // relkind: "r" or "v"
	Columns []Column
}

// Column is a column of a relation.
type Column struct {
	Name    string
	Type    string // as pg_type has it: "int4", "_text" for text[]
	NotNull bool
}

// Type is a row of pg_type.
type Type struct {
	OID  uint32
	Name string
	// Fields are the columns that TypeColumns names, as text.
	Fields []string
}

// TypeColumns are the columns of pg_type that Type.Fields has, in their order.
var TypeColumns = strings.Fields(`oid typname typlen typbyval typtype typcategory typispreferred
	typdelim typsubscript typelem typarray typinput typoutput typreceive typsend typmodin typmodout
	typanalyze typalign typstorage typcollation`)

// One relation a line: [information_schema.]name oid relkind column:type …, with ! for NOT NULL.
//
//go:embed relations.txt
var relationsText string

// One type a line, the columns of TypeColumns.
//
//go:embed types.txt
var typesText string

// The lists are read once, when they are first needed.
var (
	relations = sync.OnceValue(readRelations)
	types     = sync.OnceValue(readTypes)
)

// typeList holds the types in the order of their oids, with indexes by name and by oid.
type typeList struct {
	all    []Type
	byName map[string]*Type
	byOID  map[uint32]*Type
}

// Relations returns all relations. The caller must not change them.
func Relations() []Relation { return relations() }

// Types returns all types in the order of their oids. The caller must not change them.
func Types() []Type { return types().all }

// OIDOf returns the oid of a type, 0 if there is none of that name.
func OIDOf(name string) uint32 {
	if t := types().byName[name]; t != nil {
		return t.OID
	}
	return 0
}

// TypeOf returns the type with an oid, nil if there is none.
func TypeOf(oid uint32) *Type { return types().byOID[oid] }

// Field returns a column of the type as text, "" if there is none of that name.
func (t *Type) Field(column string) string {
	for i, c := range TypeColumns {
		if c == column {
			return t.Fields[i]
		}
	}
	return ""
}

func readRelations() []Relation {
	var all []Relation
	for line := range strings.Lines(relationsText) {
		fields := strings.Fields(line)
		r := Relation{Name: fields[0], OID: number(fields[1]), Kind: fields[2]}
		r.Schema = "pg_catalog"
		if schema, name, found := strings.Cut(r.Name, "."); found {
			r.Schema, r.Name = schema, name
		}
		for _, column := range fields[3:] {
			name, typ, _ := strings.Cut(column, ":")
			typ, notNull := strings.CutSuffix(typ, "!")
			r.Columns = append(r.Columns, Column{name, typ, notNull})
		}
		all = append(all, r)
	}
	return all
}

func readTypes() typeList {
	l := typeList{byName: map[string]*Type{}, byOID: map[uint32]*Type{}}
	for line := range strings.Lines(typesText) {
		fields := strings.Fields(line)
		l.all = append(l.all, Type{OID: number(fields[0]), Name: fields[1], Fields: fields})
	}
	for i := range l.all {
		t := &l.all[i]
		l.byName[t.Name], l.byOID[t.OID] = t, t
	}
	return l
}

func number(s string) uint32 {
	n, err := strconv.ParseUint(s, 10, 32)
	if err != nil {
		panic("pgsystem: " + err.Error())
	}
	return uint32(n)
}

// IsReservedSchema reports whether a schema exists in every database, so that no module of
// contracts can have it.
func IsReservedSchema(name string) bool {
	return name == "public" || name == "pg_catalog" || name == "information_schema"
}
