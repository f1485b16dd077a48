package db

import (
	"fmt"
	"math/rand"
	"slices"
	"testing"
	"time"

	"juno/db/state"
	"juno/internal/command/journal"
)

// An assertion sees the payments that the store lacks, without waiting for the projector.
func TestAssertionsDoNotWaitForTheProjector(t *testing.T) {
	w := treeWriter()
	log := &heldLog{memoryLog: w.log}
	o := w.options(t.TempDir())
	o.Log, o.noColumns = log, true
	l := mustOpen(t, o)
	pay := func(day int) {
		w.text(`Post date 2020-01-%02d debit "bank" 1 USD, credit "shop" 1 USD`, day)
	}
	w.text(`Open "shop"`)
	pay(1)
	pay(9)
	applyRest(t, l, w)
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	log.Lock()
	release := time.AfterFunc(time.Minute, log.Unlock)
	for round := range 5 {
		pay(1 + round) // in a batch that was handed over
		applyRest(t, l, w)
		pay(2) // in the current batch
		pay(20)
		assert := fmt.Sprintf(`Assert "shop" %d USD on 2020-01-10`, 4+2*round)
		if round%2 == 0 {
			w.text("%s", assert)
		} else {
			w.atomic([]string{assert, `Post debit "bank" 1 USD, credit "shop" 1 USD`})
		}
		applyRest(t, l, w)
	}
	if !release.Stop() {
		t.Fatal("execution waited for the projector")
	}
	log.Unlock()
	checkQueries(t, mustEngine(t, l), []queryCase{
		{"SELECT count(*) FROM commands WHERE status <> 'applied'", "0"},
		{"SELECT count(*) FROM commands WHERE kind = 'Assert'", "5"},
	})
}

// A scan of execution gives the model's elements, however far the projector is behind.
func TestScansOfExecutionUnderAnyLag(t *testing.T) {
	prefixes := []string{
		string(byte(state.KindAccount)), string(byte(state.KindBalance)), journal.DailyPrefix,
		journal.QueuePrefix, string(byte(journal.PendingKind)),
	}
	scanned := func(v state.View, prefix, from string) (all []string) {
		err := v.Scan([]byte(prefix), []byte(from), func(key, value []byte) bool {
			all = append(all, string(key), string(value))
			return true
		})
		if err != nil {
			t.Fatal(err)
		}
		return all
	}
	for seed := range int64(4) {
		w, rng := randomMovements(seed, 600), rand.New(rand.NewSource(seed))
		m, l := newModel(t, w.genesis, false), mustOpen(t, w.options(t.TempDir()))
		for rest := w.log.entries; len(rest) > 0; {
			piece := rest[:min(len(rest), 1+rng.Intn(1<<rng.Intn(8)))]
			rest = rest[len(piece):]
			m.apply(t, piece...)
			results := mustApply(t, l, piece...)
			if want := m.results[len(m.results)-len(piece):]; !slices.Equal(results, want) {
				t.Fatalf("seed %d: the results are %v, want %v", seed, results, want)
			}
			for range 1 + rng.Intn(4)/3 {
				prefix, from := prefixes[rng.Intn(len(prefixes))], ""
				if all := scanned(m, prefix, ""); len(all) > 0 && rng.Intn(2) == 0 {
					from = all[rng.Intn(len(all))/2*2]
				}
				got, want := scanned(l.State(), prefix, from), scanned(m, prefix, from)
				if !slices.Equal(got, want) {
					t.Fatalf("seed %d, entry %d: %q, want %q", seed, l.Applied(), got, want)
				}
			}
		}
		checkHash(t, l, m)
	}
}
