package embedded

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/db"
	sqlquery "juno/internal/query"
	"juno/internal/sys/optional"
	"juno/vfs"
)

// A state that begins with a snapshot has no history before it. With the setting archive it is an
// interim state: it serves while the backfill executes the whole history into state/, and is
// replaced when both are at the same entry with the same hash (interim.go).

const (
	// backfillStep is how many entries are executed between two looks at the interim state, and so
	// bounds those for which writes wait at the end.
	backfillStep = 4096
	// The pause after a failure doubles from backfillPauseMin to backfillPauseMax.
	backfillPauseMin, backfillPauseMax = 250 * time.Millisecond, 30 * time.Second
	// backfillPauseFactor is how many times as long as a failed attempt the pause is at least, if the
	// attempt got no further: it may have downloaded the whole archive.
	backfillPauseFactor = 4
	// checkpointsKept is how many checkpoints of this run the backfill repeats. Only the newest
	// ones can still become snapshots, or be asked for by peers.
	checkpointsKept = 2 * snapshotsWaiting
)

// backfill rebuilds the history of a ledger from its archive.
type backfill struct {
	// executing is held while the node executes entries, and while the states change places.
	executing sync.Mutex

	// control is held while it is started or stopped, and guards cancel and done.
	control sync.Mutex
	cancel  context.CancelFunc // nil while it is stopped
	done    chan struct{}

	reached atomic.Uint64 // the newest entry that it has executed
	// problem is why the last attempt has failed, until one gets beyond failedAt.
	problem  atomic.Pointer[error]
	failedAt atomic.Uint64

	mu          sync.Mutex
	checkpoints []juno.Index
}

// errOtherState is a history that does not lead to the node's state. Trying again does not help.
var errOtherState = errors.New("the history leads to another state than this node has")

// interimSource is an interim state as SQL sees it.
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
	err := sqlquery.NoEntriesYet(s.FirstEntry()-1, juno.Index(b.reached.Load()))
	if problem := b.problem.Load(); problem != nil {
		err.Message += "; " + (*problem).Error()
		err.Hint = "check the archive with juno verify, or ask another node"
	}
	return err
}

// rebuilding returns the error of a read that needs the result of an entry that the backfill has
// yet to provide, and otherwise nil.
func (l *Ledger) rebuilding(index juno.Index) error {
	if s := l.db(); index < s.FirstEntry() {
		return interimSource{s, l}.Rebuilding()
	}
	return nil
}

// isInterim reports whether a state lacks history that the archive has.
func (l *Ledger) isInterim(s *db.Ledger) bool { return l.archive != nil && s.FirstEntry() > 1 }

// awaitsHistory reports whether a state is an interim one whose history is not given up. Otherwise
// it serves like any state that begins with a snapshot, until the missing entries are archived.
func (l *Ledger) awaitsHistory(s *db.Ledger) bool {
	return l.isInterim(s) && len(l.coverage.Last().GivenUp) == 0
}

// noteCheckpoint remembers where the node has made a sync point for a snapshot.
func (b *backfill) noteCheckpoint(index juno.Index) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.checkpoints = append(b.checkpoints[max(0, len(b.checkpoints)+1-checkpointsKept):], index)
}

// beginBackfill is the last step of Open. A ledger that is not on the network tries to rebuild its
// history at once, because its process may be too short-lived for the background.
func (l *Ledger) beginBackfill(progress juno.Progress) {
	l.backfill.control.Lock()
	defer l.backfill.control.Unlock()
	l.publishBackfill("") // that of an earlier run
	if l.awaitsHistory(l.db()) && (!l.networked || l.readOnly) {
		l.noteBackfill(l.attemptBackfill(context.Background(), progress))
	}
	if !l.readOnly {
		l.startBackfill()
	}
}

