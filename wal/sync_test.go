package wal

import (
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// parking counts the syncs that hold no processor.
type parking struct {
	vfs.FS
	parked int
}

func (p *parking) OpenReadWrite(name string) (vfs.File, error) {
	f, err := p.FS.OpenReadWrite(name)
	return parkingFile{f, p}, err
}

type parkingFile struct {
	vfs.File
	on *parking
}

func (f parkingFile) SyncParked() error {
	f.on.parked++
	return f.Sync()
}

// TestBusyLogHoldsItsProcessor appends single entries, then two at once, and single ones again.
func TestBusyLogHoldsItsProcessor(t *testing.T) {
	disk := &parking{FS: vfs.NewMem()}
	l := mustCreate(t, testOptions(disk))
	appendOne := func(times int) {
		for range times {
			must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(l.LastIndex() + 1)}}))
		}
	}
	want := func(parked int) {
		t.Helper()
		if disk.parked != parked {
			t.Errorf("got %d parked syncs, want %d", disk.parked, parked)
		}
		disk.parked = 0
	}
	disk.parked = 0 // of creating it
	appendOne(3)
	want(3)
	next := l.LastIndex() + 1
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(next), noop(next + 1)}}))
	appendOne(busySyncs - 1)
	want(0)
	appendOne(3)
	want(3)
	must(t, l.Close())
}
