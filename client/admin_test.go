package client

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// A transport drops what is queued for a node that is restarting, and tells nobody.
func TestAdminReachesVotersThatReturn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		setDead := func(dead bool) {
			for id := juno.NodeID(2); id <= 4; id++ {
				w.change(id, func(n *fakeNode) { n.dead = dead })
			}
		}
		setDead(true)
		time.AfterFunc(time.Minute, func() { setDead(false) })
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute+2*heardWithin)
		defer cancel()
		if err := c.Admin(ctx, juno.KindMode, []byte("signed")); err != nil {
			t.Error(err)
		}
	})
}

// One voter takes a change, which is in force before the others get it, and the fourth is down.
func TestAdminDoesNotWaitForADeadVoter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 4)
		c := w.open()
		w.change(4, func(n *fakeNode) { n.dead = true })
		ctx, cancel := context.WithTimeout(t.Context(), 2*heardWithin)
		defer cancel()
		if err := c.Admin(ctx, juno.KindMode, []byte("once")); err == nil || ctx.Err() != nil {
			t.Errorf("got %v, and the context says %v", err, ctx.Err())
		}
	})
}
