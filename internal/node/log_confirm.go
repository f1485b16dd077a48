package node

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/wal"
)

// The file "archived" may be days old, and the archive may have lost a file since. So a node that
// knows the address of the archive reads entries back once more just before it deletes them. That
// is called a confirmation.

// confirmWithin is how long the goroutine that writes the log waits for a confirmation. A slow
// archive must not hold up payments, so a later result is used by the next drop, unless it is older
// than consultEvery.
const confirmWithin = 100 * time.Millisecond

// confirmation is one attempt to read entries back before they are deleted. held and at may be read
// once done is closed.
type confirmation struct {
	// last is the last entry to be deleted. noted is the result of clusterLog.archived when the
	// attempt began.
	last, noted juno.Index
	done        chan struct{}

	// held is true if the archive had all entries up to last, and at is when the attempt ended.
	held bool
	at   time.Time
}

// confirmed returns the entry up to which the log may be dropped now. That is at most index, and 0
// if the archive has not confirmed the entries yet. It returns index itself if no confirmation is
// needed.
func (l *clusterLog) confirmed(index juno.Index) juno.Index {
	// The log drops only whole segments, so last may be before index.
	last := l.wal().Droppable(index + 1)
	if last <= l.Start().Index || !l.confirms() {
		return index
	}
	// Begin a confirmation unless one is running, or has left a result that still counts.
	c := l.readBack.confirming
	if c == nil || isDone(c.done) && l.outdated(c) {
		c = &confirmation{last: last, noted: l.archived(), done: make(chan struct{})}
		l.readBack.confirming = c
		if isDone(l.readBack.started) {
			// The send cannot block, because the previous confirmation is done.
			l.readBack.requests <- c
		} else {
			// The node has not started, so watchArchive does not run yet.
			l.confirm(l.readBack.derived.ctx, c)
		}
		select {
		case <-c.done:
		case <-time.After(confirmWithin):
		}
	}
	if !isDone(c.done) || !c.held {
		return 0
	}
	// A result serves one drop only.
	l.readBack.confirming = nil
	return min(index, c.last)
}

// outdated reports whether a finished confirmation should be repeated: it is too old, or it has
// failed and the file "archived" has changed since.
func (l *clusterLog) outdated(c *confirmation) bool {
	return time.Since(c.at) > consultEvery || !c.held && c.noted != l.archived()
}

func isDone(done <-chan struct{}) bool {
	select {
	case <-done:
		return true
	default:
		return false
	}
}

// confirms reports whether deletions need a confirmation: log_kept is "archived", and this process
// knows the address of the archive.
func (l *clusterLog) confirms() bool {
	return l.settings.LogKept == datadir.KeepUnarchived && l.readBack.coverage.Address() != ""
}

func (l *clusterLog) confirm(ctx context.Context, c *confirmation) {
	c.held = l.archiveHolds(ctx, c.last)
	c.at = time.Now()
	close(c.done)
}

// archiveHolds reports whether the log's entries up to last can be read back from the archive now.
// It warns if they cannot.
func (l *clusterLog) archiveHolds(ctx context.Context, last juno.Index) bool {
	err := l.readBackUpTo(ctx, last)
	if err != nil && ctx.Err() == nil {
		l.warn(fmt.Sprintf("entries are kept until the archive gives them back: %v", err))
	}
	return err == nil
}

// readBackUpTo reads the log's entries up to last from the archive, and returns an error unless
// they are all there. It uses new options, which remember no file as read already.
func (l *clusterLog) readBackUpTo(ctx context.Context, last juno.Index) (err error) {
	if last <= l.Start().Index {
		return nil
	}
	tracker := l.readBack.coverage
	prefix := logPrefix{l.readBack.Ledger, l.wal(), last}
	o := archive.Options{Ledger: prefix, ID: l.dir.Genesis.ID()}
	if o.To, err = archivefile.Open(tracker.Address()); err != nil {
		return err
	}
	o.Track(tracker)
	o.Resume(last, time.Now())
	after, to, err := archive.Held(ctx, &o)
	if held := max(after, to.Index); err == nil && held < last {
		return fmt.Errorf("%s has no intact file with entry %d; run juno archive", o.To, held+1)
	}
	return err
}

// logPrefix presents the entries of a log up to last to archive.Held.
type logPrefix struct {
	*Ledger
	entries *wal.Log
	last    juno.Index
}

// Certified implements archive.Ledger.
func (p logPrefix) Certified(context.Context) (juno.Index, error) { return p.last, nil }

// Dropped implements archive.Ledger.
func (p logPrefix) Dropped() juno.Index { return p.entries.Start().Index }

// Position implements archive.Ledger.
func (p logPrefix) Position(index juno.Index) (juno.Pos, error) { return p.entries.Pos(index) }
