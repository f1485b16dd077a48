package embedded

import (
	"context"
	"fmt"
	"sync"
	"time"

	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/takeover"
	"juno/vfs"
)

// sourcesRetry is how often the sources are asked again for damage that remains.
const sourcesRetry = 5 * time.Minute

// repairer repairs a directory's log from copies of the history: the archive of the settings, and
// Options.RepairFrom. It needs no state and no node.
type repairer struct {
	dir    *datadir.Directory
	fsys   vfs.FS
	guard  *takeover.Guard
	damage *damageRecord
	warn   func(string)

	addresses []string
	named     []string      // those of Options.RepairFrom
	peers     bool          // other nodes are asked too, so the core decides when to give up
	damaged   chan struct{} // has a value when there is new damage
	asking    sync.Mutex
}

func newRepairer(l *Ledger, named []string) *repairer {
	r := &repairer{
		dir: l.dir, fsys: l.fsys, guard: l.guard, damage: &l.damage, warn: l.warn,
		addresses: named, named: named, damaged: make(chan struct{}, 1),
	}
	if l.settings.Archive != "" {
		r.addresses = append([]string{l.settings.Archive}, named...)
	}
	return r
}

func (r *repairer) wake() {
	select {
	case r.damaged <- struct{}{}:
	default:
	}
}

// watch asks the sources whenever damage is found, until ctx ends.
func (r *repairer) watch(ctx context.Context, log *clusterLog) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-r.damaged:
		case <-time.After(sourcesRetry):
		}
		if err := r.fill(ctx, log); err != nil && ctx.Err() == nil {
			r.warn(fmt.Sprintf("repair the log: %v", err))
		}
	}
}

// fill gives a log the entries that the sources have of its damaged ones.
func (r *repairer) fill(ctx context.Context, log *clusterLog) error {
	r.asking.Lock()
	defer r.asking.Unlock()
	if len(log.wal().Damage()) == 0 {
		return nil
	}
	if err := salvage.Fill(ctx, r.dir, log.wal(), r.open(ctx)); err != nil || r.peers {
		return err
	}
	return log.Repair(nil)
}

// open returns the sources. One that cannot be opened is a warning, since another may serve.
func (r *repairer) open(ctx context.Context) (all []*salvage.Source) {
	for _, address := range r.addresses {
		if s, err := salvage.Open(ctx, address, r.guard.Ledger, r.warn); err != nil {
			r.warn(fmt.Sprintf("repair the log: %v", err))
		} else {
			all = append(all, s)
		}
	}
	return all
}
