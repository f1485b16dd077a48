package backend

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"juno"
	"juno/client"
)

// quietCluster never announces an entry, and answers each look only when the test lets it.
type quietCluster struct {
	end    atomic.Uint64
	answer chan struct{}
}

func (c *quietCluster) Newest(ctx context.Context) (juno.Head, error) {
	head := juno.Head{Pos: juno.Pos{Index: juno.Index(c.end.Load())}}
	select {
	case <-c.answer:
		return head, nil
	case <-ctx.Done():
		return juno.Head{}, ctx.Err()
	}
}

func (*quietCluster) AwaitExecuted(ctx context.Context, _ juno.Index) error {
	<-ctx.Done()
	return ctx.Err()
}

func (*quietCluster) Status(context.Context) []client.NodeStatus { return nil }

func (*quietCluster) Members() *juno.EpochConfig {
	return &juno.EpochConfig{Voters: make([]juno.Member, 4)}
}

// A write waits for no look. The head that is asked for afterwards includes it, though a look that
// began before the write answers first, and though a repeated reference names an old entry.
func TestHeadIncludesAcknowledgedWrites(t *testing.T) {
	for _, o := range []juno.Outcome{{Index: 6}, {Index: 2, Replayed: true}} {
		synctest.Test(t, func(t *testing.T) {
			c := &quietCluster{answer: make(chan struct{})}
			c.end.Store(5)
			k := &Remote{tracker: newTracker(c)}
			defer k.tracker.stop()
			synctest.Wait()
			began := time.Now()
			c.end.Store(6)
			k.acknowledged(o)
			head := make(chan juno.Head, 1)
			go func() { head <- k.Head() }()
			for range 2 {
				synctest.Wait()
				if len(head) > 0 {
					t.Fatalf("after %+v the head is %v", o, <-head)
				}
				c.answer <- struct{}{}
			}
			if got := <-head; got.Index != 6 || time.Since(began) != 0 {
				t.Errorf("head %v after %v of timers, want entry 6 at once", got, time.Since(began))
			}
		})
	}
}

// If the quorum is lost right after a write, readers wait for it once, and not each time.
func TestHeadWithoutQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k := &Remote{tracker: newTracker(&quietCluster{})}
		defer k.tracker.stop()
		k.acknowledged(juno.Outcome{Index: 6})
		began := time.Now()
		k.Head()
		k.Head()
		if took := time.Since(began); took != seenWithin {
			t.Errorf("two readers waited %v, want %v", took, seenWithin)
		}
	})
}
