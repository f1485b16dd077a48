package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/access/optional"
	"juno/internal/directory/interim"
	sqlquery "juno/internal/query"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// A state that begins with a snapshot has no history before that snapshot. If the setting archive
// is set, or the log begins with entry 1 (backfill_restored.go), such a state is an interim state.
// It serves requests while the backfill executes the whole history into state/. The rebuilt state
// replaces it when both are at the same entry and have the same hash (interim.go).

const (
	// backfillStep is the largest number of entries by which the rebuilt state may lag when it
	// takes over. Writes wait while those last entries are executed.
	backfillStep = 4096
	// The pause after a failure doubles from backfillPauseMin to backfillPauseMax.
	backfillPauseMin, backfillPauseMax = 250 * time.Millisecond, 30 * time.Second
	// If a failed attempt made no progress, the next pause is at least backfillPauseFactor times as
	// long as that attempt, because the attempt may have downloaded the whole archive.
	backfillPauseFactor = 4
	// checkpointsKept is the number of this run's checkpoints at which the backfill makes a sync
	// point too. Only the newest ones can still become snapshots, or be requested by peers.
	checkpointsKept = 2 * snapshotsWaiting
)

// backfill rebuilds the history of a ledger from its archive or its log.
type backfill struct {
	// executing is held while the node executes entries, and while the backfill or a repair
	// replaces the state. A goroutine that needs both locks takes control first.
	executing sync.Mutex

	// control is held while the backfill is started or stopped, and guards cancel and done.
	control sync.Mutex
	// cancel stops the backfill's goroutine, which then closes done. It is nil before the start and
	// after stop.
	cancel context.CancelFunc
	done   chan struct{}

	// reached is the index of the newest entry in the rebuilt state.
	reached atomic.Uint64
	// problem is the error of the last attempt, or nil. It is cleared when an attempt gets beyond
	// failedAt, which is the value that reached had at the failure.
	problem  atomic.Pointer[error]
	failedAt atomic.Uint64

	// halt is the error of haltForHistory, or nil.
	halt atomic.Pointer[error]
	// published is when the running attempt last published its progress, and noticed is when a
	// waiting read last warned of it.
	published time.Time
	noticed   atomic.Pointer[time.Time]

	// mu guards checkpoints, the indexes of the newest checkpoints of this run, oldest first.
	mu          sync.Mutex
	checkpoints []juno.Index
}

// errOtherState means that executing the history does not give the node's state. Trying again does
// not help.
var errOtherState = errors.New("the history leads to another state than this node has")

// interimSource presents an interim state to the SQL engine. It lets a query that needs earlier
// entries report how far the backfill has got.
type interimSource struct {
	*db.Ledger
	l *Ledger
}

var _ optional.RebuildingSource = interimSource{}

// Rebuilding implements optional.RebuildingSource.
func (s interimSource) Rebuilding() error {
	if !s.l.awaitsHistory(s.Ledger) {
		return nil
	}
	b := &s.l.backfill
	err := sqlquery.NoEntriesYet(s.FirstEntry()-1, juno.Index(b.reached.Load()), s.origin())
	if problem := b.problem.Load(); problem != nil {
		err.Message += "; " + (*problem).Error()
		err.Hint = "check " + s.origin() + " with juno verify, or ask another node"
	}
	return err
}

// Awaited implements optional.RebuildingSource.
func (s interimSource) Awaited() bool { return s.l.isRestored(s.Ledger) }

// origin names where the backfill reads the history.
func (s interimSource) origin() string {
	if s.Awaited() {
		return "the log"
	}
	return "the archive"
}

// rebuilding returns an error if the backfill has yet to provide the result of the entry at index,
// and otherwise nil.
func (l *Ledger) rebuilding(index juno.Index) error {
	if s := l.db(); index < s.FirstEntry() {
		return interimSource{s, l}.Rebuilding()
	}
	return nil
}

// isInterim reports whether a state lacks history that the archive or the log has.
func (l *Ledger) isInterim(s *db.Ledger) bool {
	return l.archive != nil && s.FirstEntry() > 1 || l.isRestored(s)
}

// awaitsHistory reports whether s is an interim state, and no entries have been given up. An
// operator can give up entries that the archive has lost. In that case s serves like any state that
// begins with a snapshot, until the archive has those entries again.
func (l *Ledger) awaitsHistory(s *db.Ledger) bool {
	return l.isRestored(s) || l.isInterim(s) && len(l.coverage.Last().GivenUp) == 0
}

// noteCheckpoint records that the node is making a sync point at a checkpoint, so that replay makes
// one there too. It keeps the newest checkpointsKept indexes.
func (b *backfill) noteCheckpoint(index juno.Index) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.checkpoints = append(b.checkpoints[max(0, len(b.checkpoints)+1-checkpointsKept):], index)
}

