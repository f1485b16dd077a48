package revocations

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/admin/bookroot"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/storefault"
	"juno/internal/directory/copymark"
	"juno/internal/sys/vfs"
)

// machine is a directory of a ledger with the archive vault.
type machine struct {
	*testing.T
	*Directory
	archive Archive
}

func (m *machine) must(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

// newPair returns a primary and its standby. Both have had the tokens a, b and c.
func newPair(t *testing.T, open func(string) *Directory) (east, west *machine) {
	east, west = &machine{T: t, Directory: open(t.TempDir())}, &machine{T: t}
	var err error
	east.archive.Store, err = objects.Open(t.TempDir(), vfs.OS{})
	east.must(errors.Join(err, os.Mkdir(east.inArchive(""), 0o700)))
	west.Directory, west.archive = open(t.TempDir()), east.archive
	west.must(copymark.Write(vfs.OS{}, west.path, copymark.Notes{}))
	east.wantRefused("a b c", "")
	west.wantRefused("a b c", "")
	return east, west
}

func (m *machine) inArchive(name string) string {
	return filepath.Join(m.archive.Store.String(), m.archive.Ledger.String(), name)
}

func (m *machine) promote() { m.must(copymark.Clear(vfs.OS{}, m.path)) }

func fileOf(names string) (tokens []byte) {
	for name := range strings.FieldsSeq(names) {
		tokens = fmt.Appendln(tokens, name, "hash read")
	}
	return tokens
}

// exchange gives the machine a token file with some names, and does what its gateway would.
func (m *machine) exchange(names string) error {
	file := File{Tokens: fileOf(names), Closed: m.book && names == ""}
	if m.book {
		m.must(os.WriteFile(filepath.Join(m.path, bookroot.TokensName), file.Tokens, 0o600))
	} else {
		_ = m.Note(file.Tokens) // one test has an unwritable directory
	}
	if copymark.IsSet(vfs.OS{}, m.path) {
		_, err := m.Pull(m.Context(), m.archive)
		return err
	}
	return m.Push(m.Context(), m.archive, func() (File, error) { return file, nil })
}

func (m *machine) wantRefused(names, want string) {
	m.Helper()
	m.must(m.exchange(names))
	if _, got := m.Filter(fileOf(names)); !slices.Equal(got, strings.Fields(want)) {
		m.Errorf("the directory refuses %q of %q, want %q", got, names, want)
	}
}

// forBothKinds runs a test for a ledger with a file of --tokens, and for a book.
func forBothKinds(t *testing.T, test func(east, west *machine)) {
	t.Run("ledger", func(t *testing.T) { test(newPair(t, OfLedger)) })
	t.Run("book", func(t *testing.T) { test(newPair(t, OfBook)) })
}

func TestStandbyRevokesOnlyOnceItIsThePrimary(t *testing.T) {
	forBothKinds(t, func(east, west *machine) {
		west.wantRefused("a b", "")
		east.wantRefused("a b c", "")
		west.promote()
		west.wantRefused("a b", "")
		east.wantRefused("a b c", "c")
	})
}

func TestOnlyItsAuthorReversesARevocation(t *testing.T) {
	forBothKinds(t, func(east, west *machine) {
		east.wantRefused("a", "")
		west.wantRefused("a b c", "b c")
		east.wantRefused("a c", "")
		west.wantRefused("a b c", "b")
		west.promote()
		west.wantRefused("a c", "")
		west.wantRefused("a b c", "b")
	})
}

func TestRevocationOfUnknownOutcomeCanBeReversed(t *testing.T) {
	forBothKinds(t, func(east, west *machine) {
		created := false
		undo := storefault.Set(east.archive.Store.String(), func(call, _ string) error {
			if created {
				return errors.New("the connection is lost")
			}
			created = call == "create"
			return nil
		})
		if east.exchange("a b") == nil {
			east.Error("the upload has not failed")
		}
		undo()
		west.wantRefused("a b c", "c")
		east.wantRefused("a b c", "")
		west.wantRefused("a b c", "")
	})
}

func TestRevokedNameCoversTheLinesOfTheStandby(t *testing.T) {
	east, west := newPair(t, OfLedger)
	wantRefused := func(file, want string) {
		t.Helper()
		west.must(west.Note([]byte(file)))
		_, err := west.Pull(t.Context(), west.archive)
		west.must(err)
		if _, got := west.Filter([]byte(file)); !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("the standby refuses %q of %q, want %q", got, file, want)
		}
	}
	revoke := func(name, file string) {
		_, err := east.RevokeName(fileOf("a b c"), name)
		east.must(errors.Join(err, east.Push(t.Context(), east.archive,
			func() (File, error) { return File{Tokens: []byte(file)}, nil })))
	}
	const edited, second, later = "a hash submit\n", "a other read\n", "a later read\n"
	wantRefused(edited+second+"b own read\n", "")
	revoke("a", string(fileOf("b c")))
	wantRefused(edited+second+"b own read\n", "a a")
	// A token that is issued afterwards works, until the name is revoked again.
	east.wantRefused("b c d", "")
	wantRefused(later, "")
	wantRefused(later+"a last read\n", "")
	revoke("a", "a last read\n")
	wantRefused(later+"a last read\n", "a")
	west.promote()
	wantRefused(edited+second+later, "a a a")
}

