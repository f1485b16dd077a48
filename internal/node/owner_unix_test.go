//go:build unix

package node

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"juno/datadir"
	"juno/internal/test/testenv"
)

const serviceUser, serviceGroup = 4711, 4712

func wantOwner(t *testing.T, dir string, user, group uint32) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		if st := info.Sys().(*syscall.Stat_t); st.Uid != user || st.Gid != group {
			t.Errorf("%s belongs to %d:%d, want %d:%d", path, st.Uid, st.Gid, user, group)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestRootKeepsTheOwner has root write every kind of file into the directory of a service user.
func TestRootKeepsTheOwner(t *testing.T) {
	testenv.Long(t)
	path, home := t.TempDir(), t.TempDir()
	for _, dir := range []string{path, home} {
		testenv.Privileged(t, "change the owner of a file",
			os.Chown(dir, serviceUser, serviceGroup))
	}
	if _, err := datadir.Create(path, datadir.Options{Open: true}); err != nil {
		t.Fatal(err)
	}
	wantOwner(t, path, serviceUser, serviceGroup)

	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	c, err := l.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	_, errRotate := c.Rotate(context.Background())
	_, errSnapshot := l.Snapshot(context.Background(), nil)
	_, errDraw := l.dir.DrawNodeKey()
	if err := errors.Join(errRotate, errSnapshot, errDraw); err != nil {
		t.Fatal(err)
	}
	wantOwner(t, path, serviceUser, serviceGroup)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	wantOwner(t, path, serviceUser, serviceGroup)

	// A new directory is its creator's: the keys do not go to whoever owns its parent.
	backup := filepath.Join(home, "backup")
	if _, _, err := datadir.Backup(path, backup, datadir.BackupOptions{}); err != nil {
		t.Fatal(err)
	}
	wantOwner(t, backup, 0, uint32(os.Getegid()))
}
