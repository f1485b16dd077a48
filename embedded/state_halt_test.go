package embedded

import (
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/health"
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
			if blames || !slices.Contains(got, health.HaltedItself) {
				t.Errorf("the node is not ready because of %q", got)
			}
			w.Stop(1)
			w.Start(1)
		}
	})
}
