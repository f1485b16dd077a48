package node

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify"
	"juno/verify/files"
)

// keeper is the node that keeps every entry, and falls behind.
const keeper = 4

// newMixedTown starts a node for each text of a settings file.
func newMixedTown(t *testing.T, settings ...string) *town {
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.CacheEntriesMax = 16
	w.tune = func(_ juno.NodeID, o *Options) {
		o.SegmentBytes = 4 << 10
		for i, text := range settings {
			path := filepath.Join(w.Paths[i], settingsName)
			if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	w.build(len(settings), datadir.Options{CheckpointEvery: 50, Admins: []string{"ann"}})
	w.submit(1, 40, juno.Single)
	w.Settle()
	return w
}

// stopKeeper returns the last entry that the keeper has.
func (w *town) stopKeeper() juno.Index {
	l := w.Nodes[keeper-1]
	w.Stop(keeper)
	return l.Status().Committed.Index
}

// returnKeeper starts the keeper when the nodes that drop entries have dropped one.
func (w *town) returnKeeper(dropped juno.Index) *Ledger {
	w.submitUntil("without the entry", func(l *Ledger) bool {
		return l.settings.LogKept == datadir.KeepAll || l.Dropped() >= dropped
	})
	w.Start(keeper)
	w.Settle()
	return w.Nodes[keeper-1]
}

func reportsAlarm(t *testing.T, l *Ledger, text string) bool {
	t.Helper()
	r, err := l.Report(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return slices.ContainsFunc(r.Alarms, func(a juno.AlarmReport) bool {
		return strings.Contains(a.Text, text)
	})
}

func checkWholeLog(t *testing.T, l *Ledger) {
	t.Helper()
	if l.Dropped() > 0 || len(l.retainedLogs()) > 0 {
		t.Fatalf("the log begins after entry %d; retained: %v", l.Dropped(), l.retainedLogs())
	}
	checkReceipt(t, l, 5)
}

const (
	keepsAll       = "log_kept = all\n"
	keepsCertified = "log_kept = certified\n"
	keepsArchived  = "log_kept = archived\n"
)

func TestKeeperAsksEveryPeer(t *testing.T) {
	testenv.Slow(t)
	rounds := testenv.Size(t, 1, 5) // the first peer is random
	testcluster.Run(t, func(t *testing.T) {
		w := newMixedTown(t, keepsCertified, keepsCertified, keepsAll, keepsAll)
		for range rounds {
			checkWholeLog(t, w.returnKeeper(w.stopKeeper()+10))
		}
	})
}

func TestKeeperAsksArchive(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testKeeperAsksArchive)
}

func testKeeperAsksArchive(t *testing.T) {
	vault := t.TempDir()
	w := newMixedTown(t, keepsArchived, keepsArchived, keepsArchived, keepsAll+"archive = "+vault)
	w.stopKeeper()
	w.submit(2, 100, juno.Batch)
	w.change(1, juno.Demote(keeper), nil) // the archived entries span three epochs
	w.submit(2, 10, juno.Single)
	w.change(1, juno.Promote(keeper), nil)
	// A log drops only whole segments, and never splits a group.
	for range 8 {
		w.submit(2, 50, juno.Single)
	}
	w.Settle()
	for _, l := range w.Nodes[:3] {
		archiveTo(t, l, vault)
	}
	checkWholeLog(t, w.returnKeeper(200))
}

// After the second absence the retained log begins with a snapshot.
func TestKeeperRetainsHistoryBeforeGap(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testKeeperRetainsHistoryBeforeGap)
}

func testKeeperRetainsHistoryBeforeGap(t *testing.T) {
	w := newMixedTown(t, keepsCertified, keepsCertified, keepsCertified,
		keepsAll+"archive = "+t.TempDir())
	var gaps []string
	for range 2 {
		first := w.Nodes[keeper-1].Dropped() + 1
		at, hash, err := w.Nodes[keeper-1].StateHash(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		last := w.stopKeeper()
		l := w.returnKeeper(last + 10)
		gaps = append(gaps, fmt.Sprintf("entries %d to %d", last+1, l.Dropped()))
		if want := "lacks " + strings.Join(gaps, " and "); !reportsAlarm(t, l, want) {
			t.Errorf("no alarm says %q; the gap is %q", want, l.historyGap())
		}
		old := openReader(t, filepath.Join(l.dir.Path, "history", fmt.Sprint(first, "-", last)))
		pos, got, err := old.StateHash(t.Context())
		if err != nil || pos.Index != last || pos == at && got != hash {
			t.Errorf("the retained state is %s at %s, %v; want %s at %s", got, pos, err, hash, at)
		}
		checkRetained(t, old, first == 1)
		for id := range juno.NodeID(3) { // a restart ends their hold on entries for the keeper
			w.Stop(id + 1)
			w.Start(id + 1)
		}
		w.submit(keeper, 40, juno.Single)
		w.Settle()
	}
	w.Stop(keeper)
	w.Start(keeper)
	if !reportsAlarm(t, w.Nodes[keeper-1], gaps[0]) {
		t.Error("a restart ends the alarm")
	}
}

// checkRetained proves, verifies and exports a retained log.
func checkRetained(t *testing.T, old *Ledger, whole bool) {
	t.Helper()
	receipt, err := old.Receipt(t.Context(), old.Head().Index)
	if err == nil {
		_, err = verify.ReceiptAnyResult(receipt, old.cluster)
	}
	if err != nil {
		t.Errorf("receipt of the last entry in %s: %v", old.dir.Path, err)
	}
	v, err := files.Directory(t.Context(), old.dir.Path, anyLedger)
	if err != nil || !v.Verified() {
		t.Errorf("verify %s: %v, %+v", old.dir.Path, err, v)
	}
	if _, err := old.Export(t.Context(), filepath.Join(t.TempDir(), "export"), whole); err != nil {
		t.Error(err)
	}
}

// A node that crashes between retaining its log and replacing it goes on writing to that log.
func TestRetainedLogIsIndependent(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testRetainedLogIsIndependent)
}

func testRetainedLogIsIndependent(t *testing.T) {
	w := newMixedTown(t, keepsAll, keepsAll, keepsAll, keepsAll)
	dir := w.Nodes[keeper-1].dir
	last := w.stopKeeper()
	for range 2 {
		if err := retainLog(dir, datadir.OwnEngine, 1, last); err != nil {
			t.Fatal(err)
		}
	}
	w.Start(keeper)
	w.submit(keeper, 100, juno.Single)
	l := w.Nodes[keeper-1]
	if all := l.retainedLogs(); len(all) != 2 || l.historyGap() != "" {
		t.Errorf("retained: %v, gap: %q; want two copies and no gap", all, l.historyGap())
	}
	for _, r := range l.retainedLogs() {
		old := openReader(t, r.path)
		if got := old.Head().Index; got != last {
			t.Errorf("%s ends with entry %d, want %d", r.path, got, last)
		}
		checkRetained(t, old, true)
	}
}
