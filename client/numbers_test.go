package client

import (
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/test/testenv"
)

// Two programs act for one client, and make the same payment each. Both are made, whether one of
// them was open all the time while the other one paid, or both begin at once.
func TestNumbersOfTwoPrograms(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		pay := func(c *Client) {
			t.Helper()
			outcomes, err := c.SubmitEach(t.Context(), []string{"add 1"}, juno.Single, nil)
			if err != nil || outcomes[0].Err != nil {
				t.Errorf("%+v, %v", outcomes, err)
			}
		}
		want := func(n int) {
			t.Helper()
			w.mu.Lock()
			defer w.mu.Unlock()
			if len(w.entries) != n {
				t.Errorf("%d commands are in the log, %d were acknowledged", len(w.entries), n)
			}
		}
		first := w.open()
		pay(first)
		second := w.open()
		pay(second)
		pay(second)
		<-time.After(time.Minute)
		pay(first)
		want(4)
		pay(second)
		<-time.After(time.Minute)
		number, err := first.Reserve(t.Context(), 1) // as a gateway does that signs
		if err != nil {
			t.Fatal(err)
		}
		if _, err := first.SubmitEachAt(t.Context(), number, []string{"add 1"}, juno.Single,
			nil); err != nil {
			t.Error(err)
		}
		want(6)
		var all sync.WaitGroup
		for range 10 {
			c := w.open(func(c *clientConfig) { c.NumbersSpread = 1 << 40 })
			all.Go(func() { pay(c) })
		}
		all.Wait()
		want(16)
	})
}

// A number that was noted is nobody else's, whatever programs of the same directory pay meanwhile,
// and whether they run already or begin later.
func TestReservedNumbers(t *testing.T) {
	dir, err := datadir.Create(filepath.Join(t.TempDir(), "books"), datadir.Options{})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		open := func() *Client {
			return w.open(func(c *clientConfig) {
				c.Reserved = dir.Reservations("alice")
			})
		}
		paid := 0
		pay := func(c *Client, first juno.RequestID) {
			t.Helper()
			texts := []string{"add 1"}
			outcomes, err := c.SubmitEach(t.Context(), texts, juno.Single, nil)
			if first != 0 {
				outcomes, err = c.SubmitEachAt(t.Context(), first, texts, juno.Single, nil)
				paid++
			}
			if err != nil || outcomes[0].Err != nil {
				t.Errorf("%+v, %v", outcomes, err)
			}
			paid++
		}
		running := open()
		pay(running, 0)
		var noted []juno.RequestID
		for range 3 {
			c := open()
			first, err := c.Reserve(t.Context(), 1)
			if err != nil {
				t.Fatal(err)
			}
			noted = append(noted, first)
			c.Close()
		}
		later := open()
		<-time.After(time.Minute)
		for range 5 {
			pay(running, 0)
			<-time.After(time.Minute)
			pay(later, 0)
			<-time.After(time.Minute)
		}
		for _, first := range noted {
			pay(later, first)
		}
		w.mu.Lock()
		defer w.mu.Unlock()
		if len(w.entries) != paid {
			t.Errorf("%d commands are in the log, %d were acknowledged", len(w.entries), paid)
		}
	})
}

// Programs of one directory make the same payments, and none pauses long enough to ask again which
// numbers are used. Another one pays later under a number that it reserved meanwhile. All payments
// are made, and each outcome says so.
func TestNumbersOfBusyPrograms(t *testing.T) {
	testenv.Slow(t)
	dir, err := datadir.Create(filepath.Join(t.TempDir(), "books"), datadir.Options{})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		session := uint64(0)
		open := func() *Client {
			session++
			return w.open(func(c *clientConfig) {
				c.Session, c.Reserved = session, dir.Reservations("alice")
			})
		}
		const programs, payments = 3, 300
		texts := []string{"add 1"}
		want := func(o []juno.Outcome, err error, replayed bool) {
			t.Helper()
			if err != nil || o[0].Err != nil || o[0].Replayed != replayed {
				t.Errorf("%+v, %v; want replayed: %t", o, err, replayed)
			}
		}
		var all sync.WaitGroup
		begun := make(chan bool, programs*payments)
		for range programs {
			c := open()
			all.Go(func() {
				for range payments {
					o, err := c.SubmitEach(t.Context(), texts, juno.Single, nil)
					want(o, err, false)
					begun <- true
				}
			})
		}
		for range programs {
			<-begun
		}
		other := open()
		noted, err := other.Reserve(t.Context(), 1)
		if err != nil {
			t.Fatal(err)
		}
		all.Wait()
		o, err := other.SubmitEachAt(t.Context(), noted, texts, juno.Single, nil)
		want(o, err, false)
		w.mu.Lock()
		if got := len(w.entries); got != programs*payments+1 {
			t.Errorf("%d commands are in the log, %d were acknowledged", got, programs*payments+1)
		}
		w.mu.Unlock()
	})
}

// A number under which another program has made the same payment gives that payment, and says so,
// though this program has heard nothing of it.
func TestReplayedOfAnotherProgram(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		first, second := w.open(), w.open()
		if _, err := second.Next(t.Context()); err != nil {
			t.Fatal(err)
		}
		texts := []string{"add 1"}
		for _, c := range []*Client{first, second} {
			o, err := c.SubmitEachAt(t.Context(), 7, texts, juno.Single, nil)
			if err != nil || o[0].Err != nil || o[0].Replayed != (c == second) {
				t.Errorf("%+v, %v; want replayed: %t", o, err, c == second)
			}
		}
	})
}

func TestRefusedAskRegistersNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newWorld(t, 4).open()
		if _, err := c.Ask(t.Context(), 1, 2, 0); err == nil {
			t.Error("request number 0 was accepted")
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		if got := len(c.commands); got != 0 {
			t.Errorf("%d requests stay registered, want none", got)
		}
	})
}
