package wal

import (
	"io/fs"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

func TestCopyLeavesAnExistingDestinationAlone(t *testing.T) {
	mem := vfs.NewMem()
	o, other := testOptions(mem), testOptions(mem)
	other.Dir = "/other"
	for _, o := range []Options{o, other} {
		l := mustCreate(t, o)
		must(t, l.AppendSync(&Batch{Entries: []juno.Entry{noop(1)}}))
		must(t, l.Close())
	}
	for _, to := range []Options{other, o} {
		_, _, err := Copy(mem, o.Dir, to.Dir, o.Cluster)
		wantErr(t, err, fs.ErrExist)
		must(t, mustOpen(t, to).Close())
	}
	must(t, vfs.MkdirAllSync(mem, "/empty"))
	_, _, err := Copy(mem, o.Dir, "/empty", o.Cluster)
	must(t, err)
}
