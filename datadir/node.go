package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/internal/text/textfile"
	"juno/vfs"
)

// The file "node" says which member of the cluster a directory belongs to: two lines,
//
//	juno node 1
//	id 3
//
// Directories of a ledger of one voter that were made by older programs have none. Where it is
// missing otherwise it was lost, or left out of a copy, and nobody guesses: a node that takes
// itself for another one breaks what that one has promised.
const (
	nodeFileHeader   = "juno node 1\n"
	nodeFileBytesMax = 256
)

func writeNodeFile(fsys vfs.FS, path string, id juno.NodeID) error {
	text := fmt.Sprintf("%sid %d\n", nodeFileHeader, id)
	return vfs.WriteFile(fsys, filepath.Join(path, nodeFileName), []byte(text))
}

// NodeID returns which member of its cluster the directory belongs to.
func (d *Directory) NodeID() (juno.NodeID, error) {
	file := filepath.Join(d.Path, nodeFileName)
	b, err := vfs.ReadFile(d.fsys, file, nodeFileBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return d.onlyNode(file)
	}
	if err != nil {
		return 0, fmt.Errorf("read node id: %w", err)
	}
	var id juno.NodeID
	text, err := textfile.Compact(b)
	if rest, ok := strings.CutPrefix(text, nodeFileHeader); ok {
		_, err = fmt.Sscanf(rest, "id %d\n", &id)
	}
	if err != nil || fmt.Sprintf("%sid %d\n", nodeFileHeader, id) != text || id == 0 {
		return d.nodeByKey(file)
	}
	return id, nil
}

// nodeByKey returns the node of a directory whose file is damaged. A proven membership that names
// the node's key leaves no doubt, and unlike a missing file, damage does not suggest a copy. The
// file is left as it is, because readers call this too.
func (d *Directory) nodeByKey(file string) (juno.NodeID, error) {
	var id juno.NodeID
	if key, err := d.NodePublic(); err == nil {
		id = d.memberWith(key)
	}
	if id == 0 {
		return 0, fmt.Errorf("%s: not a node file, and no member's key is here: write the lines "+
			"%q and %q into it, where N is the number of this node", file,
			strings.TrimSpace(nodeFileHeader), "id N")
	}
	slog.Warn("damaged node file; the node is identified by its key", "file", file,
		"want", fmt.Sprintf("%sid %d\n", nodeFileHeader, id))
	return id, nil
}

// LogBegun reports whether the log was begun when the directory was made, so that one that is not
// there was lost. Programs that did not do so wrote no file "node" either.
func (d *Directory) LogBegun() bool {
	_, err := d.fsys.Stat(filepath.Join(d.Path, nodeFileName))
	return !errors.Is(err, fs.ErrNotExist)
}

// ErrNoNodeFile is returned for a directory that does not say which node it is of.
var ErrNoNodeFile = errors.New("the file that says which node this is is missing")

// onlyNode returns the node of a directory without a file, if there can be only one. Without a key
// that is whole the directory is nobody's, and can only be read: as the first voter's.
func (d *Directory) onlyNode(file string) (juno.NodeID, error) {
	config := d.Genesis.FirstConfig()
	only := &config.Voters[0]
	key, err := d.NodePublic()
	if errors.Is(err, ErrNoKey) || errors.Is(err, ErrDamagedKey) {
		return only.ID, nil
	}
	if err != nil {
		return 0, err
	}
	alone := len(config.Voters) == 1 && len(config.Observers) == 0
	if alone && (config.AdminThreshold == 0 || key == only.Public) {
		return only.ID, nil
	}
	text := `put it back: it has two lines, "juno node 1" and "id N"`
	if id := d.memberWith(key); id != 0 {
		text += fmt.Sprintf("; the key here is that of %s", id)
	}
	return 0, fmt.Errorf("%s: %w; a voter must never be started from a copy, see juno node "+
		"recover; otherwise %s", file, ErrNoNodeFile, text)
}

