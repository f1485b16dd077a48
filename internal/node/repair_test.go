package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/db"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/wal"
)

func markName(n int) string { return fmt.Sprintf("mark%dx", n) }

// mark writes four entries that flipMark finds again, some blocks of the log apart, and all
// within db.LogKeptMin.
func (w *town) mark() {
	w.t.Helper()
	for n := 1; n <= 4; n++ {
		must(w.t, w.Nodes[0], "client1", "CreateAccount "+markName(n))
		w.submit(1, 40, juno.Batch)
	}
}

// flipMark flips a bit in the entry of a mark, and returns the name of the file.
func flipMark(t testing.TB, dir string, n int) string {
	t.Helper()
	for _, name := range segmentsOf(t, dir) {
		b, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		// An earlier copy may have been truncated.
		if at := bytes.LastIndex(b, []byte(markName(n))); at >= 0 {
			if err := vfs.FlipBit(vfs.OS{}, name, 8*int64(at)); err != nil {
				t.Fatal(err)
			}
			return filepath.Base(name)
		}
	}
	t.Fatalf("%s has no mark %d", dir, n)
	return ""
}

// segmentsOf returns the files of a directory's log, newest first.
func segmentsOf(t testing.TB, dir string) []string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "log", "*.wal"))
	if err != nil {
		t.Fatal(err)
	}
	slices.Reverse(names)
	return names
}

// openAll opens all nodes side by side, since each may wait for the others.
func (w *town) openAll() {
	var wg sync.WaitGroup
	for i := range w.Nodes {
		wg.Go(func() { w.Start(juno.NodeID(i + 1)) })
	}
	wg.Wait()
}

// scrubLog finds all damage in a node's log.
func (w *town) scrubLog(id juno.NodeID) {
	w.t.Helper()
	for next, more := uint64(0), true; more; more = next != 0 {
		var err error
		if next, err = w.Nodes[id-1].log.wal().Scrub(next, nil); err != nil {
			w.t.Fatal(err)
		}
	}
}

// healed waits until every log is repaired, and verifies it.
func (w *town) healed() {
	w.t.Helper()
	for i := range w.Nodes {
		w.scrubLog(juno.NodeID(i + 1))
	}
	for i, l := range w.Nodes {
		w.await(juno.NodeID(i+1), "the repair", func(*cluster.Status) bool {
			return len(l.log.Gaps()) == 0
		})
		if err := errors.Join(l.Err(), l.log.wal().Check(nil)); err != nil {
			w.t.Errorf("node%d: %v", i+1, err)
		}
	}
}

func hasAlarm(text string) func(*cluster.Status) bool {
	return func(s *cluster.Status) bool {
		return slices.ContainsFunc(s.Alarms, func(a cluster.AlarmStatus) bool {
			return strings.Contains(a.Text, text)
		})
	}
}

// One bit in each stopped node: in old entries, in those that the state reads when it opens, and
// where the state is computed again.
func TestAllNodesStartDamaged(t *testing.T) {
	testenv.Slow(t)
	for _, what := range []string{"old", "recent", "rebuilt"} {
		testcluster.Subtest(t, what, func(t *testing.T) {
			w := newTown(t, 4, datadir.Options{})
			w.mark()
			if what != "recent" {
				w.submit(1, db.LogKeptMin, juno.Batch)
			}
			w.Settle()
			w.StopAll()
			for i, path := range w.Paths {
				flipMark(t, path, i+1)
				if what != "rebuilt" {
					continue
				}
				if err := os.RemoveAll(filepath.Join(path, "state")); err != nil {
					t.Fatal(err)
				}
			}
			w.openAll()
			w.submit(2, 10, juno.Single)
			w.Settle()
			w.healed()
		})
	}
}

// Three running voters are damaged, and the fourth needs all the entries.
func TestDamagedVotersServeALaggard(t *testing.T) {
	testcluster.Run(t, testDamagedVotersServeALaggard)
}

func testDamagedVotersServeALaggard(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.CacheEntriesMax = 16
	w.build(4, datadir.Options{})
	w.Stop(4)
	w.mark()
	w.Settle()
	for n := 1; n <= 3; n++ {
		flipMark(t, w.Paths[n-1], n)
	}
	w.Start(4)
	w.submit(4, 10, juno.Single)
	w.Settle()
	w.healed()
}

// No node has an intact copy. They say so, and go on.
func TestNoIntactCopy(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testNoIntactCopy)
}

func testNoIntactCopy(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits()}
	w.limits.CacheEntriesMax = 16
	w.build(4, datadir.Options{})
	w.mark()
	w.Settle()
	for _, path := range w.Paths {
		flipMark(t, path, 2)
	}
	w.scrubLog(1)
	w.await(1, "the alarm", hasAlarm("no node that answers has an intact copy"))
	w.submit(1, 10, juno.Single)
	w.Settle()
	if rows, err := tryQuery(w.Nodes[0], "SELECT max(body) FROM commands"); err == nil {
		t.Errorf("a query over the damaged entry gives %s", rows)
	}
}

