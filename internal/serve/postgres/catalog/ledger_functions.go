package catalog

import (
	"strings"

	"juno"
	"juno/internal/sql/pgsystem"
)

// ownFunctions has the result types of the ledger's scalar and aggregate functions that are added
// to pg_proc. A star marks an aggregate.
var ownFunctions = map[string]string{
	"approx": "float8", "balance": "numeric", "ed25519_verify": "bool",
	"end_of_day": "timestamptz", "exact": "numeric", "fixed": "text", "hopper": "text",
	"index_at": "int8", "instant": "timestamptz", "last_index": "int8", "like_case": "bool",
	"median": "*numeric", "percentile": "*numeric", "to_integer": "int8", "total": "*numeric",
}

const (
	procedureOID  = 1255 // of pg_proc
	extensionsOID = 3079 // of pg_extension
	// extensionOID identifies the extension that holds the ledger's functions. Below 16384 it
	// counts as built in, so pg_dump leaves out the extension and its functions.
	extensionOID = 16000
)

// functions adds the ledger's own functions to pg_proc, from which clients list and complete them.
func (b *builder) functions(schema juno.Schema) {
	b.insert("pg_extension", row{
		"oid": extensionOID, "extname": "juno", "extowner": ownerOID, "extnamespace": publicOID,
		"extversion": "1.0",
	})
	for _, f := range schema.Functions {
		result, aggregate := strings.CutPrefix(ownFunctions[f.Name], "*")
		if result == "" {
			continue
		}
		kind := "f"
		if aggregate {
			kind = "a"
		}
		oid := pgsystem.OIDOf(result)
		b.function(f.Name, f.Usage, f.Doc, typeName(oid),
			row{"prokind": kind, "prorettype": oid})
	}
	for _, t := range schema.Tables {
		// The JSON functions and generate_series are not the ledger's own.
		if !t.Function || strings.HasPrefix(t.Name, "json") || t.Name == "generate_series" {
			continue
		}
		b.function(t.Name, t.Usage, t.Doc, "SETOF record", row{
			"prokind": "f", "prorettype": pgsystem.OIDOf("record"), "proretset": true,
			"prorows": 1000,
		})
	}
}

// function adds one function, as a member of the extension. Its usage is "name(arguments)", and
// values has the columns of pg_proc that depend on its kind. It is shown as stable and parallel
// safe ("s"), and in the language internal (oid 12).
func (b *builder) function(name, usage, doc, result string, values row) {
	_, arguments, _ := strings.Cut(strings.TrimSuffix(usage, ")"), "(")
	oid := b.oid("function " + name)
	values["oid"], values["proname"], values["pronamespace"] = oid, name, publicOID
	values["proowner"], values["prolang"], values["provolatile"] = ownerOID, 12, "s"
	values["proparallel"], values["procost"], values["prosrc"] = "s", 1, name
	b.insert("pg_proc", values)
	b.insert("pg_depend", row{
		"classid": procedureOID, "objid": oid, "objsubid": 0,
		"refclassid": extensionsOID, "refobjid": extensionOID, "refobjsubid": 0, "deptype": "e",
	})
	b.define("result", oid, 0, result)
	b.define("arguments", oid, 0, arguments)
	if doc != "" {
		b.insert("pg_description", row{
			"objoid": oid, "classoid": procedureOID, "objsubid": 0, "description": doc,
		})
	}
}
