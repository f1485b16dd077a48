package db

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/db/state"
)

// accountRows returns the rows of a scan as texts.
func accountRows(t *testing.T, v *views.View, scan sql.AccountScan) (all []string) {
	c, err := v.Accounts(scan)
	if err != nil {
		t.Error(err)
		return nil
	}
	defer c.Close()
	for {
		row, err := c.Next()
		if err != nil {
			t.Error(err)
		}
		if row == nil || err != nil {
			return all
		}
		all = append(all, fmt.Sprint(row.Currency, row.Balance, row.Version, row.UpdatedIndex))
	}
}

// checkCached compares a scan with the same one of a ledger without a cache, and returns its rows.
func checkCached(t *testing.T, l *Ledger, at juno.Index, scan sql.AccountScan) []string {
	if err := l.projector.await(t.Context(), at); err != nil {
		t.Error(err)
	}
	// It is not loaded, so it has no cache.
	uncached := views.New(l.store, l.times, &store.Identity{}, views.Options{})
	got := accountRows(t, l.views.NewView(t.Context(), at), scan)
	if want := accountRows(t, uncached.NewView(t.Context(), at), scan); !slices.Equal(got, want) {
		t.Errorf("%s %s at %d: got %q, want %q", scan.Name, scan.Currency, at, got, want)
	}
	return got
}

func TestBalanceCacheUnderWrites(t *testing.T) {
	w, r := newWriter(), rand.New(rand.NewPCG(1, 2))
	l := mustOpen(t, w.options(t.TempDir()))
	w.someEntries(1500, r.IntN)
	names := []string{"A", "B", "C", "Dora", "Émile", "nobody"}
	currencies := []string{"", "", "XXX", "C0", "C1"}
	reads := make(chan struct{})
	var readers sync.WaitGroup
	for seed := range uint64(3) {
		readers.Go(func() {
			r := rand.New(rand.NewPCG(seed, 3))
			for range reads {
				at := l.Applied()
				if r.IntN(3) == 0 {
					at -= juno.Index(r.IntN(min(int(at), 30)))
				}
				checkCached(t, l, at, sql.AccountScan{
					Name: names[r.IntN(len(names))], Currency: currencies[r.IntN(len(currencies))],
					NoDetails: true,
				})
			}
		})
	}
	for entries := range slices.Chunk(w.log.entries, 3) {
		mustApply(t, l, entries...)
		for range 12 {
			reads <- struct{}{}
		}
	}
	close(reads)
	readers.Wait()
}

func TestBalanceCacheKeepsUnchangedAccounts(t *testing.T) {
	w := newWriter()
	o := w.options(t.TempDir())
	l := mustOpen(t, o)
	mustApply(t, l, w.transfer("a", "b", 1), w.transfer("a", "b", 2))
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = mustOpen(t, o)
	scan, key := sql.AccountScan{Name: "a"}, state.AppendBalancePrefix(nil, "a")
	checkCached(t, l, 1, scan) // it must not stand for entry 2, which came before the restart
	checkCached(t, l, 2, scan)
	mustApply(t, l, w.admin("nonsense"), w.transfer("a", "b", 3))
	checkCached(t, l, 4, scan)
	mustApply(t, l, w.admin("nonsense"))
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	for at, want := range map[juno.Index]bool{1: true, 4: true, 5: true, 0: false, 3: false} {
		if got := l.views.Caches(key, at); got != want {
			t.Errorf("cached at %d: got %v, want %v", at, got, want)
		}
	}
}

func TestBalanceCacheLeavesOutLongAccounts(t *testing.T) {
	w := newWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.transfer("a", "b", 1))
	for i := range 40 {
		mustApply(t, l, w.admin("CreateCurrency C%d 2", i), w.admin("AdjustAccount a 1.5 C%d", i))
		for range 2 {
			if got := checkCached(t, l, l.Applied(), sql.AccountScan{Name: "a"}); len(got) != i+2 {
				t.Fatalf("got %q, want %d balances", got, i+2)
			}
		}
	}
}
