package wal

import (
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// A fence outlasts new segments, dropped ones and restarts, and loses no entry.
func TestFence(t *testing.T) {
	o := testOptions(vfs.NewMem())
	l := mustCreate(t, o)
	version := func() byte {
		b, err := readTestFile(o.FS, l.view.Load().last().path)
		must(t, err)
		return b[7]
	}
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(1)}}))
	if l.Fenced() || version() != 1 {
		t.Fatalf("a new log has format %d", version())
	}
	must(t, l.Fence())
	must(t, l.Close())
	l = mustOpen(t, o)
	if _, err := l.Entry(1); err != nil {
		t.Error(err)
	}
	for i := juno.Index(2); i < 100; i++ {
		must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(i)}}))
	}
	l.SetFloor(99)
	must(t, l.Drop(99))
	if l.FirstIndex() < 3 || !l.Fenced() || version() != 2 {
		t.Errorf("the log begins at %d and has format %d", l.FirstIndex(), version())
	}
	must(t, l.Close())
}
