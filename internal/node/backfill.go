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
	"juno/db/executor"
	"juno/internal/archive/coverage"
	"juno/internal/archive/tail"
	"juno/internal/archive/tier"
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
	// backfillFreeBytesMin is the free disk space below which the backfill pauses. The state that
	// serves requests fails at 128 MiB, and must not get there because of the history.
	backfillFreeBytesMin = 192 << 20
)

// backfill rebuilds the history of a ledger from its archive or its log.
type backfill struct {
	backfillNeeds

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

	// retired is the interim state that the rebuilt one has replaced (interim.go).
	retired retired
}

// backfillNeeds is all that the backfill uses of the rest of the ledger.
type backfillNeeds struct {
	dir      *datadir.Directory
	fsys     vfs.FS
	settings *datadir.Settings
	warn     func(string)
	fatal    func(error)
	guard    *takeover.Guard
	coverage *coverage.Tracker
	// lifetime ends when the ledger is closed.
	lifetime context.Context
	// snapshotting is snapshotter.mu, which is held while a snapshot reads the state.
	snapshotting *sync.Mutex
	// These are the paths of state/, of the interim state, and of its marker file.
	wholePath, interimPath, markerPath string

	readOnly, isReader, isStandby func() bool
	// refusal returns the error for every request that needs the state, or nil.
	refusal func() error

	// These read the entries. archive returns nil if there is none, and dropped returns the last
	// entry before the log.
	log     func() *clusterLog
	archive func() *tier.Tier
	history func(context.Context) history
	dropped func() juno.Index

	// These belong to the state that serves requests. view holds nil until that is open.
	view      *atomic.Pointer[view]
	db        func() *db.Ledger
	statePath func() string

	// These open the state with the whole history, execute entries in it, and let it serve.
	openWhole func(dir string, log *backfillLog) (*db.Ledger, error)
	replay    func(
		context.Context, *db.Ledger, juno.Index, juno.Progress, *executor.Checkpoints,
	) error
	promote func(whole *db.Ledger, log *backfillLog) error
}

// errOtherState means that executing the history does not give the node's state. Trying again does
// not help.
var errOtherState = errors.New("the history leads to another state than this node has")

// interimSource presents an interim state to the SQL engine. It lets a query that needs earlier
// entries report how far the backfill has got.
type interimSource struct {
	*db.Ledger
	backfill *backfill
}

// Rebuilding implements sql.Source.
func (s interimSource) Rebuilding() error {
	b := s.backfill
	if !b.awaitsHistory(s.Ledger) {
		return nil
	}
	err := sqlquery.NoEntriesYet(s.FirstEntry()-1, juno.Index(b.reached.Load()), s.origin())
	if problem := b.problem.Load(); problem != nil {
		err.Message += "; " + (*problem).Error()
		err.Hint = "check " + s.origin() + " with juno verify, or ask another node"
	}
	return err
}

// Awaited implements sql.Source.
func (s interimSource) Awaited() bool { return s.backfill.isRestored(s.Ledger) }

// origin names where the backfill reads the history.
func (s interimSource) origin() string {
	if s.Awaited() {
		return "the log"
	}
	return "the archive"
}

// rebuilding returns an error if the backfill has yet to provide the result of the entry at index,
// and otherwise nil.
func (b *backfill) rebuilding(index juno.Index) error {
	if s := b.db(); index < s.FirstEntry() {
		return interimSource{s, b}.Rebuilding()
	}
	return nil
}

// isInterim reports whether a state lacks history that the archive or the log has.
func (b *backfill) isInterim(s *db.Ledger) bool {
	return b.archive() != nil && s.FirstEntry() > 1 || b.isRestored(s)
}

// awaitsHistory reports whether s is an interim state, and no entries have been given up. An
// operator can give up entries that the archive has lost. In that case s serves like any state that
// begins with a snapshot, until the archive has those entries again.
func (b *backfill) awaitsHistory(s *db.Ledger) bool {
	return b.isRestored(s) || b.isInterim(s) && len(b.coverage.Last().GivenUp) == 0
}

// noteCheckpoint records that the node is making a sync point at a checkpoint, so that replay makes
// one there too. It keeps the newest checkpointsKept indexes.
func (b *backfill) noteCheckpoint(index juno.Index) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.checkpoints = append(b.checkpoints[max(0, len(b.checkpoints)+1-checkpointsKept):], index)
}

