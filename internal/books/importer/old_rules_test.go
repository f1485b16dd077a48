package importer

import (
	"fmt"
	"testing"

	"juno"
	"juno/internal/test/oldrules"
)

// importOfRules3 returns the commands with which release 0.9.0 imports rentWithID or rentWithoutID
// under rules version 3.
func importOfRules3(file string) []string {
	reference := map[string]string{
		rentWithID: "assets:bank/T7", rentWithoutID: "import:72a84df018b18d79c2ae25c1-1",
	}[file]
	const guard = `(define-guard! \"import:0a5d0f59350af31973a36697\" always)`
	return []string{
		"CreateCurrency USD 2", `Open "assets:bank" kind asset floor none`,
		`Open "suspense" floor none`,
		fmt.Sprintf(`Group { Post ref %q date 2025-03-02 memo "Rent" credit "assets:bank" `+
			`450 USD, debit "suspense" 450 USD; Do "%s" }`, reference, guard),
	}
}

// newBenchWithRent returns a ledger with the newest rules, into which rentWithID or rentWithoutID
// was imported under rules version 3, or under the newest.
func newBenchWithRent(t *testing.T, rules uint8, file string) *bench {
	b := newBenchWithRules(t, rules)
	if rules == juno.RulesVersion() {
		b.want(file, ofBank, "1 added")
		return b
	}
	b.do(importOfRules3(file)...)
	if err := oldrules.Upgrade(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	return b
}

func TestRowsImportedUnderOldRulesStayKnown(t *testing.T) {
	for _, first := range []string{rentWithID, rentWithoutID} {
		b := newBenchWithRent(t, juno.RulesJournal, first)
		for _, again := range []string{rentWithID, rentWithoutID} {
			b.want(again, ofBank, "0 added, 1 known")
		}
		b.wantBooks("bank -450 suspense 450")
	}
}

func TestOldRulesTakeNoImport(t *testing.T) {
	for _, rules := range []uint8{juno.RulesJournal, juno.RulesAtomic, juno.RulesHold} {
		b := newBenchWithRules(t, rules)
		b.do(importOfRules3(rentWithID)...)
		refused := fmt.Sprintf("the ledger has rules version %d,…juno upgrade", rules)
		b.want(rentWithID, ofBank, refused)
		b.undo("any", "juno upgrade")
		file, o := b.read(rentWithID, "account assets:bank")
		all, err := Reconcile(t.Context(), signed{b, o.As}, file, o.As, o)
		if (err == nil && len(all) == 1) != (rules >= juno.RulesAtomic) {
			t.Errorf("under rules version %d: %d reconciliations, %v", rules, len(all), err)
		}
		file.Close()
	}
}
