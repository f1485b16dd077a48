package client

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// The ledger resumes as soon as a command is refused, while one node is slow or silent.
func TestRefusedCommandStaysOutAfterResume(t *testing.T) {
	for _, silent := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, 4)
			halt := func(halted bool) {
				for _, v := range w.config.Voters {
					w.change(v.ID, func(n *fakeNode) { n.halted = halted })
				}
			}
			c := w.open()
			w.change(4, func(n *fakeNode) { n.delay, n.dead = hedgeMax/8, silent })
			halt(true)
			began := time.Now()
			o, err := c.Submit(t.Context(), adds(1), juno.Single, nil)
			if err != nil || !errors.Is(o[0].Err, juno.ErrHalted) {
				t.Fatalf("%+v, %v", o, err)
			}
			if took := time.Since(began); took > 2*hedgeMax || !silent && took > hedgeMax/2 {
				t.Errorf("the refusal took %s", took)
			}
			halt(false)
			<-time.After(hedgeMax)
			o, err = c.Submit(t.Context(), adds(1), juno.Single, nil)
			wantSums(t, o, err, 1)
		})
	}
}
