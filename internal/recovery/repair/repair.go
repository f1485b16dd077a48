// Package repair mends and completes the log of a directory from copies of its history, which it
// does not trust. It needs no state and no node.
//
// [Repairer.Fill] supplies damaged entries, which the hash chain proves. [Repairer.Complete] gives
// the only voter certified later ones. Repair by peers belongs to the consensus core.
package repair

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/takeover"
	"juno/wal"
)

// sourcesRetry is how often the sources are asked again for damage that remains.
const sourcesRetry = 5 * time.Minute

// Repairer repairs one directory's log from the archive of its Guard, and from Named sources.
type Repairer struct {
	Dir   *datadir.Directory
	Guard *takeover.Guard
	Named []string // by an operator
	Peers bool     // other nodes are asked too, so the core decides when to give up
	// Log returns the open log, and Commit makes durable what that was offered.
	Log    func() *wal.Log
	Commit func() error
	Warn   func(string)
	// Repaired is told of a defect that the log itself does not report, and of the result.
	Repaired func(defect, result string)
	Damaged  chan struct{} // with room for one value, which says that there is new damage

	asking sync.Mutex
}

// HasSources reports whether there is anything to repair from.
func (r *Repairer) HasSources() bool { return r.Guard.Archive != "" || len(r.Named) > 0 }

// Wake tells Watch of new damage.
func (r *Repairer) Wake() {
	select {
	case r.Damaged <- struct{}{}:
	default:
	}
}

// Watch asks the sources whenever damage is found, until ctx ends.
func (r *Repairer) Watch(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-r.Damaged:
		case <-time.After(sourcesRetry):
		}
		if err := r.Fill(ctx); err != nil && ctx.Err() == nil {
			r.Warn(fmt.Sprintf("repair the log: %v", err))
		}
	}
}

// Fill gives a log the entries that the sources have of its damaged ones.
func (r *Repairer) Fill(ctx context.Context) error {
	r.asking.Lock()
	defer r.asking.Unlock()
	if len(r.Log().Damage()) == 0 {
		return nil
	}
	if err := salvage.Fill(ctx, r.Dir, r.Log(), r.Sources(ctx)); err != nil || r.Peers {
		return err
	}
	return r.Commit()
}

// Sources returns the sources. One that cannot be opened is a warning, since another may serve.
func (r *Repairer) Sources(ctx context.Context) []*salvage.Source {
	all, _ := r.open(ctx)
	return all
}

// open is Sources that also returns the failure of a named archive.
func (r *Repairer) open(ctx context.Context) (all []*salvage.Source, unread error) {
	for i, address := range append([]string{r.Guard.Archive}, r.Named...) {
		s, err := salvage.Open(ctx, address, r.Guard.Ledger, r.Warn)
		if err == nil {
			all = append(all, s)
		} else if address != "" {
			r.Warn(fmt.Sprintf("repair the log: %v", err))
		}
		if i > 0 && errors.Is(err, salvage.ErrUnread) {
			unread = err
		}
	}
	return all, unread
}
