package catalog

import (
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/sql/pgsystem"
	"juno/internal/sql/schema"
)

// relation is a table as the catalog shows it. Its kind is "r" for a table, "v" for a view and "i"
// for an index. writable says which columns an INSERT can give.
type relation struct {
	oid          uint32
	schema, name string
	namespace    uint32
	kind         string // relkind
	indexed      bool
	doc          string
	columns      []attribute
	writable     schema.Writable
}

// attribute is a column of a relation.
type attribute struct {
	name    string
	typ     *pgsystem.Type
	notNull bool
	doc     string
}

// tables fills the whole catalog: first PostgreSQL's own objects, then the ledger's tables and
// functions, and last the tables of contracts.
func (b *builder) tables(schema juno.Schema) {
	b.system()
	b.types()
	b.procedures()
	relations := pgsystem.Relations()
	for i := range relations {
		r := relation{
			oid: relations[i].OID, schema: relations[i].Schema, name: relations[i].Name,
			namespace: catalogOID, kind: relations[i].Kind,
		}
		if r.schema == "information_schema" {
			r.namespace = informationOID
		}
		for _, c := range relations[i].Columns {
			r.columns = append(r.columns,
				attribute{name: c.Name, typ: typeNamed(c.Type), notNull: c.NotNull})
		}
		b.relation(&r)
	}
	namespaces := map[string]uint32{"public": publicOID}
	var ofContracts []*juno.TableInfo
	for i := range schema.Tables {
		t := &schema.Tables[i]
		// A name with a dot, module.table, belongs to a contract.
		switch module, _, found := strings.Cut(t.Name, "."); {
		case t.Function, t.Name == "trial":
			// The ledger's own table functions are added by b.functions. The table trial is left
			// out because it only serves EXPLAIN CALL, and tools read every table that is listed.
		case !found:
			b.ledgerTable(t, namespaces)
		// A module with a name such as public is left out, because its tables would pass for the
		// ledger's own.
		case !pgsystem.IsReservedSchema(module):
			ofContracts = append(ofContracts, t)
		}
	}
	b.functions(schema)
	// These come last, so that a collision of hashes cannot change the oid of any other object.
	for _, t := range ofContracts {
		if b.err == nil {
			b.ledgerTable(t, namespaces)
		}
	}
}

// typeNamed returns PostgreSQL's type of that name, or text if it is unknown.
func typeNamed(name string) *pgsystem.Type {
	if oid := pgsystem.OIDOf(name); oid != 0 {
		return pgsystem.TypeOf(oid)
	}
	return pgsystem.TypeOf(Text)
}

// ledgerTable adds a table of the ledger. The tables of a module of contracts go into a schema with
// the module's name.
func (b *builder) ledgerTable(t *juno.TableInfo, namespaces map[string]uint32) {
	r := relation{
		oid: b.oid("table " + t.Name), schema: "public", name: t.Name, kind: "r", doc: t.Doc,
		indexed: t.Key != nil || t.Unique != nil, writable: schema.WritableOf(t.Name),
	}
	if module, name, found := strings.Cut(t.Name, "."); found {
		r.schema, r.name = module, name
	}
	if namespaces[r.schema] == 0 {
		namespaces[r.schema] = b.oid("schema " + r.schema)
		b.namespace(namespaces[r.schema], r.schema)
	}
	r.namespace = namespaces[r.schema]
	for _, c := range t.Columns {
		oid := TypeOf(c.Kind)
		if journal.IsDateColumn(t.Name, c.Name) {
			oid = Date
		}
		r.columns = append(r.columns, attribute{
			name: c.Name, typ: pgsystem.TypeOf(oid), notNull: c.NotNull, doc: c.Doc,
		})
	}
	b.relation(&r)
	b.insert("pg_tables", row{
		"schemaname": r.schema, "tablename": r.name, "tableowner": user,
		"hasindexes": r.indexed, "hasrules": false, "hastriggers": false,
		"rowsecurity": false,
	})
	for _, statistics := range []string{
		"pg_stat_all_tables", "pg_stat_user_tables",
		"pg_statio_all_tables", "pg_statio_user_tables",
	} {
		values := row{"relid": r.oid, "schemaname": r.schema, "relname": r.name}
		if !strings.HasPrefix(statistics, "pg_statio") {
			values["n_live_tup"] = 0
		}
		b.insert(statistics, values)
	}
	b.keys(&r, t)
}

