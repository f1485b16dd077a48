package workers

import (
	"strings"
	"sync/atomic"
	"testing"
)

func breakInvariant() { panic("a broken invariant") }

func TestPanicReachesWaitAfterAllWorkHasEnded(t *testing.T) {
	var group Group
	var ended atomic.Int32
	defer func() {
		p, _ := recover().(*Panic)
		if p == nil || p.Value != "a broken invariant" || ended.Load() != 8 {
			t.Fatalf("got the panic %v after %d of 8 goroutines", p, ended.Load())
		}
		if !strings.Contains(p.Error(), "breakInvariant") {
			t.Errorf("the stack lacks the function that has panicked: %v", p)
		}
		group.Wait() // a panic is raised only once, so a deferred Wait is safe
	}()
	group.Go(func() {
		var inner Group
		inner.Go(breakInvariant)
		inner.Wait()
	})
	for range 8 {
		group.Go(func() { ended.Add(1) })
	}
	group.Wait()
}
