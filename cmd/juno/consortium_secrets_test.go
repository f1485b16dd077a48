//go:build unix

package main

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

// secretSearch checks that a private key is only ever in key files, all in one party's home. It
// knows key files by their contents, and remembers the keys of deleted ones.
type secretSearch struct {
	root     string // has the homes and the shared folder
	keys     map[juno.PublicKey]foundKey
	searched map[string]time.Time // files without a secret, and when they were modified
}

type foundKey struct {
	home, file string
	spellings  [][]byte // of the secret; none if it is encrypted or in an agent
}

func newSecretSearch(root string) *secretSearch {
	return &secretSearch{root, map[juno.PublicKey]foundKey{}, map[string]time.Time{}}
}

// inFiles looks at every file, while nodes may be writing and deleting them. It finds the keys
// first, and then searches the other files.
func (s *secretSearch) inFiles() error {
	others := map[string]time.Time{}
	err := fs.WalkDir(os.DirFS(s.root), ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return unlessDeleted(err)
		}
		info, err := d.Info()
		if err != nil {
			return unlessDeleted(err)
		}
		if info.Size() <= keyfile.BytesMax && !s.searched[file].Equal(info.ModTime()) {
			if key, err := keyfile.Load(vfs.OS{}, filepath.Join(s.root, file)); err == nil {
				return s.add(file, key)
			}
		}
		others[file] = info.ModTime()
		return nil
	})
	for file, modified := range others {
		if err == nil && !s.searched[file].Equal(modified) {
			err = s.inFile(file, modified)
		}
	}
	return err
}

func (s *secretSearch) inFile(file string, modified time.Time) error {
	settled := time.Since(modified) > time.Second // a further write gives it another time
	data, err := os.ReadFile(filepath.Join(s.root, file))
	if err != nil {
		return unlessDeleted(err)
	}
	// Log segments are preallocated. A secret may end in zeros too.
	data = data[:min(len(data), len(bytes.TrimRight(data, "\x00"))+juno.SeedBytes)]
	if err = s.in(file, data); err == nil && settled {
		s.searched[file] = modified
	}
	return err
}

func unlessDeleted(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// add notes a key file of any form.
func (s *secretSearch) add(file string, f *keyfile.File) error {
	home, _, _ := strings.Cut(file, "/")
	k, known := s.keys[f.Public]
	if !known {
		k = foundKey{home: home, file: file}
	}
	if k.home != home || !slices.Contains(partyNames, home) {
		return fmt.Errorf("%s holds the private key of %s", file, k.file)
	}
	if f.Form == keyfile.Plain && k.spellings == nil {
		key, err := f.Key()
		if err != nil {
			return err
		}
		seed := key.Seed()
		k.spellings = [][]byte{seed[:], fmt.Appendf(nil, "%x", seed), fmt.Appendf(nil, "%X", seed)}
		for shift := range 3 { // within a longer text in base64
			k.spellings = append(k.spellings,
				base64.StdEncoding.AppendEncode(nil, seed[shift:shift+30]))
		}
		clear(s.searched)
	}
	s.keys[f.Public] = k
	return nil
}

// in returns an error if data, which is not a key file, contains a secret.
func (s *secretSearch) in(place string, data []byte) error {
	for _, k := range s.keys {
		for _, spelling := range k.spellings {
			if bytes.Contains(data, spelling) {
				return fmt.Errorf("%s contains the secret of %s", place, k.file)
			}
		}
	}
	return nil
}