// begin starts the backfill near the end of Open. A ledger that is read-only or not on the network
// makes the first attempt before Open returns, because its process may be too short-lived for
// background work.
//
// A restored ledger is to take payments at once. So it makes no such attempt if it has a node, or
// is opened on the way to getting one.
func (b *backfill) begin(o *Options, networked bool) error {
	b.control.Lock()
	defer b.control.Unlock()
	atOnce, restored := !networked || b.readOnly(), b.lacksHistory()
	if restored {
		atOnce = b.readOnly() && !o.imports && !o.intent.Has(takeover.Prepare|takeover.Follow)
	}
	// Clear what an earlier process has written to the marker file (interim.go). The node of a
	// restored ledger replaces it by its progress.
	if !restored || b.readOnly() {
		b.writeMarker("")
	}
	if b.awaitsHistory(b.db()) && atOnce {
		ctx := context.Background()
		if b.readOnly() {
			ctx = cmp.Or(o.Context, ctx)
		}
		err := b.attempt(ctx, o.Progress)
		b.withdrawProgress()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		b.noteOutcome(err)
	}
	if b.readOnly() {
		return b.historyRefusal()
	}
	b.start()
	return nil
}

// start rebuilds the history in the background, if the state is an interim one. The caller holds
// control.
func (b *backfill) start() {
	if b.cancel != nil || !b.isInterim(b.db()) {
		return
	}
	if b.awaitsHistory(b.db()) && !b.lacksHistory() {
		b.warn(fmt.Sprintf("rebuilding the history of entries 1 to %d from the archive %s",
			b.db().FirstEntry()-1, b.settings.Archive))
	}
	b.publishProgress()
	var ctx context.Context
	ctx, b.cancel = context.WithCancel(context.Background())
	b.done = make(chan struct{})
	go func() {
		defer close(b.done)
		defer b.withdrawProgress()
		for pause := backfillPauseMin; ; pause = min(2*pause, backfillPauseMax) {
			if b.waitWhileGivenUp(ctx) != nil {
				return
			}
			began, before := time.Now(), b.reached.Load()
			err := b.attempt(ctx, nil)
			if ctx.Err() != nil {
				return
			}
			b.noteOutcome(err)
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
func (b *backfill) waitWhileGivenUp(ctx context.Context) error {
	for !b.awaitsHistory(b.db()) {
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

// noteOutcome records and reports the outcome of an attempt. It does not report the same error
// twice in a row, unless the backfill has got further in between.
func (b *backfill) noteOutcome(err error) {
	if err == nil {
		b.problem.Store(nil)
		if b.archive() != nil && b.dropped() > 0 {
			b.warn("the history is rebuilt from the archive, and can be queried from entry 1 on")
		}
		return
	}
	if errors.Is(err, errOtherState) && b.lacksHistory() {
		b.haltForHistory(err)
		return
	}
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		err = errors.New(q.Message)
	}
	b.failedAt.Store(b.reached.Load())
	if before := b.problem.Swap(&err); before == nil || (*before).Error() != err.Error() {
		b.warn("rebuilding the history: " + b.withGivingUp(err))
		b.writeMarker(err.Error())
	}
}

// writeMarker writes a problem, or an interim.Progress, into the marker file of the interim state,
// where readers in other processes find it. An empty text means neither.
func (b *backfill) writeMarker(problem string) {
	if b.isReader() || b.statePath() != b.interimPath {
		return
	}
	text := []byte(problem[:min(len(problem), interim.TextBytesMax)])
	if err := vfs.WriteFile(b.fsys, b.markerPath, text); err != nil {
		b.warn(err.Error())
	}
}

// readMarker loads into a reader what writeMarker has written.
func (b *backfill) readMarker() {
	marker := interim.Read(b.dir.Path)
	b.reached.Store(uint64(marker.Reached))
	if marker.Problem != "" {
		b.problem.Store(new(errors.New(marker.Problem)))
	}
}

// damage returns a text that explains why the history cannot be rebuilt, or "".
func (b *backfill) damage() string {
	problem := b.problem.Load()
	if problem == nil || !b.awaitsHistory(b.db()) {
		return ""
	}
	// A log that keeps only the entries that its node needs does not rely on the archive. So an
	// archive to which nothing has been written yet has lost nothing.
	if b.settings.LogKept == datadir.KeepUncertified && b.guard.AwaitsFirstRound() &&
		!b.lacksHistory() {
		return ""
	}
	return "the history cannot be rebuilt: " + b.withGivingUp(*problem)
}

// withGivingUp returns the text of a problem, followed by the command that gives up lost entries.
func (b *backfill) withGivingUp(problem error) string {
	// A primary can run that command only if its archive still has the tail. The remedy for an
	// emptied archive is in the report of the coverage. A restored ledger needs no archive.
	c := b.guard.Last()
	if b.lacksHistory() || errors.Is(problem, errNoSpace) ||
		takeover.IsBound(b.fsys, b.dir.Path) && !c.HasFiles() {
		return problem.Error()
	} else if c.Err != nil && !c.Answered() || b.coverage.MayBeUnmounted() {
		return fmt.Sprintf("%v. %s", problem, tail.OutageAdvice)
	}
	return fmt.Sprintf("%v. If no copy of some entries is left, give them up with %s", problem,
		b.coverage.AcceptCommand())
}

// attempt executes the history into state/, and then lets that state replace the interim state.
func (b *backfill) attempt(ctx context.Context, progress juno.Progress) (err error) {
	if b.lacksSpace() {
		return errNoSpace
	}
	log := &backfillLog{b.history(ctx)}
	whole, err := b.openWhole(b.wholePath, log)
	if err != nil {
		return err
	}
	defer func() {
		// Once the rebuilt state serves requests, the ledger owns it.
		if !log.serving.Load() {
			err = cmp.Or(err, whole.Close())
		}
	}()
	b.reached.Store(uint64(whole.Applied()))
	for {
		// The interim state keeps advancing. Replay until an iteration begins within backfillStep
		// entries of it, and only then try to take over.
		to := b.db().Applied()
		last := to <= whole.Applied()+backfillStep
		if err := b.replayWhileSpace(ctx, whole, to, b.noteReached(whole, progress)); err != nil {
			return err
		}
		if !last {
			continue
		}
		// This reads the archive, so it must come before tryPromote blocks the writes.
		if err := whole.KeepEntries(b.dropped()); err != nil {
			return err
		}
		if done, err := b.tryPromote(ctx, whole, log); done || err != nil {
			return err
		}
		// The state of a read-only ledger does not advance, so waiting would not help. A standby's
		// does.
		if b.readOnly() && !b.isStandby() {
			return fmt.Errorf("it cannot take over at entry %d", to)
		}
		select {
		case <-time.After(backfillPauseMin / 10):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// errNoSpace has no present size in it, so that noteOutcome reports it only once.
var errNoSpace = fmt.Errorf("it waits until the disk has %d MiB of free space",
	backfillFreeBytesMin>>20)

func (b *backfill) lacksSpace() bool {
	free, err := b.fsys.FreeBytes(b.dir.Path)
	return err == nil && free < backfillFreeBytesMin
}

// replayWhileSpace is replayComparing that ends with errNoSpace before it fills the disk.
func (b *backfill) replayWhileSpace(
	ctx context.Context, whole *db.Ledger, to juno.Index, progress juno.Progress,
) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	err := b.replayComparing(ctx, whole, to, func(done, total int) {
		progress(done, total)
		if b.lacksSpace() {
			cancel(errNoSpace)
		}
	})
	if errors.Is(err, context.Canceled) {
		return cmp.Or(context.Cause(ctx), err)
	}
	return err
}

// noteReached returns a progress function that records how far the state whole has been rebuilt,
// and then calls progress, which may be nil.
func (b *backfill) noteReached(whole *db.Ledger, progress juno.Progress) juno.Progress {
	return func(_, _ int) {
		at := uint64(whole.Applied())
		b.reached.Store(at)
		if at > b.failedAt.Load() && b.problem.Swap(nil) != nil {
			b.writeMarker("")
		}
		b.publishProgress()
		if progress != nil {
			progress(int(at), int(b.db().Applied()))
		}
	}
}

// tryPromote blocks the node's execution, replays the last entries into whole, compares the hashes
// of the two states, and lets whole serve. It returns false and no error if the caller should try
// again later.
func (b *backfill) tryPromote(
	ctx context.Context, whole *db.Ledger, log *backfillLog,
) (bool, error) {
	b.executing.Lock()
	defer b.executing.Unlock()
	serving := b.db()
	progress, err := progressOf(serving)
	at, rebuilt := serving.Applied(), whole.Applied()
	// The states cannot be swapped inside a client's batch, or while the rebuilt state is ahead or
	// too far behind.
	withinStep := rebuilt <= at && at <= rebuilt+backfillStep
	if err != nil || progress.BatchLeft > 0 || !withinStep {
		return false, err
	}
	// A snapshot may be reading the interim state. Waiting for it here would block all writes.
	if !b.snapshotting.TryLock() {
		return false, nil
	}
	defer b.snapshotting.Unlock()
	if err := b.replayComparing(ctx, whole, at, nil); err != nil {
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
			interimSource{serving, b}.origin())
	}
	return true, b.promote(whole, log)
}
