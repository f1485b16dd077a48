package tail

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/archive/objects"
)

// Writer is one session of a primary. It is safe for concurrent use.
type Writer struct {
	session Session
	// claimed is the number of the session's claim, and number belongs to its newest object.
	claimed uint64
	number  atomic.Uint64
	// attempt is the upload that is under way, or nil.
	attempt atomic.Pointer[attempt]
	stats   stats
	lease   lease
	// audited is the newest object at the last Audit.
	audited atomic.Uint64

	// mu is held from the upload of an object until its entries are in the log. So there is one
	// upload at a time, and a disk that hangs stops the beats too.
	mu turnLock
	m  *Member
	// at is the end of the log, and voter the only voter there.
	at    juno.Pos
	voter juno.Member
	// uploaded is when the newest object was created, and noted when its number was last stored.
	uploaded, noted time.Time
	// sole is when the lease of the previous primary has run out.
	sole time.Time
	// requests counts the requests for a pause that the session has seen.
	requests uint64
	// ended says that the tail has ended. failure is why the session is over otherwise, or nil.
	ended   atomic.Bool
	failure error
}

// turnLock is a mutex that serves its waiters in order, so that a busy primary cannot keep Keep
// from its turn. Its capacity is 1.
type turnLock chan struct{}

func (l turnLock) Lock()   { l <- struct{}{} }
func (l turnLock) Unlock() { <-l }

// attempt describes the upload of one object.
type attempt struct {
	// progressed is when the upload began, or when its newest sign of life was stored.
	progressed atomic.Pointer[time.Time]
	// failure is the error of the newest try, or nil.
	failure atomic.Pointer[error]
}

// stats counts the uploads of a session; see Stats.
type stats struct {
	uploads, failures, nanos atomic.Int64
}

// Stats are the totals of a session, for monitoring.
type Stats struct {
	// Uploads counts the objects that were created, and Failures the attempts that have failed.
	Uploads, Failures int64
	// Took is the time that all uploads have taken, including their failed attempts.
	Took time.Duration
}

func newWriter(m *Member, claim *Object, voter juno.Member) *Writer {
	w := &Writer{
		session: claim.Session, claimed: claim.Number, m: m, at: claim.Before, voter: voter,
		uploaded: time.Now(), noted: time.Now(), mu: make(turnLock, 1),
	}
	w.number.Store(claim.Number)
	w.audited.Store(claim.Number)
	w.lease.since.Store(new(time.Time))
	if claim.Number > 1 {
		w.sole = time.Now().Add(leaseOver)
	}
	return w
}

// Commit stores entries in the tail, and then calls write, which must make them durable in the log.
// It repeats a failed upload until ctx ends. After an error the session is over, and the entries
// may be in the tail or not. Once the tail has ended, Commit only calls write.
func (w *Writer) Commit(ctx context.Context, entries []juno.Entry, write func() error) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.Ended() {
		return write()
	}
	if w.failure == nil && entries[0].Index != w.at.Index+1 {
		w.failure = fmt.Errorf("entry %d does not continue the archive's tail, which ends with "+
			"entry %d", entries[0].Index, w.at.Index)
	}
	time.Sleep(time.Until(w.sole))
	return w.add(ctx, &Object{Kind: KindEntries, Entries: entries}, write)
}

// End ends the tail. The directory then writes without it, and no standby can claim it.
func (w *Writer) End(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.Ended() {
		return nil
	}
	return w.add(ctx, &Object{Kind: KindEnd}, func() error { return nil })
}

// Ended reports whether the session has ended the tail.
func (w *Writer) Ended() bool { return w.ended.Load() }

// add makes an object the next one of the tail, and then calls write. The caller holds w.mu.
func (w *Writer) add(ctx context.Context, o *Object, write func() error) (err error) {
	if w.failure != nil {
		return w.failure
	}
	// The next name may have this object, or get it later. So the session cannot go on with
	// another.
	defer func() { w.failure = err }()
	o.Number, o.Session, o.Before = w.number.Load()+1, w.session, w.at
	if err := w.upload(ctx, o); err != nil {
		return err
	}
	// A crash here leaves the tail one object ahead of the log, which the next start appends.
	if err := write(); err != nil {
		return err
	}
	w.at = o.End()
	w.number.Store(o.Number)
	if o.Ends() {
		w.ended.Store(true)
		next := w.m.State
		next.Number, next.Ended = o.Number, true
		return w.m.save(next)
	}
	if next := o.nextVoters(); next != nil {
		w.voter = next[0]
	}
	if o.Kind != KindEntries {
		return w.note()
	}
	return nil
}

func (w *Writer) note() error {
	w.noted = time.Now()
	return w.m.note(w.number.Load())
}

