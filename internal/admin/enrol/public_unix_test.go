//go:build unix

package enrol

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

func TestCosignersMayWriteInAStickyFolder(t *testing.T) {
	for folder, want := range map[fs.FileMode]fs.FileMode{
		0o700: 0o644, 0o777: 0o644, fs.ModeSticky | 0o777: 0o666,
		fs.ModeSticky | 0o770: 0o644, fs.ModeSticky | fs.ModeSetgid | 0o770: 0o664,
	} {
		path := filepath.Join(t.TempDir(), "change")
		must(t, os.Chmod(filepath.Dir(path), folder))
		must(t, WriteForCosigners(path, []byte("change")))
		info, err := os.Stat(path)
		must(t, err)
		if info.Mode() != want {
			t.Errorf("folder %v: the file has mode %v, want %v", folder, info.Mode(), want)
		}
	}
}

func TestLinksAreFollowedOnlyInPrivateFolders(t *testing.T) {
	for folder, want := range map[fs.FileMode]string{
		0o755: "change", 0o770: "key", fs.ModeSticky | 0o777: "key",
	} {
		target, link := filepath.Join(t.TempDir(), "key"), filepath.Join(t.TempDir(), "change")
		must(t, os.WriteFile(target, []byte("key"), 0o600))
		must(t, os.Symlink(target, link))
		must(t, os.Chmod(filepath.Dir(link), folder))
		if overwrite(link, nil, &fs.PathError{Err: fs.ErrPermission}) == nil {
			t.Error("a link that cannot be replaced was followed")
		}
		must(t, WritePublic(link, []byte("change")))
		if got, err := os.ReadFile(target); err != nil || string(got) != want {
			t.Errorf("folder %v: the target has %q (%v), want %q", folder, got, err, want)
		}
	}
}
