package main

import (
	"context"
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
