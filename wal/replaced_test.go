package wal

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/internal/sys/vfs"
)

// TestSegmentLeavesItsPath: no write is acknowledged that the next Open would not find, and
// nothing is written into a directory that has taken the log's place.
func TestSegmentLeavesItsPath(t *testing.T) {
	changes := map[string]func(dir string) error{
		"segment removed":   func(dir string) error { return os.Remove(segmentPath(dir, 1)) },
		"directory removed": os.RemoveAll,
		"directory renamed": func(dir string) error { return os.Rename(dir, dir+".old") },
		"directory replaced": func(dir string) error {
			return errors.Join(os.Rename(dir, dir+".old"), os.CopyFS(dir, os.DirFS(dir+".old")))
		},
	}
	for name, change := range changes {
		for _, segmentBytes := range []int64{1 << 20, segmentHeaderBytes} { // the second one rolls
			o := testOptions(vfs.OS{})
			o.Dir, o.SegmentBytes = filepath.Join(t.TempDir(), "log"), segmentBytes
			l := mustCreate(t, o)
			add := func() error {
				return l.AppendSync(&Batch{Entries: []juno.Entry{noop(l.LastIndex() + 1)}})
			}
			must(t, add())
			durable := l.Durable()
			must(t, change(o.Dir))
			if err := add(); !errors.Is(err, ErrFailed) || l.Durable() != durable {
				t.Errorf("%s: got %v and %v durable, want a failure", name, err, l.Durable())
			}
			if _, err := os.Stat(segmentPath(o.Dir, 2)); err == nil {
				t.Errorf("%s: a segment was begun", name)
			}
			_ = l.Close()
		}
	}
}
