package resolve

import (
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/sql/schema"
	"juno/internal/sql/tree"
	"juno/internal/test/testenv"
)

func TestNewerColumnsTable(t *testing.T) {
	rows := [][]string{{"Table", "Columns"}}
	for _, name := range schema.LedgerNames() {
		var newer []string
		for _, c := range schema.Ledger(name).Columns {
			if c.Release > schema.Ledger(name).Release {
				newer = append(newer, "`"+c.Name+"`")
			}
		}
		if newer != nil {
			rows = append(rows, []string{"`" + name + "`", strings.Join(newer, ", ")})
		}
	}
	page := filepath.Join("..", "..", "..", "docs", "SQL.md")
	testenv.Table(t, page, "Columns that are newer than their tables", rows)
}

// TestEveryNewerColumn puts each column that is newer than its table into the two shapes in which a
// name could ignore it, under the first and the newest rules.
func TestEveryNewerColumn(t *testing.T) {
	for _, name := range schema.LedgerNames() {
		table := schema.Ledger(name)
		for _, c := range table.Columns {
			if c.Release <= table.Release || table.ArgsMin > 0 {
				continue
			}
			outer := " FROM (SELECT NULL AS " + c.Name + ") f"
			for _, rules := range []uint8{1, juno.RulesVersion()} {
				s := resolved(t, "SELECT (SELECT "+c.Name+" FROM "+name+")"+outer, rules)
				inner := s.Query.Select.Results[0].Query.Select
				if inner.Results[0].Source != inner.From || s.Warnings != nil {
					t.Errorf("rules %d: %s.%s means the outer column, or warns: %q",
						rules, name, c.Name, s.Warnings)
				}
				test := "SELECT (SELECT 1 FROM " + name + " WHERE " + c.Name + " IS NULL)"
				s = resolved(t, test+outer, rules)
				inner = s.Query.Select.Results[0].Query.Select
				readsInner := inner.Where.Args[0].Source == inner.From
				if warns := s.Warnings != nil; warns == readsInner {
					t.Errorf("rules %d: a test of %s.%s reads that column: %v, but warns: %q",
						rules, name, c.Name, readsInner, s.Warnings)
				}
			}
		}
	}
}

func resolved(t *testing.T, text string, rules uint8) *tree.Statement {
	t.Helper()
	s, err := Text(text, Options{Rules: rules})
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return s
}
