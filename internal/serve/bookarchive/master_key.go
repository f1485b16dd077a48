// Package bookarchive keeps in the archive what a book needs besides its entries: its name, its
// tokens and its settings. With those, and with the master key of its root, a book can be restored
// or followed without a backup.
//
// Read master_key.go first, then names.go, creation.go and tokens.go. docs/internals/FORMATS.md
// describes the files.
//
// # Terms
//
// The master key is the secret in the file .master-key of a root. A book is derived if its private
// keys were computed from that key, as they are for a book that a managing token creates. The
// archive names each derived book in a file books/NAME. A list (archivefile.TokenList) has the
// hashes of the lines of a token file, and with a master key an encrypted [Record] too.
//
// # What it does not do
//
// No private key is stored in the archive, so a book that juno init has made, or whose keys were
// rotated, still needs a backup. Whoever can delete the newest list can undo a revocation, as they
// can undo the newest entries.
package bookarchive

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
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

const (
	// MasterKeyName is the file of a root that has its master key.
	MasterKeyName = ".master-key"
	// masterKeyBytesMin is the length of 128 random bits in hexadecimal digits. HKDF is fast, and
	// would not protect a password, so the key must be random.
	masterKeyBytesMin = 32
	masterKeyBytesMax = 4096
	// saltAt is where the salt of a book's keys begins in the nonce of its genesis. The first bytes
	// of a stored nonce are overwritten by tags, such as the rules version.
	saltAt = 16
	// recordVersion is the first byte of an encrypted Record.
	recordVersion = 1
)

// MasterKey is the text of a master key, such as 44 characters of base64. It is nil if there is
// none.
type MasterKey []byte

