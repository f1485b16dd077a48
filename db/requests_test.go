package db

import (
	"testing"

	"juno"
)

// The anchor of the first requests after a snapshot is before it.
func TestFindRequestsAfterASnapshot(t *testing.T) {
	const base, n = 10, 600
	w := newWriter()
	for range n {
		w.transfer("A", "B", 1)
	}
	l := restored(t, w, base)
	for request := range juno.RequestID(n + 2) {
		want := juno.Index(request)
		if request <= base || request > n {
			want = 0
		}
		if got, _, err := l.Find("alice", request); got != want || err != nil {
			t.Fatalf("request %d is at %d, %v, want %d", request, got, err, want)
		}
	}
}
