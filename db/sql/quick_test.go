package sql

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testenv"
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
	for len(e.slots) < cap(e.slots) {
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

// TestSlowWaits: what is not quick, or has a long answer, waits for its slot and lacks nothing. It
// leaves the quick ones their slots meanwhile.
func TestSlowWaits(t *testing.T) {
	testenv.Slow(t)
	l := randomLedger(500, 20, false)
	e := l.engine(t, Options{RunningMax: 2})
	free := occupy(t, e)
	const long = "SELECT a.log_index, b.log_index FROM log a, log b WHERE b.log_index <= 20"
	for _, text := range []string{long, "SELECT count(*) FROM log a, log b, log c"} {
		ctx, cancel := context.WithTimeout(t.Context(), 2*quickTime)
		_, err := e.Query(ctx, juno.Query{Text: text})
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("%s: %v, want that it waits", text, err)
		}
		cancel()
	}
	answers := make(chan int)
	for range 2 * cap(e.quick) {
		go func() {
			rows, err := e.Query(t.Context(), juno.Query{Text: long})
			if err != nil {
				t.Error(err)
				answers <- 0
				return
			}
			n := 0
			for _, ok := rows.Next(); ok; _, ok = rows.Next() {
				n++
			}
			if err := rows.Close(); err != nil {
				t.Error(err)
			}
			answers <- n
		}()
	}
	if got, err := ask(e, "SELECT count(*) FROM log"); got != "500\n" {
		t.Errorf("beside statements that wait: %s, %v", got, err)
	}
	select {
	case <-answers:
		t.Error("a long answer did not wait")
	default:
	}
	free()
	for range 2 * cap(e.quick) {
		select {
		case n := <-answers:
			if n != 500*20 {
				t.Errorf("%d rows, want %d", n, 500*20)
			}
		case <-time.After(time.Minute):
			t.Fatal("a statement waits though there is room")
		}
	}
}
