package compat

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"syscall"
	"testing"
)

var (
	// locatingFile matches the names of the files that can have an absolute path of an archive.
	locatingFile = regexp.MustCompile(
		`^(archive\..*|archived\.to|timeline|tail|tokens\.seen|COPY|juno\.conf)$`)
	// checksumField matches the end of a control file. The checksum covers what precedes it.
	checksumField = regexp.MustCompile(`"crc32c":"[0-9a-f]{8}"\s*}\s*$`)
)

// origin returns the directory in which a release has made its fixtures.
func (r release) origin(t *testing.T) string {
	if r.has("origin.txt") {
		return readLines(t, r.file("origin.txt"))[0]
	}
	return "/srv/example"
}

// unpackInPlace is unpack for a fixture that names its archives by absolute paths. It makes these
// paths name the copy.
func (r release) unpackInPlace(t *testing.T, name string) string {
	t.Helper()
	top := r.unpack(t, name)
	from, to := []byte(r.origin(t)), []byte(filepath.Dir(top))
	check(t, filepath.WalkDir(top, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !locatingFile.MatchString(d.Name()) {
			return err
		}
		text, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(text, from) {
			return err
		}
		if !bytes.Equal(withChecksum(text), text) {
			return fmt.Errorf("%s has a wrong checksum", path)
		}
		return os.WriteFile(path, withChecksum(bytes.ReplaceAll(text, from, to)), 0o600)
	}))
	return top
}

// inPlace is like unpackInPlace, but returns a function that gives the paths in the copy.
func (r release) inPlace(t *testing.T, fixture string) func(name string) string {
	top := r.unpackInPlace(t, fixture)
	return func(name string) string { return filepath.Join(top, name) }
}

// renewIdentities makes each record of an identity under top name the unpacked genesis. Otherwise
// the directory would count as a copy, and would not show the role or the fence that it has stored.
func renewIdentities(t *testing.T, top string) {
	t.Helper()
	check(t, filepath.WalkDir(top, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.Name() != "identity" && d.Name() != "identity.started" {
			return err
		}
		genesis, err := os.Stat(filepath.Join(filepath.Dir(path), "genesis"))
		if err != nil {
			return err
		}
		text := fmt.Appendf(nil, `{"inode":%d,"born":0,"crc32c":"00000000"}`,
			genesis.Sys().(*syscall.Stat_t).Ino)
		return os.WriteFile(path, withChecksum(text), 0o600)
	}))
}

// withChecksum renews the checksum of a control file, if the file has one. It does not use the
// product's code, so that a change of the format cannot rewrite the fixtures to match.
func withChecksum(text []byte) []byte {
	at := checksumField.FindIndex(text)
	if at == nil {
		return text
	}
	sum := crc32.Checksum(text[:at[0]], crc32.MakeTable(crc32.Castagnoli))
	field := fmt.Sprintf(`"crc32c":"%08x`, sum)
	renewed := bytes.Clone(text)
	copy(renewed[at[0]:], field)
	return renewed
}
