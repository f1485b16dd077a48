package node

import (
	"encoding/binary"
	"errors"
	"os"
	"testing"

	"juno"
	"juno/cluster"
	"juno/internal/recovery/intake"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
	"juno/snapshot"
)

// fillingDisk is a disk that has less room whenever it is asked.
type fillingDisk struct {
	vfs.FS
	free, step int64
}

func (d *fillingDisk) FreeBytes(string) (int64, error) {
	d.free -= d.step
	return d.free, nil
}

// A node that sends a state without end fills no disk: the fetch ends while there is room, and
// nothing of it is left.
func TestAnEndlessStateFillsNoDisk(t *testing.T) {
	testenv.Slow(t)
	l := open(t, newLedger(t, true))
	r, err := l.receive(snapshot.Manifest{Cluster: l.cluster, Pos: juno.Pos{Index: 7}, Node: l.id})
	if err != nil {
		t.Fatal(err)
	}
	disk := &fillingDisk{vfs.OS{}, 200 << 20, intake.SpaceCheckBytes}
	if r.space, err = intake.NewSpaceLimit(disk, l.dir.Path); err != nil {
		t.Fatal(err)
	}
	value := make([]byte, 1<<20)
	for i := uint32(0); err == nil; i++ {
		if i > 200 {
			t.Fatalf("%d MiB came, and %d are free", i, disk.free>>20)
		}
		key := binary.BigEndian.AppendUint32([]byte("a"), i)
		err = r.Put(cluster.Element{Key: key, Value: value})
	}
	if !errors.Is(err, ErrNoRoom) || disk.free < 20<<20 {
		t.Errorf("%v with %d MiB free, want %v", err, disk.free>>20, ErrNoRoom)
	}
	r.Abort()
	if all, err := os.ReadDir(l.dir.SnapshotsPath()); err != nil || len(all) > 0 {
		t.Errorf("%d files are left, %v", len(all), err)
	}
}
