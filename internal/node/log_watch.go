package node

import (
	"errors"
	"fmt"
	"time"

	"juno/wal"
)

// pathCheckEvery is how soon an idle ledger notices that its log was removed or replaced. A busy
// one notices at the next sync.
const pathCheckEvery = time.Second

// watchLog starts a goroutine that makes these checks every pathCheckEvery, until stop is called:
//
//   - It stops the node if the log is no longer at its path, or if the state has failed.
//   - It rebuilds a damaged state.
//   - It updates the file "held" when that is due (position.go).
func (l *Ledger) watchLog() (stop func()) {
	held := heldNote{l.heldPosition().Index, time.Now()}
	l.advanceHeldPosition(&held, held.time)
	quit, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(pathCheckEvery)
		defer tick.Stop()
		for {
			select {
			case <-quit:
				return
			case <-tick.C:
			}
			// A closed log is what a failed replacement leaves, and that reports its own error.
			if err := l.log.checkPath(); err == nil {
				l.advanceHeldPosition(&held, time.Now())
			} else if !errors.Is(err, wal.ErrClosed) {
				l.fatal(fmt.Errorf("%w: %w", wal.ErrFailed, err))
				return
			}
			// The state's own goroutines can fail while no command is executed. Only the node's
			// failure reaches the owner of the ledger, who can open it again or exit.
			if err := l.view.Load().failure(); err != nil {
				l.fatal(err)
				return
			}
			if v := l.view.Load(); v.damaged() && l.repairState(v) != nil {
				return
			}
		}
	}()
	return func() {
		close(quit)
		<-done
	}
}

// checkPath returns an error if the open log is no longer the one at its path.
func (l *clusterLog) checkPath() error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.log.CheckPath()
}
