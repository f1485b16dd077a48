//go:build mutant

package forge

import (
	"flag"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/mutate/rules"
)

var huntFlag = flag.Uint64("hunt", 0, "have TestHuntRules look for rules among so many forgeries")

// testedElsewhere are the directories whose rules other tests remove, and that of the examples.
var testedElsewhere = []string{"archive", "dataset", "hopper", "mutate", "witness"}

// ruleNames returns the names of all other rules in the source.
func ruleNames(t *testing.T) map[string]bool {
	t.Helper()
	all := make(map[string]bool)
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() {
			return err
		}
		if slices.Contains(testedElsewhere, d.Name()) {
			return fs.SkipDir
		}
		marked, err := rules.Marked(filepath.Join(path, "*.go"))
		maps.Copy(all, marked)
		return err
	})
	if err != nil || len(all) == 0 {
		t.Fatalf("%d rules, %v", len(all), err)
	}
	return all
}

// without returns what is said of evidence when a rule is removed.
func without(rule string, run func() *outcome) *outcome {
	rules.Remove(rule)
	defer rules.Remove("")
	return run()
}

// TestRules removes each rule, and wants the forgery that it stops to be called proven, or the
// verifier to crash: so every rule is needed, and its loss is noticed.
func TestRules(t *testing.T) {
	scratch, missing := scratchDir(t), ruleNames(t)
	for _, c := range ruleForgeries() {
		if !missing[c.rule] {
			t.Errorf("%s: no condition has that name, or two forgeries have", c.rule)
		}
		delete(missing, c.rule)
		var last *outcome
		noticed := false
		n := c.try(t, scratch, func(_ *forger, run func() *outcome) bool {
			last = without(c.rule, run)
			noticed = last.verified || last.crash != nil
			return !noticed
		})
		if !noticed {
			t.Errorf("%s: removed, and its forgery is refused all the same (%d): %s", c.rule, n,
				last)
		}
	}
	for _, c := range slices.Concat(editedQueries, signedQueries) {
		if c.rule == "" {
			continue
		}
		delete(missing, c.rule)
		c.try(t, func(v *queryVector) {
			out := without(c.rule, func() *outcome { return guarded(v.judge) })
			if !out.verified {
				t.Errorf("%s: removed, and its forgery is refused all the same: %s", c.rule, out)
			}
		})
	}
	for _, rule := range slices.Sorted(maps.Keys(missing)) {
		t.Errorf("%s: a rule without the forgery that it stops", rule)
	}
}

// TestHuntRules says which rules the forger of TestForger notices the loss of, and how soon.
func TestHuntRules(t *testing.T) {
	if *huntFlag == 0 {
		t.Skip("only with -hunt")
	}
	scratch, missing := scratchDir(t), ruleNames(t)
	for seed := *fromFlag; seed < *fromFlag+*huntFlag && len(missing) > 0; seed++ {
		f := forgeryOf(seed)
		run, err := f.p.prepare(f.options, scratch)
		if err != nil {
			continue
		}
		call := func() *outcome { return guarded(run) }
		for rule := range rules.Note(func() { call() }) {
			if !missing[rule] {
				continue
			}
			if lie := f.falsehood(without(rule, call)); lie != "" {
				delete(missing, rule)
				t.Logf("%s: seed %d: %s", rule, seed, lie)
			}
		}
	}
	t.Logf("not noticed: %s", strings.Join(slices.Sorted(maps.Keys(missing)), " "))
}
