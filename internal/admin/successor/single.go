package successor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/admin/revocations"
	"juno/internal/directory/copymark"
	"juno/internal/directory/recovery"
	"juno/internal/keys/keyfile"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// Continue recovers a ledger of one voter in one step: it approves a successor after the head
// of a source, and makes the directory of its node in path. keys is a directory of the
// predecessor, whose keys and settings are copied. The node gets a new key. The predecessor's
// directories are not changed; Adopt retires them.
func Continue(
	ctx context.Context, from *Source, keys *datadir.Directory, path string, o node.Options,
) (*juno.Genesis, error) {
	old, err := loadNodeKey(keys)
	if err != nil {
		return nil, err
	}
	fresh, err := old.Successor(old.Path)
	if err != nil {
		return nil, err
	}
	voter := from.Members.Voters[0]
	voter.Public = fresh.Public
	g, err := recovery.Draft(keys.Genesis, from.Head, []juno.Member{voter},
		juno.Millis(time.Now().UnixMilli()))
	if err != nil {
		return nil, err
	}
	c := &continuation{
		genesis: g, recovery: &g.Recoveries[len(g.Recoveries)-1], node: voter.ID, key: fresh.Key,
		old: keys,
	}
	if err := approveHere(c.recovery, from.Members, keys, old); err != nil {
		return nil, err
	}
	install := func(l *node.Ledger) error {
		dir := l.Directory()
		err := revocations.Inherit(dir.Path, append(from.directories(), keys.Path)...)
		if err != nil {
			return err
		}
		return installKeys(dir, keys, fresh)
	}
	_, err = c.importInto(ctx, path, from, node.ImportOptions{Open: o, Prepare: install})
	return g, err
}

// HasNodeKey reports whether a directory has the key file that Continue needs.
func HasNodeKey(dir *datadir.Directory) bool {
	return exists(dir.NodeKeyPath()) || exists(dir.NodeKeyPath()+recovery.RetiredSuffix)
}

// loadNodeKey returns the key of a directory's node, even if RetireKeys has renamed it.
func loadNodeKey(dir *datadir.Directory) (*keyfile.File, error) {
	for _, path := range []string{dir.NodeKeyPath(), dir.NodeKeyPath() + recovery.RetiredSuffix} {
		if exists(path) {
			return keyfile.Load(vfs.OS{}, path)
		}
	}
	return nil, fmt.Errorf("%s: %w; --keys DIR names a directory with the keys of the ledger",
		dir.NodeKeyPath(), datadir.ErrNoKey)
}

// approveHere signs a recovery as the administrators whose keys are in a directory, or in a ledger
// without administrators as its node.
func approveHere(
	r *juno.Recovery, members *juno.EpochConfig, dir *datadir.Directory, node *keyfile.File,
) error {
	keys, err := cosign.Approvers(dir.Path, members, node.Key)
	if err != nil {
		return err
	}
	for _, key := range keys {
		if err := key.Try(r.Approve); err != nil {
			return err
		}
	}
	return r.CheckApprovals(members)
}

// installKeys makes a new directory the directory of the successor's node. It copies the keys, the
// settings and the node's id from the old one, replaces the node key, and removes the mark of a
// copy.
func installKeys(dir, from *datadir.Directory, nodeKey *keyfile.File) error {
	fsys := vfs.OS{}
	_, err := dir.CopyKeys(from)
	err = errors.Join(err, dir.CopySettings(from), CopyAdminKeys(dir, from),
		os.RemoveAll(dir.KeyPath(juno.RoleNode, "", true)), nodeKey.Save(fsys, dir.NodeKeyPath()))
	if id := filepath.Join(from.Path, "node"); err == nil && exists(id) {
		own := filepath.Join(dir.Path, "node")
		err = errors.Join(os.RemoveAll(own), vfs.Copy(fsys, id, own))
	}
	return errors.Join(err, copymark.Clear(fsys, dir.Path))
}

// CopyAdminKeys copies the keys of administrators, which a ledger of one node keeps beside its
// other keys.
func CopyAdminKeys(to, from *datadir.Directory) error {
	folder, pattern := filepath.Split(from.KeyPath(juno.RoleAdmin, "*", false))
	names, err := fs.Glob(os.DirFS(folder), pattern+"*")
	for _, name := range names {
		f, err := keyfile.Load(vfs.OS{}, filepath.Join(folder, name))
		if err == nil {
			err = f.Save(vfs.OS{}, filepath.Join(filepath.Dir(to.NodeKeyPath()), name))
		}
		if err != nil {
			return err
		}
	}
	return err
}
