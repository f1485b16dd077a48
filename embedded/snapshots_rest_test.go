package embedded

import (
	"context"
	"testing"
	"time"
)

func TestSnapshotRestLength(t *testing.T) {
	for elements, want := range map[uint64]time.Duration{
		snapshotLargeElements - 1: 0,
		snapshotLargeElements:     18 * time.Second,
	} {
		if got := restAfter(elements, 2*time.Second); got != want {
			t.Errorf("%d elements in 2s: got a rest of %v, want %v", elements, got, want)
		}
	}
}

func TestNoAutomaticSnapshotWhileResting(t *testing.T) {
	l := open(t, newLedger(t, true))
	must(t, l, "operator", "CreateAccount a")
	point, err := l.db().Checkpoint(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	for want, rest := range []time.Duration{time.Hour, 0} {
		done := make(chan struct{})
		l.snapshots.put(func(context.Context) { l.snapshots.rested = time.Now().Add(rest) })
		l.snapshots.due(point)
		l.snapshots.put(func(context.Context) { close(done) })
		<-done
		if all, err := l.listSnapshots(); err != nil || len(all) != want {
			t.Errorf("rest of %v: got %d snapshots, %v, want %d", rest, len(all), err, want)
		}
	}
}