// upload repeats try until it succeeds, the session is over, or ctx ends.
func (w *Writer) upload(ctx context.Context, o *Object) error {
	began, a := time.Now(), &attempt{}
	a.progressed.Store(&began)
	w.attempt.Store(a)
	defer w.attempt.Store(nil)
	var encoded []byte
	for pause := retryMin; ; pause = min(2*pause, retryMax) {
		var err error
		// Every try sends the same bytes, so that the writer recognizes an earlier one.
		if encoded == nil {
			encoded, err = w.m.seal(o, w.voter)
			defer w.showLife(ctx, a, o.Number, len(encoded))()
		}
		if err == nil {
			err = w.try(ctx, o, encoded)
		}
		if err == nil {
			// An earlier try may have created the object, and a claim may have followed it.
			w.lease.since.Store(&began)
			w.lease.failure.Store(nil)
			w.uploaded = time.Now()
			w.stats.uploads.Add(1)
			w.stats.nanos.Add(int64(w.uploaded.Sub(began)))
			return nil
		} else if endsSession(err) {
			return err
		}
		w.stats.failures.Add(1)
		a.failure.Store(&err)
		if !sleep(ctx, pause) {
			return fmt.Errorf("%w before the archive had object %d: %v", ctx.Err(), o.Number, err)
		}
	}
}

// endsSession reports whether an upload has failed in a way that no repetition can change.
func endsSession(err error) bool { return errors.Is(err, ErrTaken) || errors.Is(err, ErrLost) }

func (w *Writer) try(ctx context.Context, o *Object, encoded []byte) error {
	if err := w.m.create(ctx, o, encoded, w.voter); err != nil {
		return err
	}
	if elapsed(w.uploaded, time.Now()) < distrustAfter {
		return nil
	}
	return w.m.checkNewest(ctx, o.Number)
}

// sleep waits, and reports false if ctx has ended meanwhile.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}

// Problem returns why the upload that is under way does not complete, or else why the lease could
// not be renewed. It is nil while the archive works.
func (w *Writer) Problem() error {
	a, unread := w.attempt.Load(), w.lease.failure.Load()
	switch {
	case a != nil && a.failure.Load() != nil:
		return *a.failure.Load()
	case a != nil && time.Since(*a.progressed.Load()) > slowAfter:
		return fmt.Errorf("an upload has been pending for %d s",
			int(time.Since(*a.progressed.Load()).Seconds()))
	case unread != nil:
		return *unread
	}
	return nil
}

// Stats returns the totals of the session.
func (w *Writer) Stats() Stats {
	s := &w.stats
	return Stats{s.uploads.Load(), s.failures.Load(), time.Duration(s.nanos.Load())}
}

// Keep sends beats while the primary is idle, and obeys the requests for a pause while it is busy.
// It returns nil when stop is closed or the tail has ended, and otherwise the error that has ended
// the session. ctx ends an upload that is under way.
func (w *Writer) Keep(ctx context.Context, stop <-chan struct{}) error {
	for seen := w.number.Load(); !w.Ended(); {
		select {
		case <-stop:
			return nil
		case <-time.After(keepEvery):
		}
		if busy := w.number.Load() != seen; busy && w.isAskedToPause(ctx) {
			if err := w.pause(ctx); err != nil {
				return err
			}
		}
		if err := w.beat(ctx); err != nil {
			return err
		}
		seen = w.number.Load()
	}
	return nil
}

// beat sends a beat if one is due. Otherwise it stores the newest number, if that is due.
func (w *Writer) beat(ctx context.Context) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	// The next call may be too late.
	due := w.m.Timing.Beat - keepEvery/2
	switch {
	case w.Ended() || w.failure != nil:
		return w.failure
	// After a failed read, a beat shows whether the archive is down.
	case time.Since(w.uploaded) >= due, w.lease.failure.Load() != nil:
		return w.add(ctx, &Object{Kind: KindBeat}, func() error { return nil })
	case time.Since(w.noted) >= due:
		return w.note()
	}
	return nil
}

// Confirm returns nil if no other directory had claimed the tail before the call. It does not wait
// for an upload.
func (w *Writer) Confirm(ctx context.Context) error {
	// The first object may be one that this session has created long ago, and has not noted yet. An
	// own object after that one was created during the call.
	next := w.number.Load() + 1
	for number := next; number <= next+1 && !w.Ended(); number++ {
		o, err := w.m.read(ctx, number)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		} else if err != nil {
			return err
		} else if o.Session != w.session {
			return w.m.taken(number)
		}
	}
	return nil
}

// Audit returns ErrLost if the archive lacks the session's claim, its newest object, or the one
// that was the newest at the previous call. If another session has one of those names, the error is
// an ErrOverwritten. Audit must not run beside Trim.
func (w *Writer) Audit(ctx context.Context) error {
	newest := w.number.Load()
	for _, number := range []uint64{w.claimed, w.audited.Load(), newest} {
		o, err := w.m.read(ctx, number)
		own := err == nil && o.Session == w.session
		if own && o.Kind == KindClaim {
			err = w.m.checkBeforeClaim(ctx, o)
		}
		if objects.IsCold(err) || own && err == nil {
			continue
		} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		// A later primary may have deleted the object.
		if err := w.Confirm(ctx); err != nil {
			return err
		} else if o != nil {
			return w.m.overwritten(number)
		}
		return w.m.lacks(number)
	}
	w.audited.Store(newest)
	return nil
}
