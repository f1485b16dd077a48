package bookarchive

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno/datadir"
	"juno/internal/admin/bookroot"
	"juno/internal/archive/objects"
	"juno/internal/archive/storefault"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

// pair is two directories of one book, in two roots with the same master key. The second is a copy.
type pair struct {
	t     *testing.T
	store objects.Store
	dirs  [2]*datadir.Directory
}

func newPair(t *testing.T) *pair {
	p, vault := &pair{t: t}, t.TempDir()
	var err error
	p.store, err = objects.Open(vault, vfs.OS{})
	must(t, err)
	first, second := filepath.Join(t.TempDir(), "acme"), filepath.Join(t.TempDir(), "acme")
	p.dirs[0], err = testKey.Create(first, "app")
	must(t, err)
	must(t, testKey.WriteKeys(second, p.dirs[0].Genesis, nil))
	p.dirs[1], err = datadir.Open(second)
	must(t, err)
	for _, dir := range p.dirs {
		must(t, errors.Join(dir.SetArchive(vault), testKey.Install(filepath.Dir(dir.Path)),
			os.WriteFile(filepath.Join(dir.Path, bookroot.TokensName), nil, 0o600)))
	}
	p.setCopy(1, true)
	return p
}

func (p *pair) setCopy(i int, isCopy bool) {
	if isCopy {
		must(p.t, copymark.Write(vfs.OS{}, p.dirs[i].Path, copymark.Notes{Backup: true}))
	} else {
		must(p.t, copymark.Clear(vfs.OS{}, p.dirs[i].Path))
	}
}

// set adds the token of a name to a directory, or removes it.
func (p *pair) set(i int, name string, valid bool) {
	must(p.t, bookroot.EditTokens(p.dirs[i].Path, func(tokens []byte) ([]byte, error) {
		line := ""
		if valid {
			line = name + " hash read\n"
		}
		tokens, _ = bookroot.Replace(tokens, name, line)
		return tokens, nil
	}))
}

func (p *pair) names(i int) (names []string) {
	text, err := os.ReadFile(filepath.Join(p.dirs[i].Path, bookroot.TokensName))
	must(p.t, err)
	for line := range strings.Lines(string(text)) {
		if line[0] != '#' {
			names = append(names, strings.Fields(line)[0])
		}
	}
	slices.Sort(names)
	return names
}

func (p *pair) push(i int) error { return Open(p.dirs[i]).Push(p.t.Context(), p.store) }

func (p *pair) pull(i int) {
	_, err := Open(p.dirs[i]).Pull(p.t.Context(), p.store)
	must(p.t, err)
}

// pushUnsure is a push whose upload succeeds, and seems to fail.
func (p *pair) pushUnsure(i int) {
	created := false
	defer storefault.Set(p.store.String(), func(call, _ string) error {
		if created {
			return errors.New("the connection is lost")
		}
		created = call == "create"
		return nil
	})()
	_ = p.push(i)
}

// Whatever two directories do, one of which may not know that it was replaced, a directory never
// gets back a token that it has revoked. A primary has every token that was acknowledged.
func TestNoRevokedTokenComesBack(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		p := newPair(t)
		must(t, p.push(0))
		primary, stale := 0, false
		var issued, acknowledged []string
		var gone [2][]string
		for range rapid.IntRange(1, 12).Draw(r, "steps") {
			at, other := rapid.IntRange(0, 1).Draw(r, "directory"), 1-primary
			switch step := rapid.IntRange(0, 4).Draw(r, "step"); {
			case step <= 1 && (at == primary || stale):
				name := fmt.Sprint("t", len(issued))
				issued = append(issued, name)
				p.set(at, name, true)
				if step == 0 {
					p.pushUnsure(at)
				} else if p.push(at) == nil && at == primary {
					acknowledged = append(acknowledged, name)
				}
			case step == 2 && len(p.names(at)) > 0:
				name := rapid.SampledFrom(p.names(at)).Draw(r, "token")
				p.set(at, name, false)
				gone[at] = append(gone[at], name)
				acknowledged = slices.DeleteFunc(acknowledged,
					func(n string) bool { return n == name })
				if at == primary && rapid.Bool().Draw(r, "archived") && p.push(at) == nil {
					p.pull(other)
					gone[other] = append(gone[other], name)
				}
			case step == 3:
				p.setCopy(other, true)
				p.pull(other)
				p.setCopy(other, false)
				primary, stale = other, true
			default:
				stale = false
				p.setCopy(other, true)
				p.pull(at)
			}
			for i := range gone {
				for _, name := range gone[i] {
					if slices.Contains(p.names(i), name) {
						r.Fatalf("%s has come back in directory %d", name, i)
					}
				}
			}
			for _, name := range acknowledged {
				if !slices.Contains(p.names(primary), name) {
					r.Fatalf("the primary lacks %s", name)
				}
			}
		}
	})
}

// A second archive has its own numbers, and may be outdated.
func TestAnotherArchiveBringsNoTokenBack(t *testing.T) {
	p := newPair(t)
	mirror, err := objects.Open(t.TempDir(), vfs.OS{})
	must(t, err)
	for _, name := range []string{"kept", "leaked"} {
		p.set(0, name, true)
		must(t, Open(p.dirs[0]).Push(t.Context(), mirror))
	}
	p.set(0, "leaked", false)
	must(t, errors.Join(p.push(0), Open(p.dirs[0]).Push(t.Context(), mirror), p.push(0)))
	p.pull(1)
	for i := range p.dirs {
		if got, want := p.names(i), []string{"kept"}; !slices.Equal(got, want) {
			t.Errorf("directory %d has %v, want %v", i, got, want)
		}
	}
}

// Without a master key, an operator copies the file, which may arrive before its list.
func TestCopyAdmitsALineOnceItIsListed(t *testing.T) {
	p := newPair(t)
	for _, dir := range p.dirs {
		must(t, os.Remove(filepath.Join(filepath.Dir(dir.Path), MasterKeyName)))
	}
	must(t, p.push(0))
	p.set(0, "new", true)
	p.set(1, "new", true)
	p.pull(1)
	early := p.names(1)
	must(t, p.push(0))
	p.pull(1)
	if late := p.names(1); len(early) != 0 || len(late) != 1 {
		t.Errorf("the copy admits %v before the list, and %v after it", early, late)
	}
}
