package node

import (
	"os/exec"
	"sync"
	"testing"

	"juno/internal/test/testenv"
)

// A child that another goroutine has forked does not keep a closed ledger locked.
func TestLocksEndDespiteAFork(t *testing.T) {
	path := newLedger(t, true)
	for range 2 {
		l := open(t, path)
		testenv.CopyDescriptors(t, path)
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// Nor does it make Open fail on a lock that Open itself has taken and released.
func TestOpenBesideForks(t *testing.T) {
	testenv.Slow(t)
	path := newLedger(t, true)
	var forks sync.WaitGroup
	done := make(chan struct{})
	defer forks.Wait()
	defer close(done)
	for range 4 {
		forks.Go(func() {
			for {
				select {
				case <-done:
					return
				default:
					_ = exec.Command("true").Run() // only the fork matters
				}
			}
		})
	}
	for range 10 {
		if err := open(t, path).Close(); err != nil {
			t.Fatal(err)
		}
	}
}
