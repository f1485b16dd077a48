// Package repair repairs and completes the log of a directory from sources, which are untrusted
// copies of its history such as an archive or a backup. It needs no state and no running node.
//
// [Repairer.Fill], in repair.go, replaces damaged entries, which the log's own hash chain proves.
// [Repairer.Complete], in tail.go, appends certified later entries to the log of a ledger's only
// voter, and lost_tail.go decides where such a log ends if damage has left that unknown. Repair
// from peers belongs to the consensus core.
//
// The sources are the archive that the directory's settings name, and the named sources, which an
// operator has given explicitly. The tail is the entries after the end of the log. They are staged
// in a separate log until they are verified. The marks of a source are the facts that it records
// outside its entries: a halt, and the writers, which are the directories that have taken over the
// ledger (package lineage).
package repair

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/wal"
)

// sourcesRetry is the pause after which the sources are asked again for damage that remains.
const sourcesRetry = 5 * time.Minute

// Repairer repairs one directory's log from the archive of its Guard, and from Named sources.
type Repairer struct {
	Dir *datadir.Directory
	// Guard has the address of the archive in the settings, and decides whose entries the
	// directory may take.
	Guard *takeover.Guard
	// Named has the addresses of the sources that an operator has named.
	Named []string
	// Peers says that other nodes are asked too. The consensus core then decides when to give up,
	// so Fill does not call Commit.
	Peers bool
	// Log returns the open log. Commit makes the repairs durable that were offered to that log.
	Log    func() *wal.Log
	Commit func() error
	Warn   func(string)
	// Repaired reports a repaired defect that the log itself does not report. result is empty,
	// or is appended to the text of defect and describes the outcome.
	Repaired func(defect, result string)
	// Damaged signals new damage to Watch. It must have a buffer of one value.
	Damaged chan struct{}

	// asking allows only one call of Fill at a time.
	asking sync.Mutex
}

// HasSources reports whether there is anything to repair from.
func (r *Repairer) HasSources() bool { return r.Guard.Archive != "" || len(r.Named) > 0 }

// Wake signals new damage to Watch. It does not block.
func (r *Repairer) Wake() {
	select {
	case r.Damaged <- struct{}{}:
	default:
	}
}

// Watch calls Fill after each Wake, and otherwise every sourcesRetry, until ctx ends.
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

// Fill replaces the damaged entries of the log with intact copies from the sources. Damage that
// no source repairs is no error here, and stays in the log's Damage.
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

// Sources opens the sources. It only warns of one that cannot be opened, because another source
// may have the same entries.
func (r *Repairer) Sources(ctx context.Context) []*salvage.Source {
	all, _ := r.open(ctx)
	return all
}

// open opens the archive of the settings, if there is one, and then the named sources. unread is
// the error of a named archive that cannot be read.
func (r *Repairer) open(ctx context.Context) (all []*salvage.Source, unread error) {
	for i, address := range append([]string{r.Guard.Archive}, r.Named...) {
		s, err := salvage.Open(ctx, address, r.Guard.Ledger, r.Warn)
		if err == nil {
			if i == 0 {
				s.KnownEnd = r.Guard.BeforeClose().KnownEnd()
			}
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
