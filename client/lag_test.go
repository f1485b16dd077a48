package client

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// A follower executes nothing any more, or is down. Everything ends before any timer that would
// give up on it, and after the first read no statement is sent to it.
func TestSlowFollowerIsNotWaitedFor(t *testing.T) {
	for _, dead := range []bool{false, true} {
		for _, slow := range []juno.NodeID{1, 2} {
			t.Run(fmt.Sprintf("%s dead %t", slow, dead), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) { withSlowFollower(t, slow, dead) })
			})
		}
	}
}

func withSlowFollower(t *testing.T, slow juno.NodeID, dead bool) {
	w := newWorld(t, 4)
	w.elect(4)
	c, local := w.open(), w.open()
	<-time.After(100 * time.Millisecond) // all nodes have answered a hello
	w.change(slow, func(n *fakeNode) { n.stuck, n.dead = true, dead })
	ctx, cancel := context.WithTimeout(t.Context(), hedgeMin-time.Millisecond)
	defer cancel()
	outcomes, err := c.SubmitEach(ctx, adds(5), juno.Batch, nil)
	wantSums(t, outcomes, err, 5)
	k := juno.Command{Request: 9000, Text: "add 1"}
	k.Sign(clientKey, w.cluster)
	if o, err := c.Carry(ctx, k.Payload()); err != nil || o.Index != 6 {
		t.Fatalf("Carry: %+v, %v", o, err)
	}
	if head, err := c.Newest(ctx); err != nil || head.Index != 6 {
		t.Fatalf("Newest: %v, %v", head, err)
	}
	for range 3 {
		r, err := c.Query(ctx, juno.Query{Text: "SELECT 3"}, Quorum)
		if err != nil || sum(t, r, 3) != 6 {
			t.Fatalf("quorum read: %v", err)
		}
		r, err = local.Query(ctx, juno.Query{Text: "SELECT 3", At: 6}, Local)
		if err != nil || sum(t, r, 3) != 6 {
			t.Fatalf("local read: %v", err)
		}
	}
	w.change(slow, func(n *fakeNode) {
		if n.ran > 2 {
			t.Errorf("the slow node got %d statements, want at most one of each client", n.ran)
		}
	})
	wantNoEvidence(t, c)
}

// A local read without an index leaves a node that reports to be behind.
func TestLocalReadLeavesStaleNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.elect(4)
		w.change(1, func(n *fakeNode) { n.stuck = true })
		c := w.open()
		outcomes, err := c.SubmitEach(t.Context(), adds(5), juno.Batch, nil)
		wantSums(t, outcomes, err, 5)
		<-time.After(helloEvery + time.Second)
		r, err := c.Query(t.Context(), juno.Query{Text: "SELECT 3"}, Local)
		if err != nil || sum(t, r, 3) != 5 {
			t.Errorf("the read is stale, or failed: %v", err)
		}
	})
}

// Followers that hold another command with the number in their queues decide nothing: the leader
// commits ours, so a new number would execute it twice.
func TestQueuedNumberIsNotFinal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		w.commit = 3 * hedgeMax / 2
		for _, id := range []juno.NodeID{2, 3} {
			w.change(id, func(n *fakeNode) { n.queued = true })
		}
		c := w.open()
		outcomes, err := c.SubmitEach(t.Context(), adds(1), juno.Single, nil)
		wantSums(t, outcomes, err, 1)
		k := juno.Command{Request: 9000, Text: "add 1"}
		k.Sign(clientKey, w.cluster)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := c.Carry(ctx, k.Payload()); !errors.Is(err, juno.ErrUnknown) {
			t.Errorf("Carry: %v, want an unknown outcome", err)
		}
		<-time.After(time.Minute)
		w.mu.Lock()
		defer w.mu.Unlock()
		if len(w.entries) != 2 {
			t.Errorf("%d commands are in the log, want 2", len(w.entries))
		}
	})
}
