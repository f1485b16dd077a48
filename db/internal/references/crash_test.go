package references

import (
	"errors"
	"fmt"
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// recover opens a disk at a mark, and adds the other changes again.
func (m *model) recover(disk vfs.FS, mark juno.Pos) {
	m.t.Helper()
	s := m.open(m.options(disk), mark)
	m.compare(s)
	m.fill(s)
	m.compare(s)
	if names, err := disk.List(dir); err != nil || len(names) != len(s.runs) {
		m.t.Fatalf("files %v for %d runs: %v", names, len(s.runs), err)
	}
}

// run adds changes and makes sync points until the first error. It waits for each merge, so that
// the operations have one order.
func (m *model) run(o *Options, saved func(juno.Pos)) error {
	s := m.open(o, juno.Pos{})
	defer s.Close()
	for m.added < len(m.log) {
		err := m.add(s, 8)
		s.AwaitIdle()
		mark, errSave := save(s)
		s.AwaitIdle()
		if err := errors.Join(err, errSave); err != nil {
			return err
		}
		saved(mark)
	}
	return nil
}

func TestCrashBeforeEveryOperation(t *testing.T) {
	testenv.Slow(t)
	type crash struct {
		disk *vfs.Mem
		mark juno.Pos
	}
	var crashes []crash
	var mark juno.Pos
	disk := newDisk(t)
	fault := vfs.NewFault(disk)
	removed := false
	fault.Before(func(op vfs.Op) error {
		removed = removed || op.Kind == vfs.OpRemove && op.Name[len(op.Name)-len(Suffix):] == Suffix
		crashes = append(crashes, crash{disk.Clone(), mark}, crash{disk.CrashClone(0), mark},
			crash{disk.CrashClone(uint64(op.N)), mark})
		return nil
	})
	m := newModel(t, 5, 50)
	must(t, m.run(m.options(fault), func(saved juno.Pos) { mark = saved }))
	if !removed {
		t.Fatal("nothing was merged")
	}
	for _, c := range crashes {
		// A killed process is followed by one that starts, and then by a power failure.
		m.open(m.options(c.disk), c.mark).Close()
		m.recover(c.disk.CrashClone(1), c.mark)
	}
}

func TestEveryOperationFails(t *testing.T) {
	for n, injected := 1, true; injected; n++ {
		m, disk := newModel(t, 5, 50), newDisk(t)
		fault := vfs.NewFault(disk)
		fault.FailAt(n)
		o := m.options(fault)
		var mu sync.Mutex
		var failed error
		o.Failed = func(err error) {
			mu.Lock()
			defer mu.Unlock()
			failed = errors.Join(failed, err)
		}
		var mark juno.Pos
		err := m.run(o, func(saved juno.Pos) { mark = saved })
		if err := errors.Join(err, failed); errors.Is(err, ErrCorrupt) {
			t.Fatalf("operation %d: a failed write was taken for damage: %v", n, err)
		}
		injected = fault.Count() >= n
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			m.t = t
			m.recover(disk.CrashClone(uint64(n%3)), mark)
			m.recover(disk, mark)
		})
	}
}
