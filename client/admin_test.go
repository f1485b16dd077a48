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

// Voters refuse a change that was committed before their copy arrived.
func TestChangeModeAwaitsACommittedChange(t *testing.T) {
	committed := juno.NodeReport{ModeChange: 2}
	executed := juno.NodeReport{ModeChange: 2, DeadlinesHeld: true}
	halted := juno.NodeReport{ModeChange: 1, Halted: true}
	type reports = [4]juno.NodeReport
	inForce := reports{executed, executed, executed, executed}
	allCommitted := reports{committed, committed, committed, committed}
	for name, test := range map[string]struct {
		first, later reports
		refused      bool
	}{
		"not executed yet":    {allCommitted, inForce, false},
		"two voters lag":      {reports{executed, executed, halted, halted}, inForce, false},
		"one voter claims it": {reports{executed, halted, halted, halted}, inForce, true},
		"its number is taken": {allCommitted, allCommitted, true},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, 4)
			show := func(all reports) {
				for i, r := range all {
					r.Node = juno.NodeID(i + 1)
					w.change(r.Node, func(n *fakeNode) { n.report = &r })
				}
			}
			show(test.first)
			defer time.AfterFunc(heardWithin/2, func() { show(test.later) }).Stop()
			ctx, cancel := context.WithTimeout(t.Context(), 2*heardWithin)
			defer cancel()
			_, err := w.open().ChangeMode(ctx, &juno.ModeChange{Nonce: 2, HoldDeadlines: true})
			if test.refused != (err != nil) || ctx.Err() != nil {
				t.Errorf("%s: got %v, and the context says %v", name, err, ctx.Err())
			}
		})
	}
}
