package wal

import (
	"errors"
	"testing"

	"juno"
	"juno/vfs"
)

func TestStartOf(t *testing.T) {
	o := Options{FS: vfs.OS{}, Dir: t.TempDir(), Cluster: juno.ClusterID{1}}
	if _, err := StartOf(o.FS, o.Dir, o.Cluster); !errors.Is(err, ErrNoLog) {
		t.Errorf("empty directory: %v", err)
	}
	want := juno.Pos{Index: 7, Hash: juno.Hash{2}}
	log, err := Create(o, want)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	if got, err := StartOf(o.FS, o.Dir, o.Cluster); got != want || err != nil {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}
