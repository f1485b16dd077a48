package tail

import (
	"testing"
	"testing/synctest"
	"time"
)

// Whenever the claim comes, the old primary must know of it once the new one has committed.
func TestLeaseEndsBeforeTheSuccessorCommits(t *testing.T) {
	for after := time.Duration(0); after < 2*LeaseFor; after += 7 * time.Millisecond {
		synctest.Test(t, func(t *testing.T) {
			east, old := begin(t)
			east.mustPay(t, old, 1)
			<-time.After(after)
			must(t, old.CheckLease(t.Context()))
			west, w := promote(t, east.link.archive)
			west.mustPay(t, w, 1)
			wantError(t, old.CheckLease(t.Context()), ErrTaken)
		})
	}
}

func TestReadsAreRefusedWithoutALease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, w := begin(t)
		must(t, w.CheckLease(t.Context()))
		d.link.edit(func() { d.link.down = true })
		must(t, w.CheckLease(t.Context()))
		must(t, w.Problem()) // The lease has spared the second call a request.
		<-time.After(LeaseFor)
		for range 2 {
			wantError(t, w.CheckLease(t.Context()), errDown)
		}
		wantError(t, w.Problem(), errDown)
		d.link.edit(func() { d.link.down = false })
		must(t, w.CheckLease(t.Context()))
		must(t, w.Problem())
	})
}

// A free name does not show the end of the tail, because the primary deletes old objects.
func TestCatchUpPassesDeletedObjects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		east, w := begin(t)
		west := newDirectory(east.link.archive)
		standby := west.start()
		for _, count := range []int{1, 0, keptEvery, 3} {
			east.mustPay(t, w, count)
			must(t, w.note())
			east.link.parts = east.entries
			must(t, w.Trim(t.Context(), east.Tip().Index))
			news, err := standby.CatchUp(t.Context())
			if err != nil || west.Tip() != east.Tip() || news != (count > 0) {
				t.Errorf("after %d entries the standby is at %s, want %s; news: %t, error: %v",
					count, west.Tip(), east.Tip(), news, err)
			}
		}
	})
}
