package enrol

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

// ownKey is a party's key file, with the name, role and address under which its owner has asked
// to be enrolled.
type ownKey struct {
	*keyfile.File
	name    string
	role    juno.Role
	address string
	// home is the data directory that the file belongs to, if any. The file's name then takes the
	// place of a request: it gives no address, and does not tell an operator from a client.
	home *datadir.Directory
}

// LoadKey reads a private key file that a person has named.
func LoadKey(path string) (*keyfile.File, error) {
	f, err := keyfile.Load(vfs.OS{}, path)
	if err == nil {
		return f, nil
	}
	if _, bad := ReadRequest(path); bad == nil {
		return nil, fmt.Errorf("%s is a public request: give the private key, whose name lacks "+
			"the %s", path, RequestSuffix)
	}
	r, bad := ReadRequest(path + RequestSuffix)
	if errors.Is(err, fs.ErrNotExist) && bad == nil && r.Role == juno.RoleNode {
		return nil, fmt.Errorf("%s is gone: juno join moves a node's key into its directory. If "+
			"that directory is lost, the node needs a new key: juno key generate, juno join "+
			"--replace, juno node recover", path)
	}
	return nil, err
}

// loadOwnKey reads a key file. It takes the name and the role from the file's path if that is a
// present key of a data directory, and otherwise from the request beside the file.
func loadOwnKey(path string) (*ownKey, error) {
	f, err := LoadKey(path)
	if err != nil {
		return nil, err
	}
	k := &ownKey{File: f}
	if k.findHome() {
		return k, nil
	}
	r, err := ReadRequest(path + RequestSuffix)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s%s is missing: put the key's request beside it, which says the "+
			"name and role to check", path, RequestSuffix)
	case err != nil:
		return nil, err
	case r.Public != f.Public:
		return nil, fmt.Errorf("%s%s is the request of another key than %[1]s", path, RequestSuffix)
	}
	k.name, k.role, k.address = r.Name, r.Role, r.Address
	return k, nil
}

// findHome reports whether the file is one of the present keys of a data directory. If so, it sets
// home, name and role from the file's path.
func (k *ownKey) findHome() bool {
	path, err := filepath.Abs(k.Path)
	if err != nil {
		return false
	}
	dir, err := datadir.Open(filepath.Dir(filepath.Dir(path)))
	if err != nil {
		return false
	}
	base := filepath.Base(path)
	name := base[:len(base)-len(filepath.Ext(base))]
	for _, role := range []juno.Role{juno.RoleNode, juno.RoleAdmin, juno.RoleClient} {
		if dir.KeyPath(role, name, false) == path {
			k.home, k.name, k.role = dir, name, role
			return true
		}
	}
	return false
}

// fits reports whether a seat has the role and the name or address that the key's owner asked for.
// It ignores the seat's key.
func (k *ownKey) fits(s *seat) bool {
	if k.role == juno.RoleNode {
		return s.role == k.role && (k.home != nil || s.address == k.address)
	}
	return s.name == k.name && (s.role == k.role || k.home != nil && kindOf(s.role) == k.role)
}

// rivals reports whether a seat has the name or, for a node, the address that the key's owner
// has asked for. Operators and clients share one namespace.
func (k *ownKey) rivals(s *seat) bool {
	if k.role == juno.RoleNode {
		return s.role == k.role && s.address == k.address
	}
	return s.name == k.name && kindOf(s.role) == kindOf(k.role)
}

func (k *ownKey) String() string {
	if k.role == juno.RoleNode {
		return "a node at " + k.address
	}
	return k.role.String() + " " + k.name
}

// release deletes the original file of a node's key once the key is installed, unless that file
// belongs to a data directory. A copy would invite a second directory with an empty log, whose
// node would have forgotten its votes.
func (k *ownKey) release() (moved bool, err error) {
	if k.role != juno.RoleNode || k.home != nil {
		return false, nil
	}
	if err := os.Remove(k.Path); err != nil {
		return false, fmt.Errorf("the key is installed, but its original remains; delete it, and "+
			"never join with it again: %w", err)
	}
	return true, nil
}
