package sql

import "testing"

func TestEveryTableAndFunctionIsDeclaredForLimitedReaders(t *testing.T) {
	var names []string
	for _, table := range catalog() {
		names = append(names, table.name)
	}
	for name := range scalars {
		names = append(names, name)
	}
	for _, name := range names {
		if accessOf(name) == accessUndeclared {
			t.Errorf("%s: declare it in access.go, and in docs/operate/PRIVACY.md", name)
		}
	}
	if r := (run{limited: true}); r.admit("new_table") == nil {
		t.Error("what is not declared is admitted")
	}
}
