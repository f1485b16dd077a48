package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/cluster/unfit"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
	"juno/internal/query/nearby"
	"juno/internal/recovery/takeover"
)

// A single node that is bound to the tail of its archive (package tail) uploads each group of
// entries before it writes them to its log. This file has the running primary, tail_start.go its
// start, and tail_standby.go the standby.

const (
	// uploadsEndWithin is how long Close waits for the uploads that are under way.
	uploadsEndWithin = 10 * time.Second
	// auditBeats is the number of beats after which a primary looks for its earlier objects.
	auditBeats = 3
	// uploadPoll is how often a primary looks whether it must warn of an upload.
	uploadPoll = time.Second
)

// archiveTail is a ledger's use of the tail of its archive.
type archiveTail struct {
	timing tail.Timing
	// ctx ends the uploads. It outlasts the ledger's other work, because a stop completes its
	// writes.
	ctx    context.Context
	cancel context.CancelFunc
	// keeping counts the goroutines of the sessions, which end with ctx.
	keeping sync.WaitGroup

	// writer is the newest session, or nil. Its tail may have ended.
	writer atomic.Pointer[tail.Writer]
	// required says that the only voter must refuse writes while it has no tail.
	required atomic.Bool
	// committing is held by each commit, and while a tail begins.
	committing sync.Mutex
	// auditing keeps an audit from running beside a trim.
	auditing sync.Mutex
	// unclaimed has followed the tail for a start, until claimTail takes it. Otherwise it is nil.
	unclaimed *tail.Follower
	// standby is set once internals.Standby was called.
	standby atomic.Pointer[Standby]
}

func (t *archiveTail) prepare(intent takeover.Intent) {
	t.ctx, t.cancel = context.WithCancel(context.Background())
	t.timing = tail.Prompt
	if intent.Has(takeover.Thrifty) {
		t.timing = tail.Thrifty
	}
}

// session returns the writer if the ledger commits through a tail, and otherwise nil.
func (t *archiveTail) session() *tail.Writer {
	if w := t.writer.Load(); w != nil && !w.Ended() {
		return w
	}
	return nil
}

// commit implements clusterLog.Commit.
func (l *Ledger) commit(entries []juno.Entry, write func() error) error {
	t := &l.tail
	t.committing.Lock()
	defer t.committing.Unlock()
	w := t.session()
	if w == nil {
		return write()
	}
	var failure error
	err := w.Commit(t.ctx, entries, func() error {
		// Release 0.9.0 would write this log without the tail.
		if failure = l.log.wal().FenceTail(); failure == nil {
			failure = write()
		}
		return failure
	})
	if err != nil && failure == nil {
		return l.unavailable(err)
	}
	return err
}

// hurry limits the time of the remaining uploads, for a ledger that is being closed.
func (t *archiveTail) hurry() *time.Timer {
	if w := t.session(); w != nil && w.Problem() != nil {
		t.cancel()
	}
	return time.AfterFunc(uploadsEndWithin, t.cancel)
}

func (t *archiveTail) close() {
	t.cancel()
	t.keeping.Wait()
}

func (t *archiveTail) report(h *juno.HistoryReport) {
	if s := t.standby.Load(); s != nil {
		s.report(h)
	} else if w := t.session(); w != nil {
		stats := w.Stats()
		h.Primary, h.Uploads, h.UploadFailures = true, stats.Uploads, stats.Failures
		h.UploadMicros = stats.Took.Microseconds()
		if err := w.Problem(); err != nil {
			h.ArchiveProblem = juno.Clean(err.Error())
		}
	}
}

// checkArchive returns unfit.ErrArchive while a write could not be committed in the archive.
func (l *Ledger) checkArchive() error {
	if w := l.tail.session(); w != nil && w.Problem() != nil || l.Internal().LacksTail() {
		return unfit.ErrArchive
	}
	return nil
}

// keepSession makes the ledger commit through a session, and starts its beats and audits.
func (l *Ledger) keepSession(w *tail.Writer) {
	t := &l.tail
	t.writer.Store(w)
	t.keeping.Go(func() { l.endSession(w.Keep(t.ctx, t.ctx.Done())) })
	t.keeping.Go(func() { l.endSession(l.auditSession(w)) })
	t.keeping.Go(func() { l.warnOfUploads(w) })
}

// endSession stops the node because of an error of its session, unless that is nil.
func (l *Ledger) endSession(err error) {
	if err == nil || l.tail.ctx.Err() != nil {
		return
	}
	select {
	case <-l.started:
		l.fatal(l.unavailable(err))
	case <-l.tail.ctx.Done():
	}
}

// auditSession returns an error once the archive has lost objects of a session. An outage is none.
func (l *Ledger) auditSession(w *tail.Writer) error {
	t := &l.tail
	for tick := time.Tick(auditBeats * t.timing.Beat); !w.Ended(); {
		select {
		case <-t.ctx.Done():
			return nil
		case <-tick:
		}
		t.auditing.Lock()
		err := w.Audit(t.ctx)
		t.auditing.Unlock()
		if errors.Is(err, tail.ErrLost) || errors.Is(err, tail.ErrTaken) {
			return err
		}
	}
	return nil
}

