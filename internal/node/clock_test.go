package node

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

const day juno.Millis = 24 * 3600_000

// testClock stands still until it is set.
type testClock struct{ atomic.Int64 }

func (c *testClock) now() juno.Millis   { return juno.Millis(c.Load()) }
func (c *testClock) set(to juno.Millis) { c.Store(int64(to)) }

func TestWarnsOfAFarTime(t *testing.T) {
	path := newLedger(t, true, "alice")
	for _, c := range []struct {
		opened, later juno.Millis
		want          string
	}{
		{1000 * day, 1000 * day, ""},
		{1300 * day, 1300*day - 1000, ""},
		{1300 * day, 1800 * day, "long after"},
		{3000 * day, 3000 * day, "long after"},
		{1800 * day, 1800 * day, "has reached"},
		{3001 * day, 3000 * day, "has reached"},
	} {
		var clock testClock
		clock.set(c.opened)
		warnings := make(chan string, 10)
		l, err := Open(path, Options{Clock: clock.now, Warn: func(s string) { warnings <- s }})
		if err != nil {
			t.Fatal(err)
		}
		clock.set(c.later)
		must(t, l, "alice", "transfer(a->b, 1%1)")
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		close(warnings)
		if got := <-warnings; !strings.Contains(got, c.want) || (got == "") != (c.want == "") ||
			len(warnings) > 0 {
			t.Errorf("%+v: warned %q and %d more", c, got, len(warnings))
		}
	}
}

// Queries for ever later times write the clock's file once a second, and none is answered if that
// fails.
func TestClockFileIsWrittenRarely(t *testing.T) {
	var clock testClock
	var syncs int
	var failure error
	disk := vfs.NewFault(vfs.OS{})
	disk.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync {
			syncs++
		}
		return failure
	})
	c := entryClock{read: clock.now, fsys: disk, dir: t.TempDir()}
	for now := day; now < day+3*clockReserve; now++ {
		clock.set(now)
		if err := c.pass(now - 1); err != nil {
			t.Fatal(err)
		}
	}
	if syncs != 3 {
		t.Errorf("%d syncs, want 3", syncs)
	}
	clock.set(2 * day)
	failure = errors.New("no space left on device")
	if err := c.pass(2*day - 1); !errors.Is(err, failure) {
		t.Errorf("got %v, want the failure of the disk", err)
	}
}

// A restart right after a crash waits for the reserved time, so that no entry is ahead of a right
// clock.
func TestReservedTimeIsNotAheadOfTheClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		read := func() juno.Millis { return juno.Millis(time.Now().UnixMilli()) }
		var crashed, restarted entryClock
		crashed.start(vfs.OS{}, dir, read)
		if err := crashed.pass(read() - 1); err != nil {
			t.Fatal(err)
		}
		restarted.start(vfs.OS{}, dir, read)
		if got, want := restarted.now(), read(); got != want {
			t.Errorf("an entry gets the time %s at %s", got, want)
		}
	})
}
