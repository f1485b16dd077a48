package embedded

import (
	"errors"
	"fmt"
	"time"

	"juno/wal"
)

// pathCheckEvery is how soon an idle ledger notices that its log was removed or replaced. A busy
// one notices at the next sync.
const pathCheckEvery = time.Second

// watchLog stops the node when its log is no longer at its path, repairs a damaged state, and
// remembers how far the log goes, until stop is called.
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

func (l *clusterLog) checkPath() error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.log.CheckPath()
}
