package metamorphic

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"juno"
)

// scriptSteps is how many steps of commands a script has.
const scriptSteps = 24

var (
	firstSeed = flag.Uint64("metamorphic.seed", 1, "the first seed of the whole-product test")
	seeds     = flag.Int("metamorphic.seeds", 0, "how many seeds it runs; 0: the test's own number")
	trialsMax = flag.Int("metamorphic.trials", 40, "how many runs may minimize a failing script")
)

// eachSeed runs parallel subtests for n seeds, unless the flags say otherwise.
func eachSeed(t *testing.T, n int, test func(t *testing.T, seed uint64)) {
	if *seeds > 0 {
		n = *seeds
	}
	for seed := *firstSeed; seed < *firstSeed+uint64(n); seed++ {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			test(t, seed)
		})
	}
}

// Check tests the properties with n seeds. program is the path of juno. With an engine every seed
// runs a cluster on it; otherwise every eighth seed runs a cluster on Juno's own.
func Check(t *testing.T, program string, engine *Engine, n int) {
	eachSeed(t, n, func(t *testing.T, seed uint64) {
		r := rand.New(rand.NewPCG(seed, 0))
		last := juno.RulesVersion()
		v := vocabulary{oneOf(r, 2, juno.RulesJournal, juno.RulesAtomic, last, last, last), last}
		c := reference(program, last).vary(r, v, engine != nil || seed%8 == 4)
		c.engine = engine
		report(t, seed, drawScript(r, v, scriptSteps), func(s script) *failure {
			return checkScript(t.Context(), seed, s, c)
		})
	})
}

// checkScript runs a script in a configuration, as the reference, and with other hidden texts.
func checkScript(ctx context.Context, seed uint64, s script, c config) *failure {
	plain := reference(c.program, juno.RulesVersion())
	twin := plain
	twin.secret = otherSecret
	var all, visible [3]observation
	var failures [3]*failure
	var runs sync.WaitGroup
	for i, c := range []config{plain, c, twin} {
		runs.Go(func() {
			failures[i] = inWorld(ctx, c, func(w *world) {
				w.create()
				w.run(s)
				if c.events {
					w.checkReplays(s)
				}
				w.catchUp()
				visible[i] = w.observeLimited()
				if c.secret == secret {
					w.checkModel()
					w.checkLives()
					w.checkShell()
					all[i] = w.observeAll(seed)
				}
				if c.events {
					w.checkTransactions(seed)
					w.checkNodes()
				}
			})
		})
	}
	runs.Wait()
	for _, failed := range failures {
		if failed != nil {
			return failed
		}
	}
	return catch(func() {
		sameResults.compare("the reference", all[0], c.String(), all[1])
		hiddenTexts.compare("the reference", visible[0], "the run with other texts", visible[2])
	})
}

// checkNodes requires that all nodes have the same rows, verify, and pass a scrub.
func (w *world) checkNodes() {
	w.certify()
	for _, n := range w.nodes {
		pass := must(n.StartScrub(w.ctx))
		await("a scrub", func() bool { return must(n.Report(w.ctx)).Storage.Scrubs >= pass })
	}
	w.checkUndamaged()
	local := slices.DeleteFunc(w.sources(perNode), func(s source) bool { return s.same != perNode })
	w.observe(w.nodes[0], 0, scans(local, perNode))
	for _, n := range w.nodes[1:] {
		w.remember(w.nodes[0])(n.path, n)
	}
	if bad := w.ask("SELECT * FROM verify_all() WHERE NOT ok"); len(bad) > 0 {
		noDamage.failf("verify_all() finds %q", bad)
	}
}

// report fails the test with a minimized script if a script fails.
func report(t *testing.T, seed uint64, s script, run func(script) *failure) {
	if failed := run(s); failed != nil {
		s, failed = minimize(s, failed, *trialsMax, run)
		t.Fatalf("%v\nthe minimized script:\n%sto repeat it: -metamorphic.seed %d "+
			"-metamorphic.seeds 1", failed, s, seed)
	}
}

// minimize removes ever shorter ranges of steps while the script violates the same property.
func minimize(s script, failed *failure, trials int, run func(script) *failure) (script, *failure) {
	for size := len(s) / 2; size > 0; size /= 2 {
		for end := len(s); end > 0 && trials > 0; end -= size {
			start := max(end-size, 0)
			kept := slices.DeleteFunc(slices.Clone(s[start:end]),
				func(st step) bool { return !st.setup })
			shorter := slices.Concat(s[:start], kept, s[end:])
			if len(shorter) == len(s) || !shorter.decided() {
				continue
			}
			trials--
			if again := run(shorter); again != nil && again.property == failed.property {
				s, failed = shorter, again
			}
		}
	}
	return s, failed
}
