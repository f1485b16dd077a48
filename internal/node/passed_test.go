package node

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/directory/clockfile"
	"juno/internal/test/testenv"
)

// moments are answers to one question about many moments. Whoever asks again must hear the same.
type moments struct {
	mu                 sync.Mutex
	answers            map[juno.Millis]string
	questions, changed int
}

func (m *moments) note(at juno.Millis, answer string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.questions++
	if first, known := m.answers[at]; known && first != answer {
		m.changed++
		return
	}
	m.answers[at] = answer
}

// TestMomentsStay asks for the state at the present time again and again while others write, and
// all of it once more at the end: no answer may have changed.
func TestMomentsStay(t *testing.T) {
	testenv.Long(t)
	const askers, questionsEach, writers = 20, 500, 4
	l := open(t, newLedger(t, true))
	defer l.Close()
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	m := moments{answers: map[juno.Millis]string{}}
	ask := func(at juno.Millis) {
		m.note(at, query(t, l, fmt.Sprintf("SELECT index_at('%s'), balance "+
			"FROM accounts AS OF TIMESTAMP '%[1]s' WHERE name = 'b'", at)))
	}
	stop := make(chan struct{})
	var writing, asking sync.WaitGroup
	for range writers {
		writing.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
					must(t, l, "operator", pay(1)...)
				}
			}
		})
	}
	for seed := range uint64(askers) {
		asking.Go(func() {
			random := rand.New(rand.NewPCG(seed, 0))
			for range questionsEach {
				ask(juno.Millis(time.Now().UnixMilli() - random.Int64N(3)))
			}
		})
	}
	asking.Wait()
	close(stop)
	writing.Wait()
	for at := range m.answers {
		ask(at)
	}
	if m.changed > 0 || len(m.answers) < questionsEach {
		t.Errorf("%d of %d answers about %d moments have changed", m.changed, m.questions,
			len(m.answers))
	}
}

func TestAMomentStaysWhenTheClockIsSetBack(t *testing.T) {
	const began = 1000 * day
	var clock testClock
	clock.set(began)
	l, err := Open(newLedger(t, true), Options{Clock: clock.now})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	must(t, l, "operator", "CreateAccount a")
	ask := func(at juno.Millis) string {
		return query(t, l, fmt.Sprintf("SELECT count(*) FROM log AS OF TIMESTAMP '%s'", at))
	}
	clock.set(began + 9000)
	first := ask(began + 5000)
	clock.set(began + 1000)
	must(t, l, "operator", "CreateAccount b")
	if again := ask(began + 5000); again != first {
		t.Errorf("the answer was %s, and is now %s", first, again)
	}
	if got := l.Head().Time; got != began+5001 {
		t.Errorf("the next entry has the time %s, want %s", got, began+5001)
	}
	// A question about a time that only the machine's clock has passed does not advance the ledger.
	clock.set(began + 9000)
	ask(began + day)
	must(t, l, "operator", "CreateAccount c")
	if got := l.Head().Time; got != clock.now() {
		t.Errorf("an entry has the time %s at %s", got, clock.now())
	}
}

// After a crash, the ledger knows only the time that it had reserved. After Close, it knows the
// exact one.
func TestAMomentStaysAfterARestartWithASlowClock(t *testing.T) {
	const began = 1000 * day
	for crash, next := range map[bool]juno.Millis{false: 5001, true: 9000 + clockReserve} {
		var clock testClock
		clock.set(began)
		path, crashed := newLedger(t, true), filepath.Join(t.TempDir(), "crashed")
		l, err := Open(path, Options{Clock: clock.now})
		if err != nil {
			t.Fatal(err)
		}
		must(t, l, "operator", "CreateAccount a")
		ask := fmt.Sprintf("SELECT count(*) FROM log AS OF TIMESTAMP '%s'", began+5000)
		clock.set(began + 9000)
		first := query(t, l, ask)
		// A crash leaves the clock's file as it is now.
		file := filepath.Join(path, clockfile.Name)
		err = os.Link(file, crashed)
		if err = errors.Join(err, l.Close()); err == nil && crash {
			err = os.Rename(crashed, file)
		}
		if err != nil {
			t.Error(err)
		}
		clock.set(began - 3600_000)
		if l, err = Open(path, Options{Clock: clock.now}); err != nil {
			t.Fatal(err)
		}
		must(t, l, "operator", "CreateAccount b")
		if again := query(t, l, ask); again != first {
			t.Errorf("crash %t: the answer was %s, and is now %s", crash, first, again)
		}
		if got := l.Head().Time; got != began+next {
			t.Errorf("crash %t: the next entry has the time %s, want %s", crash, got, began+next)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
