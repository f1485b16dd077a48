package transaction

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// start runs enter in the background. The channel gets its release function, or nil for an error.
func start(ctx context.Context, enter func(context.Context) (func(), error)) chan func() {
	entered := make(chan func(), 1)
	go func() {
		release, _ := enter(ctx)
		entered <- release
	}()
	synctest.Wait()
	return entered
}

func TestCommitHoldsBackWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Coordinator
		queue := []chan func(){
			start(t.Context(), c.Admit), start(t.Context(), c.exclusive),
			start(t.Context(), c.Admit), start(t.Context(), c.exclusive),
		}
		for i, first := range queue {
			for j, entered := range queue[i:] {
				if got, want := len(entered) == 1, j == 0; got != want {
					t.Fatalf("after %d releases, number %d has entered: %t", i, i+j, got)
				}
			}
			(<-first)()
			synctest.Wait()
		}
	})
}

func TestHoldIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Coordinator
		began := time.Now()
		defer (<-start(t.Context(), c.Admit))() // a write that hangs
		defer (<-start(t.Context(), c.exclusive))()
		if got := time.Since(began); got != holdMax {
			t.Errorf("the commit waited %s", got)
		}
		ctx, cancel := context.WithCancel(t.Context())
		canceled, write := start(ctx, c.Admit), start(t.Context(), c.Admit)
		if cancel(); <-canceled != nil {
			t.Error("a canceled write was admitted")
		}
		(<-write)()
		if got := time.Since(began); got != 2*holdMax {
			t.Errorf("the write went on after %s", got)
		}
	})
}
