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

func TestReadsGoOnWithoutALease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, w := begin(t)
		go func() { _ = w.Keep(t.Context(), t.Context().Done()) }()
		must(t, w.CheckLease(t.Context()))
		d.link.edit(func() { d.link.down = true })
		must(t, w.CheckLease(t.Context()))
		must(t, w.Problem()) // The lease has spared the second call a request.
		<-time.After(LeaseFor)
		must(t, w.CheckLease(t.Context()))
		wantError(t, w.Problem(), errDown)
		d.link.edit(func() { d.link.down = false })
		<-time.After(keepEvery)
		must(t, w.Problem())
	})
}
