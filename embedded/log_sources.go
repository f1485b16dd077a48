package embedded

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno/internal/recovery/salvage"
)

// sourcesRetry is how often the sources are asked again for damage that remains.
const sourcesRetry = 5 * time.Minute

// logSources are the copies of the history from which the log is repaired besides peers: the
// archive of the settings, and Options.RepairFrom.
type logSources struct {
	addresses []string
	named     []string      // those of Options.RepairFrom
	peers     bool          // other nodes are asked too, so the core decides when to give up
	damaged   chan struct{} // has a value when there is new damage
	asking    sync.Mutex
	watching  sync.WaitGroup
}

func (l *Ledger) prepareSources(o *Options) {
	s := &l.sources
	s.damaged, s.addresses, s.named = make(chan struct{}, 1), o.RepairFrom, o.RepairFrom
	if l.settings.Archive != "" {
		s.addresses = append([]string{l.settings.Archive}, s.addresses...)
	}
}

func (s *logSources) wake() {
	select {
	case s.damaged <- struct{}{}:
	default:
	}
}

// watchSources asks the sources whenever damage is found, until the ledger is closed.
func (l *Ledger) watchSources() {
	ctx, s := l.derived.ctx, &l.sources
	s.watching.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-s.damaged:
			case <-time.After(sourcesRetry):
			}
			if err := l.repairFromSources(ctx); err != nil && ctx.Err() == nil {
				l.warn(fmt.Sprintf("repair the log: %v", err))
			}
		}
	})
}

// repairFromSources gives the log what the sources have of its damaged parts.
func (l *Ledger) repairFromSources(ctx context.Context) error {
	l.sources.asking.Lock()
	defer l.sources.asking.Unlock()
	log := l.log.wal()
	if len(log.Damage()) == 0 {
		return nil
	}
	return l.withSources(ctx, func(opened []*salvage.Source) error {
		if err := salvage.Fill(ctx, l.dir, log, opened); err != nil || l.sources.peers {
			return err
		}
		return l.log.Repair(nil)
	})
}

// withSources calls f with the open sources. One that cannot be opened is a warning, since another
// may serve.
func (l *Ledger) withSources(ctx context.Context, f func([]*salvage.Source) error) (err error) {
	var opened []*salvage.Source
	for _, address := range l.sources.addresses {
		s, failure := salvage.Open(ctx, address, l.cluster, l.warn)
		if failure != nil {
			l.warn(fmt.Sprintf("repair the log: %v", failure))
			continue
		}
		defer func() { err = errors.Join(err, s.Close()) }()
		opened = append(opened, s)
	}
	return f(opened)
}
