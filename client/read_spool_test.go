package client

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/access/budget"
)

const spooledRows = 40

func spooledText(i int) string { return fmt.Sprintf("%065536d", i) }

// collect receives a result of 2.5 MiB.
func collect(ctx context.Context) (*Rows, error) {
	var a said
	for i := range spooledRows {
		f := &rpc.Rows{Place: i, Width: 1, Cells: []juno.Value{juno.TextValue(spooledText(i))}}
		if err := a.add(ctx, f); err != nil {
			a.rest.close()
			return nil, err
		}
	}
	return &Rows{frames: a.frames, rest: a.rest}, nil
}

func TestResultsShareOneBudget(t *testing.T) {
	taken := budget.ResultBytesMax() - 1<<20
	budget.ResultBytes.Add(taken)
	defer budget.ResultBytes.Add(-taken)
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	var open []*Rows
	receive := func() {
		rows, err := collect(canceled)
		if err != nil {
			t.Fatalf("result %d waits: %v", len(open), err)
		}
		open = append(open, rows)
	}
	for range 3 {
		receive()
	}
	if excess := budget.ResultBytes.Load() - budget.ResultBytesMax(); excess > 0 {
		t.Errorf("%d bytes beyond the budget", excess)
	}

	spooledBytes.Add(spooledBytesMax)
	receive()
	if _, err := collect(canceled); !errors.Is(err, context.Canceled) {
		t.Errorf("a second result without memory or disk: %v, want that it waits", err)
	}
	spooledBytes.Add(-spooledBytesMax)

	open[1].Close()
	for _, rows := range []*Rows{open[0], open[2], open[3]} {
		n := 0
		for row, ok := rows.Next(); ok && row[0].Text == spooledText(n); row, ok = rows.Next() {
			n++
		}
		if n != spooledRows || rows.Err() != nil {
			t.Errorf("%d right rows, %v; want %d", n, rows.Err(), spooledRows)
		}
	}
	if budget.ResultBytes.Load() != taken || spooledBytes.Load() != 0 || overdraft.Used() != 0 {
		t.Error("results that have ended keep memory or disk")
	}
}
