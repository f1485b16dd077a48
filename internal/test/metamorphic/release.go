package metamorphic

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"juno"
)

// CheckRelease runs n scripts that use only the commands of a release, with that release's program
// and with the current one. rules is the newest rules version of the release, or 0 if it is older
// than rules versions.
func CheckRelease(t *testing.T, program, released string, rules uint8, n int) {
	eachSeed(t, consecutive(n), func(t *testing.T, seed uint64) {
		r := rand.New(rand.NewPCG(seed, uint64(rules)))
		v := vocabulary{max(rules, 1), max(rules, 1)}
		old := reference(released, rules)
		old.front, old.grouping = &programFront, oneOf(r, inGroup, transaction)
		today := reference(program, rules).vary(r, v, false)
		today.retention, today.events = []string{"all"}, false
		report(t, seed, drawScript(r, v, scriptSteps/2), func(s script) *failure {
			return checkRelease(t.Context(), seed, s, old, today)
		})
	})
}

func checkRelease(ctx context.Context, seed uint64, s script, old, today config) *failure {
	var want observation
	failed := inWorld(ctx, old, func(w *world) {
		w.home = w.newPath("books")
		w.juno("init", w.home, "--clients", strings.Join(clients, ","))
		w.run(s)
		sameReleases.compare("the release", observation{balancesQuery: w.ask(balancesQuery)},
			"the model", w.model.observe())
		w.nodes = []*instance{{path: w.home}}
		w.start(w.nodes[0])
		want = w.observe(w.nodes[0], 0, w.moneyQueries())
	})
	if failed != nil {
		return failed
	}
	// The program of a release must work on a ledger with its rules, and on a new one.
	newest := juno.RulesVersion()
	for _, today.rules = range slices.Compact([]uint8{cmp.Or(old.rules, newest), newest}) {
		failed = inWorld(ctx, today, func(w *world) {
			w.create()
			w.run(s)
			w.checkModel()
			sameReleases.compare("the ledger of the release", want, "today's",
				w.observe(w.nodes[0], 0, w.moneyQueries()))
			if w.rules == old.rules || old.rules >= juno.RulesAtomic {
				w.verifyWith(old, seed)
			}
		})
		if failed != nil {
			break
		}
	}
	return failed
}

// moneyQueries returns the queries of the tables that have amounts.
func (w *world) moneyQueries() (queries []string) {
	for _, s := range w.sources(everywhere) {
		if s.has("amount") || s.has("debit") {
			queries = append(queries, s.scan(everywhere))
		}
	}
	return queries
}

// verifyWith has a release verify some receipts, and an export if it can execute the ledger's
// rules.
func (w *world) verifyWith(old config, seed uint64) {
	n, r := w.nodes[0], rand.New(rand.NewPCG(seed, 0))
	var files []string
	if w.rules == old.rules {
		files = append(files, w.newPath("export"))
		must(n.Export(w.ctx, files[0], true))
	}
	for range 4 {
		index := 1 + juno.Index(r.IntN(int(n.Head().Index)))
		path := w.newPath(fmt.Sprint("receipt-of-", index, "-"))
		check(os.WriteFile(path, must(w.backend(operator).Receipt(w.ctx, index)), 0o600))
		files = append(files, path)
	}
	for _, path := range files {
		if _, err := w.execute(old.program, "verify", path, "--unpinned"); err != nil {
			sameReleases.failf("%v", err)
		}
	}
}
