package catalog

import (
	_ "embed" // for the lists
	"maps"
	"slices"
	"strings"

	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/pgsystem"
)

// The oids of built-in roles, namespaces and relations, as PostgreSQL has them. Only
// informationOID is not fixed there, and may differ between servers.
const (
	// ownerOID is the role of the session's user.
	ownerOID         = 10
	databaseOwnerOID = 6171
	catalogOID       = 11
	publicOID        = 2200
	informationOID   = 13207
	classOID         = 1259
	namespaceOID     = 2615 // pg_namespace
)

// Settings that clients ask for: name, value, unit, type and context, with | between them.
//
//go:embed settings.txt
var settingsText string

// defaults are the rows of pg_settings.
var defaults = readSettings()

type setting struct{ name, value, unit, kind, context string }

func readSettings() []setting {
	var all []setting
	for line := range strings.Lines(settingsText) {
		f := strings.Split(strings.TrimSuffix(line, "\n"), "|")
		all = append(all, setting{f[0], f[1], f[2], f[3], f[4]})
	}
	return all
}

// user is a placeholder that is replaced by the name of the session's user.
var user = pgcatalog.UserCell

// system fills the relations with the objects that every PostgreSQL server has. The numbers are
// PostgreSQL's own oids, and encoding 6 is UTF8.
func (b *builder) system() {
	for _, n := range []struct {
		oid  uint32
		name string
	}{
		{catalogOID, "pg_catalog"},
		{99, "pg_toast"},
		{publicOID, "public"},
		{informationOID, "information_schema"},
	} {
		b.namespace(n.oid, n.name)
	}
	b.insert("pg_description", row{
		"objoid": publicOID, "classoid": namespaceOID, "description": "standard public schema",
	})
	b.insert("pg_database", row{
		"oid": databaseOID, "datdba": ownerOID, "encoding": 6,
		"datlocprovider": "c", "datallowconn": true,
		"datconnlimit": -1, "dattablespace": 1663, "datcollate": "C.UTF-8", "datctype": "C.UTF-8",
		"datname": pgcatalog.DatabaseCell,
	})
	role := row{
		"oid": ownerOID, "rolinherit": true, "rolcanlogin": true, "rolconnlimit": -1,
		"rolname": user, "rolsuper": false, "rolcreaterole": false, "rolcreatedb": false,
		"rolreplication": false, "rolbypassrls": false, "rolpassword": "********",
	}
	b.insert("pg_authid", role)
	b.insert("pg_roles", role)
	role["oid"], role["rolname"], role["rolcanlogin"] = databaseOwnerOID, "pg_database_owner", false
	b.insert("pg_authid", role)
	b.insert("pg_roles", role)
	b.insert("pg_user", row{"usesysid": ownerOID, "usename": user, "passwd": "********"})
	b.insert("information_schema.enabled_roles", row{"role_name": user})
	b.insert("information_schema.information_schema_catalog_name", row{})
	b.insert("information_schema.character_sets", row{
		"character_set_name": "UTF8", "character_repertoire": "UCS", "form_of_use": "UTF8",
		"default_collate_catalog": pgcatalog.DatabaseCell,
	})
	b.insert("pg_am", row{
		"oid": 2, "amname": "heap", "amhandler": "heap_tableam_handler", "amtype": "t",
	})
	b.insert("pg_am", row{"oid": 403, "amname": "btree", "amhandler": "bthandler", "amtype": "i"})
	b.insert("pg_tablespace", row{"oid": 1663, "spcname": "pg_default", "spcowner": ownerOID})
	b.insert("pg_tablespace", row{"oid": 1664, "spcname": "pg_global", "spcowner": ownerOID})
	b.insert("pg_language", row{"oid": 12, "lanname": "internal", "lanowner": ownerOID})
	b.insert("pg_language", row{
		"oid": 14, "lanname": "sql", "lanowner": ownerOID, "lanpltrusted": true,
	})
	collations := map[int]string{100: "default", 950: "C", 951: "POSIX"}
	for _, oid := range slices.Sorted(maps.Keys(collations)) {
		name := collations[oid]
		b.insert("pg_collation", row{
			"oid": oid, "collname": name, "collnamespace": catalogOID, "collowner": ownerOID,
			"collprovider": "c", "collisdeterministic": true, "collencoding": -1,
		})
	}
}

func emptyNull(s string) any {
	if s == "" {
		return nil
	}
	return s
}

func (b *builder) namespace(oid uint32, name string) {
	values := row{"oid": oid, "nspname": name, "nspowner": ownerOID}
	// The schema public gets PostgreSQL's default owner and privileges. With any others, pg_dump
	// would write statements that set them.
	if oid == publicOID {
		values["nspowner"] = databaseOwnerOID
		values["nspacl"] = "{pg_database_owner=UC/pg_database_owner,=U/pg_database_owner}"
	}
	b.insert("pg_namespace", values)
	b.insert("information_schema.schemata", row{"schema_name": name, "schema_owner": user})
}

// types fills pg_type with the types of PostgreSQL.
func (b *builder) types() {
	for _, t := range pgsystem.Types() {
		values := row{
			"typnamespace": catalogOID, "typowner": ownerOID, "typisdefined": true, "typtypmod": -1,
		}
		for i, column := range pgsystem.TypeColumns {
			values[column] = t.Fields[i]
		}
		b.insert("pg_type", values)
	}
	for _, r := range [][2]string{
		{"int4range", "int4"},
		{"numrange", "numeric"},
		{"tsrange", "timestamp"},
		{"tstzrange", "timestamptz"},
		{"daterange", "date"},
		{"int8range", "int8"},
	} {
		b.insert("pg_range",
			row{"rngtypid": pgsystem.OIDOf(r[0]), "rngsubtype": pgsystem.OIDOf(r[1])})
	}
}

// procedures fills pg_proc with built-in functions, mainly those that pg_type names. Drivers join
// the two to recognize arrays.
func (b *builder) procedures() {
	// The fields of f are the oid, the name, the volatility, the result type and the argument
	// types.
	for _, f := range pgcatalog.Procedures() {
		b.insert("pg_proc", row{
			"oid": f[0], "proname": f[1], "provolatile": f[2], "prorettype": f[3],
			"proargtypes": strings.Join(f[4:], " "), "pronargs": len(f[4:]), "prosrc": f[1],
			"pronamespace": catalogOID, "proowner": ownerOID, "prolang": 12, "procost": 1,
			"prokind": "f", "proparallel": "s",
		})
	}
}
