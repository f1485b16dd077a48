package vfs

import (
	"bytes"
	"errors"
	"testing"
)

// TestFailedSyncDropsPages: what a failed sync did not write stays readable, and reaches the disk
// only with another write to its page.
func TestFailedSyncDropsPages(t *testing.T) {
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	holds := func(fsys FS, want []byte) {
		t.Helper()
		got, err := ReadFile(fsys, "f", 1<<20)
		if err != nil || !bytes.Equal(got, want) {
			t.Fatalf("got %d bytes, %d of them zero (%v); want %d and %d", len(got),
				bytes.Count(got, []byte{0}), err, len(want), bytes.Count(want, []byte{0}))
		}
	}
	mem := NewMem()
	fault := NewFault(mem)
	check(nil, WriteFile(fault, "f", nil))
	f, err := fault.OpenLocked("f")
	check(nil, err)
	data := bytes.Repeat([]byte{7}, 3*pageBytes)
	check(f.WriteAt(data, 0))
	fault.FailAt(fault.Count() + 1)
	if err := f.Sync(); !errors.Is(err, ErrInjected) {
		t.Fatalf("got %v", err)
	}

	restarted := mem.Clone()
	f, err = restarted.OpenReadWrite("f")
	check(nil, err)
	check(nil, f.Sync())
	holds(restarted, data)
	want := make([]byte, len(data))
	holds(restarted.CrashClone(0), want)

	check(f.WriteAt([]byte{7}, pageBytes+1))
	check(nil, f.Sync())
	copy(want[pageBytes:2*pageBytes], data)
	holds(restarted.CrashClone(0), want)
}

func TestMkdirAllSyncAfterFailure(t *testing.T) {
	for n, failed := 1, true; failed; n++ {
		mem := NewMem()
		fault := NewFault(mem)
		fault.FailAt(n)
		failed = MkdirAllSync(fault, "/a/b/c") != nil
		if err := MkdirAllSync(mem, "/a/b/c"); err != nil {
			t.Fatal(err)
		}
		if _, err := mem.CrashClone(0).Stat("/a/b/c"); err != nil {
			t.Errorf("operation %d failed: %v", n, err)
		}
	}
}
