package audit

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/sql/schema"
)

// undrawn are the tables and functions that no generated query reads, by the reason.
var undrawn = map[string]string{
	"They describe one running node.": "nodes snapshots evidence denied",
	"They read no ledger.":            "tables columns generate_series json_each json_tree",
	"Plain SQL cannot compute them.": `trial conversions verify_chain verify_signatures
		verify_proofs verify_balances verify_snapshot verify_all`,
}

// A table or a column that no query reads can hide a slow path. A report computes all its columns
// at once, so its name suffices.
func TestEveryColumnIsDrawn(t *testing.T) {
	books := Books{Entries: 1000, Holds: true, Changes: true}
	source := regexp.MustCompile(`(?:FROM|JOIN) (\w+)`)
	read := map[string]*strings.Builder{}
	for _, q := range books.Queries(1, 1000*len(books.Shapes())) {
		for _, found := range source.FindAllStringSubmatch(q.Text, -1) {
			if read[found[1]] == nil {
				read[found[1]] = new(strings.Builder)
			}
			read[found[1]].WriteString(q.Text)
		}
	}
	var exempt []string
	for _, names := range undrawn {
		exempt = append(exempt, strings.Fields(names)...)
	}
	for _, name := range schema.LedgerNames() {
		drawn, described := read[name] != nil, schema.Ledger(name)
		if drawn == slices.Contains(exempt, name) {
			t.Errorf("%s: drawn is %v; it must be either drawn or listed in undrawn", name, drawn)
		}
		if !drawn || described.Args != nil {
			continue
		}
		for _, c := range described.Columns {
			if c.Name != schema.AsOfColumn && !strings.Contains(read[name].String(), quoted(c)) {
				t.Errorf("no query reads %s.%s; add the table to copiedTables", name, c.Name)
			}
		}
	}
}
