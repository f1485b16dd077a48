package wal

import (
	"bytes"
	"fmt"
	"path/filepath"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// failSync makes the nth sync from now fail, and reports whether it has.
func failSync(fault *vfs.Fault, n int) (failed func() bool) {
	fault.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync {
			if n--; n == 0 {
				return vfs.ErrInjected
			}
		}
		return nil
	})
	return func() bool { return n <= 0 }
}

// TestRestartAfterFailedSync fails each sync of a run in turn, and then the first sync of the
// recovery. The batches span several pages, so later appends do not dirty them again. Whatever the
// next process builds upon must survive a power failure.
func TestRestartAfterFailedSync(t *testing.T) {
	pages := bytes.Repeat([]byte{7}, 13<<10)
	for n := 1; ; n++ {
		mem := vfs.NewMem()
		fault := vfs.NewFault(mem)
		o := testOptions(fault)
		o.SegmentBytes = 48 << 10
		l, j := mustCreate(t, o), newJournal()
		failed := failSync(fault, n)
		for i := 0; i < 8 && !failed(); i++ {
			e := noop(l.LastIndex() + 1)
			b := &Batch{Entries: []juno.Entry{e}, Records: []juno.Record{
				{Kind: juno.RecordHistoryMin, Index: e.Index, Bytes: pages},
			}}
			if j.begin(b); l.AppendSync(b) == nil {
				j.promised = len(j.states) - 1
			}
		}
		if err := l.Close(); !failed() {
			must(t, err)
			return
		}
		recovers(t, mem.Clone(), j, fmt.Sprintf("sync %d failed", n))

		failSync(fault, 1)
		_, err := Open(o)
		wantErr(t, err, vfs.ErrInjected)
		recovers(t, mem.Clone(), j, fmt.Sprintf("sync %d failed, and that of the recovery", n))
	}
}

// TestRestartAfterFailedMarkerSync: the evidence in DURABLE reaches the disk, too.
func TestRestartAfterFailedMarkerSync(t *testing.T) {
	mem := vfs.NewMem()
	fault := vfs.NewFault(mem)
	o := testOptions(fault)
	l := mustCreate(t, o)
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(l.LastIndex() + 1)}}))
	failSync(fault, 1)
	wantErr(t, l.Close(), vfs.ErrInjected)

	l = mustOpen(t, o)
	m, err := readMarker(mem.CrashClone(0), filepath.Join(o.Dir, markerName))
	must(t, err)
	if m.offset != l.durableEnd {
		t.Errorf("%s says byte %d, want %d", markerName, m.offset, l.durableEnd)
	}
	must(t, l.Close())
}

// TestReadersAfterFailedSync: a reader and a copy show what a power failure leaves, no more and no
// less, whether the last batch was synced, not synced yet, or failed to be.
func TestReadersAfterFailedSync(t *testing.T) {
	for _, sync := range []string{"done", "pending", "failed"} {
		mem := vfs.NewMem()
		fault := vfs.NewFault(mem)
		o := testOptions(fault)
		o.SegmentBytes = 48 << 10
		l := mustCreate(t, o)
		must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(1)}}))
		must(t, l.Append(&Batch{Entries: []juno.Entry{noop(2)}}))
		want := juno.Index(2)
		switch sync {
		case "done": // the power failure takes DURABLE back
			must(t, l.Sync())
			mem = mem.CrashClone(0)
		case "failed":
			failSync(fault, 1)
			wantErr(t, l.Sync(), vfs.ErrInjected)
			want = 1
		}
		o.FS = mem
		_, tip, err := Copy(mem, o.Dir, "/copy", o.Cluster)
		must(t, err)
		r, err := OpenReadOnly(o)
		must(t, err)
		o.FS = mem.CrashClone(0)
		after := mustOpen(t, o)
		if tip.Index != want || r.LastIndex() != want || after.LastIndex() != want {
			t.Errorf("sync %s: the copy ends at %d, the reader at %d, the disk at %d, want %d",
				sync, tip.Index, r.LastIndex(), after.LastIndex(), want)
		}
		must(t, r.Close())
		must(t, after.Close())
	}
}