// KeyOfRoot returns the master key of a root, or nil if it has none.
func KeyOfRoot(root string) (MasterKey, error) {
	k, err := ReadKey(filepath.Join(root, MasterKeyName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return k, err
}

// ReadKey reads the file of a master key. Space around the key does not count, because it may not
// survive in a password manager.
func ReadKey(path string) (MasterKey, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read the master key: %w", err)
	}
	text = bytes.TrimSpace(text)
	if len(text) < masterKeyBytesMin || len(text) > masterKeyBytesMax {
		return nil, fmt.Errorf("%s has %d bytes, and a master key has %d to %d random ones", path,
			len(text), masterKeyBytesMin, masterKeyBytesMax)
	}
	return text, nil
}

// Install makes the key the master key of a root, and fails if that has another one. A nil key
// changes nothing.
func (k MasterKey) Install(root string) error {
	if k == nil {
		return nil
	}
	path := filepath.Join(root, MasterKeyName)
	switch has, err := KeyOfRoot(root); {
	case err != nil || bytes.Equal(has, k):
		return err
	case has != nil:
		return fmt.Errorf("%s is another master key, and a root has only one: move it away if "+
			"no book was created with it", path)
	}
	return vfs.WriteFile(vfs.OS{}, path, fmt.Appendf(nil, "%s\n", k))
}

// derive returns 32 bytes for one purpose. Stored books depend on the result, so it never changes.
func (k MasterKey) derive(salt []byte, purpose string) [32]byte {
	key, err := hkdf.Key(sha256.New, k, salt, "juno books 1 "+purpose, 32)
	if err != nil {
		panic(err) // only a result of thousands of bytes is refused
	}
	return [32]byte(key)
}

func (k MasterKey) nodeSeed(nonce [32]byte) [32]byte { return k.derive(nonce[saltAt:], "node") }

func (k MasterKey) clientSeed(nonce [32]byte, name string) [32]byte {
	return k.derive(nonce[saltAt:], "client "+name)
}

// Create makes a ledger with one client, whose keys are derived. The salt is from the random nonce
// of the genesis, so no two books have the same keys. A nil key makes a ledger with random keys.
func (k MasterKey) Create(path, client string) (*datadir.Directory, error) {
	if k == nil {
		return datadir.Create(path, datadir.Options{Clients: []string{client}})
	}
	var nonce [32]byte
	_, _ = rand.Read(nonce[:]) // it never fails
	return k.create(path, client, nonce, 0)
}

// create is Create with the given nonce and time of the genesis. A time of 0 means now.
func (k MasterKey) create(
	path, client string, nonce [32]byte, created juno.Millis,
) (*datadir.Directory, error) {
	o := datadir.Options{Clients: []string{client}, Created: created}
	// datadir.Create draws its secrets in this order.
	secrets := [][32]byte{k.nodeSeed(nonce), nonce, k.clientSeed(nonce, client)}
	o.Entropy = func() (next [32]byte, _ error) {
		next, secrets = secrets[0], secrets[1:]
		return next, nil
	}
	if _, err := datadir.Create(path, o); err != nil {
		return nil, err
	}
	// A restore has only the stored genesis, so that one is checked.
	dir, err := datadir.Open(path)
	if err == nil && !k.Derives(dir.Genesis) {
		panic("the keys of a new book are not derived from the master key")
	}
	return dir, err
}

// Derives reports whether the node of a genesis has a key that was derived from this one.
func (k MasterKey) Derives(g *juno.Genesis) bool {
	return k != nil && len(g.Config.Voters) == 1 &&
		juno.NewPrivateKey(k.nodeSeed(g.Nonce)).Public() == g.Config.Voters[0].Public
}

// WriteKeys fills an empty folder with the genesis, the keys and the settings of a derived book, as
// juno restore --keys wants them.
func (k MasterKey) WriteKeys(path string, g *juno.Genesis, settings []byte) error {
	dir, err := datadir.Begin(path, g)
	if err != nil {
		return err
	}
	seeds := map[string][32]byte{dir.NodeKeyPath(): k.nodeSeed(g.Nonce)}
	for _, client := range g.Clients {
		seeds[dir.KeyPath(juno.RoleClient, client.Name, false)] = k.clientSeed(g.Nonce, client.Name)
	}
	err = vfs.WriteFile(vfs.OS{}, filepath.Join(path, settingsName), settings)
	for file, seed := range seeds {
		err = errors.Join(err, keyfile.Write(vfs.OS{}, file, juno.NewPrivateKey(seed)))
	}
	if err != nil {
		return errors.Join(err, dir.Abandon())
	}
	return dir.Finish()
}

const settingsName = "juno.conf"

// Record is the part of a list that only the master key can read, as in {Name: "acme", Tokens: the
// file tokens, Settings: the file juno.conf}.
type Record struct {
	Name     string `json:"name"`
	Closed   bool   `json:"closed"`
	Tokens   []byte `json:"tokens"`
	Settings []byte `json:"settings"`
}

// cipherOf returns the cipher of one list. Its key depends on the ledger and the number, so a
// record cannot be copied to another book, or to a newer list.
func (k MasterKey) cipherOf(ledger juno.ClusterID, number uint64) cipher.AEAD {
	key := k.derive(ledger[:], fmt.Sprint("tokens ", number))
	// Neither call fails with a key of this length.
	block, _ := aes.NewCipher(key[:])
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

func (k MasterKey) encrypt(r *Record, ledger juno.ClusterID, number uint64) []byte {
	text, _ := json.Marshal(r) // its types cannot fail
	return k.cipherOf(ledger, number).Seal([]byte{recordVersion}, nil, text, nil)
}

// decrypt returns nil unless encrypt has made the bytes with the same key, ledger and number.
func (k MasterKey) decrypt(encrypted []byte, ledger juno.ClusterID, number uint64) (r *Record) {
	encrypted, known := bytes.CutPrefix(encrypted, []byte{recordVersion})
	if k == nil || !known {
		return nil
	}
	text, err := k.cipherOf(ledger, number).Open(nil, nil, encrypted, nil)
	if err != nil || json.Unmarshal(text, &r) != nil {
		return nil
	}
	return r
}
