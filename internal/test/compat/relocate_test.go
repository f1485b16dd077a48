package compat

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

var (
	// locatingFile matches the names of the files that can have an absolute path of an archive.
	locatingFile = regexp.MustCompile(`^(archive\..*|archived\.to|timeline|COPY|juno\.conf)$`)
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
		if err != nil || !locatingFile.MatchString(d.Name()) {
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
