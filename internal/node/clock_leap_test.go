package node

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/directory/clockfile"
)

// leapingMachine has a ledger, and a clock that a test can move with or without elapsed time.
type leapingMachine struct {
	t             *testing.T
	path          string
	wall, elapsed testClock
}

// newLeapingMachine makes a ledger. If scheduled is set, a payment is due in two days.
func newLeapingMachine(t *testing.T, scheduled bool) *leapingMachine {
	m := &leapingMachine{t: t, path: newLedger(t, true, "alice")}
	m.wall.set(juno.Millis(time.Now().UnixMilli()))
	l := m.mustOpen()
	must(t, l, "alice", `Group { Do "CreateCurrency USD 2"; Open "cash" floor none; Open "shop" }`)
	if scheduled {
		must(t, l, "alice", `Post ref "rent" pending for 2 days then capture `+
			`debit "cash" 9 USD, credit "shop" 9 USD`)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	return m
}

func (m *leapingMachine) open() (*Ledger, error) {
	elapsed := func() time.Duration { return time.Duration(m.elapsed.now()) * time.Millisecond }
	return Open(m.path, Options{Clock: m.wall.now, elapsed: elapsed})
}

func (m *leapingMachine) mustOpen() *Ledger {
	m.t.Helper()
	l, err := m.open()
	if err != nil {
		m.t.Fatal(err)
	}
	return l
}

// wantRefusal returns the error of a start that must fail, and checks that no entry is after last.
func (m *leapingMachine) wantRefusal(last juno.Millis) error {
	m.t.Helper()
	_, refusal := m.open()
	if !errors.Is(refusal, ErrClockLeap) {
		m.t.Fatalf("the start gives %v, want ErrClockLeap", refusal)
	}
	reader, err := OpenReader(m.path, Options{})
	if err != nil {
		m.t.Fatal(err)
	}
	defer reader.Close()
	if got := reader.Head().Time; got > last {
		m.t.Errorf("the ledger has reached %s, want at most %s", got, last)
	}
	return refusal
}

// confirm follows the remedy at the end of a refusal.
func (m *leapingMachine) confirm(refusal error) {
	_, line, _ := strings.CutLast(refusal.Error(), ": ")
	if err := os.WriteFile(filepath.Join(m.path, "juno.conf"), []byte(line), 0o600); err != nil {
		m.t.Fatal(err)
	}
}

// wantWrite requires that the ledger takes the time of the clock, and closes it.
func (m *leapingMachine) wantWrite(l *Ledger) {
	m.t.Helper()
	must(m.t, l, "alice", `Post debit "cash" 1 USD, credit "shop" 1 USD`)
	if got, want := l.Head().Time, m.wall.now(); got != want {
		m.t.Errorf("an entry has the time %s, want %s", got, want)
	}
	if err := l.Close(); err != nil {
		m.t.Fatal(err)
	}
}

func TestLeapOfARunningClock(t *testing.T) {
	near := runningLeapLimits.withDeadline
	for name, c := range map[string]struct {
		scheduled, refused bool
		passed, leap       juno.Millis
	}{
		"suspended for weeks":      {true, false, 50 * day, 0},
		"short of the deadline":    {true, false, 0, day},
		"a correction":             {true, false, 2*day - 1000, near},
		"more than a correction":   {true, true, 2*day - 1000, near + 1},
		"a month without deadline": {false, false, 0, runningLeapLimits.withoutDeadline},
		"more than a month":        {false, true, 0, runningLeapLimits.withoutDeadline + 1},
	} {
		t.Run(name, func(t *testing.T) {
			m := newLeapingMachine(t, c.scheduled)
			l, right := m.mustOpen(), m.wall.now()+c.passed
			m.elapsed.set(c.passed)
			m.wall.set(right + c.leap)
			if !c.refused {
				m.wantWrite(l)
				return
			}
			<-l.Failed()
			if err := l.Close(); !errors.Is(err, ErrClockLeap) {
				t.Errorf("the node has stopped with %v, want ErrClockLeap", err)
			}
			refusal := m.wantRefusal(right)
			if c.scheduled {
				m.wall.set(right)
			} else {
				m.confirm(refusal)
			}
			m.wantWrite(m.mustOpen())
			if _, err := os.Stat(filepath.Join(m.path, clockfile.LeapName)); err == nil {
				t.Error("the leap is still recorded")
			}
		})
	}
}

func TestLeapBeforeAStart(t *testing.T) {
	for name, c := range map[string]struct {
		scheduled, refused bool
		closed             juno.Millis
	}{
		"a wrong year":              {true, true, 365 * day},
		"almost a year":             {true, false, startLeapLimits.withDeadline},
		"beyond the limit":          {true, true, startLeapLimits.withDeadline + 1},
		"a decade without deadline": {false, false, startLeapLimits.withoutDeadline},
		"more than a decade":        {false, true, startLeapLimits.withoutDeadline + 1},
	} {
		t.Run(name, func(t *testing.T) {
			m := newLeapingMachine(t, c.scheduled)
			before := m.wall.now()
			m.wall.set(before + c.closed)
			if c.refused {
				m.confirm(m.wantRefusal(before))
			}
			m.wantWrite(m.mustOpen())
		})
	}
}
