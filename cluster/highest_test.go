package cluster

import (
	"errors"
	"testing"
	"testing/synctest"

	"juno"
)

func TestHighestIsCurrentWithoutTheLoop(t *testing.T) {
	synctest.Test(t, testHighestIsCurrentWithoutTheLoop)
}

func testHighestIsCurrentWithoutTheLoop(t *testing.T) {
	h := newHouse(t)
	want := func(client string, request juno.RequestID) {
		t.Helper()
		if got, err := h.n.Highest(client); got != request || err != nil {
			t.Errorf("the highest number of %q is %d (%v), want %d", client, got, err, request)
		}
	}
	want("alice", 0)
	for _, request := range []juno.RequestID{1, 2, 70} {
		h.must(h.command(request, "pay"))
		want("alice", request)
		want("bob", 0)
	}
	h.must(h.command(30, "pay"))

	// While the loop is busy, only a client without requests has to wait for it.
	release, answered := make(chan struct{}), make(chan struct{})
	h.n.request(func() { <-release })
	synctest.Wait()
	want("alice", 70)
	go func() {
		want("", 0)
		close(answered)
	}()
	synctest.Wait()
	select {
	case <-answered:
		t.Error("a busy loop seems to have answered")
	default:
	}
	close(release)
	<-answered

	if err := h.n.Stop(); err != nil {
		t.Fatal(err)
	}
	if _, err := h.n.Highest("alice"); !errors.Is(err, ErrStopped) {
		t.Errorf("a stopped node answers with the error %v", err)
	}
}
