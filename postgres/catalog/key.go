package catalog

import (
	"slices"
	"strconv"
	"strings"

	"juno/internal/sql/texts"
)

// key adds the constraint that some columns tell the rows of a table apart, and its index. kind is
// "p" for a primary key, "u" for one whose columns can be NULL.
func (b *builder) key(r *relation, key []string, kind string) {
	if key == nil {
		return
	}
	name, definition := r.name+"_pkey", "PRIMARY KEY ("
	if kind == "u" {
		name, definition = r.name+"_"+strings.Join(key, "_")+"_key", "UNIQUE NULLS NOT DISTINCT ("
	}
	index := relation{
		oid: b.oid("index " + r.schema + "." + name), schema: r.schema, name: name, kind: "i",
		namespace: r.namespace,
	}
	constraint := b.oid("constraint " + r.schema + "." + name)
	var places, quoted []string
	for i, column := range key {
		place := slices.IndexFunc(r.columns, func(a attribute) bool { return a.name == column })
		a := r.columns[place]
		a.notNull = false
		index.columns = append(index.columns, a)
		places = append(places, strconv.Itoa(place+1))
		quoted = append(quoted, texts.QuoteIdent(column))
		b.define("column", index.oid, i+1, texts.QuoteIdent(column))
		b.insert("information_schema.key_column_usage", row{
			"constraint_schema": r.schema, "constraint_name": name, "table_schema": r.schema,
			"table_name": r.name, "column_name": column, "ordinal_position": i + 1,
		})
		b.insert("information_schema.constraint_column_usage", row{
			"table_schema": r.schema, "table_name": r.name, "column_name": column,
			"constraint_schema": r.schema, "constraint_name": name,
		})
	}
	b.index(r, &index, places, kind)
	b.insert("pg_constraint", row{
		"oid": constraint, "conname": name, "connamespace": r.namespace, "contype": kind,
		"convalidated": true, "conrelid": r.oid, "conindid": index.oid, "conislocal": true,
		"connoinherit": true, "conkey": "{" + strings.Join(places, ",") + "}", "confupdtype": " ",
		"confdeltype": " ", "confmatchtype": " ",
	})
	b.insert("information_schema.table_constraints", row{
		"constraint_schema": r.schema, "constraint_name": name, "table_schema": r.schema,
		"table_name":      r.name,
		"constraint_type": map[string]string{"p": "PRIMARY KEY", "u": "UNIQUE"}[kind],
		"is_deferrable":   "NO", "initially_deferred": "NO", "enforced": "YES",
		"nulls_distinct": map[string]any{"u": "NO"}[kind],
	})
	columns := strings.Join(quoted, ", ") + ")"
	b.define("constraint", constraint, 0, definition+columns)
	before, after := "CREATE UNIQUE INDEX "+texts.QuoteIdent(name)+" ON ", " USING btree ("+columns
	if kind == "u" {
		after += " NULLS NOT DISTINCT"
	}
	table := texts.QuoteIdent(r.schema) + "." + texts.QuoteIdent(r.name)
	text := before + table + after
	b.define("index", index.oid, 0, text)
	b.define("pretty", index.oid, 0, before+strings.TrimPrefix(table, "public.")+after)
	b.insert("pg_indexes", row{
		"schemaname": r.schema, "tablename": r.name, "indexname": name, "indexdef": text,
	})
}

// index adds the index of a key.
func (b *builder) index(r, index *relation, places []string, kind string) {
	b.insert("pg_class", row{
		"oid": index.oid, "relname": index.name, "relnamespace": r.namespace, "relowner": ownerOID,
		"relam": 403, "relfilenode": index.oid, "relnatts": len(places), "relpersistence": "p",
		"relpages": 1, "relkind": "i", "relispopulated": true, "relreplident": "n",
	})
	for i, a := range index.columns {
		b.attribute(index, i+1, a)
	}
	zeros := strings.TrimSpace(strings.Repeat("0 ", len(places)))
	var collations []string
	for _, a := range index.columns {
		collations = append(collations, a.typ.Field("typcollation"))
	}
	b.insert("pg_index", row{
		"indexrelid": index.oid, "indrelid": r.oid, "indnatts": len(places),
		"indnkeyatts": len(places), "indisunique": true, "indnullsnotdistinct": kind == "u",
		"indisprimary": kind == "p", "indimmediate": true, "indisvalid": true, "indisready": true,
		"indislive": true, "indkey": strings.Join(places, " "), "indoption": zeros,
		"indcollation": strings.Join(collations, " "), "indclass": zeros,
	})
}
