package vfs_test

import (
	"io"
	"path/filepath"
	"testing"

	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

func TestLocksEndDespiteAFork(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "file")
	f, err := vfs.OS{}.Create(name)
	must(t, err)
	must(t, f.Close())
	for kind, lock := range map[string]func() (io.Closer, error){
		"directory": func() (io.Closer, error) { return vfs.OS{}.Lock(dir) },
		"file":      func() (io.Closer, error) { return vfs.OS{}.OpenLocked(name) },
	} {
		t.Run(kind, func(t *testing.T) {
			for range 2 {
				held, err := lock()
				must(t, err)
				testenv.CopyDescriptors(t, dir)
				must(t, held.Close())
			}
		})
	}
}
