package compat

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// number is a version number in a form that slices.Compare orders: 1.10.0 is {1, 10, 0}.
type number []int

func parseNumber(t *testing.T, text string) number {
	t.Helper()
	n := make(number, 3)
	if _, err := fmt.Sscanf(text, "%d.%d.%d", &n[0], &n[1], &n[2]); err != nil {
		t.Fatalf("version number %q: %v", text, err)
	}
	return n
}

func (n number) String() string { return fmt.Sprintf("%d.%d.%d", n[0], n[1], n[2]) }

// allNumbers returns the numbers of the releases, and then that of the working tree.
func allNumbers(t *testing.T) (all []number) {
	t.Helper()
	for _, r := range releases {
		all = append(all, parseNumber(t, releasedNumbers[r]))
	}
	next := readLines(t, filepath.Join(moduleRoot, "internal/cli/release/VERSION"))[0]
	return append(all, parseNumber(t, next))
}

// The numbers rise, and the changelog has each, with the commit of each release.
func TestReleaseNumbers(t *testing.T) {
	all := allNumbers(t)
	changelog, err := os.ReadFile(filepath.Join(moduleRoot, "CHANGELOG.md"))
	check(t, err)
	for i, n := range all {
		if i > 0 && slices.Compare(n, all[i-1]) <= 0 {
			t.Errorf("%v follows %v: raise internal/cli/release/VERSION", n, all[i-1])
		}
		begins := regexp.MustCompile(`(?m)^(## |\| \[)` + regexp.QuoteMeta(n.String()) + `\b`)
		if !begins.Match(changelog) {
			t.Errorf("CHANGELOG.md has neither a section nor a row for release %v", n)
		}
	}
	for r, n := range releasedNumbers {
		_, section, _ := strings.Cut(string(changelog), "\n## "+n+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		if !strings.Contains(section, string(r)) {
			t.Errorf("CHANGELOG.md does not name the commit %s of release %s", r, n)
		}
	}
}

// clientLibrary is a client library, such as the Python package.
type clientLibrary struct {
	dir      string
	manifest string   // the file with the version number
	code     []string // the other files and folders that users install
}

var libraries = []clientLibrary{
	{"clients/python", "pyproject.toml", []string{"src/juno", "juno.py", "juno_export.py"}},
	{"clients/typescript", "package.json", []string{"src", "juno.js", "juno.d.ts", "verify.js"}},
}

var versionField = regexp.MustCompile(`(?m)^\s*"?version"?\s*[=:]\s*"([^"]+)"`)

// read returns the version number of the library in a source tree, and its files by path.
func (l clientLibrary) read(t *testing.T, tree fs.FS) (number, map[string]string) {
	t.Helper()
	files := make(map[string]string)
	add := func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.Contains(path, "/__pycache__/") {
			return err
		}
		text, err := fs.ReadFile(tree, path)
		files[path] = string(text)
		return err
	}
	for _, name := range append([]string{l.manifest}, l.code...) {
		check(t, fs.WalkDir(tree, l.dir+"/"+name, add))
	}
	versions := submatches(versionField, files[l.dir+"/"+l.manifest])
	if len(versions) != 1 {
		t.Fatalf("%s/%s has the versions %q, want one", l.dir, l.manifest, versions)
	}
	return parseNumber(t, versions[0]), files
}

// needsNumber reports whether the library differs from a release without a higher number.
func (l clientLibrary) needsNumber(t *testing.T, released, now fs.FS) bool {
	t.Helper()
	oldNumber, oldFiles := l.read(t, released)
	newNumber, newFiles := l.read(t, now)
	return !maps.Equal(oldFiles, newFiles) && slices.Compare(newNumber, oldNumber) <= 0
}

// pip keeps an installed library if the new one has the same number.
func TestLibraryNumbers(t *testing.T) {
	for _, l := range libraries {
		if l.needsNumber(t, os.DirFS(lastRelease.source(t)), os.DirFS(moduleRoot)) {
			t.Errorf("%s differs from release %s: raise the version in its %s", l.dir,
				releasedNumbers[lastRelease], l.manifest)
		}
	}
}

func TestNeedsNumber(t *testing.T) {
	l := clientLibrary{"lib", "pyproject.toml", []string{"src"}}
	tree := func(version, file, text string) fs.FS {
		files := fstest.MapFS{
			"lib/pyproject.toml": {Data: fmt.Appendf(nil, "version = %q", version)},
			"lib/src/a.py":       {Data: []byte("old")},
		}
		files["lib/"+file] = &fstest.MapFile{Data: []byte(text)}
		return files
	}
	released := tree("1.9.0", "README.md", "old")
	for _, c := range []struct {
		version, changed string
		want             bool
	}{
		{"1.9.0", "README.md", false},
		{"1.9.0", "src/__pycache__/a.pyc", false},
		{"1.9.0", "src/a.py", true},
		{"1.9.0", "src/added/b.py", true},
		{"1.8.9", "src/a.py", true},
		{"1.9.1", "src/a.py", false},
		{"1.10.0", "src/a.py", false},
	} {
		if got := l.needsNumber(t, released, tree(c.version, c.changed, "new")); got != c.want {
			t.Errorf("%s with another %s: got %t, want %t", c.version, c.changed, got, c.want)
		}
	}
}
