package datadir

import (
	"cmp"
	"testing"

	"juno"
)

func TestCreateWithRules(t *testing.T) {
	for rules := range juno.RulesVersion() + 1 {
		path := t.TempDir()
		if _, err := Create(path, Options{Rules: juno.RulesVersion() + 1}); err == nil {
			t.Fatal("created a ledger whose rules this program cannot execute")
		}
		if _, err := Create(path, Options{Rules: rules}); err != nil {
			t.Fatal(err)
		}
		d, err := Open(path)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := d.Genesis.Contracts, cmp.Or(rules, juno.RulesVersion()); got != want {
			t.Errorf("Rules: %d gives version %d, want %d", rules, got, want)
		}
	}
}
