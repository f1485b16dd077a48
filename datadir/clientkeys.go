package datadir

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/internal/keys/keyfile"
)

// clientNameBytesMax limits the name of a client or administrator, which is part of a file name.
const clientNameBytesMax = 64

// CheckClientName returns an error for a name that cannot be used in the name of a key file, or
// whose file could be mistaken for the node's key or for a next key.
func CheckClientName(name string) error {
	ok := name != "" && len(name) <= clientNameBytesMax && name != nodeKeyName &&
		!strings.HasSuffix(name, nextSuffix)
	for _, c := range name {
		ok = ok && (c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' ||
			c == '-' || c == '_')
	}
	if !ok {
		return fmt.Errorf("client name %.80q: want 1 to %d of a-z A-Z 0-9 - _, not %q, and no %q "+
			"at the end", name, clientNameBytesMax, nodeKeyName, nextSuffix)
	}
	return nil
}

// ClientNames returns the clients whose keys are in the directory, sorted.
func (d *Directory) ClientNames() ([]string, error) {
	return d.names(keySuffix, func(name string) bool {
		return !strings.HasSuffix(name,
			nextSuffix)
	})
}

// PendingNames returns the clients that have a next key, sorted.
func (d *Directory) PendingNames() ([]string, error) {
	return d.names(nextSuffix+keySuffix, func(string) bool { return true })
}

// AdminNames returns the administrators whose keys are in the directory, sorted.
func (d *Directory) AdminNames() ([]string, error) {
	return d.names(adminSuffix, func(name string) bool {
		return !strings.HasSuffix(name, nextSuffix)
	})
}

// HasKeys reports whether the directory has the private key of a node, a client or an
// administrator, even a damaged one. A copy that was made from an export or an archive has none.
func (d *Directory) HasKeys() bool {
	// A folder that cannot be listed has no keys for this user.
	clients, _ := d.ClientNames()
	admins, _ := d.AdminNames()
	_, err := d.fsys.Stat(d.NodeKeyPath())
	return err == nil || len(clients)+len(admins) > 0
}

// names returns the names of the files in keys/ that have a suffix, without that suffix. It leaves
// out the node's key, and the names for which wanted returns false.
func (d *Directory) names(suffix string, wanted func(name string) bool) ([]string, error) {
	files, err := d.fsys.List(filepath.Join(d.Path, keysName))
	if err != nil {
		return nil, fmt.Errorf("list keys: %w", err)
	}
	var names []string
	for _, f := range files {
		name, ok := strings.CutSuffix(f, suffix)
		if ok && name != nodeKeyName && wanted(name) {
			names = append(names, name)
		}
	}
	return names, nil
}

// DefaultClient returns the first client of the genesis whose key is in the directory, or else the
// first by file name of the clients that were enrolled later. It returns [ErrNoClientKey] if the
// directory has no client's key.
func (d *Directory) DefaultClient() (string, error) {
	here, err := d.ClientNames()
	if err != nil {
		return "", err
	}
	for _, k := range d.Genesis.Clients {
		if slices.Contains(here, k.Name) {
			return k.Name, nil
		}
	}
	if len(here) > 0 {
		return here[0], nil
	}
	return "", fmt.Errorf("%s: %w", d.Path, ErrNoClientKey)
}

// Signer returns the client that signs if the user has named none: the only client whose key is in
// the directory. If there are several, it returns [ErrManyClientKeys] instead of choosing, because
// the first one may be an operator, who may do more than the others.
func (d *Directory) Signer() (string, error) {
	names, err := d.ClientNames()
	if err != nil {
		return "", err
	}
	switch len(names) {
	case 0:
		return "", fmt.Errorf("%s: %w", d.Path, ErrNoClientKey)
	case 1:
		return names[0], nil
	}
	return "", fmt.Errorf("%s: %w: %s", d.Path, ErrManyClientKeys, strings.Join(names, ", "))
}

// ClientKey returns the private key of a client, or [ErrNoKey] if it is not in the directory. It
// refuses a key that the genesis gives to another client, because a file that was copied to the
// wrong name must not sign for somebody else. Only the log shows who owns a key that was enrolled
// later; see [CheckOwner].
//
// Like all methods that return a private key, it decrypts an encrypted key ([ErrPassphrase]). For a
// key in an SSH agent, it checks that the agent has it ([juno.ErrSigner]).
func (d *Directory) ClientKey(name string) (juno.PrivateKey, error) {
	f, err := d.clientFile(name)
	if err != nil {
		return juno.PrivateKey{}, err
	}
	return f.Key()
}

