package tail

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/archive/objects"
)

// readAll returns the error with which a restore after an entry ends.
func readAll(t *testing.T, a *archive, after juno.Index) error {
	for _, err := range (Tail{&link{archive: a}, testLedger}).Entries(t.Context(), after) {
		if err != nil {
			return err
		}
	}
	return nil
}

// A delayed upload of the old primary replaces the claim of the new one, and both acknowledge.
func TestReplacedClaimStopsEverybody(t *testing.T) {
	for restarts := range 3 {
		t.Run(fmt.Sprint(restarts, " restarts"), func(t *testing.T) { replaceClaim(t, restarts) })
	}
}

func replaceClaim(t *testing.T, restarts int) {
	east, old := begin(t)
	a := east.link.archive
	east.mustPay(t, old, 2*readsAhead)
	west, w := promote(t, a)
	for range restarts {
		var err error
		w, err = west.start().Claim(t.Context(), always)
		must(t, err)
	}
	watcher := newDirectory(a).start()
	west.mustPay(t, w, 3*readsAhead)
	_, err := watcher.Follow(t.Context())
	must(t, err)
	must(t, readAll(t, a, west.Tip().Index))
	east.link.overwrites = true
	must(t, east.pay(t.Context(), old, "late"))
	east.link.overwrites = false

	wantError(t, w.Audit(t.Context()), ErrOverwritten)
	for _, f := range []*Follower{east.start(), west.start(), newDirectory(a).start(), watcher} {
		_, err := f.Claim(t.Context(), always)
		wantError(t, err, ErrOverwritten)
		wantError(t, err, ErrLost)
	}
	// Parts may have any number of the entries.
	for after := range west.Tip().Index + 1 {
		wantError(t, readAll(t, a, after), ErrOverwritten)
	}
}

// A delayed claim replaces an entry that the old primary has acknowledged, and a standby has read.
func TestReplacedEntryStopsThoseWhoHaveIt(t *testing.T) {
	east, old := begin(t)
	a := east.link.archive
	west, watcher := newDirectory(a), newDirectory(a).start()
	claimant := west.start()
	claimant.checked, west.link.overwrites = true, true
	w, err := claimant.Claim(t.Context(), func() error {
		east.mustPay(t, old, 1)
		_, err := watcher.Follow(t.Context())
		return err
	})
	must(t, err)
	wantError(t, old.Audit(t.Context()), ErrOverwritten)
	must(t, west.pay(t.Context(), w, "other"))
	_, err = watcher.Follow(t.Context())
	wantError(t, err, ErrOverwritten)
}

// After a delayed claim has replaced the last entry, the new primary starts again and goes on. The
// old primary then finds its next name taken, and must not be told that its log is a mere fork.
func TestOldPrimaryShowsThatItsLastEntryWasReplaced(t *testing.T) {
	for _, later := range []int{0, 1, 3 * readsAhead} {
		east, old := begin(t)
		east.mustPay(t, old, 2)
		west := newDirectory(east.link.archive)
		claimant := west.start()
		claimant.checked, west.link.overwrites = true, true
		_, err := claimant.Claim(t.Context(), func() error {
			return east.pay(t.Context(), old, "acknowledged")
		})
		must(t, err)
		west.link.overwrites = false
		w, err := west.start().Claim(t.Context(), always)
		must(t, err)
		west.mustPay(t, w, later)
		wantError(t, old.Audit(t.Context()), ErrTaken)
		for range 2 {
			_, err = east.start().Follow(t.Context())
			wantError(t, err, ErrOverwritten)
		}
	}
}

// A claim that has taken a deleted name stands before an object of another session.
func TestClaimThatHasNotCountedIsNoReplacement(t *testing.T) {
	d, w := begin(t)
	a := d.link.archive
	d.mustPay(t, w, 4*readsAhead)
	a.parts = d.entries
	for number := uint64(2); number < 4*readsAhead; number += 3 {
		o, err := w.m.read(t.Context(), number)
		must(t, err)
		stale := &Object{Kind: KindClaim, Number: number, Session: newSession(), Before: o.Before}
		a.files[nameOf(number)], err = stale.seal(testKey, testLedger)
		must(t, err)
	}
	for after := range d.Tip().Index + 1 {
		must(t, readAll(t, a, after))
	}
	promote(t, a)
}

func TestColdObjectsExist(t *testing.T) {
	d, w := begin(t)
	a := d.link.archive
	d.mustPay(t, w, 3*readsAhead)
	a.coldBefore = nameOf(2 * readsAhead)
	must(t, w.Audit(t.Context()))
	// Only the cold objects have the first entries, so the archive has not lost them.
	_, err := newDirectory(a).start().Claim(t.Context(), always)
	if !objects.IsCold(err) || errors.Is(err, ErrLost) {
		t.Fatalf("got %v, want a cold object", err)
	}
	a.parts = d.entries[:2*readsAhead]
	must(t, readAll(t, a, 2*readsAhead))
	_, err = d.start().Claim(t.Context(), always)
	must(t, err)
	if west, _ := promote(t, a); west.Tip() != d.Tip() {
		t.Errorf("the new primary ends at %s, want %s", west.Tip(), d.Tip())
	}
	// Nothing shows what the last object has.
	a.coldBefore = "9"
	if err := readAll(t, a, d.Tip().Index); !objects.IsCold(err) {
		t.Errorf("got %v, want a cold object", err)
	}
}

// A standby hears of a primary whose upload is slow, until the time for its size has passed.
func TestLongUploadShowsLife(t *testing.T) {
	const size = 4 << 20
	for took, replaced := range map[time.Duration]bool{
		objects.UploadTime(size): false, objects.UploadTime(size) + time.Minute: true,
	} {
		synctest.Test(t, func(t *testing.T) {
			d, w := begin(t)
			d.link.large = took
			paid := make(chan error, 1)
			var entries []juno.Entry
			for i := range juno.Index(16) {
				entries = append(entries, juno.Entry{
					Index: i + 1, Type: juno.EntryCommand, Payload: make([]byte, size/16),
				})
			}
			go func() { paid <- w.Commit(t.Context(), entries, always) }()
			f, silence := newDirectory(d.link.archive).start(), Silence{Poll: Prompt.Poll}
			var longest time.Duration
			var problem error
			for ; len(paid) == 0; <-time.After(Prompt.Poll) {
				news, err := f.Follow(t.Context())
				must(t, err)
				longest = max(longest, silence.Observe(time.Now(), !news))
				// The upload ends at the very instant of a poll, which may then see no problem.
				problem = cmp.Or(problem, w.Problem())
			}
			must(t, <-paid)
			if longest >= PromoteAfterMin != replaced || (problem != nil) != replaced {
				t.Errorf("an upload of %s: a silence of %s, and %v", took, longest, problem)
			}
			synctest.Wait()
			names := fmt.Sprint(d.link.Names(t.Context(), ""))
			if strings.Contains(names, "alive") {
				t.Errorf("the archive has %s", names)
			}
		})
	}
}

func TestBeginningOutlastsAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDirectory(&archive{files: map[string][]byte{}})
		d.link.down, d.link.loses = true, 1
		time.AfterFunc(time.Hour, func() { d.link.edit(func() { d.link.down = false }) })
		w, err := d.start().Begin(t.Context(), 0, d.Tip(), testVoter)
		must(t, err)
		d.mustPay(t, w, 1)
	})
}