// A restored copy learns of a revocation before its first gateway shows it a token file.
func TestRevokedNameCoversTheLinesOfARestoredCopy(t *testing.T) {
	const own, reissued, later = "a own read\n", "a reissued read\n", "a later read\n"
	for source, learn := range map[string]func(east *machine, path string) error{
		"directory": func(east *machine, path string) error { return Inherit(path, east.path) },
		"backup": func(east *machine, path string) error {
			backup := t.TempDir()
			return errors.Join(Inherit(backup, east.path), Inherit(path, backup))
		},
		"other archive": func(east *machine, path string) error {
			list, err := east.newest(t.Context(), east.archive)
			return errors.Join(err, InheritList(path, list))
		},
		"own archive": func(east *machine, path string) error {
			_, err := OfLedger(path).Pull(t.Context(), east.archive)
			return err
		},
	} {
		east, _ := newPair(t, OfLedger)
		_, err := east.RevokeName(fileOf("a b c"), "a")
		file := File{Tokens: append(fileOf("b c"), reissued...)}
		east.must(errors.Join(err, east.Note(file.Tokens),
			east.Push(t.Context(), east.archive, func() (File, error) { return file, nil })))
		restored := OfLedger(t.TempDir())
		east.must(learn(east, restored.path))
		east.must(restored.Note([]byte(own + reissued + "b own read\n")))
		east.must(restored.Note([]byte(own + reissued + later)))
		for line, want := range map[string]int{own: 1, reissued: 0, later: 0, "b own read\n": 0} {
			if _, got := restored.Filter([]byte(line)); len(got) != want {
				t.Errorf("from a %s: the copy refuses %q of %q", source, got, line)
			}
		}
	}
}

func TestRevokedLineCannotBePutBack(t *testing.T) {
	forBothKinds(t, func(east, west *machine) {
		east.must(east.Revoke(bookroot.LineHashes(fileOf("b"))))
		east.wantRefused("a b c", "b")
		east.wantRefused("a c", "")
		east.wantRefused("a b c", "b")
		west.wantRefused("a b c", "b")
	})
}

func TestLostListRevivesNoToken(t *testing.T) {
	forBothKinds(t, func(east, west *machine) {
		east.wantRefused("a b", "")
		west.wantRefused("a b c", "c")
		west.must(os.Remove(west.inArchive("tokens-000000000002")))
		if err := west.exchange("a b c"); !errors.Is(err, ErrRolledBack) {
			west.Errorf("got %v, want ErrRolledBack", err)
		}
		// The standby must not take the next list for the one that it has seen.
		east.wantRefused("a", "")
		west.wantRefused("a b c", "b c")
	})
}

func TestMissingFolderIsNoAnswer(t *testing.T) {
	forBothKinds(t, func(_, west *machine) {
		west.must(errors.Join(os.RemoveAll(west.inArchive("")), os.Remove(west.file())))
		err := west.exchange("a b c")
		if !errors.Is(err, ErrUnread) || west.IsCurrent(west.Context(), west.archive) {
			west.Errorf("a standby trusts an archive that is not mounted: %v", err)
		}
	})
}

