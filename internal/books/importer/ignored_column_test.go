package importer

import (
	"strings"
	"testing"

	"juno"
)

func TestAnIgnoredFeeStopsOnlyTheFirstImportOfAnAccount(t *testing.T) {
	const file = "Date,Memo,Amount,FX fee\n2025-03-05,Hotel,-102.50,2.50\n"
	for _, rules := range []uint8{juno.RulesJournal, juno.RulesAtomic} {
		for _, earlier := range []string{rentWithID, rentWithoutID} {
			b := newBenchWithRules(t, rules)
			b.want(earlier, ofBank, "1 added")
			for _, options := range []string{ofSavings, ofBank + "; strict"} {
				got := b.run(file, options)
				if strings.Contains(got, "added") || !strings.Contains(got, "FX fee") {
					t.Errorf("%s: %s, want a refusal", options, got)
				}
			}
			b.want(file, ofBank, "1 added…FX fee…may change the amount")
			b.wantBooks("bank -552.5 suspense 552.5")
		}
	}
}