// The state reads back what it has just executed. Damage there is repaired from memory meanwhile.
func TestFreshDamageFailsNoRead(t *testing.T) {
	path := newLedger(t, true, "alice")
	l := open(t, path)
	index := must(t, l, "alice", "CreateAccount "+markName(1))[0].Index
	must(t, l, "alice", pay(3)...)
	want, err := l.Position(index)
	if err != nil {
		t.Fatal(err)
	}
	flipMark(t, path, 1)
	if got, err := l.Position(index); got != want || err != nil {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}

// A start that waits for peers which never come can be ended, and says what it lacked.
func TestWaitForRepairEnds(t *testing.T) { testcluster.Run(t, testWaitForRepairEnds) }

func testWaitForRepairEnds(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.mark()
	w.Settle()
	w.StopAll()
	file := flipMark(t, w.Paths[0], 2)
	ctx, cancel := context.WithCancel(w.context())
	defer cancel()
	_, err := Open(w.Paths[0], Options{
		Transport: w.lines.Connect, Context: ctx, Warn: func(text string) {
			if strings.Contains(text, "waits for a repair") {
				cancel()
			}
		},
	})
	if !errors.Is(err, context.Canceled) || !errors.Is(err, wal.ErrCorrupt) ||
		!strings.Contains(err.Error(), file) {
		t.Errorf("got %v, want the damage in %s and the end of the wait", err, file)
	}
}

// A voter whose promises are lost catches up, and does not vote.
func TestLostTailObserves(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testLostTailObserves)
}

func testLostTailObserves(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.mark()
	w.Settle()
	w.Stop(4)
	path := w.Paths[3]
	last := segmentsOf(t, path)[0]
	b, err := os.ReadFile(last)
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(os.Truncate(last, int64(bytes.Index(b, []byte(markName(3))))),
		os.Remove(filepath.Join(path, "log", "TIP")))
	if err != nil {
		t.Fatal(err)
	}
	w.Start(4)
	w.await(4, "the alarm", hasAlarm("juno node recover"))
	for range 2 {
		w.submit(1, 10, juno.Single)
		w.Settle()
		if s := w.Nodes[3].Status(); s.Role != consensus.Observer || !s.Observing {
			t.Errorf("node4 is %s, want it to observe", s.Role)
		}
		w.Stop(4)
		w.Start(4)
	}
	w.healed()
}

// No source makes up for what a voter among several has promised.
func TestOlderLogOfAVoterStays(t *testing.T) { testcluster.Run(t, testOlderLogOfAVoterStays) }

func testOlderLogOfAVoterStays(t *testing.T) {
	w := newTown(t, 4, datadir.Options{})
	w.submit(1, 10, juno.Single)
	w.Settle()
	w.Stop(4)
	log, older := filepath.Join(w.Paths[3], "log"), filepath.Join(t.TempDir(), "log")
	if err := copySparse(log, older); err != nil {
		t.Fatal(err)
	}
	w.Start(4)
	w.submit(1, 10, juno.Single)
	w.Settle()
	w.StopAll()
	if err := errors.Join(os.RemoveAll(log), copySparse(older, log)); err != nil {
		t.Fatal(err)
	}
	_, err := Open(w.Paths[3], Options{RepairFrom: []string{w.Paths[0]}})
	if !errors.Is(err, ErrPromises) || strings.Contains(err.Error(), "juno scrub") {
		t.Errorf("got %v, want only the advice to replace the node", err)
	}
}

// A ledger without peers opens unless its start needs the damaged entry.
func TestDamagedAlone(t *testing.T) {
	path := newLedger(t, true, "alice")
	l := open(t, path)
	must(t, l, "alice", "CreateAccount "+markName(1))
	submitTexts(t, l, "alice", juno.Batch, pay(db.LogKeptMin+100)...)
	recent := must(t, l, "alice", "CreateAccount "+markName(2))[0].Index
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	flipMark(t, path, 1)
	l = open(t, path)
	must(t, l, "alice", pay(3)...)
	if got := query(t, l, "SELECT balance FROM accounts WHERE name = 'b'"); got == "" {
		t.Error("no balance")
	}
	if _, err := tryQuery(l, "SELECT max(body) FROM commands"); !errors.Is(err, wal.ErrCorrupt) {
		t.Errorf("a query over the damaged entry: %v, want %v", err, wal.ErrCorrupt)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	file := flipMark(t, path, 2)
	_, err := Open(path, Options{})
	for _, want := range []string{file, fmt.Sprint(recent), "juno scrub " + path + " --from"} {
		if !errors.Is(err, wal.ErrCorrupt) || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want damage and %q", err, want)
		}
	}
}
