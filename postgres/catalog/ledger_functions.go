package catalog

import (
	"strings"

	"juno"
	"juno/postgres/system"
)

// ownFunctions are the functions of the ledger that PostgreSQL has not, with the types of their
// results. Aggregates have a star.
var ownFunctions = map[string]string{
	"approx": "float8", "balance": "numeric", "ed25519_verify": "bool",
	"end_of_day": "timestamptz", "exact": "numeric", "fixed": "text", "hopper": "text",
	"index_at": "int8", "instant": "timestamptz", "last_index": "int8", "like_case": "bool",
	"median": "*numeric", "percentile": "*numeric", "to_integer": "int8", "total": "*numeric",
}

// procedureOID is the oid of pg_proc.
const procedureOID = 1255

// functions adds what a statement can call to pg_proc. Clients list and complete it.
func (b *builder) functions(schema juno.Schema) {
	for _, f := range schema.Functions {
		result, aggregate := strings.CutPrefix(ownFunctions[f.Name], "*")
		if result == "" {
			continue
		}
		kind := "f"
		if aggregate {
			kind = "a"
		}
		oid := system.OIDOf(result)
		b.function(f.Name, f.Usage, f.Doc, typeName(oid),
			row{"prokind": kind, "prorettype": oid})
	}
	for _, t := range schema.Tables {
		if !t.Function || strings.HasPrefix(t.Name, "json") || t.Name == "generate_series" {
			continue
		}
		b.function(t.Name, t.Usage, t.Doc, "SETOF record", row{
			"prokind": "f", "prorettype": system.OIDOf("record"), "proretset": true,
			"prorows": 1000,
		})
	}
}

// function adds one function. Its usage is "name(arguments)".
func (b *builder) function(name, usage, doc, result string, values row) {
	_, arguments, _ := strings.Cut(strings.TrimSuffix(usage, ")"), "(")
	oid := b.oid("function " + name)
	values["oid"], values["proname"], values["pronamespace"] = oid, name, publicOID
	values["proowner"], values["prolang"], values["provolatile"] = ownerOID, 12, "s"
	values["proparallel"], values["procost"], values["prosrc"] = "s", 1, name
	b.insert("pg_proc", values)
	b.define("result", oid, 0, result)
	b.define("arguments", oid, 0, arguments)
	if doc != "" {
		b.insert("pg_description", row{
			"objoid": oid, "classoid": procedureOID, "objsubid": 0, "description": doc,
		})
	}
}
