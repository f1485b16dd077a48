package revocations

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/storage/copymark"
	"juno/internal/storage/tail"
	"juno/vfs"
)

// machine is a directory that commits in the archive vault, or is a copy of one that does.
type machine struct {
	*testing.T
	*Shared
}

func (m *machine) must(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

// newPair returns a primary and its standby. Both have had the tokens a, b and c.
func newPair(t *testing.T) (east, west *machine) {
	top := t.TempDir()
	east, west = &machine{T: t}, &machine{T: t}
	dir, err := datadir.Create(filepath.Join(top, "east"), datadir.Options{Clients: []string{"c"}})
	east.must(err)
	east.must(dir.SetArchive(filepath.Join(top, "vault")))
	east.must(tail.State{Number: 1}.Write(vfs.OS{}, dir.Path))
	east.must(os.CopyFS(filepath.Join(top, "west"), os.DirFS(dir.Path)))
	east.open(dir.Path)
	east.must(east.lists.folder.Make())
	west.open(filepath.Join(top, "west"))
	west.must(copymark.Write(vfs.OS{}, west.dir.Path, copymark.Notes{}))
	east.wantRefused("a b c", "")
	west.wantRefused("a b c", "")
	return east, west
}

func (m *machine) open(path string) {
	dir, err := datadir.Open(path)
	m.must(err)
	m.Shared, err = Open(dir)
	m.must(err)
}

func (m *machine) filter(names string) []string {
	_, refused := m.Filter([]byte(strings.ReplaceAll(names, " ", " hash read\n") + " hash read\n"))
	return refused
}

// wantRefused gives the machine a token file with some names, and runs an exchange.
func (m *machine) wantRefused(names, want string) {
	m.Helper()
	m.filter(names)
	m.must(m.Exchange(m.Context()))
	if got := m.filter(names); !slices.Equal(got, strings.Fields(want)) {
		m.Errorf("%s refuses %q of %q, want %q", filepath.Base(m.dir.Path), got, names, want)
	}
}

func TestStandbyRevokesOnlyOnceItIsThePrimary(t *testing.T) {
	east, west := newPair(t)
	west.wantRefused("a b", "")
	east.wantRefused("a b c", "")
	west.primary = true
	west.wantRefused("a b", "")
	east.wantRefused("a b c", "c")
}

func TestOnlyItsAuthorReversesARevocation(t *testing.T) {
	east, west := newPair(t)
	east.wantRefused("a c", "")
	west.primary = true
	west.wantRefused("a", "")
	west.wantRefused("a b", "b")
	east.open(east.dir.Path)
	east.wantRefused("a b c", "c")
	west.wantRefused("a b", "")
}

func TestRevocationWhileThePrimaryIsStopped(t *testing.T) {
	east, west := newPair(t)
	east.open(east.dir.Path)
	east.wantRefused("a", "")
	west.wantRefused("a b c", "b c")
}

func TestLostListRevivesNoToken(t *testing.T) {
	east, west := newPair(t)
	east.wantRefused("a b", "")
	west.wantRefused("a b c", "c")
	west.must(west.lists.folder.Remove(t.Context(), listName(1)))
	west.open(west.dir.Path)
	west.wantRefused("a b c", "c")

	// The primary stores the list again, for a copy that knows nothing yet.
	east.open(east.dir.Path)
	east.wantRefused("a b", "")
	west.must(os.Remove(west.path()))
	west.open(west.dir.Path)
	west.wantRefused("a b c", "c")
}

func TestDamagedListIsAnError(t *testing.T) {
	east, _ := newPair(t)
	east.must(east.lists.folder.CreateOnce(t.Context(), listName(1), []byte("x")))
	if err := east.Exchange(t.Context()); !errors.Is(err, ErrUnread) {
		t.Fatalf("got %v, want ErrUnread", err)
	}
	east.must(east.lists.folder.Remove(t.Context(), listName(1)))
	east.wantRefused("a b c", "")
}
