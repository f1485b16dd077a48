// Package keyfile reads and writes the files that hold private keys: plain, encrypted with a
// passphrase, or naming a key of an SSH agent. A key file is self-contained, so a copy of its
// bytes is a copy of the key with its protection. Its public key can be read without the
// passphrase or the agent.
//
// An encrypted key is decrypted once per process. The package asks for a passphrase only through
// the function given to [SetPrompt]. Read keyfile.go first.
package keyfile

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"juno"
	"juno/internal/sys/vfs"
	"juno/internal/text/textfile"
)

// BytesMax bounds the size of a key file.
const BytesMax = 4096

// NextSuffix ends the name, before the extension, of a key that is to replace another one. For
// example, a rotation writes alice-next.key beside alice.key.
const NextSuffix = "-next"

// ErrDamaged is returned for a file that holds no key.
var ErrDamaged = errors.New("damaged key file")

// Form says how a key is protected.
type Form string

// The forms of key files.
const (
	Plain     Form = "plain"
	Encrypted Form = "encrypted"
	Agent     Form = "ssh-agent"
)

// A File is a key file in memory.
type File struct {
	Path   string // where it was read, or is to be saved
	Public juno.PublicKey
	Form   Form

	data []byte          // the file's bytes, which Save writes unchanged
	key  juno.PrivateKey // set for the form Plain
	pem  string          // the file's text, for the form Encrypted
}

// Load reads a key file. It needs no passphrase and no agent.
func Load(fsys vfs.FS, path string) (*File, error) {
	if info, err := fsys.Stat(path); err == nil && info.Bytes > BytesMax {
		return nil, fmt.Errorf("%s: %w: %d bytes, at most %d", path, ErrDamaged, info.Bytes,
			BytesMax)
	}
	data, err := vfs.ReadFile(fsys, path, BytesMax)
	if err != nil {
		return nil, fmt.Errorf("read key: %w", err)
	}
	return parse(path, data)
}

// parse reads the bytes of a key file. Its errors do not quote the contents, which may be
// secret.
func parse(path string, data []byte) (*File, error) {
	f := &File{Path: path, data: data}
	text, err := textfile.Compact(data)
	switch {
	case err != nil:
	case strings.HasPrefix(text, opensshHeader):
		err = f.parseOpenSSH(text)
	default:
		err = f.parseText(text)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %w", path, ErrDamaged, err)
	}
	return f, nil
}

// Key returns the private key. It decrypts an encrypted key, and checks that the agent holds an
// agent's key.
func (f *File) Key() (juno.PrivateKey, error) {
	switch f.Form {
	case Encrypted:
		s, err := f.unlock()
		return s.key, err
	case Agent:
		return f.agentKey()
	}
	return f.key, nil
}

// Save writes the file's bytes to path atomically, replacing a file that is there.
func (f *File) Save(fsys vfs.FS, path string) error { return vfs.WriteFile(fsys, path, f.data) }

// Generate returns a file for path with a new key. An encrypted one gets a new passphrase.
func Generate(path string, encrypt bool) (*File, error) {
	f, err := newPlain(path, generateKey())
	if err != nil || !encrypt {
		return f, err
	}
	return f.Encrypt()
}

// Successor returns a file for path with a new key that is protected like f's: plain, or
// encrypted with the same passphrase. For an agent's key it fails with ErrNoSuccessor.
func (f *File) Successor(path string) (*File, error) {
	switch f.Form {
	case Encrypted:
		s, err := f.unlock()
		if err != nil {
			return nil, err
		}
		return newEncrypted(path, secret{generateKey(), s.passphrase})
	case Agent:
		return nil, fmt.Errorf("%s: %w", f.Path, ErrNoSuccessor)
	}
	return Generate(path, false)
}

// ErrNoSuccessor is returned instead of replacing an external key by one in a file.
var ErrNoSuccessor = errors.New("the key is held by an agent or another external signer, so its " +
	"replacement cannot be generated here: create it with juno key generate, and name it with " +
	"juno key rotate --to FILE")

// CheckSuccessor refuses a plain file as the replacement of a protected one.
func (f *File) CheckSuccessor(next *File) error {
	if f.Form != Plain && next.Form == Plain {
		return fmt.Errorf("%s is not encrypted, and would replace the protected key %s: run juno "+
			"key encrypt on it first", next.Path, f.Path)
	}
	return nil
}

// Encrypt returns a copy of the file that is encrypted with a new passphrase. It saves nothing.
func (f *File) Encrypt() (*File, error) {
	key, err := f.ownKey()
	if err != nil {
		return nil, err
	}
	passphrase, err := newPassphrase(f.Path, f.Form == Encrypted)
	if err != nil {
		return nil, err
	}
	return newEncrypted(f.Path, secret{key, passphrase})
}

// Decrypt returns a copy of the file in the plain form. It saves nothing.
func (f *File) Decrypt() (*File, error) {
	key, err := f.ownKey()
	if err != nil {
		return nil, err
	}
	return newPlain(f.Path, key)
}

// Convert replaces a key file atomically by the result of convert, such as [File.Encrypt].
func Convert(fsys vfs.FS, path string, convert func(*File) (*File, error)) error {
	before, err := Load(fsys, path)
	if err != nil {
		return err
	}
	after, err := convert(before)
	if err != nil {
		return err
	}
	// An unfinished rotation has left a next key. If that is plain, completing the rotation would
	// silently undo the protection that the file gets now.
	ext := filepath.Ext(path)
	if next, err := Load(fsys, strings.TrimSuffix(path, ext)+NextSuffix+ext); err == nil {
		if err := after.CheckSuccessor(next); err != nil {
			return err
		}
	}
	// A person may take minutes over a passphrase, and the key may be rotated meanwhile.
	if now, err := Load(fsys, path); err != nil || !bytes.Equal(now.data, before.data) {
		return cmp.Or(err, fmt.Errorf("%s has changed meanwhile: try again", path))
	}
	return after.Save(fsys, path)
}

// ownKey is Key, but refuses an agent's key, whose secret is not in the file.
func (f *File) ownKey() (juno.PrivateKey, error) {
	if f.Form == Agent {
		return juno.PrivateKey{}, fmt.Errorf("%s holds no secret: the key is in an SSH agent",
			f.Path)
	}
	return f.Key()
}

func generateKey() juno.PrivateKey {
	var seed [juno.SeedBytes]byte
	_, _ = rand.Read(seed[:]) // it never fails
	return juno.NewPrivateKey(seed)
}

// Public returns the public key of a key file. It needs no passphrase and no agent.
func Public(fsys vfs.FS, path string) (juno.PublicKey, error) {
	f, err := Load(fsys, path)
	if err != nil {
		return juno.PublicKey{}, err
	}
	return f.Public, nil
}

// Write writes a plain key file atomically, replacing a file that is there. To copy a key file use
// [File.Save], which keeps its protection.
func Write(fsys vfs.FS, path string, key juno.PrivateKey) error {
	f, err := newPlain(path, key)
	if err != nil {
		return err
	}
	return f.Save(fsys, path)
}