// beginBackfill starts the backfill near the end of Open. A ledger that is read-only or not on the
// network makes the first attempt before Open returns, because its process may be too short-lived
// for background work.
//
// A restored ledger is to take payments at once. So it makes no such attempt if it has a node, or
// is opened on the way to getting one.
func (l *Ledger) beginBackfill(o *Options) error {
	l.backfill.control.Lock()
	defer l.backfill.control.Unlock()
	atOnce, restored := !l.networked || l.readOnly, l.lacksHistory()
	if restored {
		atOnce = l.readOnly && !o.imports && !o.intent.Has(takeover.Prepare|takeover.Follow)
	}
	// Clear what an earlier process has written to the marker file (interim.go). The node of a
	// restored ledger replaces it by its progress.
	if !restored || l.readOnly {
		l.publishBackfill("")
	}
	if l.awaitsHistory(l.db()) && atOnce {
		ctx := context.Background()
		if l.readOnly {
			ctx = cmp.Or(o.Context, ctx)
		}
		err := l.attemptBackfill(ctx, o.Progress)
		l.withdrawProgress()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		l.noteBackfill(err)
	}
	if l.readOnly {
		return l.historyRefusal()
	}
	l.startBackfill()
	return nil
}

// startBackfill rebuilds the history in the background, if the state is an interim one. The caller
// holds control.
func (l *Ledger) startBackfill() {
	b := &l.backfill
	if b.cancel != nil || !l.isInterim(l.db()) {
		return
	}
	if l.awaitsHistory(l.db()) && !l.lacksHistory() {
		l.warn(fmt.Sprintf("rebuilding the history of entries 1 to %d from the archive %s",
			l.db().FirstEntry()-1, l.settings.Archive))
	}
	l.publishProgress()
	var ctx context.Context
	ctx, b.cancel = context.WithCancel(context.Background())
	b.done = make(chan struct{})
	go func() {
		defer close(b.done)
		defer l.withdrawProgress()
		for pause := backfillPauseMin; ; pause = min(2*pause, backfillPauseMax) {
			if l.waitWhileGivenUp(ctx) != nil {
				return
			}
			began, before := time.Now(), b.reached.Load()
			err := l.attemptBackfill(ctx, nil)
			if ctx.Err() != nil {
				return
			}
			l.noteBackfill(err)
			if err == nil || errors.Is(err, errOtherState) {
				return
			}
			// After progress, the pause begins again at its minimum; see backfillPauseFactor.
			proportional := backfillPauseFactor * time.Since(began)
			if b.reached.Load() > before {
				pause, proportional = backfillPauseMin, 0
			}
			select {
			case <-time.After(max(pause, proportional)):
			case <-ctx.Done():
				return
			}
		}
	}()
}

