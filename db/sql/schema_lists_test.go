package sql

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Verifiers have no schema. Each warns of a query receipt that reads no table of its own list. The
// web UI serves the verifier in TypeScript.
func TestSchemaListsOfVerifiers(t *testing.T) {
	// A node's own rows prove nothing about the ledger, except that proofs are signed. The tables
	// functions and trial have rows even in an empty ledger.
	want := append(tableNames(func(t *tableInfo) bool {
		return !t.local && t.access != accessPublic && t.name != "functions" && t.name != "trial"
	}), "balance", "proofs")
	generateList(t, "verify/query_limits.go", "ledgerTables", "\t", want)
	generateList(t, "clients/python/src/juno/readable.py", "LEDGER_TABLES", "    ", want)
	generateList(t, "clients/typescript/src/query_limits.ts", "LEDGER_TABLES", "  ", want)
}

// The PostgreSQL port hides the tables of this list from a limited login.
func TestSchemaListOfRefusedTables(t *testing.T) {
	generateList(t, "internal/access/scope/tables.go", "refused", "\t",
		tableNames(func(t *tableInfo) bool { return t.access == accessRefused }))
}

func tableNames(wanted func(*tableInfo) bool) (names []string) {
	for _, table := range catalog() {
		if wanted(table) {
			names = append(names, table.name)
		}
	}
	return names
}

// generateList checks the names in the string that a file assigns to a variable. With -write-schema
// it corrects them instead.
func generateList(t *testing.T, path, variable, indent string, want []string) {
	t.Helper()
	const lineBytesMax = 92
	source, err := os.ReadFile("../../" + path)
	found := regexp.MustCompile(variable + " = [^`\"]*[`\"]+([^`\"]+)").FindSubmatchIndex(source)
	if found == nil {
		t.Fatalf("%s has no list %s: %v", path, variable, err)
	}
	slices.Sort(want)
	from, to := found[2], found[3]
	if slices.Equal(slices.Sorted(strings.FieldsSeq(string(source[from:to]))), want) {
		return
	}
	if !*writeSchema {
		t.Errorf("%s is outdated: %s", path, regenerate)
		return
	}
	lines := []string{indent + want[0]}
	for _, name := range want[1:] {
		if last := &lines[len(lines)-1]; len(*last)+len(name) < lineBytesMax {
			*last += " " + name
		} else {
			lines = append(lines, indent+name)
		}
	}
	text := string(source[:from]) + "\n" + strings.Join(lines, "\n") + "\n" + string(source[to:])
	if err := os.WriteFile("../../"+path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