// ClientPublic returns the public half of [Directory.ClientKey]. Like all methods that return a
// public key, it needs no passphrase and no agent.
func (d *Directory) ClientPublic(name string) (juno.PublicKey, error) {
	f, err := d.clientFile(name)
	if err != nil {
		return juno.PublicKey{}, err
	}
	return f.Public, nil
}

// clientFile reads the key file of a client. It fails if the genesis gives that key to another
// client.
func (d *Directory) clientFile(name string) (*keyfile.File, error) {
	if err := CheckClientName(name); err != nil {
		return nil, err
	}
	f, err := loadKey(d.fsys, d.Path, name, keySuffix)
	if err != nil {
		return nil, err
	}
	for i := range d.Genesis.Clients {
		if c := &d.Genesis.Clients[i]; c.Public == f.Public {
			return f, CheckOwner(name, c.Name)
		}
	}
	return f, nil
}

// CheckOwner returns an error unless the key in the file of the client name belongs to that client.
// owner is the client for which the key is registered.
func CheckOwner(name, owner string) error {
	if name == owner {
		return nil
	}
	return fmt.Errorf("%s%s holds the key of %s, not of %s: put the right file there, or act as %s",
		name, keySuffix, juno.Clean(owner), name, juno.Clean(owner))
}

// AdminKey returns the private key of an administrator, or [ErrNoKey] if it is not in the
// directory.
func (d *Directory) AdminKey(name string) (juno.PrivateKey, error) {
	return d.namedKey(name, adminSuffix)
}

// NextKey returns the next key of a client: one that has been generated, and is not known to be in
// the log yet. It returns [ErrNoKey] if there is none.
func (d *Directory) NextKey(name string) (juno.PrivateKey, error) {
	return d.namedKey(name, nextSuffix+keySuffix)
}

// NextPublic returns the public half of [Directory.NextKey].
func (d *Directory) NextPublic(name string) (juno.PublicKey, error) {
	if err := CheckClientName(name); err != nil {
		return juno.PublicKey{}, err
	}
	return d.readPublic(name, nextSuffix+keySuffix)
}

func (d *Directory) namedKey(name, suffix string) (juno.PrivateKey, error) {
	if err := CheckClientName(name); err != nil {
		return juno.PrivateKey{}, err
	}
	return readKey(d.fsys, d.Path, name, suffix)
}

// DrawKey returns the next key of a client. If there is none, it generates one, syncs its file, and
// sets fresh. So a key change that is retried uses the same key. It does not matter which attempt
// gets into the log, and no key is lost that may be the only valid one. The caller holds the
// directory's lock, or the lock on keys/ if another process has the ledger open.
//
// A new key is protected like the client's current one, with the same passphrase. A key in an agent
// can be replaced only through [Directory.StageKey].
//
// sponsor is the client that creates the key: the client itself, or an operator that adds it. The
// first key of a new client is encrypted, with a new passphrase, if the sponsor's key is encrypted
// or in an agent.
func (d *Directory) DrawKey(name, sponsor string) (key juno.PrivateKey, fresh bool, err error) {
	if err := cmp.Or(CheckClientName(name), CheckClientName(sponsor)); err != nil {
		return key, false, err
	}
	return d.nextKey(name, func(path string) (*keyfile.File, error) {
		present, err := loadKey(d.fsys, d.Path, name, keySuffix)
		if err == nil {
			return present.Successor(path)
		}
		if !errors.Is(err, ErrNoKey) {
			return nil, err
		}
		model, err := loadKey(d.fsys, d.Path, sponsor, keySuffix)
		if err != nil && !errors.Is(err, ErrNoKey) {
			return nil, err
		}
		return keyfile.Generate(path, err == nil && model.Form != keyfile.Plain)
	})
}

// StageKey is like DrawKey, but copies an existing key file instead of generating a key. It refuses
// to replace a protected key by an unprotected one. It also fails if the client already has a
// different next key.
func (d *Directory) StageKey(name, file string) (key juno.PrivateKey, fresh bool, err error) {
	if err := CheckClientName(name); err != nil {
		return key, false, err
	}
	f, err := keyfile.Load(d.fsys, file)
	if err != nil {
		return key, false, err
	}
	present, err := loadKey(d.fsys, d.Path, name, keySuffix)
	if err == nil {
		err = present.CheckSuccessor(f)
	} else if errors.Is(err, ErrNoKey) { // an external key has no file
		err = nil
	}
	// missing is nil if the client has a next key already.
	if next, missing := d.NextPublic(name); err == nil && missing == nil && next != f.Public {
		err = fmt.Errorf("a change of the key of %s to key %s is pending: finish it first, with "+
			"juno key rotate", name, next.ID())
	}
	if err != nil {
		return key, false, err
	}
	return d.nextKey(name, func(string) (*keyfile.File, error) { return f, nil })
}

