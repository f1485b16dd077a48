package transaction

import (
	"cmp"
	"sync/atomic"

	"juno/internal/sys/workers"
)

// checkersMax limits the extra goroutines that check reads for all commits of a server, because a
// node serves few requests of one client at a time.
const checkersMax = 8

// Concurrent is a Ledger that may allow several calls of Query at a time.
type Concurrent interface {
	// QueriesConcurrently reports whether concurrent calls of Query are both allowed and
	// worthwhile, which they are if each takes a round trip.
	QueriesConcurrently() bool
}

// eachRead calls check for the recorded reads, concurrently if the ledger allows it. It starts no
// further check after a failure, and returns the error of the earliest read that failed. A panic
// of a check is raised again in the caller's goroutine, once the other checks have ended.
func (s *Session) eachRead(check func(*recorded) error) error {
	ledger, ok := s.ledger.(Concurrent)
	concurrent := ok && ledger.QueriesConcurrently()
	errs := make([]error, len(s.reads.queries))
	var running workers.Group
	var failed atomic.Bool
	for i := 0; i < len(errs) && !failed.Load(); i++ {
		run := func() {
			if errs[i] = check(s.reads.queries[i]); errs[i] != nil {
				failed.Store(true)
			}
		}
		if !concurrent || i == len(errs)-1 || !s.coordinator.startChecker(&running, run) {
			running.Do(run)
		}
	}
	running.Wait()
	return cmp.Or(errs...)
}

// startChecker runs a function in a goroutine, or reports false if there are checkersMax already.
func (c *Coordinator) startChecker(running *workers.Group, run func()) bool {
	if c.checkers.Add(1) > checkersMax {
		c.checkers.Add(-1)
		return false
	}
	running.Go(func() {
		defer c.checkers.Add(-1)
		run()
	})
	return true
}
