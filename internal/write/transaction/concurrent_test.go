package transaction

import (
	"fmt"
	"strings"
	"testing"
)

// A panic of a concurrent check reaches the session's goroutine, where the port recovers it.
func TestPanicOfACheckReachesTheSession(t *testing.T) {
	s := New(new(contended), new(Coordinator))
	first := new(recorded)
	s.reads.queries = []*recorded{first, new(recorded)}
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "a broken invariant") {
			t.Errorf("got the panic %s", got)
		}
	}()
	_ = s.eachRead(func(r *recorded) error {
		if r == first {
			panic("a broken invariant")
		}
		return nil
	})
}
