package witness

import (
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/sys/vfs"
)

func TestFilesSavedOnWindows(t *testing.T) {
	w := newTown(t, 1)
	disk, log := w.disks[0], w.logKey("node")
	for _, name := range []string{keyName, logsName} {
		file := filepath.Join("w", name)
		b, err := vfs.ReadFile(disk, file, fileMax)
		if err == nil {
			saved := "\ufeff" + strings.ReplaceAll(string(b), "\n", "\r\n\r\n")
			err = vfs.WriteFile(disk, file, []byte(saved))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if key, err := ReadKey(disk, "w"); err != nil || key.String() != w.places[0].Key.String() {
		t.Errorf("key %v, %v", key, err)
	}
	keys, err := w.opened[0].keysOf(log.Name())
	if err != nil || len(keys) != 1 || keys[0].String() != log.String() {
		t.Errorf("logs %v, %v", keys, err)
	}
}
