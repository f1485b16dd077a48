package tail

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"juno/internal/archive/objects"
)

// A primary cannot send a beat while it uploads an object, and a large object may take longer than
// a standby waits. So during such an upload it stores signs of life outside the sequence: small
// files with consecutive numbers. They only delay a takeover, and so need no signature.

// lifeName returns the name of a sign of life during the upload of an object. It sorts before the
// objects, so that the tail's listings leave it out.
func lifeName(object uint64, sign int) string { return fmt.Sprintf("-alive-%d-%d", object, sign) }

// showLife stores signs of life until stop is called, and then deletes them. They end when the time
// for the object's size has passed, so that a primary which cannot upload it is replaced.
func (w *Writer) showLife(ctx context.Context, a *attempt, number uint64, size int) (stop func()) {
	if objects.UploadTime(size) == 0 {
		return func() {}
	}
	uploading, cancel := context.WithTimeout(ctx, answerWithin+objects.UploadTime(size))
	ended := make(chan struct{})
	go func() {
		stored := 0
		for sleep(uploading, lifeEvery) {
			err := w.m.Folder.CreateOnce(uploading, lifeName(number, stored+1), []byte("\n"))
			if err == nil || errors.Is(err, fs.ErrExist) {
				stored++
				a.progressed.Store(new(time.Now()))
			}
		}
		<-ended
		for ; stored > 0; stored-- {
			_ = w.m.Folder.Remove(ctx, lifeName(number, stored)) // one that stays does no harm
		}
	}()
	return func() {
		cancel()
		close(ended)
	}
}

// lifeSigns is what a follower has seen of the upload of one object. For example, a follower that
// has read two signs of life while it waits for object 8 has the number 8, and has seen 2.
type lifeSigns struct {
	number uint64
	seen   int
	// since is when the follower began to wait for the object.
	since time.Time
}

// observe reports whether the primary has shown life since the previous call. next is the free name
// after the end of the tail, and grown says that the tail has new objects. It sends requests only
// while a beat is overdue.
func (l *lifeSigns) observe(ctx context.Context, m *Member, next uint64, grown bool) (bool, error) {
	if l.number != next {
		*l = lifeSigns{number: next, since: time.Now()}
	}
	if grown || time.Since(l.since) <= m.Timing.Beat+keepEvery {
		return grown, nil
	}
	for before := l.seen; ; l.seen++ {
		_, err := m.Folder.Read(ctx, lifeName(next, l.seen+1), requestBytesMax)
		if errors.Is(err, fs.ErrNotExist) {
			return l.seen > before, nil
		} else if err != nil && !objects.IsCold(err) && !isTooLong(err) {
			return false, err
		}
	}
}
