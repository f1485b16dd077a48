package archivefile

import (
	"context"
	"sort"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/archive/objects"
)

// aged has a part for every three entries, and counts pages as S3 does.
type aged struct {
	objects.Store
	parts, pages int
	latency      time.Duration
}

var ledger = juno.ClusterID{7}

func (*aged) String() string { return "aged" }

func (*aged) name(n int) string {
	return New(ledger, juno.Index(3*n+1), juno.Index(3*n+4), false).Name
}

func (a *aged) Scan(ctx context.Context, _, after string, visit func(string) bool) error {
	first := sort.Search(a.parts, func(n int) bool { return a.name(n) > after })
	for n := first; ; n++ {
		if (n-first)%1000 == 0 {
			a.pages++
			<-time.After(a.latency)
		}
		if ctx.Err() != nil || n == a.parts || !visit(a.name(n)) {
			return ctx.Err()
		}
	}
}

func TestSearchesDoNotAge(t *testing.T) {
	for _, parts := range []int{1, 998, 999, 1000, 1998, 77_777, 500_000} {
		a, last := &aged{parts: parts}, juno.Index(3*parts)
		if all, err := Ledgers(t.Context(), a); len(all) != 1 || err != nil || a.pages != 2 {
			t.Errorf("%d parts: ledgers %v, %v after %d pages", parts, all, err, a.pages)
		}
		a.pages = 0
		page, err := findNewest(t.Context(), a, ledger)
		if err != nil || page[len(page)-1].To != last+1 || a.pages > 40 {
			t.Errorf("%d parts: newest %v after %d pages", parts, page[len(page)-1], a.pages)
		}
		a.pages = 0
		l, err := ListBack(t.Context(), a, ledger, last+100, 0,
			func(l *Listing) bool { return l.Has(last) })
		whole := juno.Index(3*len(l.Parts)) == last+1-l.Parts[0].From
		if err != nil || l.Last() != last || !whole || a.pages > 5 {
			t.Errorf("%d parts: %v, %v after %d pages", parts, l.Parts, err, a.pages)
		}
	}
}

func TestTheTimeLimitIsForOnePage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for latency, want := range map[time.Duration]int{4 * time.Second: 5000, time.Minute: 0} {
			at := Impatient{&aged{parts: 5000, latency: latency}, 5 * time.Second}
			l, err := List(t.Context(), at, ledger, 0)
			if len(l.Parts) != want || (err == nil) != (want > 0) {
				t.Errorf("%s a page: %d parts, %v", latency, len(l.Parts), err)
			}
		}
	})
}