// memberWith returns the member that has a key in a membership that is proven here; 0 if none has.
func (d *Directory) memberWith(key juno.PublicKey) juno.NodeID {
	m, err := d.Memberships(juno.ClusterID{})
	if err != nil {
		return 0
	}
	config := m.Newest().Config()
	for _, member := range slices.Concat(config.Voters, config.Observers) {
		if member.Public == key {
			return member.ID
		}
	}
	return 0
}

// Renumber makes the directory that of another member, where it was prepared for one that it never
// became, because another change took the number. A directory that has been in use is refused.
func (d *Directory) Renumber(id juno.NodeID) error {
	there, err := d.NodeID()
	if err != nil {
		return err
	}
	if there == id {
		return d.fsys.SyncDir(d.Path) // an earlier call may have failed at this step
	}
	if _, err := d.fsys.Stat(d.StatePath()); !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(err, fmt.Errorf("%s has been in use as %s, want a new one for %s",
			d.Path, there, id))
	}
	lock, err := d.Lock()
	if err != nil {
		return err
	}
	return errors.Join(writeNodeFile(d.fsys, d.Path, id), lock.Close())
}

// NodeKeyPath returns the file of the node's key.
func (d *Directory) NodeKeyPath() string { return keyPath(d.Path, nodeKeyName, keySuffix) }

// NodeKey returns the key of the node; [ErrNoKey] if it is not here, as in a client's directory.
func (d *Directory) NodeKey() (juno.PrivateKey, error) {
	return readKey(d.fsys, d.Path, nodeKeyName, keySuffix)
}

// NextNodeKey returns the key that was drawn for the node and is not in its place yet; [ErrNoKey]
// if there is none.
func (d *Directory) NextNodeKey() (juno.PrivateKey, error) {
	return readKey(d.fsys, d.Path, nodeKeyName, nextSuffix+keySuffix)
}

// NodePublic returns the public half of the node's key.
func (d *Directory) NodePublic() (juno.PublicKey, error) {
	return d.readPublic(nodeKeyName, keySuffix)
}

// NextNodePublic returns the public half of [Directory.NextNodeKey].
func (d *Directory) NextNodePublic() (juno.PublicKey, error) {
	return d.readPublic(nodeKeyName, nextSuffix+keySuffix)
}

// DrawNodeKey draws another key for the node, keeps it beside the one in force, and returns its
// public half, for juno.Replace. The node may run there: it takes the key into use when a
// membership comes into force that names it. One that was drawn before and is not in its place yet
// is returned again. Two calls at the same time never draw two keys: one of them gives ErrLocked.
// If the key in force is encrypted, so is the new one, with the same passphrase.
func (d *Directory) DrawNodeKey() (public juno.PublicKey, err error) {
	lock, err := d.fsys.Lock(filepath.Join(d.Path, keysName))
	if err != nil {
		return juno.PublicKey{}, err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	present, err := loadKey(d.fsys, d.Path, nodeKeyName, keySuffix)
	if err != nil {
		return juno.PublicKey{}, err
	}
	key, _, err := d.nextKey(nodeKeyName, present.Successor)
	if err != nil {
		return juno.PublicKey{}, err
	}
	return key.Public(), nil
}

// AdoptNodeKey replaces the key of the node by its next one, which is in force.
func (d *Directory) AdoptNodeKey() error { return d.adopt(nodeKeyName) }

// Possess shows in a change of the membership that the directory has the secret of the node's key.
func (d *Directory) Possess(change *juno.ConfigChange) error {
	return d.possess(change, d.NodeKey)
}

func (d *Directory) possess(
	change *juno.ConfigChange, read func() (juno.PrivateKey, error),
) error {
	key, err := read()
	if err == nil {
		change.Possess(key, d.Genesis.ID())
	}
	return err
}

// PossessNext shows in a change of the membership that the directory has the secret of the key
// that DrawNodeKey drew.
func (d *Directory) PossessNext(change *juno.ConfigChange) error {
	return d.possess(change, d.NextNodeKey)
}
