package datadir

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

// The name of a key file is a name and a suffix. Administrators' keys have their own suffix,
// because no command is ever signed with one. In the name of a next key, nextSuffix comes before
// the suffix, as in alice-next.key.
const (
	nodeKeyName = "node"
	keySuffix   = ".key"
	nextSuffix  = keyfile.NextSuffix
	adminSuffix = ".admin"
)

// ErrNoKey is returned for a client, administrator or node whose key is not in the directory.
var ErrNoKey = errors.New("no key of that name here")

// ErrDamagedKey is returned for a key file that holds no key.
var ErrDamagedKey = keyfile.ErrDamaged

// ErrPassphrase is returned for an encrypted key whose passphrase is missing or wrong.
var ErrPassphrase = keyfile.ErrPassphrase

// SetPassphrasePrompt sets the function that this process calls for the passphrase of a key file if
// the environment has none (docs/operate/KEYS.md). isNew is true if the passphrase is needed to
// encrypt a new file. Without such a function, nobody is asked. The function must not read keys.
func SetPassphrasePrompt(ask func(path string, isNew bool) (string, error)) {
	keyfile.SetPrompt(ask)
}

// drawSeed returns a random secret from crypto/rand.
func drawSeed() (seed [juno.SeedBytes]byte, err error) {
	_, err = rand.Read(seed[:])
	return seed, err
}

// newKey generates a key and writes its file. It replaces an existing file, which can only be from
// an unfinished directory.
func newKey(
	fsys vfs.FS, path, name, suffix string, entropy func() ([juno.SeedBytes]byte, error),
) (juno.PrivateKey, error) {
	seed, err := entropy()
	if err != nil {
		return juno.PrivateKey{}, fmt.Errorf("draw a key for %s: %w", name, err)
	}
	k := juno.NewPrivateKey(seed)
	return k, keyfile.Write(fsys, keyPath(path, name, suffix), k)
}

func keyPath(path, name, suffix string) string {
	return filepath.Join(path, keysName, name+suffix)
}

// loadKey reads the key file of a name.
func loadKey(fsys vfs.FS, path, name, suffix string) (*keyfile.File, error) {
	file := keyPath(path, name, suffix)
	f, err := keyfile.Load(fsys, file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("key of %s: %w (%s)", name, ErrNoKey, file)
	}
	// Only the keys of clients and administrators may be in an SSH agent.
	if err == nil && name == nodeKeyName && suffix != adminSuffix && f.Form == keyfile.Agent {
		return nil, fmt.Errorf("%s: %w", file, keyfile.ErrNodeAgent)
	}
	return f, err
}

// readKey returns the private key of a name.
func readKey(fsys vfs.FS, path, name, suffix string) (juno.PrivateKey, error) {
	f, err := loadKey(fsys, path, name, suffix)
	if err != nil {
		return juno.PrivateKey{}, err
	}
	return f.Key()
}

// readPublic returns the public key of a name. It needs no passphrase and no agent.
func (d *Directory) readPublic(name, suffix string) (juno.PublicKey, error) {
	f, err := loadKey(d.fsys, d.Path, name, suffix)
	if err != nil {
		return juno.PublicKey{}, err
	}
	return f.Public, nil
}

// nextKey returns the next key of a name. If there is none, it calls create with the path for it,
// saves the resulting file there, and sets fresh.
func (d *Directory) nextKey(name string, create func(path string) (*keyfile.File, error)) (
	key juno.PrivateKey, fresh bool, err error,
) {
	key, err = readKey(d.fsys, d.Path, name, nextSuffix+keySuffix)
	if err == nil {
		// An earlier call may have written the file, and failed before it was durable.
		err = d.syncKeys()
	}
	if !errors.Is(err, ErrNoKey) {
		return key, false, err
	}
	path := keyPath(d.Path, name, nextSuffix+keySuffix)
	f, err := create(path)
	if err == nil {
		key, err = f.Key()
	}
	if err != nil {
		return key, false, err
	}
	return key, true, f.Save(d.fsys, path)
}

// SharedKeys returns the paths of the files in keys/ on which users other than their owner have any
// permission. Whoever can read a key can act as its client, or as the node.
func (d *Directory) SharedKeys() (paths []string, err error) {
	files, err := d.fsys.List(filepath.Join(d.Path, keysName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("list keys: %w", err)
	}
	for _, f := range files {
		path := filepath.Join(d.Path, keysName, f)
		if info, err := d.fsys.Stat(path); err == nil && info.Shared && !info.IsDir {
			paths = append(paths, path)
		}
	}
	return paths, nil
}