// warnOfUploads tells the operator when the uploads of a session begin to fail, and when that ends.
func (l *Ledger) warnOfUploads(w *tail.Writer) {
	failing := false
	for tick := time.Tick(uploadPoll); !w.Ended(); {
		select {
		case <-l.tail.ctx.Done():
			return
		case <-tick:
		}
		err := w.Problem()
		if err != nil && !failing {
			l.warn(juno.Clean(l.unavailable(err).Error()))
		} else if err == nil && failing && l.tail.ctx.Err() == nil {
			l.warn("the archive works again, and writes are accepted")
		}
		failing = err != nil
	}
}

// unavailable wraps an error of the tail with tail.ErrUnavailable, and adds its remedy.
func (l *Ledger) unavailable(err error) error {
	leave := "go on under a new identity: " +
		takeover.EndAt(l.dir.Path, "", l.log.wal().LastIndex())
	remedy := ". " + tail.OutageRemedy(l.dir.Path)
	if errors.Is(err, tail.ErrLost) && !errors.Is(err, tail.ErrOverwritten) {
		if foreign := l.guard.ExplainForeign(); foreign != nil {
			err = foreign
		}
	}
	switch {
	case errors.Is(err, tail.ErrTaken), errors.Is(err, juno.ErrNewer):
		remedy = ""
	case errors.Is(err, tail.ErrOverwritten):
		remedy = ". " + tail.OverwrittenRemedy
	case errors.Is(err, tail.ErrLost):
		remedy = ". " + tail.LostRemedy(l.dir.Path)
	case errors.Is(err, tail.ErrForked):
		remedy = ". Restore a new standby from the archive. To keep this history instead, " + leave
	case errors.Is(err, tail.ErrInvalid):
		remedy = ". Find out who can write to the archive. If no primary has written that " +
			"object, remove it. If it cannot be repaired, " + leave
	case errors.Is(err, tail.ErrNoKey):
		remedy = ". Copy the primary's keys to the folder keys of " + l.keysFolder()
	case errors.Is(err, objects.ErrUnconditional):
		remedy = ". " + tail.UnfitStore
	}
	return fmt.Errorf("%w: %w%s", tail.ErrUnavailable, err, remedy)
}

// CommitsInArchive reports whether the node commits its entries through the tail of its archive.
func (i internals) CommitsInArchive() bool { return i.l.tail.session() != nil }

// errUnreached is why a primary cannot vouch for a read. Only the log may name the archive.
var errUnreached = errors.New("it " + unfit.MayBeReplaced)

// ConfirmPrimary returns nil unless a standby may have replaced the node, and committed an entry,
// before the call.
func (i internals) ConfirmPrimary(ctx context.Context) error {
	w := i.l.tail.session()
	if w == nil {
		return nil
	}
	switch err := w.CheckLease(ctx); {
	case err == nil:
		return nil
	case errors.Is(err, tail.ErrTaken):
		i.l.fatal(i.l.unavailable(err))
		return unfit.ErrReplaced
	case ctx.Err() != nil:
		return context.Cause(ctx)
	}
	return errUnreached
}

type localReadsKey struct{}

// WithLocalReads returns a context whose queries go on while a primary cannot reach its archive. It
// is for a caller that offers local reads, and calls ConfirmPrimary before all others. A query that
// decides a write is still refused.
func WithLocalReads(ctx context.Context) context.Context {
	return context.WithValue(ctx, localReadsKey{}, true)
}

// checkLease refuses a read of a primary that a standby has replaced, or may have.
func (l *Ledger) checkLease(ctx context.Context) error {
	w := l.tail.session()
	if w == nil {
		return nil
	}
	local := ctx.Value(localReadsKey{}) != nil && !nearby.Decides(ctx)
	if local && w.Problem() != nil {
		return nil
	}
	switch err := l.Internal().ConfirmPrimary(ctx); {
	case !errors.Is(err, errUnreached):
		return err
	case local:
		return nil
	}
	return unfit.Unconfirmed(errUnreached)
}

// TrimTail deletes the objects of the tail that parts have made needless. covered reads the parts
// back and returns their last entry. It is called only if there may be something to delete.
func (i internals) TrimTail(ctx context.Context, covered func() (juno.Index, error)) error {
	t := &i.l.tail
	w := t.session()
	if w == nil || !w.Trimmable() {
		return nil
	}
	last, err := covered()
	if err != nil {
		return err
	}
	t.auditing.Lock()
	defer t.auditing.Unlock()
	return w.Trim(ctx, last)
}

// EndTail ends the tail, so that the node goes on without it and no standby can take over.
func (i internals) EndTail(ctx context.Context) error {
	if w := i.l.tail.session(); w != nil {
		return w.End(ctx)
	}
	return i.CheckWritable()
}
