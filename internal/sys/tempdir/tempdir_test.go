package tempdir

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"
)

func TestOnlyAbandonedDirectoriesAreRemoved(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	used, err := New()
	check(err)
	defer used.Remove()
	killed := filepath.Join(os.TempDir(), prefix+"killed")
	starting := filepath.Join(os.TempDir(), prefix+"starting")
	for _, path := range []string{used.Path + "/state", killed + "/state", starting} {
		check(os.MkdirAll(path, 0o700))
	}
	next, err := New()
	check(err)
	check(next.Remove())
	stays := map[string]bool{used.Path: true, starting: true, killed: false, next.Path: false}
	for path, want := range stays {
		if _, err := os.Stat(path); (err == nil) != want {
			t.Errorf("%s: %v, want that it exists: %v", path, err, want)
		}
	}
}

func TestRemoveSucceedsBesideOtherReaders(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	var readers sync.WaitGroup
	for range 8 {
		readers.Go(func() {
			for range 100 {
				d, err := New()
				if err == nil {
					err = errors.Join(os.Mkdir(d.Path+"/state", 0o700), d.Remove())
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	readers.Wait()
}
