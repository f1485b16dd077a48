//go:build unix

package owner

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

func TestLinkedFilesKeepTheirOwner(t *testing.T) {
	testenv.Long(t)
	dir, other := t.TempDir(), t.TempDir()
	testenv.Privileged(t, "change the owner of a file", os.Chown(dir, 4711, 4711))
	own, soft, hard := filepath.Join(dir, "genesis"), filepath.Join(other, "a"),
		filepath.Join(other, "b")
	err := errors.Join(os.WriteFile(own, nil, 0o600), os.WriteFile(soft, nil, 0o600),
		os.WriteFile(hard, nil, 0o600), os.Symlink(soft, filepath.Join(dir, "a")),
		os.Link(hard, filepath.Join(dir, "b")), InheritAll(dir))
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]uint32{own: 4711, soft: 0, hard: 0} {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		if got := stat(info).Uid; got != want {
			t.Errorf("%s belongs to %d, want %d", path, got, want)
		}
	}
}

func TestFilesOfAnArchiveGetItsOwner(t *testing.T) {
	testenv.Long(t)
	vault := t.TempDir()
	testenv.Privileged(t, "change the owner of a file", os.Chown(vault, 4711, 4711))
	folder := filepath.Join(vault, strings.Repeat("c0ffee00", 8))
	file := filepath.Join(folder, "1-2.juno")
	err := errors.Join(os.Mkdir(folder, 0o700), Inherit(folder), os.WriteFile(file, nil, 0o600),
		Inherit(file))
	if info, _ := os.Stat(file); err != nil || stat(info).Uid != 4711 {
		t.Errorf("%s stays root's: %v", file, err)
	}
}
