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
	"juno/internal/sys/vfs"
	"juno/internal/text/textfile"
)

// The file "node" has the id of the member to which a directory belongs, in two lines:
//
//	juno node 1
//	id 3
//
// Older releases did not write it for a ledger of one voter. If it is missing in any other node's
// directory, it was lost or left out of a copy. If the directory has an intact node key, the id is
// then not guessed, because a node that takes itself for another one could contradict that node's
// votes.
const (
	nodeFileHeader   = "juno node 1\n"
	nodeFileBytesMax = 256
)

func writeNodeFile(fsys vfs.FS, path string, id juno.NodeID) error {
	text := fmt.Sprintf("%sid %d\n", nodeFileHeader, id)
	return vfs.WriteFile(fsys, filepath.Join(path, nodeFileName), []byte(text))
}

// NodeID returns which member of its cluster the directory belongs to. It fails if the file "node"
// is missing, the directory has an intact node key, and the id is not certain without that file.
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
	// Formatting the id again refuses any other spelling, and any text after it.
	if err != nil || fmt.Sprintf("%sid %d\n", nodeFileHeader, id) != text || id == 0 {
		return d.nodeByKey(file)
	}
	return id, nil
}

// nodeByKey returns the id of a directory whose file "node" is damaged. A proven membership that
// names the node's key identifies it for certain, and unlike a missing file, damage does not
// suggest a copy. The file is left as it is, because readers call this too.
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

// LogBegun reports whether the log was created with the directory, so that a missing log must have
// been lost. It tests for the file "node": the releases that created the log only at the first
// start did not write that file.
func (d *Directory) LogBegun() bool {
	_, err := d.fsys.Stat(filepath.Join(d.Path, nodeFileName))
	return !errors.Is(err, fs.ErrNotExist)
}

// errNoNodeFile is returned for a directory that lacks the file "node", and needs it.
var errNoNodeFile = errors.New("the file that says which node this is is missing")

// onlyNode returns the id of a directory without the file "node", if only one node is possible. A
// directory without an intact node key can only be read, and gets the id of the first voter.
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
	// Without administrators the membership can never change, so a single voter stays the only
	// node. With administrators, other nodes may have joined since, and only the key shows that
	// this is the voter of the genesis.
	alone := len(config.Voters) == 1 && len(config.Observers) == 0
	if alone && (config.AdminThreshold == 0 || key == only.Public) {
		return only.ID, nil
	}
	text := `put it back: it has two lines, "juno node 1" and "id N"`
	if id := d.memberWith(key); id != 0 {
		text += fmt.Sprintf("; the key here is that of %s", id)
	}
	return 0, fmt.Errorf("%s: %w; a voter must never be started from a copy, see juno node "+
		"recover; otherwise %s", file, errNoNodeFile, text)
}

// memberWith returns the member that has a key in the newest membership that the directory proves,
// or 0 if there is none.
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

// Renumber changes the node's id. It is for a directory that was prepared for an id that another
// membership change has taken since. It refuses a directory that has a state, because that one has
// been in use.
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

// NextNodeKey returns the next key of the node, which has been generated and not adopted yet. It
// returns [ErrNoKey] if there is none.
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

// DrawNodeKey generates the next key of the node, stores it beside the current one, and returns its
// public key, for juno.ReplaceMember. If there already is a next key, it returns that one. If the
// current key is encrypted, so is the new one, with the same passphrase.
//
// The node may be running. It uses the key as soon as a membership that names it is in force. Two
// concurrent calls never generate two keys; one of them may return ErrLocked.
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

// AdoptNodeKey replaces the key of the node by its next key, which must be in force.
func (d *Directory) AdoptNodeKey() error { return d.adopt(nodeKeyName) }

// Possess adds to a membership change the proof that this directory has the node's private key.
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

// PossessNext is like Possess for the next key, which DrawNodeKey has generated.
func (d *Directory) PossessNext(change *juno.ConfigChange) error {
	return d.possess(change, d.NextNodeKey)
}
