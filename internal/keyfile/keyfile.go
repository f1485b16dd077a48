// Package keyfile reads and writes the files that hold private keys. A key file is self-contained,
// so a copy of its bytes is a copy of the key with its protection.
package keyfile

import (
	"errors"
	"fmt"

	"juno"
	"juno/internal/textfile"
	"juno/vfs"
)

// BytesMax bounds the size of a key file.
const BytesMax = 4096

// ErrDamaged is returned for a file that holds no key.
var ErrDamaged = errors.New("damaged key file")

// A File is a key file that has been read and parsed.
type File struct {
	Path   string
	Public juno.PublicKey

	data []byte
	key  juno.PrivateKey
}

// Load reads a key file. Its errors never quote the file's contents, which may be secret.
func Load(fsys vfs.FS, path string) (*File, error) {
	if info, err := fsys.Stat(path); err == nil && info.Bytes > BytesMax {
		return nil, fmt.Errorf("%s: %w: %d bytes, at most %d", path, ErrDamaged, info.Bytes,
			BytesMax)
	}
	data, err := vfs.ReadFile(fsys, path, BytesMax)
	if err != nil {
		return nil, fmt.Errorf("read key: %w", err)
	}
	f := &File{Path: path, data: data}
	text, err := textfile.Compact(data)
	if err == nil {
		err = f.parsePlain(text)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %w", path, ErrDamaged, err)
	}
	return f, nil
}

// Key returns the private key.
func (f *File) Key() (juno.PrivateKey, error) { return f.key, nil }

// Save writes the file's bytes to path atomically, replacing a file that is there.
func (f *File) Save(fsys vfs.FS, path string) error { return vfs.WriteFile(fsys, path, f.data) }

// Read returns the private key of a key file.
func Read(fsys vfs.FS, path string) (juno.PrivateKey, error) {
	f, err := Load(fsys, path)
	if err != nil {
		return juno.PrivateKey{}, err
	}
	return f.Key()
}

// Public returns the public key of a key file. It needs no passphrase and no agent.
func Public(fsys vfs.FS, path string) (juno.PublicKey, error) {
	f, err := Load(fsys, path)
	if err != nil {
		return juno.PublicKey{}, err
	}
	return f.Public, nil
}

// Write writes an unencrypted key file atomically, replacing a file that is there. To copy a key
// file use [File.Save], which keeps its protection.
func Write(fsys vfs.FS, path string, key juno.PrivateKey) error {
	return vfs.WriteFile(fsys, path, plainText(key))
}
