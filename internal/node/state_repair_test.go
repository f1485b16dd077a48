package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

var spoilings = []string{"flip", "zero", "truncate"}

// spoilFiles damages the middle of the files that match a pattern, in place, and returns the first.
func spoilFiles(t testing.TB, pattern, how string) string {
	t.Helper()
	names, _ := filepath.Glob(pattern)
	if len(names) == 0 {
		t.Fatalf("no file is %s", pattern)
	}
	for _, name := range names {
		b, err := os.ReadFile(name)
		f, errOpen := os.OpenFile(name, os.O_WRONLY, 0)
		if err = errors.Join(err, errOpen); err != nil {
			t.Fatal(err)
		}
		switch half := len(b) / 2; how {
		case "flip":
			_, err = f.WriteAt([]byte{b[half] ^ 1}, int64(half))
		case "zero":
			_, err = f.WriteAt(make([]byte, half*3/2), 0)
		case "truncate":
			err = f.Truncate(int64(half))
		}
		if err = errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
	}
	return names[0]
}

// scrubDerived runs a pass over the state and the snapshots.
func scrubDerived(t testing.TB, l *Ledger) juno.StorageReport {
	t.Helper()
	for _, step := range []func(context.Context, []byte, func(int64) error) ([]byte, error){
		l.scrubState, l.scrubSnapshot,
	} {
		var cursor []byte
		for first := true; first || cursor != nil; first = false {
			var err error
			cursor, err = step(t.Context(), cursor, func(int64) error { return nil })
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	return l.storageReport()
}

// ledgerWithTables returns a running ledger whose state is in tables, and not in its caches.
func ledgerWithTables(t *testing.T) (l *Ledger, path string) {
	path = newLedger(t, true)
	l = open(t, path)
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000%1")
	submitTexts(t, l, "operator", juno.Batch, pay(100)...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	return open(t, path), path
}

func TestRunningLedgerRebuildsItsState(t *testing.T) {
	const past = "SELECT name, balance FROM accounts AS OF 40 ORDER BY name"
	for _, how := range spoilings {
		l, _ := ledgerWithTables(t)
		want := query(t, l, past)
		table := spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), how)
		warned := ""
		l.damage.notify = func(text string, _ bool) { warned += text + "\n" }
		if r := scrubDerived(t, l); r.Found != 1 || r.Repaired != 1 || r.Damage != "" ||
			!strings.Contains(warned, table) {
			t.Errorf("%s: %+v, with the warnings\n%s", how, r, warned)
		}
		must(t, l, "operator", pay(1)...)
		if got := query(t, l, past); got != want {
			t.Errorf("%s: the past is\n%swant\n%s", how, got, want)
		}
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	}
}

// A command that meets the damage waits for the rebuild, and has the result that it would have had.
func TestCommandMeetsDamagedState(t *testing.T) {
	for _, mode := range []juno.Mode{juno.Single, juno.Batch} {
		l, _ := ledgerWithTables(t)
		spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "zero")
		texts := append([]string{"CreateAccount a"}, pay(3)...)
		for i, o := range submitTexts(t, l, "operator", mode, texts...) {
			if applied := o.Result.Status == juno.StatusOK; applied != (i > 0) {
				t.Errorf("%s: %+v", texts[i], o.Result)
			}
		}
		got := query(t, l, "SELECT count(*) FROM accounts WHERE name = 'b' AND balance = 103")
		r, err := l.Report(t.Context())
		if err != nil || strings.TrimSpace(got) != "1" || r.Storage.Repaired != 1 {
			t.Errorf("%s accounts with the balance, %+v, %v", got, r, err)
		}
	}
}

// The state fails after it has executed entries whose results the node has not seen.
func TestExecutionResumesBehindTheState(t *testing.T) {
	l, _ := ledgerWithTables(t)
	outcomes := submitTexts(t, l, "operator", juno.Single, "CreateAccount a", pay(1)[0])
	spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "flip")
	scrubDerived(t, l)
	for _, o := range outcomes {
		e, err := l.log.Entry(o.Index)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := (machine{l}).Apply([]juno.Entry{e}); err != nil || got[0] != o.Result {
			t.Errorf("entry %d: %+v, %v; want %+v", o.Index, got, err, o.Result)
		}
	}
	must(t, l, "operator", pay(1)...)
}

// With a shortened log the state begins again at the oldest snapshot, so that one is kept whole.
func TestVoterRebuildsFromARepairedSnapshot(t *testing.T) {
	testenv.Slow(t)
	testcluster.Run(t, testVoterRebuildsFromARepairedSnapshot)
}

func testVoterRebuildsFromARepairedSnapshot(t *testing.T) {
	w := &town{t: t, limits: consensus.DefaultLimits(), drops: true}
	w.build(4, datadir.Options{CheckpointEvery: 100})
	must(t, w.Nodes[1], "client2", "CreateAccount a2", "CreateAccount b2",
		"AdjustAccount a2 99999%1")
	w.dropped(10)
	w.Settle()
	w.Stop(3)
	w.Start(3)
	l := w.Nodes[2]
	l.snapshots.mu.Lock()
	spoilFiles(t, filepath.Join(l.dir.SnapshotsPath(), "*.state"), "flip")
	l.snapshots.mu.Unlock()
	before := scrubDerived(t, l)
	spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "zero")
	if r := scrubDerived(t, l); before.Repaired == 0 || r.Repaired != before.Repaired+1 {
		t.Errorf("%+v, and then %+v", before, r)
	}
	w.submit(2, 150, juno.Batch)
	w.Settle()
	if err := l.Err(); err != nil {
		t.Error(err)
	}
}

func TestDamagedSnapshotIsReplaced(t *testing.T) {
	l, path := ledgerWithTables(t)
	var repairs uint64
	spoil := func(index juno.Index, suffix, how string) juno.StorageReport {
		t.Helper()
		name := fmt.Sprintf("%020d.%s", index, suffix)
		spoilFiles(t, filepath.Join(l.dir.SnapshotsPath(), name), how)
		r := scrubDerived(t, l)
		if repairs++; r.Found != repairs || r.Repaired != repairs || r.Damage != "" {
			t.Errorf("%s %s: %+v, want %d repairs", how, name, r, repairs)
		}
		return r
	}
	taken, err := l.Snapshot(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	must(t, l, "operator", pay(1)...)
	for _, how := range spoilings {
		for _, suffix := range []string{"state", "manifest"} {
			spoil(taken.Index, suffix, how)
			all, err := Snapshots(l.dir)
			if err != nil || len(all) != 1 || all[0].Err != nil || all[0].Index != taken.Index ||
				all[0].StateHash != taken.StateHash {
				t.Fatalf("%s %s: %+v, %v", how, suffix, all, err)
			}
		}
	}

	// A rebuilt state has no sync point at that index.
	spoilFiles(t, filepath.Join(l.statePath(), "*.sst"), "zero")
	repairs = scrubDerived(t, l).Repaired
	spoil(taken.Index, "state", "flip")
	all, err := Snapshots(l.dir)
	if _, errAside := os.Stat(taken.Path + damagedSuffix); errors.Join(err, errAside) != nil ||
		len(all) != 1 || all[0].Index <= taken.Index {
		t.Errorf("%+v, %v, %v", all, err, errAside)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if verdict, err := files.Directory(t.Context(), path, files.Options{}); err != nil ||
		!verdict.Verified() {
		t.Errorf("%+v, %v", verdict, err)
	}
}
