package sql

import "testing"

func TestEveryTableAndFunctionIsDeclaredForLimitedReaders(t *testing.T) {
	for _, table := range catalog() {
		if table.access == accessUndeclared {
			t.Errorf("%s: declare its access, also in docs/operate/PRIVACY.md", table.name)
		}
	}
	for name := range scalars {
		if functionAccess[name] == accessUndeclared {
			t.Errorf("%s: declare it in access.go, and in docs/operate/PRIVACY.md", name)
		}
	}
	if r := (run{limited: true}); r.admit("new_table", tableInfo{}.access) == nil {
		t.Error("what is not declared is admitted")
	}
}
