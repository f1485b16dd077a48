package catalog

import (
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/sql/texts"
)

// The kinds of unique indexes. The first two are values of pg_constraint.contype.
const (
	primaryKey = "p"
	uniqueKey  = "u" // its columns can be NULL
	// conflictTarget is an index without a constraint. ON CONFLICT can name its column, but rows
	// may repeat a value, as two clients may use the same reference. So it is marked as invalid,
	// which keeps pg_dump from dumping it.
	conflictTarget = "conflict"
)

// keys adds the keys of a table. If the table has an id column, that is shown as its primary key,
// and t.Key as a unique constraint. The reason is that t.Key is a position in the log, which a
// payment does not have before its commit, so an ORM could not identify a new row by it.
func (b *builder) keys(r *relation, t *juno.TableInfo) {
	id := r.writable.ID
	if r.place(id) < 0 {
		b.key(r, t.Key, primaryKey)
		b.key(r, t.Unique, uniqueKey)
		return
	}
	b.key(r, []string{id}, primaryKey)
	b.key(r, t.Key, uniqueKey)
	for _, column := range r.writable.Conflicts {
		if column != id && r.place(column) >= 0 {
			b.index(r, r.name+"_"+column+"_idx", []string{column}, conflictTarget)
		}
	}
}

// place returns the position of a column, from 0, or -1.
func (r *relation) place(column string) int {
	return slices.IndexFunc(r.columns, func(a attribute) bool { return a.name == column })
}

// spell returns the numbers of the key's columns, from 1, and their names as a parenthesized list.
func (r *relation) spell(key []string) (places []string, list string) {
	var quoted []string
	for _, column := range key {
		places = append(places, strconv.Itoa(r.place(column)+1))
		quoted = append(quoted, texts.QuoteIdent(column))
	}
	return places, "(" + strings.Join(quoted, ", ") + ")"
}

// equatesNulls reports whether a key is shown with NULLS NOT DISTINCT, because it is a unique key
// with a nullable column. Other keys omit the clause, since Rails before 7.1 cannot read it.
func (r *relation) equatesNulls(key []string, kind string) bool {
	return kind == uniqueKey && slices.ContainsFunc(key, func(column string) bool {
		return !r.columns[r.place(column)].notNull
	})
}

// key adds a primary key or a unique constraint, and its index.
func (b *builder) key(r *relation, key []string, kind string) {
	if key == nil {
		return
	}
	name, definition := r.name+"_pkey", "PRIMARY KEY "
	if kind == uniqueKey {
		name, definition = r.name+"_"+strings.Join(key, "_")+"_key", "UNIQUE "
	}
	// distinct is the value of nulls_distinct, which is NULL for a primary key.
	distinct := map[string]any{uniqueKey: "YES"}[kind]
	if r.equatesNulls(key, kind) {
		definition, distinct = definition+"NULLS NOT DISTINCT ", "NO"
	}
	index := b.index(r, name, key, kind)
	constraint := b.oid("constraint " + r.schema + "." + name)
	for i, column := range key {
		b.insert("information_schema.key_column_usage", row{
			"constraint_schema": r.schema, "constraint_name": name, "table_schema": r.schema,
			"table_name": r.name, "column_name": column, "ordinal_position": i + 1,
		})
		b.insert("information_schema.constraint_column_usage", row{
			"table_schema": r.schema, "table_name": r.name, "column_name": column,
			"constraint_schema": r.schema, "constraint_name": name,
		})
	}
	places, columns := r.spell(key)
	b.insert("pg_constraint", row{
		"oid": constraint, "conname": name, "connamespace": r.namespace, "contype": kind,
		"convalidated": true, "conrelid": r.oid, "conindid": index, "conislocal": true,
		"connoinherit": true, "conkey": "{" + strings.Join(places, ",") + "}", "confupdtype": " ",
		"confdeltype": " ", "confmatchtype": " ",
	})
	b.insert("information_schema.table_constraints", row{
		"constraint_schema": r.schema, "constraint_name": name, "table_schema": r.schema,
		"table_name":      r.name,
		"constraint_type": map[string]string{primaryKey: "PRIMARY KEY", uniqueKey: "UNIQUE"}[kind],
		"is_deferrable":   "NO", "initially_deferred": "NO", "enforced": "YES",
		"nulls_distinct": distinct,
	})
	b.define("constraint", constraint, 0, definition+columns)
}

// index adds a unique index, and returns its oid.
func (b *builder) index(r *relation, name string, key []string, kind string) uint32 {
	index := &relation{
		oid: b.oid("index " + r.schema + "." + name), schema: r.schema, name: name, kind: "i",
		namespace: r.namespace,
	}
	places, columns := r.spell(key)
	before, after := "CREATE UNIQUE INDEX "+texts.QuoteIdent(name)+" ON ", " USING btree "+columns
	if r.equatesNulls(key, kind) {
		after += " NULLS NOT DISTINCT"
	}
	table := texts.QuoteIdent(r.schema) + "." + texts.QuoteIdent(r.name)
	text := before + table + after
	b.define("index", index.oid, 0, text)
	b.define("pretty", index.oid, 0, before+strings.TrimPrefix(table, "public.")+after)
	b.insert("pg_indexes", row{
		"schemaname": r.schema, "tablename": r.name, "indexname": name, "indexdef": text,
	})
	// 403 is the oid of the access method btree.
	b.insert("pg_class", row{
		"oid": index.oid, "relname": index.name, "relnamespace": r.namespace, "relowner": ownerOID,
		"relam": 403, "relfilenode": index.oid, "relnatts": len(places), "relpersistence": "p",
		"relpages": 1, "relkind": "i", "relispopulated": true, "relreplident": "n",
	})
	zeros := strings.TrimSpace(strings.Repeat("0 ", len(places)))
	var collations []string
	for i, column := range key {
		a := r.columns[r.place(column)]
		a.notNull = false
		b.attribute(index, i+1, a)
		b.define("column", index.oid, i+1, texts.QuoteIdent(column))
		collations = append(collations, a.typ.Field("typcollation"))
	}
	b.insert("pg_index", row{
		"indexrelid": index.oid, "indrelid": r.oid, "indnatts": len(places),
		"indnkeyatts": len(places), "indisunique": true,
		"indisprimary": kind == primaryKey, "indimmediate": true, "indisready": true,
		"indislive": true, "indkey": strings.Join(places, " "), "indoption": zeros,
		"indcollation": strings.Join(collations, " "), "indclass": zeros,
		"indisvalid": kind != conflictTarget, "indnullsnotdistinct": r.equatesNulls(key, kind),
	})
	return index.oid
}
