package wal

import (
	"os"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// A process that was killed has left an up-to-date TIP, which the boot id shows.
func TestKilledWriterKnowsItsTail(t *testing.T) {
	o := Options{FS: vfs.OS{}, Dir: t.TempDir(), Cluster: testCluster, Tolerant: true}
	l := mustCreate(t, o)
	must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(1), noop(2)}}))
	defer l.Close()
	killed := t.TempDir()
	must(t, os.CopyFS(killed, os.DirFS(o.Dir)))
	must(t, os.Remove(segmentPath(killed, 1)))
	o.Dir = killed
	again := mustOpen(t, o)
	defer again.Close()
	if again.TailLost() || again.Tip() != l.Tip() {
		t.Errorf("tip %v, want %v; tail lost: %v", again.Tip(), l.Tip(), again.TailLost())
	}
}
