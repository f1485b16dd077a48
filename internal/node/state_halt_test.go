package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/cluster"
	"juno/cluster/unfit"
	"juno/datadir"
	"juno/internal/node/health"
	"juno/internal/test/testcluster"
)

// With two voters on each side, nobody knows the right state. A node that halts for that reason
// does not blame the administrators, also after a restart.
func TestHaltForDifferentStatesNamesItsCause(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w := newTown(t, 4, datadir.Options{CheckpointEvery: 20})
		w.tune = func(id juno.NodeID, o *Options) {
			if id >= 3 {
				o.spoil = func(h *juno.Hash) { h[0] ^= 1 }
			}
		}
		// Node4 signs the checkpoint last, so node1 has its ally's signature by then.
		w.Stop(4)
		w.Stop(3)
		w.Start(3)
		w.submit(1, 25, juno.Single)
		w.Start(4)
		for range 2 {
			w.await(1, "the halt", func(s *cluster.Status) bool { return s.Halted })
			r, err := w.Nodes[0].Report(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			got := health.Obstacles(r)
			blames := strings.Contains(strings.Join(got, " "), "administrators")
			if blames || !slices.Contains(got, unfit.HaltedItself) {
				t.Errorf("the node is not ready because of %q", got)
			}
			w.Stop(1)
			w.Start(1)
		}
	})
}

// Two running voters cannot outvote each other, so each checks its state against its own log.
func TestOneOfTwoRunningVotersHeals(t *testing.T) {
	for _, voters := range []int{2, 3} {
		testcluster.Subtest(t, fmt.Sprint(voters), func(t *testing.T) {
			w := newTown(t, voters, datadir.Options{})
			w.submit(1, 3, juno.Single)
			w.Settle()
			if voters == 3 {
				w.Stop(3)
			}
			w.alter(2)
			<-time.After(30 * time.Second)
			w.submit(2, 1, juno.Single)
			w.Settle() // It compares the states.
			if n := w.quarantines(1) + w.quarantines(2); n > 0 {
				t.Errorf("of %d voters, %d were quarantined", voters, n)
			}
		})
	}
}

// A faulty program computes the same wrong state again. It must not keep the other voter busy.
func TestUndecidedDisputeCostsOneRebuild(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w := newTown(t, 2, datadir.Options{})
		w.Stop(2)
		w.tune = func(_ juno.NodeID, o *Options) { o.spoil = func(h *juno.Hash) { h[0] ^= 1 } }
		w.Start(2)
		for range 6 {
			w.submit(1, 1, juno.Single)
			<-time.After(15 * time.Second)
		}
		r, err := w.Nodes[0].Report(t.Context())
		if err != nil || r.Storage.Repaired != 1 || !health.Works(r) {
			t.Errorf("the right node reports %+v, %v", r, err)
		}
	})
}
