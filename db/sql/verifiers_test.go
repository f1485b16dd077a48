package sql

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Verifiers have no schema. Each warns of a query receipt that reads no table of its own list.
func TestVerifiersListTheLedgersTables(t *testing.T) {
	// A node's own rows prove nothing about the ledger, except that proofs are signed.
	want := []string{"balance", "proofs"}
	unlisted := []string{"columns", "functions", "generate_series", "tables", "trial"}
	for _, table := range catalog() {
		if !table.local && !table.foreign && !slices.Contains(unlisted, table.name) {
			want = append(want, table.name)
		}
	}
	slices.Sort(want)
	list := regexp.MustCompile("(?i)ledger_?tables = [^`\"]*[`\"]+([^`\"]+)")
	for _, path := range []string{
		"verify/query_limits.go", "clients/python/src/juno/readable.py",
		"clients/typescript/src/query_limits.ts",
	} {
		source, err := os.ReadFile("../../" + path)
		found := list.FindSubmatch(source)
		if found == nil {
			t.Fatalf("%s has no list of tables: %v", path, err)
		}
		got := slices.Sorted(strings.FieldsSeq(string(found[1])))
		if !slices.Equal(got, want) {
			t.Errorf("%s lists\n%v, want\n%v", path, got, want)
		}
	}
}