// startBackfill rebuilds the history in the background, if the state is an interim one. The caller
// holds control.
func (l *Ledger) startBackfill() {
	b := &l.backfill
	if b.cancel != nil || !l.isInterim(l.db()) {
		return
	}
	if l.awaitsHistory(l.db()) {
		l.warn(fmt.Sprintf("rebuilding the history of entries 1 to %d from the archive %s",
			l.db().FirstEntry()-1, l.settings.Archive))
	}
	var ctx context.Context
	ctx, b.cancel = context.WithCancel(context.Background())
	b.done = make(chan struct{})
	go func() {
		defer close(b.done)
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

// waitWhileGivenUp returns when the archive has the entries that were given up, or ctx has ended.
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

// stop ends the backfill; the next one continues at its last sync point. The caller holds control.
func (b *backfill) stop() {
	if b.cancel != nil {
		b.cancel()
		<-b.done
		b.cancel = nil
	}
}

// noteBackfill reports the outcome of an attempt, unless it is that of the one before.
func (l *Ledger) noteBackfill(err error) {
	if err == nil {
		l.backfill.problem.Store(nil)
		l.warn("the history is rebuilt from the archive, and can be queried from entry 1 on")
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

// backfillProblemBytes bounds the text in the marker of an interim state.
const backfillProblemBytes = 4096

// publishBackfill writes a problem, or none, into the marker, where readers find it.
func (l *Ledger) publishBackfill(problem string) {
	if l.reader != nil || l.statePath() != l.interimPath() {
		return
	}
	text := []byte(problem[:min(len(problem), backfillProblemBytes)])
	if err := vfs.WriteFile(l.fsys, l.markerPath(), text); err != nil {
		l.warn(err.Error())
	}
}

// recallBackfill gives a reader the problem that the writer has published.
func (l *Ledger) recallBackfill() {
	if text, err := vfs.ReadFile(l.fsys, l.markerPath(), backfillProblemBytes); err == nil &&
		len(text) > 0 {
		l.backfill.problem.Store(new(errors.New(juno.Clean(string(text)))))
	}
}

// backfillDamage says why the history cannot be rebuilt, or is empty.
func (l *Ledger) backfillDamage() string {
	problem := l.backfill.problem.Load()
	if problem == nil || !l.awaitsHistory(l.db()) {
		return ""
	}
	return "the history cannot be rebuilt: " + l.withGivingUp(*problem)
}

// withGivingUp adds the last resort to a problem of the backfill.
func (l *Ledger) withGivingUp(problem error) string {
	return fmt.Sprintf("%v. If no copy of some entries is left, give them up with %s", problem,
		l.coverage.AcceptCommand())
}

// attemptBackfill executes the history into state/, and makes that the state that serves.
func (l *Ledger) attemptBackfill(ctx context.Context, progress juno.Progress) (err error) {
	log := &backfillLog{l.history(ctx)}
	// A state reads its last entries again when it indexes them, and stops the node if it cannot.
	start := log.Log.Start().Index
	l.archive.Pin(start-min(start, db.LogBehind), start)
	whole, err := l.openWhole(l.wholePath(), log)
	if err != nil {
		return err
	}
	defer func() {
		if !log.serving.Load() {
			err = cmp.Or(err, whole.Close())
		}
	}()
	l.backfill.reached.Store(uint64(whole.Applied()))
	for {
		to := l.db().Applied()
		last := to <= whole.Applied()+backfillStep
		if err := l.replay(ctx, whole, to, l.noteReached(whole, progress), nil); err != nil {
			return err
		}
		if !last {
			continue
		}
		if done, err := l.tryPromote(ctx, whole, log); done || err != nil {
			return err
		}
		if l.readOnly { // nothing moves its state on
			return fmt.Errorf("it cannot take over at entry %d", to)
		}
		select {
		case <-time.After(backfillPauseMin / 10):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// noteReached returns a function that publishes how far a state has been rebuilt.
func (l *Ledger) noteReached(whole *db.Ledger, progress juno.Progress) juno.Progress {
	return func(done, total int) {
		b, at := &l.backfill, uint64(whole.Applied())
		b.reached.Store(at)
		if at > b.failedAt.Load() && b.problem.Swap(nil) != nil {
			l.publishBackfill("")
		}
		if progress != nil {
			progress(done, total)
		}
	}
}

// tryPromote stops the execution of entries, executes the last ones, and lets the rebuilt state
// serve. It reports false if this is not the moment.
func (l *Ledger) tryPromote(ctx context.Context, whole *db.Ledger, log *backfillLog) (bool, error) {
	l.backfill.executing.Lock()
	defer l.backfill.executing.Unlock()
	interim := l.db()
	progress, err := progressOf(interim)
	at, rebuilt := interim.Applied(), whole.Applied()
	if err != nil || progress.BatchLeft > 0 || at < rebuilt || at > rebuilt+backfillStep {
		return false, err
	}
	if !l.snapshots.mu.TryLock() { // a snapshot is written from the interim state
		return false, nil
	}
	defer l.snapshots.mu.Unlock()
	if err := l.replay(ctx, whole, at, nil, nil); err != nil {
		return false, err
	}
	pos, want, err := interim.StateHash(ctx)
	if err != nil {
		return false, err
	}
	got, err := whole.Checkpoint(ctx)
	if err != nil {
		return false, err
	}
	if got.Pos != pos || got.StateHash != want {
		return false, fmt.Errorf("%w: %s at %s, not %s at %s; run juno verify on the archive and "+
			"on this directory", errOtherState, got.StateHash.Short(), got.Pos, want.Short(), pos)
	}
	return true, l.promote(whole, log)
}