// syncKeys syncs the folder keys/. That is the last step of writing a key, so a key file can be
// readable although this step has failed or was interrupted.
func (d *Directory) syncKeys() error { return d.fsys.SyncDir(filepath.Join(d.Path, keysName)) }

// AdoptKey replaces the key of a client by its next key, which must be in the log. The replaced key
// is kept as keys/NAME.key.KEYID.old.
func (d *Directory) AdoptKey(name string) error {
	next, err := d.NextPublic(name)
	if err == nil {
		err = keyfile.Keep(d.fsys, keyPath(d.Path, name, keySuffix), next)
	}
	if err != nil {
		return err
	}
	return d.adopt(name)
}

// adopt renames the next key of a name to its current key, and syncs the folder.
func (d *Directory) adopt(name string) error {
	folder := filepath.Join(d.Path, keysName)
	err := d.fsys.Rename(filepath.Join(folder, name+nextSuffix+keySuffix),
		filepath.Join(folder, name+keySuffix))
	if err != nil {
		return fmt.Errorf("put the new key of %s in its place: %w", name, err)
	}
	return d.fsys.SyncDir(folder)
}

// DropKey removes the next key of a client. The caller must know that this key has ended, or that
// it is not in the log and can never get there.
func (d *Directory) DropKey(name string) error {
	return d.fsys.Remove(keyPath(d.Path, name, nextSuffix+keySuffix))
}

// CopyKeys copies the keys of the clients and of the node from another directory of the same
// ledger. withNode reports whether the node's key was there and intact; the node's id is then
// copied too.
//
// It also copies the next keys, because after an interrupted change one of them may be its client's
// only valid key. It copies the clients' replaced keys and files of request numbers, but no keys of
// administrators.
func (d *Directory) CopyKeys(from *Directory) (withNode bool, err error) {
	clients, err := from.ClientNames()
	if err != nil {
		return false, err
	}
	pending, err := from.PendingNames()
	if err != nil {
		return false, err
	}
	if err := d.copyRequests(from, clients); err != nil {
		return false, err
	}
	names := append(slices.Concat(clients, pending), nodeKeyName)
	// The next keys are read first, because a concurrent change may rename one to the current key.
	for _, suffix := range []string{nextSuffix + keySuffix, keySuffix} {
		for _, name := range names {
			f, err := loadKey(from.fsys, from.Path, name, suffix)
			// A damaged node key is skipped like a missing one, so that the clients' keys can still
			// be saved.
			lostNodeKey := name == nodeKeyName && suffix == keySuffix &&
				errors.Is(err, ErrDamagedKey)
			if errors.Is(err, ErrNoKey) || lostNodeKey {
				continue
			}
			if err == nil {
				err = f.Save(d.fsys, keyPath(d.Path, name, suffix))
			}
			if err != nil {
				return false, err
			}
			withNode = withNode || name == nodeKeyName && suffix == keySuffix
		}
	}
	for _, name := range clients {
		for _, f := range keyfile.Replaced(from.fsys, keyPath(from.Path, name, keySuffix)) {
			to := keyfile.ReplacedPath(keyPath(d.Path, name, keySuffix), f.Public)
			if err := f.Save(d.fsys, to); err != nil {
				return false, err
			}
		}
	}
	if !withNode {
		return false, nil
	}
	id, err := from.NodeID()
	if only := d.onlyVoterByKey(); errors.Is(err, errNoNodeFile) && only != 0 {
		// The source lacks the file "node", as a directory of saved keys does. If the only voter
		// has rotated its key, the source cannot derive the id either, because it lacks the later
		// memberships. The directory d has them.
		id, err = only, nil
	}
	if err == nil {
		err = writeNodeFile(d.fsys, d.Path, id)
	}
	return err == nil, err
}

// onlyVoterByKey returns the only voter if the directory has its key, and otherwise 0.
func (d *Directory) onlyVoterByKey() juno.NodeID {
	key, errKey := d.NodePublic()
	m, err := d.Memberships(juno.ClusterID{})
	if err != nil || errKey != nil {
		return 0
	}
	if voters := m.Newest().Config().Voters; len(voters) == 1 && voters[0].Public == key {
		return voters[0].ID
	}
	return 0
}
