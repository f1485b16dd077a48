package successor

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/directory/recovery"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// Adopt makes a directory of a predecessor follow an approved successor, and can be repeated. A
// clients' directory is switched to it. A node's directory is retired: it can still be read, but
// its node never runs again.
func Adopt(dir *datadir.Directory, g *juno.Genesis, warn func(string)) (retired bool, err error) {
	m, err := verify.FromGenesis(g, juno.ClusterID{})
	if err != nil {
		return false, err
	}
	if dir.Genesis.ID() == g.ID() {
		return false, nil
	}
	if recovery.Supersedes(g, dir.Genesis) == nil {
		return false, fmt.Errorf("ledger %s does not continue ledger %s of %s", g.ID(),
			dir.Genesis.ID(), dir.Path)
	}
	lock, err := dir.Lock()
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	if exists(dir.LogPath()) || exists(dir.NodeKeyPath()) {
		return true, retire(dir, g)
	}
	return false, switchTo(dir, g, m, warn)
}

// exists reports false only if a path is known to be absent, and true after any other error.
func exists(path string) bool {
	_, err := vfs.OS{}.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// retire records the successor, and sets the node's keys aside.
func retire(dir *datadir.Directory, g *juno.Genesis) error {
	marker := filepath.Join(dir.Path, recovery.SupersededName)
	if err := vfs.WriteFile(vfs.OS{}, marker, juno.AppendGenesis(nil, g)); err != nil {
		return err
	}
	return RetireKeys(dir)
}

// RetireKeys renames the current and the next key of a directory's node with
// recovery.RetiredSuffix, so that the node cannot start.
func RetireKeys(dir *datadir.Directory) error {
	fsys, keys := vfs.OS{}, filepath.Dir(dir.NodeKeyPath())
	for _, next := range []bool{true, false} {
		if path := dir.KeyPath(juno.RoleNode, "", next); exists(path) {
			err := errors.Join(fsys.Rename(path, path+recovery.RetiredSuffix), fsys.SyncDir(keys))
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// switchTo replaces the genesis of a clients' directory. It first removes the file of epochs,
// because the successor's genesis has the ends of all epochs that remain valid. It warns if
// that file has a membership change which the successor lacks.
func switchTo(
	dir *datadir.Directory, g *juno.Genesis, m *verify.Memberships, warn func(string),
) error {
	if known, err := dir.Epochs(); err == nil && m.ExtendAll(known) != nil {
		warn(fmt.Sprintf("%s knows of a membership change at entry %d, which the recovery has "+
			"lost: check with juno admin list who the administrators are now", dir.Path,
			known[len(known)-1].Entry.Index))
	}
	fsys := vfs.OS{}
	if epochs := filepath.Join(dir.Path, "epochs"); exists(epochs) {
		if err := errors.Join(fsys.Remove(epochs), fsys.SyncDir(dir.Path)); err != nil {
			return err
		}
	}
	return vfs.WriteFile(fsys, filepath.Join(dir.Path, "genesis"), juno.AppendGenesis(nil, g))
}
