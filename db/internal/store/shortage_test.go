package store

import (
	"bytes"
	"fmt"
	"syscall"
	"testing"
	"time"
)

// TestStoreWaitsForDescriptors takes every descriptor of the process for a moment before a write
// that needs new tables, and before a sync. Neither may fail: the disk has done nothing wrong.
func TestStoreWaitsForDescriptors(t *testing.T) {
	dir := t.TempDir()
	const memTable = 1 << 20
	s, err := Open(dir, memTable, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	var before syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &before); err != nil {
		t.Fatal(err)
	}
	// short runs f while nothing can be opened for the first moment.
	short := func(f func() error) {
		t.Helper()
		none := syscall.Rlimit{Cur: 0, Max: before.Max} // also if badger closes a file meanwhile
		if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &none); err != nil {
			t.Fatal(err)
		}
		restored := make(chan error, 1)
		time.AfterFunc(20*time.Millisecond, func() {
			restored <- syscall.Setrlimit(syscall.RLIMIT_NOFILE, &before)
		})
		err = f()
		if e := <-restored; e != nil {
			t.Fatal(e)
		}
		if err != nil {
			t.Error(err)
		}
	}
	version := uint64(0)
	for range 4 {
		short(func() error {
			var all []Record
			for i := range 16 {
				version++
				value := bytes.Repeat([]byte{byte(i)}, 64<<10)
				all = append(all, Record{fmt.Appendf(nil, "key %d", i), value, version})
			}
			return s.Write(all)
		})
		short(s.Sync)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}
