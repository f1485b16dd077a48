package node

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"juno"
	"juno/cluster/statecheck"
	"juno/datadir"
	"juno/internal/directory/rejection"
	"juno/internal/test/testcluster"
)

// wantRejected checks that a ledger gives nothing that comes from its state.
func wantRejected(t *testing.T, what string, l *Ledger) {
	t.Helper()
	_, errQuery := l.Query(t.Context(), juno.Query{Text: "SELECT 1"})
	_, errBalance := l.Balance(t.Context(), "a1", "", 1)
	_, errReceipt := l.Receipt(t.Context(), 2)
	_, errSnapshot := l.takeSnapshot(t.Context(), t.TempDir(), nil)
	for i, err := range []error{errQuery, errBalance, errReceipt, errSnapshot} {
		if !errors.Is(err, statecheck.ErrDiffers) {
			t.Errorf("%s, call %d: %v, want a refusal", what, i, err)
		}
	}
	if r, err := l.Report(t.Context()); err != nil || r.Quarantine == "" {
		t.Errorf("%s: the report has no quarantine (%v)", what, err)
	}
}

// Property 28: a rejected state is never served, also after a restart. The node's program computes
// wrong hashes until it is replaced.
func TestRejectedStateOutlastsTheProcess(t *testing.T) {
	for name, damaged := range map[string]bool{"intact record": false, "damaged record": true} {
		testcluster.Subtest(t, name, func(t *testing.T) {
			w := newTown(t, 4, datadir.Options{})
			w.submit(1, 3, juno.Single)
			w.Settle()
			w.Stop(3)
			earlier := openReader(t, w.Paths[2])
			w.tune = func(_ juno.NodeID, o *Options) { o.spoil = func(h *juno.Hash) { h[0] ^= 1 } }
			w.Start(3)
			w.submit(1, 1, juno.Single)
			testcluster.Await(t, "the rebuild", w.Nodes[2].check.incurable.Load)
			w.StopAll()
			record := filepath.Join(w.Paths[2], rejection.FileName)
			if damaged {
				if err := os.WriteFile(record, []byte("{"), 0o600); err != nil {
					t.Fatal(err)
				}
			}

			wantRejected(t, "an earlier reader", earlier)
			wantRejected(t, "a new reader", openReader(t, w.Paths[2]))
			w.Start(3)
			wantRejected(t, "the node after its start", w.Nodes[2])
			<-time.After(time.Minute)
			wantRejected(t, "the node after another rebuild", w.Nodes[2])

			w.Stop(3)
			w.tune = nil
			w.Start(3)
			if damaged { // Without the voters' hash in the record, the node has to ask them.
				w.StartAll()
			}
			testcluster.Await(t, "the end of the quarantine", func() bool {
				return w.Nodes[2].Status().Quarantine == ""
			})
			if err := openReader(t, w.Paths[2]).refusal(); err != nil {
				t.Errorf("a reader of the healed directory: %v", err)
			}
		})
	}
}

// An engine such as CometBFT finds a wrong state by itself, and stops.
func TestRejectionByTheEngineIsRecorded(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w := newTown(t, 4, datadir.Options{})
		w.submit(1, 3, juno.Single)
		w.Settle()
		l := w.Nodes[2]
		w.Nodes[2] = nil
		l.node.Fail(statecheck.ErrDiffers)
		<-l.Failed()
		if err := l.Close(); !errors.Is(err, statecheck.ErrDiffers) {
			t.Errorf("Close returns %v", err)
		}
		wantRejected(t, "a reader", openReader(t, w.Paths[2]))
	})
}

// One other voter suffices where none may be faulty, or a ledger of two could never end a
// quarantine that a checkpoint has begun.
func TestQuarantineEndsWithTwoVoters(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w := newTown(t, 2, datadir.Options{})
		w.submit(1, 3, juno.Single)
		w.Settle()
		w.Stop(2)
		if err := rejection.Write(w.Nodes[0].fsys, w.Paths[1], rejection.Record{}); err != nil {
			t.Fatal(err)
		}
		w.Start(2)
		wantRejected(t, "the node after its start", w.Nodes[1])
		testcluster.Await(t, "the end of the quarantine", func() bool {
			return w.Nodes[1].Status().Quarantine == ""
		})
	})
}
