package node

import (
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/sys/vfs"
)

// The error names the alternative, and the directory stays usable.
func TestOpenInMemory(t *testing.T) {
	path := t.TempDir()
	if _, err := datadir.Create(path, datadir.Options{}); err != nil {
		t.Fatal(err)
	}
	_, err := Open(path, Options{FS: vfs.NewMem()})
	if err == nil || !strings.Contains(err.Error(), "juno/embedded/scratch") {
		t.Fatalf("in memory: %v", err)
	}
	l, err := Open(path, Options{})
	if err == nil {
		err = l.Close()
	}
	if err != nil {
		t.Errorf("on disk afterwards: %v", err)
	}
}
