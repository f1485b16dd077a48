package sql

import (
	"fmt"
	"strings"
	"testing"
)

// TestKeys: what the schema calls a key tells all rows apart, and what it says is never NULL never
// is. Programs that join tables rely on it.
func TestKeys(t *testing.T) {
	l := randomLedger(200, 5, false)
	e := l.engine(t, Options{})
	keys := 0
	for _, table := range Tables() {
		if table.Function || table.Name == "trial" { // which wants a command
			continue
		}
		if strings.HasPrefix(table.Name, "journal") || table.Name == "entry_references" ||
			strings.HasPrefix(table.Name, "pending_") || table.Name == "prices" ||
			table.Name == "assertions" || strings.HasPrefix(table.Name, "import") ||
			table.Name == "account_changes" || table.Name == "restatements" {
			continue // only package db has them, and tests their keys
		}
		var filled []string
		for _, c := range table.Columns {
			if c.NotNull {
				filled = append(filled, `"`+c.Name+`" IS NULL`)
			}
		}
		if filled != nil {
			text := "SELECT count(*) FROM " + table.Name + " WHERE " + strings.Join(filled, " OR ")
			if got, err := ask(e, text); err != nil || got != "0\n" {
				t.Errorf("%s: %s, %v; want no row", text, got, err)
			}
		}
		key := append(table.Key, table.Unique...)
		if key == nil {
			continue
		}
		keys++
		columns := `"` + strings.Join(key, `", "`) + `"`
		text := fmt.Sprintf("SELECT count(*) FROM "+
			"(SELECT %s FROM %s GROUP BY %s HAVING count(*) > 1)", columns, table.Name, columns)
		if got, err := ask(e, text); err != nil || got != "0\n" {
			t.Errorf("%s: %s, %v; want no row", text, got, err)
		}
	}
	if keys < 10 {
		t.Errorf("%d tables have a key", keys)
	}
}
