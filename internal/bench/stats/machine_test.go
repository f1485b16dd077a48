package stats

import (
	"os"
	"path/filepath"
	"testing"
)

func TestFileSystem(t *testing.T) {
	mounts := filepath.Join(t.TempDir(), "mounts")
	text := "disk / ext4 rw 0 0\nproc /proc proc rw 0 0\nmem /mnt tmpfs rw 0 0\n" +
		"x /mnt/deep xfs rw\n"
	if err := os.WriteFile(mounts, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]string{
		"/": "ext4", "/mnt": "tmpfs", "/mnt/a": "tmpfs", "/mnt/deep/b": "xfs", "/mntx": "ext4",
	} {
		if got := fileSystem(mounts, dir); got != want {
			t.Errorf("%s: got %s, want %s", dir, got, want)
		}
	}
}