// relation adds a table with its columns, and the type of its rows.
func (b *builder) relation(r *relation) {
	rowType := b.oid("type " + r.schema + "." + r.name)
	class := row{
		"oid": r.oid, "relname": r.name, "relnamespace": r.namespace, "reltype": rowType,
		"relowner": ownerOID, "relfilenode": r.oid, "reltuples": -1, "relnatts": len(r.columns),
		"relpersistence": "p", "relkind": r.kind, "relispopulated": true, "relreplident": "d",
		"relhasindex": r.indexed,
	}
	// Ordinary tables have the access method heap, whose oid is 2.
	if r.kind == "r" {
		class["relam"] = 2
	}
	if r.schema == "pg_catalog" && r.kind == "r" {
		class["relreplident"] = "n"
	}
	b.insert("pg_class", class)
	array := b.oid("type " + r.schema + "._" + r.name)
	b.rowType(r, rowType, array)
	b.describe(r.oid, 0, r.doc)
	for i, a := range r.columns {
		b.attribute(r, i+1, a)
	}
	kind := map[string]string{"r": "BASE TABLE", "v": "VIEW"}[r.kind]
	b.insert("information_schema.tables", row{
		"table_schema": r.schema, "table_name": r.name, "table_type": kind,
		"is_insertable_into": yesNo(r.writable.Given != nil), "is_typed": "NO",
	})
	for _, table := range []string{"table_privileges", "role_table_grants"} {
		b.insert("information_schema."+table, row{
			"table_schema": r.schema, "table_name": r.name, "privilege_type": "SELECT",
			"is_grantable": "NO", "with_hierarchy": "YES", "grantor": user, "grantee": user,
		})
	}
}

// rowType adds the composite type of a relation's rows, and the type of an array of them.
func (b *builder) rowType(r *relation, oid, array uint32) {
	values := row{
		"oid": oid, "typname": r.name, "typnamespace": r.namespace, "typowner": ownerOID,
		"typlen": -1, "typtype": "c", "typcategory": "C", "typisdefined": true, "typdelim": ",",
		"typrelid": r.oid, "typarray": array, "typinput": "record_in", "typoutput": "record_out",
		"typreceive": "record_recv", "typsend": "record_send", "typalign": "d", "typstorage": "x",
		"typtypmod": -1, "typmodin": "-", "typmodout": "-", "typanalyze": "-", "typsubscript": "-",
	}
	b.insert("pg_type", values)
	values["oid"], values["typname"], values["typarray"] = array, "_"+r.name, 0
	values["typtype"], values["typcategory"], values["typrelid"] = "b", "A", 0
	values["typelem"], values["typinput"], values["typoutput"] = oid, "array_in", "array_out"
	values["typreceive"], values["typsend"] = "array_recv", "array_send"
	values["typanalyze"], values["typsubscript"] = "array_typanalyze", "array_subscript_handler"
	b.insert("pg_type", values)
}

// describe adds the comment on a relation, or on its column with the given number from 1.
func (b *builder) describe(oid uint32, column int, doc string) {
	if doc != "" {
		b.insert("pg_description", row{
			"objoid": oid, "classoid": classOID, "objsubid": column, "description": doc,
		})
	}
}

// attribute adds a column of a relation or an index. place is its number, from 1.
func (b *builder) attribute(r *relation, place int, a attribute) {
	number := func(field string) any {
		n, _ := strconv.Atoi(a.typ.Field(field))
		return n
	}
	values := row{
		"attrelid": r.oid, "attname": a.name, "atttypid": a.typ.OID, "attstattarget": -1,
		"attlen": number("typlen"), "attnum": place, "attcacheoff": -1, "atttypmod": -1,
		"attbyval": a.typ.Field("typbyval") == "t", "attalign": a.typ.Field("typalign"),
		"attstorage": a.typ.Field("typstorage"), "attnotnull": a.notNull, "attislocal": true,
		"attcollation": number("typcollation"),
	}
	if strings.HasPrefix(a.typ.Name, "_") {
		values["attndims"] = 1
	}
	b.insert("pg_attribute", values)
	if r.kind == "i" {
		return
	}
	b.describe(r.oid, place, a.doc)
	b.insert("information_schema.columns", informationColumn(r, place, a))
}

// informationColumn is a row of information_schema.columns.
func informationColumn(r *relation, place int, a attribute) row {
	typ := typeName(a.typ.OID)
	values := row{
		"table_schema": r.schema, "table_name": r.name, "column_name": a.name,
		"ordinal_position": place, "is_nullable": yesNo(!a.notNull), "data_type": typ,
		"udt_schema": "pg_catalog", "udt_name": a.typ.Name, "dtd_identifier": strconv.Itoa(place),
		"is_self_referencing": "NO", "is_identity": "NO", "identity_cycle": "NO",
		// Tools that copy a table leave out generated columns. So a column that the ledger fills is
		// not marked as generated, but only as not updatable.
		"is_generated": "NEVER", "is_updatable": yesNo(r.writable.Takes(a.name)),
	}
	if strings.HasPrefix(a.typ.Name, "_") {
		values["data_type"] = "ARRAY"
	}
	switch a.typ.OID {
	case Int2, Int4, Int8:
		bits, _ := strconv.Atoi(a.typ.Field("typlen"))
		values["numeric_precision"], values["numeric_precision_radix"] = 8*bits, 2
		values["numeric_scale"] = 0
	case Float8:
		values["numeric_precision"], values["numeric_precision_radix"] = 53, 2
	case Float4:
		values["numeric_precision"], values["numeric_precision_radix"] = 24, 2
	case Numeric:
		values["numeric_precision_radix"] = 10
	case Date:
		values["datetime_precision"] = 0
	case Timestamptz:
		values["datetime_precision"] = 6
	case Text, Varchar:
		values["character_octet_length"] = 1 << 30
	}
	return values
}

func yesNo(b bool) string {
	if b {
		return "YES"
	}
	return "NO"
}
