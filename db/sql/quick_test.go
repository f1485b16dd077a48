package sql

import (
	"context"
	"errors"
	"math"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/access/budget"
)

// occupy takes all slots of an engine with statements that take long for their first row.
func occupy(t *testing.T, e *Engine) (free func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	var group sync.WaitGroup
	for range e.options.RunningMax {
		group.Go(func() {
			const text = "SELECT count(*) FROM log a, log b, log c, log d"
			if _, err := e.Query(ctx, juno.Query{Text: text}); !errors.Is(err, context.Canceled) {
				t.Errorf("%s: %v, want that it runs until it is cancelled", text, err)
			}
		})
	}
	look := time.NewTicker(time.Millisecond)
	defer look.Stop()
	for e.slots.Used() < e.slots.Size() {
		<-look.C
	}
	return func() {
		cancel()
		group.Wait()
	}
}

// TestOpenAnswersKeepNobodyWaiting: callers that read one answer and ask for another, many at once,
// all get theirs.
func TestOpenAnswersKeepNobodyWaiting(t *testing.T) {
	l := randomLedger(500, 20, false)
	e := l.engine(t, Options{RunningMax: 2, OpenMax: 20})
	const long = "SELECT a.log_index FROM log a, log b WHERE b.log_index <= 40"
	var open []juno.Rows
	for range e.options.OpenMax {
		rows, err := e.Query(t.Context(), juno.Query{Text: long})
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		open = append(open, rows)
	}
	if _, err := e.Query(t.Context(), juno.Query{Text: long}); !errors.Is(err, juno.ErrBusy) {
		t.Errorf("one answer more than may be open: %v, want %v", err, juno.ErrBusy)
	}
	if err := open[0].Close(); err != nil {
		t.Fatal(err)
	}
	for _, rows := range open[1:] {
		if _, ok := rows.Next(); !ok {
			t.Fatal(rows.Err())
		}
		if got, err := ask(e, "SELECT count(*) FROM log"); got != "500\n" {
			t.Fatalf("beside open answers: %s, %v", got, err)
		}
	}
}

// TestQuickBesideSlow: whatever runs, quick statements are answered, as they always are.
func TestQuickBesideSlow(t *testing.T) {
	l := randomLedger(500, 20, false)
	e := l.engine(t, Options{RunningMax: 2})
	texts := []string{
		"SELECT name, currency, balance FROM accounts ORDER BY name",
		"SELECT count(*) FROM accounts AS OF 100",
		"EXPLAIN SELECT * FROM accounts WHERE name = 'A'",
		"SELECT nothing FROM accounts",
		"SELECT exact('x') FROM accounts",
		"SELECT name FROM accounts WHERE name = 'nobody'",
	}
	alone := make([]string, len(texts))
	failed := make([]error, len(texts))
	for i, text := range texts {
		alone[i], failed[i] = ask(e, text)
	}
	defer occupy(t, e)()
	for i, text := range texts {
		got, err := ask(e, text)
		if got != alone[i] || (err == nil) != (failed[i] == nil) {
			t.Errorf("%s\n got %s, %v\nwant %s, %v", text, got, err, alone[i], failed[i])
		}
	}
}

// TestLongStatementsShareSlots: results that are too long to be quick arrive whole, although
// endless statements came first.
func TestLongStatementsShareSlots(t *testing.T) {
	e := randomLedger(500, 20, false).engine(t, Options{RunningMax: 1, Timeout: time.Hour})
	const long = "SELECT a.log_index, b.log_index FROM log a, log b WHERE b.log_index <= 20"
	want, err := ask(e, long)
	if err != nil {
		t.Fatal(err)
	}
	free := occupy(t, e)
	var readers sync.WaitGroup
	for range 4 {
		readers.Go(func() {
			if got, err := ask(e, long); got != want {
				t.Errorf("%d bytes, %v; want %d", len(got), err, len(want))
			}
		})
	}
	readers.Wait()
	free()
}

func TestLongStatementsLeaveCoresToWrites(t *testing.T) {
	e := randomLedger(5, 2, false).engine(t, Options{})
	running, _ := e.lanes(nil)
	now := time.Now()
	e.writes.recent(e.source.Head().Index-1, now)
	long := &turn{lane: running, of: e, used: timeSlice}
	long.lane = long.nextLane(now)
	if long.client != e.besideWrites {
		t.Error("a long statement may use all cores beside writes")
	}
	if short := (&turn{lane: running, of: e}); short.nextLane(now) != running {
		t.Error("a short statement waits for the long ones")
	}
	if long.nextLane(now.Add(writingTime)) != running {
		t.Error("a long statement is confined on an idle ledger")
	}
}

func TestOnlyAnOverloadedMachineIsStarved(t *testing.T) {
	var w loadWatch
	now, cpu := time.Now(), time.Hour
	for _, percent := range []time.Duration{100, 50, 400, 80, 95} {
		var starved bool
		for range 50 {
			now, cpu = now.Add(timeSlice), cpu+timeSlice*percent/100
			starved = w.starved(now, cpu)
		}
		if starved != (percent < 90) {
			t.Errorf("with %d %% of a core: starved is %t", percent, starved)
		}
	}
}

// TestStatementsThatFitOneAtATime: interleaving fails none of them for lack of memory.
func TestStatementsThatFitOneAtATime(t *testing.T) {
	e := newLedger().engine(t, Options{RunningMax: 1})
	for e.quick.TryAcquire() {
		defer e.quick.Release()
	}
	var others budget.Account
	others.Begin(nil, math.MaxInt64, nil)
	defer others.End()
	for others.Take(1<<20) == nil {
		continue
	}
	others.Drop(12 << 20)
	const text = "WITH kept AS MATERIALIZED (SELECT printf('%100000d', value) AS x " +
		"FROM generate_series(1, 70)) SELECT (SELECT max(length(x)) FROM kept), " +
		"(SELECT sum(value % 7) FROM generate_series(1, 2000000))"
	var readers sync.WaitGroup
	for range 2 {
		readers.Go(func() {
			if err := discard(t.Context(), e, text); err != nil {
				t.Error(err)
			}
		})
	}
	readers.Wait()
}
