package embedded

import (
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
)

// ledgerWithRules is newLedger with a given rules version.
func ledgerWithRules(t *testing.T, rules uint8) string {
	t.Helper()
	d, err := datadir.Create(t.TempDir(), datadir.Options{
		Open: true, Created: 1000, Entropy: fixedEntropy(), Rules: rules,
	})
	if err != nil {
		t.Fatal(err)
	}
	return d.Path
}

// Under rules version 3 the state has no sums of the entries that are dated ahead, so the export
// has those entries.
func TestAnExportReportsWhateverTheDates(t *testing.T) {
	for _, c := range []struct {
		rules    uint8
		date     string
		snapshot bool
	}{
		{juno.RulesAtomic, "9999-12-31", true},
		{juno.RulesJournal, "9999-12-31", false},
		{juno.RulesJournal, "2020-01-01", true},
	} {
		path := ledgerWithRules(t, c.rules)
		l := open(t, path)
		must(t, l, "operator", `Group { Open "a" floor none; Open "b" }`,
			`Post debit "a" 1 XXX, credit "b" 1 XXX`,
			`Post date `+c.date+` debit "a" 5 XXX, credit "b" 5 XXX`)
		const report = "SELECT * FROM balances('9000-01-01')"
		want := query(t, l, report)
		file, to := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "copy")
		info, err := l.Export(t.Context(), file, false)
		if err != nil || (info.State > 0) != c.snapshot {
			t.Fatalf("%+v: exported %+v, %v", c, info, err)
		}
		if _, err := Import(t.Context(), file, to, ImportOptions{}); err != nil {
			t.Fatal(err)
		}
		if got := query(t, openReader(t, to), report); got != want {
			t.Errorf("%+v: balances %s, want %s", c, got, want)
		}
	}
}
