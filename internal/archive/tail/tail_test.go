package tail

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/archive/objects"
)

func TestClaimReplacesThePrimary(t *testing.T) {
	east, old := begin(t)
	east.mustPay(t, old, 3)
	must(t, old.Confirm(t.Context()))
	west, w := promote(t, east.link.archive)
	if west.Tip() != east.Tip() {
		t.Fatalf("the new primary ends at %s, want %s", west.Tip(), east.Tip())
	}
	wantError(t, old.Confirm(t.Context()), ErrTaken)
	wantError(t, east.pay(t.Context(), old, "late"), ErrTaken)
	west.mustPay(t, w, 1)
	_, err := east.start().Follow(t.Context())
	must(t, err)
	if east.Tip() != west.Tip() || !east.demoted {
		t.Errorf("the old primary ends at %s, demoted %t; want %s", east.Tip(), east.demoted,
			west.Tip())
	}
}

func TestUploadIsRepeatedThroughAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, w := begin(t)
		d.link.down, d.link.loses = true, 1
		paid := make(chan error)
		go func() { paid <- d.pay(t.Context(), w, "pay") }()
		<-time.After(time.Hour)
		wantError(t, w.Problem(), errDown)
		if len(d.entries) > 0 {
			t.Fatal("the log has an entry that the archive lacks")
		}
		d.link.edit(func() { d.link.down = false })
		must(t, <-paid)
		must(t, w.Problem())
		if s := w.Stats(); s.Uploads != 1 || s.Failures == 0 || len(d.entries) != 1 {
			t.Errorf("got %+v and %d entries, want one upload of one entry", s, len(d.entries))
		}
	})
}

func TestInvalidObjectStopsWritesUntilItIsRemoved(t *testing.T) {
	forged, err := (&Object{Kind: KindClaim, Number: 2}).seal(keyOf(2), testLedger)
	must(t, err)
	for _, junk := range [][]byte{[]byte("\x01junk"), forged} {
		synctest.Test(t, func(t *testing.T) {
			d, w := begin(t)
			d.link.files[nameOf(2)] = junk
			_, err := newDirectory(d.link.archive).start().Claim(t.Context(), always)
			wantError(t, err, ErrInvalid)
			paid := make(chan error)
			go func() { paid <- d.pay(t.Context(), w, "pay") }()
			<-time.After(time.Minute)
			wantError(t, w.Problem(), ErrInvalid)
			must(t, d.link.Remove(t.Context(), nameOf(2)))
			must(t, <-paid)
		})
	}
}

func TestStoreMustRefuseASecondCreation(t *testing.T) {
	d, _ := begin(t)
	d.link.overwrites = true
	_, err := d.start().Claim(t.Context(), always)
	wantError(t, err, objects.ErrUnconditional)
	d.link.files = map[string][]byte{}
	_, err = d.start().Prepare(t.Context(), 0)
	wantError(t, err, objects.ErrUnconditional)
}

// A crash can leave one object that the log lacks. With two, another directory has written them.
func TestCloneOfRunningPrimaryIsDemoted(t *testing.T) {
	for behind, demoted := range []bool{false, false, true, true} {
		d, w := begin(t)
		d.mustPay(t, w, 3*readsAhead)
		clone := d.clone()
		d.mustPay(t, w, behind)
		f := clone.start()
		_, err := f.Follow(t.Context())
		must(t, err)
		if clone.demoted != demoted || !f.Owns() || clone.Tip() != d.Tip() {
			t.Errorf("%d objects behind: demoted %t, owns %t, at %s", behind, clone.demoted,
				f.Owns(), clone.Tip())
		}
	}
}

func TestStartAfterLostResponsesToClaims(t *testing.T) {
	d, w := begin(t)
	d.mustPay(t, w, 1)
	for range 3 {
		d.link.loses = 1
		_, err := d.start().Claim(t.Context(), always)
		wantError(t, err, errDown)
	}
	f := d.start()
	_, err := f.Claim(t.Context(), always)
	if err != nil || d.demoted || len(d.state.Sessions) != 1 {
		t.Errorf("got %v, demoted %t, %+v", err, d.demoted, d.state)
	}
}

func TestInterruptedBeginningIsCompleted(t *testing.T) {
	d := newDirectory(&archive{files: map[string][]byte{}})
	d.link.down = true
	ctx, cancel := context.WithTimeout(t.Context(), retryMin)
	defer cancel()
	_, err := d.start().Begin(ctx, 0, d.Tip(), testVoter)
	wantError(t, err, errDown)
	d.link.down = false
	_, err = newDirectory(d.link.archive).start().Claim(t.Context(), always)
	wantError(t, err, ErrNone)
	if !d.state.Binds() {
		t.Fatal("the directory may write although its claim can still arrive")
	}
	_, err = d.start().Claim(t.Context(), always)
	must(t, err)
}

