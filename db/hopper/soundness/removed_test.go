//go:build mutant

package soundness

import (
	"maps"
	"slices"
	"testing"

	"juno/db/hopper"
	"juno/internal/test/mutate/rules"
)

// TestRules removes each rule of the language, and wants the program that it is there for to get
// through, or to make or lose money: so every rule is needed, and its loss is noticed.
func TestRules(t *testing.T) {
	missing, err := rules.Marked("../*.go")
	if err != nil || len(missing) == 0 {
		t.Fatalf("%d rules, %v", len(missing), err)
	}
	b := ruleBank(t)
	for _, p := range rulePrograms {
		if !missing[p.rule] {
			t.Errorf("%s: no condition has that name, or two programs have", p.rule)
		}
		delete(missing, p.rule)
		rules.Remove(p.rule)
		out := b.attack(p)
		rules.Remove("")
		switch {
		case out.Err == nil:
		case out.Err.Code == hopper.CodeConserve || out.Err.Code == hopper.CodeInternal:
		default:
			t.Errorf("%s: removed, and its program is refused all the same: %v", p.rule, out.Err)
		}
	}
	for _, rule := range slices.Sorted(maps.Keys(missing)) {
		t.Errorf("%s: a rule without the program that it stops", rule)
	}
}
