package embedded

import (
	"strings"
	"sync/atomic"
	"testing"

	"juno"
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
