package node

import (
	"testing"

	"juno/datadir"
	"juno/internal/test/testenv"
	"juno/verify/files"
)

// Whoever verifies a ledger that is written to is not misled: segments that come, and old ones that
// go, are no damage.
func TestVerifyBesideAWriter(t *testing.T) {
	testenv.Slow(t)
	path := t.TempDir() + "/books"
	o := datadir.Options{Open: true, CheckpointEvery: 200}
	if _, err := datadir.Create(path, o); err != nil {
		t.Fatal(err)
	}
	l, err := Open(path, Options{SegmentBytes: 16 << 10, Lookup: func(name string) (string, bool) {
		return "certified", name == "JUNO_LOG_KEPT"
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	done := make(chan struct{})
	go func() {
		defer close(done)
		for range 25 {
			must(t, l, "operator", pay(200)...)
		}
	}()
	verified := 0
	for writing := true; writing; verified++ {
		v, err := files.Directory(t.Context(), path, files.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if p := v.Problem(); p != "" {
			t.Fatalf("after %d times: %s: %+v", verified, p, v)
		}
		select {
		case <-done:
			writing = false
		default:
		}
	}
	t.Logf("verified %d times", verified)
}
