package node

import (
	"context"
	"errors"
	"testing"
	"time"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/internal/test/testcluster"
)

// A leader that is cut off appends a rotation, which the next leader's log replaces. The client
// keeps its key, also if the node restarts and the rotation is repeated meanwhile.
func TestALostRotationEndsNoKey(t *testing.T) {
	for name, restart := range map[string]bool{"running": false, "restarted": true} {
		t.Run(name, func(t *testing.T) {
			testcluster.Run(t, func(t *testing.T) { testALostRotationEndsNoKey(t, restart) })
		})
	}
}

func testALostRotationEndsNoKey(t *testing.T, restart bool) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(2, 1, juno.Single)
	settled, lead := w.Settle(), w.leader()
	w.lines.Isolate(lead)
	rotate := func() error {
		// The time is that of synctest's clock.
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := w.client(lead).Rotate(ctx)
		return err
	}
	if err := rotate(); !errors.Is(err, juno.ErrUnknown) {
		t.Fatalf("a rotation without a quorum: %v", err)
	}
	w.await(lead, "the rotation", func(s *cluster.Status) bool { return s.Last.Index > settled })
	w.submit(lead%4+1, 3, juno.Single)
	if restart {
		w.Stop(lead)
		w.Start(lead)
		w.lines.Isolate(lead)
		if err := rotate(); !errors.Is(err, juno.ErrUnknown) {
			t.Errorf("a repeated rotation without a quorum: %v", err)
		}
	}
	w.lines.Heal()
	w.Settle()
	w.submit(lead, 1, juno.Single)
	if _, err := w.client(lead).Rotate(w.context()); err != nil {
		t.Fatal(err)
	}
	w.submit(lead, 1, juno.Single)
}
