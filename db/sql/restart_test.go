package sql

import (
	"errors"
	"math"
	"testing"
	"testing/synctest"

	"juno"
	"juno/internal/access/budget"
)

// TestRestartWaitsForAnOpenAnswer: a statement that lacks only the memory of an open answer runs
// once that answer is closed. It is refused if the answer stays open.
func TestRestartWaitsForAnOpenAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newLedger().engine(t, Options{RunningMax: 1})
		var others budget.Account
		others.Begin(nil, math.MaxInt64, nil)
		defer others.End()
		for others.Take(1<<20) == nil {
			continue
		}
		others.Drop(12 << 20)
		const text = "WITH kept AS MATERIALIZED (SELECT printf('%100000d', value) AS x " +
			"FROM generate_series(1, 70)) SELECT max(length(x)) FROM kept"
		open, err := e.Query(t.Context(), juno.Query{Text: text})
		if err != nil {
			t.Fatal(err)
		}
		defer open.Close()
		if err := discard(t.Context(), e, text); !errors.Is(err, juno.ErrBusy) {
			t.Fatalf("beside an answer that stays open: %v, want %v", err, juno.ErrBusy)
		}
		done := make(chan error)
		go func() { done <- discard(t.Context(), e, text) }()
		synctest.Wait()
		if err := open.Close(); err != nil {
			t.Error(err)
		}
		if err := <-done; err != nil {
			t.Errorf("after the other answer was closed: %v", err)
		}
	})
}
