package node

import (
	"bytes"
	"errors"
	"path/filepath"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/db"
	"juno/internal/test/testcluster"
)

// alter makes a node execute its payments with another amount than its log has. Every
// checksum of that state is sound.
func (w *town) alter(id juno.NodeID) {
	w.t.Helper()
	w.Stop(id)
	l, err := Open(w.Paths[id-1], Options{ReadOnly: true})
	if err != nil {
		w.t.Fatal(err)
	}
	last := l.db().Applied()
	errClose := errors.Join(l.Engine().Close(), l.db().Close())
	wrong, err := db.Rebuild(l.dbOptions())
	if err = errors.Join(errClose, err); err != nil {
		w.t.Fatal(err)
	}
	entries := l.log.Entries(1, last+1, 1<<20)
	for i := range entries {
		entries[i].Payload = bytes.Replace(entries[i].Payload, []byte("1%1"), []byte("2%1"), 1)
	}
	_, err = wrong.Apply(entries)
	if err = errors.Join(err, l.serveState(wrong), l.Close()); err != nil {
		w.t.Fatal(err)
	}
	w.Start(id)
}

func (w *town) quarantines(id juno.NodeID) int {
	reports, _ := filepath.Glob(filepath.Join(w.Paths[id-1], quarantineName, "*", "report.txt"))
	return len(reports)
}

// Property 23: a wrong state is found within 30 seconds, and the node heals by itself.
func TestWrongStateHeals(t *testing.T) {
	for name, c := range map[string]struct {
		payments        int // twice a second
		checkpointEvery uint64
	}{"idle": {}, "busy": {payments: 1}, "at a checkpoint": {10, 20}} {
		t.Run(name, func(t *testing.T) {
			testcluster.Run(t, func(t *testing.T) {
				w := newTown(t, 4, datadir.Options{CheckpointEvery: c.checkpointEvery})
				testWrongStateHeals(t, w, c.payments)
			})
		})
	}
}

func testWrongStateHeals(t *testing.T, w *town, payments int) {
	w.submit(1, 3, juno.Single)
	w.Settle()
	w.alter(3)
	l, before := w.Nodes[2], w.Nodes[0].Head().Index
	wrong, err := l.Snapshot(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	for tick := time.Tick(time.Second / 2); w.quarantines(3) == 0 || l.Status().Quarantine != ""; {
		if (<-tick).Sub(began) > 30*time.Second {
			t.Fatalf("not healed: %+v", l.Status())
		}
		if payments > 0 {
			w.submit(1, payments, juno.Single)
		}
	}
	if now := w.Nodes[0].Head().Index; payments == 0 && now != before {
		t.Errorf("the idle log has grown from %d to %d", before, now)
	}
	snapshots, err := Snapshots(l.dir)
	for _, s := range snapshots {
		if s.StateHash == wrong.StateHash {
			t.Errorf("snapshot %d still has the wrong state", s.Index)
		}
	}
	w.Stop(4) // so that the healed node is needed
	w.submit(3, 1, juno.Single)
	w.Settle()
	got := [4]int{w.quarantines(1), w.quarantines(2), w.quarantines(3), w.quarantines(4)}
	if err != nil || got != [4]int{2: 1} {
		t.Errorf("quarantines by node: %v, %v", got, err)
	}
}

// Two voters with one wrong state overrule a correct one, whose rebuild changes nothing. It
// answers nobody until they agree with it.
func TestQuarantineLastsUntilTheStatesAgree(t *testing.T) {
	testcluster.Run(t, func(t *testing.T) {
		w := newTown(t, 4, datadir.Options{})
		w.submit(1, 3, juno.Single)
		w.Settle()
		w.Stop(2)
		w.alter(3)
		w.alter(4)
		l := w.Nodes[0]
		testcluster.Await(t, "the rebuild", l.check.incurable.Load)
		_, errQuery := l.Query(t.Context(), juno.Query{Text: "SELECT 1"})
		_, errBalance := l.Balance(t.Context(), "a1", "", 1)
		_, errReceipt := l.Receipt(t.Context(), 2)
		_, errSubmit := l.SubmitProposal(nil)
		for i, err := range []error{errQuery, errBalance, errReceipt, errSubmit} {
			if !errors.Is(err, juno.ErrBusy) {
				t.Errorf("call %d: %v, want a refusal", i, err)
			}
		}
		if r, err := l.Report(t.Context()); err != nil || r.Quarantine == "" {
			t.Errorf("report %+v, %v", r, err)
		}
		w.Start(2)
		testcluster.Await(t, "all to heal", func() bool {
			return w.quarantines(3)+w.quarantines(4) == 2 && l.Status().Quarantine == ""
		})
		w.submit(1, 1, juno.Single)
	})
}