// waitWhileGivenUp returns nil once the state awaits its history, which it does not while entries
// are given up. It checks that every backfillPauseMax. It returns an error if ctx ends first.
func (l *Ledger) waitWhileGivenUp(ctx context.Context) error {
	for !l.awaitsHistory(l.db()) {
		select {
		case <-time.After(backfillPauseMax):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// stop ends the backfill and waits for its goroutine. The next backfill continues from the last
// sync point of the rebuilt state. The caller holds control.
func (b *backfill) stop() {
	if b.cancel != nil {
		b.cancel()
		<-b.done
		b.cancel = nil
	}
}

// noteBackfill records and reports the outcome of an attempt. It does not report the same error
// twice in a row, unless the backfill has got further in between.
func (l *Ledger) noteBackfill(err error) {
	if err == nil {
		l.backfill.problem.Store(nil)
		if l.archive != nil && l.Dropped() > 0 {
			l.warn("the history is rebuilt from the archive, and can be queried from entry 1 on")
		}
		return
	}
	if errors.Is(err, errOtherState) && l.lacksHistory() {
		l.haltForHistory(err)
		return
	}
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		err = errors.New(q.Message)
	}
	l.backfill.failedAt.Store(l.backfill.reached.Load())
	if before := l.backfill.problem.Swap(&err); before == nil || (*before).Error() != err.Error() {
		l.warn("rebuilding the history: " + l.withGivingUp(err))
		l.publishBackfill(err.Error())
	}
}

// publishBackfill writes a problem, or an interim.Progress, into the marker file of the interim
// state, where readers in other processes find it. An empty text means neither.
func (l *Ledger) publishBackfill(problem string) {
	if l.reader != nil || l.statePath() != l.interimPath() {
		return
	}
	text := []byte(problem[:min(len(problem), interim.TextBytesMax)])
	if err := vfs.WriteFile(l.fsys, l.markerPath(), text); err != nil {
		l.warn(err.Error())
	}
}

// recallBackfill loads into a reader what publishBackfill has written.
func (l *Ledger) recallBackfill() {
	marker := interim.Read(l.dir.Path)
	l.backfill.reached.Store(uint64(marker.Reached))
	if marker.Problem != "" {
		l.backfill.problem.Store(new(errors.New(marker.Problem)))
	}
}

// backfillDamage returns a text that explains why the history cannot be rebuilt, or "".
func (l *Ledger) backfillDamage() string {
	problem := l.backfill.problem.Load()
	if problem == nil || !l.awaitsHistory(l.db()) {
		return ""
	}
	// A log that keeps only the entries that its node needs does not rely on the archive. So an
	// archive to which nothing has been written yet has lost nothing.
	if l.settings.LogKept == datadir.KeepUncertified && l.guard.AwaitsFirstRound() &&
		!l.lacksHistory() {
		return ""
	}
	return "the history cannot be rebuilt: " + l.withGivingUp(*problem)
}

// withGivingUp returns the text of a problem, followed by the command that gives up lost entries.
func (l *Ledger) withGivingUp(problem error) string {
	// A primary can run that command only if its archive still has the tail. The remedy for an
	// emptied archive is in the report of the coverage. A restored ledger needs no archive.
	if l.lacksHistory() || takeover.IsBound(l.fsys, l.dir.Path) && !l.guard.Last().HasFiles() {
		return problem.Error()
	}
	return fmt.Sprintf("%v. If no copy of some entries is left, give them up with %s", problem,
		l.coverage.AcceptCommand())
}

// attemptBackfill executes the history into state/, and then lets that state replace the interim
// state.
func (l *Ledger) attemptBackfill(ctx context.Context, progress juno.Progress) (err error) {
	log := &backfillLog{l.history(ctx)}
	// A state reads its last entries again when it indexes them, and stops the node if it cannot.
	// So the archived entries just before the log are pinned in the cache.
	if start := log.Log.Start().Index; start > 0 {
		l.archive.Pin(start-min(start, db.LogBehind), start)
	}
	whole, err := l.openWhole(l.wholePath(), log)
	if err != nil {
		return err
	}
	defer func() {
		// Once the rebuilt state serves requests, the ledger owns it.
		if !log.serving.Load() {
			err = cmp.Or(err, whole.Close())
		}
	}()
	l.backfill.reached.Store(uint64(whole.Applied()))
	for {
		// The interim state keeps advancing. Replay until an iteration begins within backfillStep
		// entries of it, and only then try to take over.
		to := l.db().Applied()
		last := to <= whole.Applied()+backfillStep
		if err := l.replayComparing(ctx, whole, to, l.noteReached(whole, progress)); err != nil {
			return err
		}
		if !last {
			continue
		}
		if done, err := l.tryPromote(ctx, whole, log); done || err != nil {
			return err
		}
		// The state of a read-only ledger does not advance, so waiting would not help. A standby's
		// does.
		if l.readOnly && l.tail.standby.Load() == nil {
			return fmt.Errorf("it cannot take over at entry %d", to)
		}
		select {
		case <-time.After(backfillPauseMin / 10):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// noteReached returns a progress function that records how far the state whole has been rebuilt,
// and then calls progress, which may be nil.
func (l *Ledger) noteReached(whole *db.Ledger, progress juno.Progress) juno.Progress {
	return func(_, _ int) {
		b, at := &l.backfill, uint64(whole.Applied())
		b.reached.Store(at)
		if at > b.failedAt.Load() && b.problem.Swap(nil) != nil {
			l.publishBackfill("")
		}
		l.publishProgress()
		if progress != nil {
			progress(int(at), int(l.db().Applied()))
		}
	}
}

// tryPromote blocks the node's execution, replays the last entries into whole, compares the hashes
// of the two states, and lets whole serve. It returns false and no error if the caller should try
// again later.
func (l *Ledger) tryPromote(ctx context.Context, whole *db.Ledger, log *backfillLog) (bool, error) {
	l.backfill.executing.Lock()
	defer l.backfill.executing.Unlock()
	serving := l.db()
	progress, err := progressOf(serving)
	at, rebuilt := serving.Applied(), whole.Applied()
	// The states cannot be swapped inside a client's batch, or while the rebuilt state is ahead or
	// too far behind.
	withinStep := rebuilt <= at && at <= rebuilt+backfillStep
	if err != nil || progress.BatchLeft > 0 || !withinStep {
		return false, err
	}
	// A snapshot may be reading the interim state. Waiting for it here would block all writes.
	if !l.snapshots.mu.TryLock() {
		return false, nil
	}
	defer l.snapshots.mu.Unlock()
	if err := l.replayComparing(ctx, whole, at, nil); err != nil {
		return false, err
	}
	pos, want, err := serving.StateHash(ctx)
	if err != nil {
		return false, err
	}
	got, err := whole.Checkpoint(ctx)
	if err != nil {
		return false, err
	}
	if got.Pos != pos || got.StateHash != want {
		return false, fmt.Errorf("%w: %s at %s, not %s at %s; run juno verify on %s and on "+
			"this directory", errOtherState, got.StateHash.Short(), got.Pos, want.Short(), pos,
			interimSource{serving, l}.origin())
	}
	return true, l.promote(whole, log)
}