func TestTrimKeepsClaimsAndEveryThousandthObject(t *testing.T) {
	east, old := begin(t)
	east.mustPay(t, old, 2)
	stale := newDirectory(east.link.archive)
	frozen := stale.start()
	west, w := promote(t, east.link.archive)
	// The claim of the frozen standby is on its way while the primary goes on and deletes.
	_, err := frozen.Claim(t.Context(), func() error {
		west.mustPay(t, w, 2*keptEvery)
		must(t, w.note())
		west.link.parts = west.entries[:keptEvery+500]
		return w.Trim(t.Context(), keptEvery+500)
	})
	wantError(t, err, ErrTaken)
	wantError(t, east.pay(t.Context(), old, "late"), ErrTaken)
	must(t, w.Audit(t.Context()))
	listed, err := w.m.list(t.Context(), 1)
	must(t, err)
	// Object 5 is the claim that has not counted.
	if want := []uint64{1, 4, 5, keptEvery, keptEvery + 1}; !slices.Equal(listed[:5], want) {
		t.Errorf("the tail begins with %v, want %v", listed[:5], want)
	}
	for _, d := range []*directory{east, stale, newDirectory(east.link.archive)} {
		_, err := d.start().Follow(t.Context())
		if err != nil || d.Tip() != west.Tip() {
			t.Errorf("a follower ends at %s, want %s: %v", d.Tip(), west.Tip(), err)
		}
	}
}

func TestLostTailIsFound(t *testing.T) {
	for name, emptied := range map[string]bool{"emptied": true, "rolled back": false} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d, w := begin(t)
				older := maps.Clone(d.link.files)
				d.mustPay(t, w, 2)
				if d.link.files = older; emptied {
					clear(older)
				}
				wantError(t, w.Audit(t.Context()), ErrLost)
				_, err := d.clone().start().Claim(t.Context(), always)
				wantError(t, err, ErrLost)
				<-time.After(distrustAfter)
				wantError(t, d.pay(t.Context(), w, "pay"), ErrLost)
			})
		})
	}
}

func TestForkIsRefused(t *testing.T) {
	d, w := begin(t)
	other := newDirectory(d.link.archive)
	must(t, other.Append(other.next("elsewhere"), nil))
	d.mustPay(t, w, 2)
	_, err := other.start().Claim(t.Context(), always)
	wantError(t, err, ErrForked)
}

func TestEndedTailIsClaimedOnlyByBegin(t *testing.T) {
	d, w := begin(t)
	must(t, w.End(t.Context()))
	d.mustPay(t, w, 1)
	standby := newDirectory(d.link.archive)
	_, err := standby.start().Claim(t.Context(), always)
	wantError(t, err, ErrEnded)
	if d.state.Binds() || !standby.state.Binds() {
		t.Fatalf("the primary has %+v, and the standby %+v", d.state, standby.state)
	}
	d.link.parts = d.entries
	m := d.start().Member
	last, err := m.Prepare(t.Context(), 1)
	must(t, err)
	_, err = m.Begin(t.Context(), last, d.Tip(), testVoter)
	must(t, err)
	_, err = standby.start().Prepare(t.Context(), 1)
	wantError(t, err, ErrTaken)
	_, err = standby.start().Claim(t.Context(), always)
	if err != nil || standby.Tip() != d.Tip() {
		t.Errorf("the standby ends at %s, want %s: %v", standby.Tip(), d.Tip(), err)
	}
}

func TestIdlePrimaryBeatsAndNoticesAClaim(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, w := begin(t)
		kept := make(chan error)
		go func() { kept <- w.Keep(t.Context(), nil) }()
		<-time.After(time.Minute + time.Millisecond)
		if got, want := w.Stats().Uploads, int64(time.Minute/Prompt.Beat); got != want {
			t.Errorf("got %d beats in a minute, want %d", got, want)
		}
		promote(t, d.link.archive)
		claimed := time.Now()
		wantError(t, <-kept, ErrTaken)
		if took := time.Since(claimed); took > Prompt.Beat {
			t.Errorf("the primary has noticed the claim after %s", took)
		}
	})
}

func TestSlowStandbyReplacesBusyPrimaryInAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		east, w := begin(t)
		east.link.latency = 30 * time.Millisecond
		east.link.files[requestName(w.session, 1)] = []byte("forged")
		ended := make(chan error)
		go func() { ended <- w.Keep(t.Context(), nil) }()
		go func() {
			var err error
			for err == nil {
				err = east.pay(t.Context(), w, "pay")
			}
			ended <- err
		}()
		west := newDirectory(east.link.archive)
		west.link.latency = 100 * time.Millisecond
		_, err := west.start().Claim(t.Context(), always)
		wantError(t, err, ErrTaken)
		ctx, cancel := context.WithTimeout(t.Context(), pauseFor)
		defer cancel()
		_, err = west.start().Insist(ctx, always)
		must(t, err)
		if err := errors.Join(<-ended, <-ended); !errors.Is(err, ErrTaken) {
			t.Fatal(err)
		}
		if west.Tip() != east.Tip() {
			t.Errorf("the new primary ends at %s, want %s", west.Tip(), east.Tip())
		}
	})
}

func TestSilenceCountsOnlyPollsThatWereAnswered(t *testing.T) {
	s, now := Silence{Poll: time.Second}, time.Unix(1, 0)
	for i, c := range []struct {
		after time.Duration
		free  bool
		want  time.Duration
	}{
		{0, true, 0},
		{time.Second, true, time.Second},
		{time.Hour, true, 3 * time.Second},
		{time.Second, false, 0},
		{time.Second, true, 0},
		{time.Second, true, time.Second},
	} {
		now = now.Add(c.after)
		if got := s.Observe(now, c.free); got != c.want {
			t.Errorf("poll %d: got %s, want %s", i, got, c.want)
		}
	}
}
