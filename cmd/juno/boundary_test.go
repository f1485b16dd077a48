package main

import (
	"context"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"juno/internal/cli"
)

func TestFinalRoundBoundary(t *testing.T) {
	for takes, ok := range map[time.Duration]bool{time.Minute - 1: true, time.Minute + 1: false} {
		synctest.Test(t, func(t *testing.T) {
			stopped, stop := context.WithCancel(t.Context())
			stop()
			err := repeat(stopped, cli.Console{Err: io.Discard}, true, time.Hour,
				func() error { return nil },
				func(round context.Context) error {
					select {
					case <-round.Done():
					case <-time.After(takes):
					}
					return round.Err()
				})
			if (err == nil) != ok {
				t.Errorf("a final round of %s: %v", takes, err)
			}
		})
	}
}

func TestCallerBoundaries(t *testing.T) {
	for addresses, limit := range map[int]int{1: 192, 2: 256} {
		l := newCallers(nil, 1024)
		for n := range limit + 1 {
			if l.admit(&caller{address: fmt.Sprint(n % addresses)}) != (n < limit) {
				t.Fatalf("%d addresses: connection %d of %d", addresses, n+1, limit)
			}
		}
	}
	for files, want := range map[uint64]int{4*8192 - 1: 8191, 4 * 8192: 8192, 4 * 8193: 8192} {
		if got := newCallers(nil, files).max; got != want {
			t.Errorf("%d open files: %d connections, want %d", files, got, want)
		}
	}
}