func TestEachMachineMayHaveFurtherTokens(t *testing.T) {
	east, west := newPair(t, OfLedger)
	east.wantRefused("a b c x", "")
	west.wantRefused("a b c y", "")
	west.promote()
	west.wantRefused("a b c y", "")
	east.wantRefused("a b c x", "")
}

func TestClosedBookCanBeOpenedAfterAFailover(t *testing.T) {
	east, west := newPair(t, OfBook)
	east.wantRefused("", "")
	west.must(west.exchange("a b c"))
	if tokens, _ := bookroot.ReadTokens(west.path); len(bookroot.LineHashes(tokens)) > 0 {
		t.Errorf("the standby of a closed book has the tokens %s", tokens)
	}
	west.promote()
	west.wantRefused("a b c", "")
}

func TestRecordThatCannotBeStoredStillCounts(t *testing.T) {
	east, west := newPair(t, OfLedger)
	east.wantRefused("a b", "")
	lock := filepath.Join(west.path, "tokens.lock")
	west.must(errors.Join(os.RemoveAll(lock), os.WriteFile(lock, nil, 0o600)))
	err := west.exchange("a b c")
	if _, got := west.Filter(fileOf("a b c")); err == nil || errors.Is(err, ErrUnread) ||
		len(got) != 1 {
		t.Errorf("the standby refuses %q, with the error %v", got, err)
	}
}

func TestDamagedListIsAnError(t *testing.T) {
	east, _ := newPair(t, OfLedger)
	list := east.inArchive("tokens-000000000002")
	east.must(os.WriteFile(list, []byte("x"), 0o600))
	if err := east.exchange("a b c"); !errors.Is(err, ErrUnread) {
		t.Fatalf("got %v, want ErrUnread", err)
	}
	east.must(os.Remove(list))
	east.wantRefused("a b c", "")
}

func TestRevokedLinesBoundary(t *testing.T) {
	m := &machine{T: t, Directory: OfBook(t.TempDir())}
	var names []string
	for i := range revokedMax + 1 {
		names = append(names, fmt.Sprint("t", i))
	}
	all := fileOf(strings.Join(names, " "))
	m.must(os.WriteFile(filepath.Join(m.path, bookroot.TokensName), all, 0o600))
	for _, removed := range []int{1, revokedMax, revokedMax + 1} {
		m.must(m.Edit(func([]byte) ([]byte, error) {
			return fileOf(strings.Join(names[removed:], " ")), nil
		}))
		if _, got := m.Filter(all); !slices.Equal(got, names[max(0, removed-revokedMax):removed]) {
			t.Errorf("after %d revocations, %d old lines are refused", removed, len(got))
		}
	}
}

func TestCopyInheritsRevocations(t *testing.T) {
	east, west := newPair(t, OfLedger)
	copyOf := func(source *machine) *machine {
		m := &machine{T: t, Directory: OfLedger(t.TempDir()), archive: east.archive}
		m.must(errors.Join(copymark.Write(vfs.OS{}, m.path, copymark.Notes{}),
			Inherit(m.path, source.path)))
		return m
	}
	// The archive has the deletion of a, but neither that of b nor the revocation of c.
	east.wantRefused("b c", "")
	east.must(errors.Join(east.Note(fileOf("c")), east.Revoke(bookroot.LineHashes(fileOf("c")))))
	backup := copyOf(east)
	copyOf(backup).wantRefused("a b c d", "a b c")

	// A list from before the deletion does not undo it.
	early := copyOf(backup)
	_, err := early.Merge(&archivefile.TokenList{
		Number: 1, Lines: bookroot.LineHashes(fileOf("a b c")),
	}, nil)
	early.must(err)
	early.wantRefused("a b c", "a b c")

	// A line that the primary puts back works again, even if the copy is updated from the backup.
	east.wantRefused("a", "")
	for _, m := range []*machine{copyOf(backup), west} {
		m.wantRefused("a b c", "b c")
		m.must(Inherit(m.path, backup.path))
		m.wantRefused("a b c", "b c")
	}

	east.must(os.WriteFile(backup.file(), []byte("damaged"), 0o600))
	if Inherit(t.TempDir(), backup.path) == nil {
		t.Error("a damaged record counts as empty")
	}
}
