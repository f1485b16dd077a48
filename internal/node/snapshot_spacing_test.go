package node

import (
	"context"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/snapshot"
)

func TestSnapshotRestLength(t *testing.T) {
	for elements, want := range map[uint64]time.Duration{
		snapshotLargeElements - 1: 0,
		snapshotLargeElements:     18 * time.Second,
	} {
		if got := pauseAfter(elements, 2*time.Second); got != want {
			t.Errorf("%d elements in 2s: got a rest of %v, want %v", elements, got, want)
		}
	}
}

func TestNoAutomaticSnapshotWhileResting(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(path, datadir.Options{Open: true, CheckpointEvery: 1000})
	if err != nil {
		t.Fatal(err)
	}
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	point, err := l.db().Checkpoint(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	for want, rest := range []time.Duration{time.Hour, 0} {
		done := make(chan struct{})
		l.snapshots.put(func(context.Context) { l.snapshots.pauseUntil = time.Now().Add(rest) })
		l.snapshots.due(point)
		l.snapshots.put(func(context.Context) { close(done) })
		<-done
		if all, err := l.listSnapshots(); err != nil || len(all) != want {
			t.Errorf("rest of %v: got %d snapshots, %v, want %d", rest, len(all), err, want)
		}
	}
}

func TestSnapshotsAreSpacedByState(t *testing.T) {
	const every = datadir.DefaultCheckpointEvery
	constant := func(m snapshot.Manifest) func(uint64) snapshot.Manifest {
		return func(uint64) snapshot.Manifest { return m }
	}
	for name, c := range map[string]struct {
		state func(entries uint64) snapshot.Manifest
		want  []int // numbers of checkpoints, up to 64
	}{
		"a million accounts": {constant(snapshot.Manifest{Elements: 2e6}), []int{1, 32, 64}},
		"long values":        {constant(snapshot.Manifest{FileBytes: 512e6}), []int{1, 32, 64}},
		"references": {
			func(entries uint64) snapshot.Manifest { return snapshot.Manifest{Elements: entries} },
			[]int{1, 4, 16, 64},
		},
	} {
		var all []snapshot.Listed
		var got []int
		for n := 1; n <= 64; n++ {
			index := juno.Index(n*every + 17) // at the end of a batch
			m := c.state(uint64(index))
			if spaced(index, 0, all) {
				m.Checkpoint = []byte("certified")
				got, all = append(got, n), append(all, snapshot.Listed{Index: index, Manifest: &m})
			} else if n == 17 { // of an operator
				all = append(all, snapshot.Listed{Index: index, Manifest: &m})
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: snapshots at checkpoints %v, want %v", name, got, c.want)
		}
	}
	small := &snapshot.Manifest{Elements: every / entriesPerElement}
	if got := snapshotStride(small); got != every {
		t.Errorf("a small state is written every %d entries, want %d", got, every)
	}
}

func TestDefaultIntervalSkipsCheckpoints(t *testing.T) {
	l := open(t, newLedger(t, true))
	for _, command := range []string{"CreateAccount a", "CreateAccount b"} {
		must(t, l, "operator", command)
		point, err := l.db().Checkpoint(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		done := make(chan struct{})
		l.snapshots.due(point)
		l.snapshots.put(func(context.Context) { close(done) })
		<-done
	}
	if all, err := l.listSnapshots(); err != nil || len(all) != 1 {
		t.Errorf("got %d snapshots, %v, want that of the first checkpoint", len(all), err)
	}
}
