package metamorphic

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/sql/eager"
)

// scriptSteps is how many steps of commands a script has.
const scriptSteps = 24

var (
	firstSeed = flag.Uint64("metamorphic.seed", 1, "the first seed of the whole-product test")
	seeds     = flag.Int("metamorphic.seeds", 0, "how many seeds it runs; 0: the test's own number")
	trialsMax = flag.Int("metamorphic.trials", 40, "how many runs may minimize a failing script")
)

// consecutive returns n seeds in a row, unless the flags say otherwise.
func consecutive(n int) (all []uint64) {
	for i := range cmp.Or(*seeds, n) {
		all = append(all, *firstSeed+uint64(i))
	}
	return all
}

// eachSeed runs a parallel subtest for each seed.
func eachSeed(t *testing.T, all []uint64, test func(t *testing.T, seed uint64)) {
	failFast, failed := flag.Lookup("test.failfast").Value.String() == "true", t.Failed
	for _, seed := range all {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			if failFast && failed() { // for package testing, a waiting subtest has already started
				t.SkipNow()
			}
			test(t, seed)
		})
	}
}

// Check tests the properties with n seeds. program is the path of juno. With an engine every seed
// runs a cluster on it; otherwise every eighth seed runs a cluster on Juno's own.
func Check(t *testing.T, program string, engine *Engine, n int) {
	checkSeeds(t, program, engine, consecutive(n))
}

func checkSeeds(t *testing.T, program string, engine *Engine, all []uint64) {
	eachSeed(t, all, func(t *testing.T, seed uint64) {
		p := drawPlan(seed, program, engine)
		report(t, seed, p.script, func(s script) *failure { return p.check(t.Context(), s) })
	})
}

// plan is what a seed decides before anything runs.
type plan struct {
	seed   uint64
	config config
	script script
	// reads run on the finished reference, where none lacks anything that it needs.
	reads []read
}

func drawPlan(seed uint64, program string, engine *Engine) plan {
	r := rand.New(rand.NewPCG(seed, 0))
	last := juno.RulesVersion()
	v := vocabulary{oneOf(r, 2, juno.RulesJournal, juno.RulesAtomic, last, last, last), last}
	c := reference(program, last).vary(r, v, engine != nil || seed%8 == 4)
	c.engine = engine
	s := drawScript(r, v, scriptSteps)
	return plan{seed, c, s, []read{oneOf(r, reads...), oneOf(r, reads...)}}
}

// check runs the script, or a part of it: in the configuration, as the reference, and with other
// hidden texts and amounts.
func (p plan) check(ctx context.Context, s script) *failure {
	c, seed := p.config, p.seed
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
				if w.isCluster() {
					w.checkGuestBalances("the guest's connection", w.backend(guest))
				}
				if c.secret == secret {
					w.checkModel()
					w.checkLives()
					w.checkShell()
					all[i] = w.observeAll(seed)
				}
				if c.events {
					w.checkUndo(w.rules)
					w.checkConditions()
					w.checkImportedRefunds()
					w.checkTransactions(seed)
					w.checkCallers()
					w.checkTokens()
					w.checkNodes()
					w.checkUnfit()
				} else if c.secret == secret {
					w.checkNames()
					w.checkReads(p.reads)
				} else if eager.On.Load() {
					w.checkLimitedBlocks()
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
		hiddenData.compare("the reference", visible[0], "the run with other secrets", visible[2])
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
	if w.engine != nil {
		const leaders = "SELECT leader FROM log WHERE leader IS NOT NULL"
		for _, n := range w.nodes {
			sameResults.compare("an engine without leaders", observation{leaders: nil},
				n.path, w.observe(n, 0, []string{leaders}))
		}
	}
	if bad := w.ask("SELECT * FROM verify_all() WHERE NOT ok"); len(bad) > 0 {
		noDamage.failf("verify_all() finds %q", bad)
	}
}

// report fails the test with a minimized script if a script fails.
func report(t *testing.T, seed uint64, s script, run func(script) *failure) {
	if failed := run(s); failed != nil {
		s, failed = minimize(s, failed, trialBudget(t.Deadline()), run)
		// The violation comes last, where the end of a shortened log still has it.
		t.Fatalf("the minimized script:\n%s%v\nto repeat it: -metamorphic.seed %d "+
			"-metamorphic.seeds 1", s, failed, seed)
	}
}

// trialBudget returns a function that reports whether another run may minimize a script. Runs start
// only in the first quarter of the remaining time, because a timeout would hide the failure.
func trialBudget(deadline time.Time, limited bool) func() bool {
	trials, end := 0, time.Now().Add(time.Until(deadline)/4)
	return func() bool {
		trials++
		return trials <= *trialsMax && (!limited || time.Now().Before(end))
	}
}

// minimize removes ever shorter ranges of steps while the script violates the same property.
func minimize(
	s script, failed *failure, mayTry func() bool, run func(script) *failure,
) (script, *failure) {
	for size := len(s) / 2; size > 0; size /= 2 {
		for end := len(s); end > 0; end -= size {
			start := max(end-size, 0)
			kept := slices.DeleteFunc(slices.Clone(s[start:end]),
				func(st step) bool { return !st.setup })
			shorter := slices.Concat(s[:start], kept, s[end:])
			if len(shorter) == len(s) || !shorter.decided() {
				continue
			}
			if !mayTry() {
				return s, failed
			}
			if again := run(shorter); again != nil && again.property == failed.property {
				s, failed = shorter, again
			}
		}
	}
	return s, failed
}
