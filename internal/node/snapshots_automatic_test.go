package node

import (
	"context"
	"errors"
	"os"
	"slices"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/test/testenv"
	"juno/snapshot"
)

// shortRun submits one batch, closes the ledger at once, and returns its last entry and that of its
// newest certified snapshot.
func shortRun(t *testing.T, path string, commands int) (head, certified juno.Index) {
	t.Helper()
	l, err := Open(path, Options{Warn: func(text string) { t.Error(text) }})
	if err != nil {
		t.Fatal(err)
	}
	client, err := l.Client("operator")
	if err == nil {
		texts := slices.Repeat([]string{"transfer(a->b, 1%1)"}, commands)
		_, err = client.SubmitEach(t.Context(), texts, juno.Batch, nil)
	}
	head, err = l.Head().Index, errors.Join(err, l.Close())
	all, errList := snapshot.List(l.dir.SnapshotsPath(), nil)
	if err := errors.Join(err, errList); err != nil {
		t.Fatal(err)
	}
	for _, s := range all {
		if len(s.Manifest.Checkpoint) > 0 {
			certified = s.Index
		}
	}
	return head, certified
}

func TestShortRunsGetTheirSnapshots(t *testing.T) {
	testenv.Slow(t)
	dir, err := datadir.Create(t.TempDir(), datadir.Options{Open: true, CheckpointEvery: 100})
	if err != nil {
		t.Fatal(err)
	}
	var head, certified juno.Index
	for range 4 {
		if head, certified = shortRun(t, dir.Path, 100); certified != head {
			t.Fatalf("the checkpoint is at %d, and the snapshot at %d", head, certified)
		}
	}
	if err := os.RemoveAll(dir.SnapshotsPath()); err != nil {
		t.Fatal(err)
	}
	if _, again := shortRun(t, dir.Path, 2); again != certified {
		t.Errorf("the next start has made up for snapshot %d, want %d", again, certified)
	}
}

// withoutCheckpoints hides them from an import, as if no run had lasted until it certified one.
type withoutCheckpoints struct{ snapshot.Receiver }

func (withoutCheckpoints) Checkpoint(*juno.CheckpointCertificate) {}

func TestAStartMakesUpForACheckpoint(t *testing.T) {
	testenv.Slow(t)
	dir, err := datadir.Create(t.TempDir(), datadir.Options{Open: true, CheckpointEvery: 100})
	if err != nil {
		t.Fatal(err)
	}
	missed, _ := shortRun(t, dir.Path, 100)
	source, err := salvage.Open(t.Context(), dir.Path, dir.Genesis.ID(), func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	path := t.TempDir()
	_, err = ImportFrom(t.Context(), path, ImportOptions{Keys: dir.Path},
		func(to snapshot.Receiver) error {
			h := &salvage.History{Source: source}
			return h.ReadOwn(t.Context(), withoutCheckpoints{to})
		})
	if err != nil {
		t.Fatal(err)
	}
	_, first := shortRun(t, resumeCopy(t, path), 2)
	if _, second := shortRun(t, path, 2); first <= missed || second != first {
		t.Errorf("snapshots at %d and %d, want one after entry %d", first, second, missed)
	}
}

// The snapshot of this test ends when it is cancelled, or when a stop has queued up behind it.
func TestAStopAwaitsALargeSnapshotOnlyToDropEntries(t *testing.T) {
	for _, c := range []struct {
		kept        string
		large, want bool
	}{{"all", false, true}, {"all", true, false}, {"certified", true, true}} {
		lookup := func(name string) (string, bool) { return c.kept, name == "JUNO_LOG_KEPT" }
		l, err := Open(newLedger(t, true), Options{Lookup: lookup})
		if err != nil {
			t.Fatal(err)
		}
		if c.large {
			l.snapshots.awaitedMax = -1
		}
		begun, awaited := make(chan struct{}), false
		l.snapshots.put(func(ctx context.Context) {
			close(begun)
			select {
			case <-ctx.Done():
			case next := <-l.snapshots.work:
				awaited = true
				next(ctx)
			}
		})
		<-begun
		if err := l.Close(); err != nil || awaited != c.want {
			t.Errorf("%+v: the stop has waited: %t, %v", c, awaited, err)
		}
	}
}
