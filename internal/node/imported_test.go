package node

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	sqlquery "juno/internal/query"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/internal/write/typed"
)

// importedBooks returns a directory that begins with a snapshot, and the archive of the entries
// before it. The limited client shop was paid there under the reference "old".
func importedBooks(t *testing.T) (path, vault string) {
	root := t.TempDir()
	old, file := filepath.Join(root, "old"), filepath.Join(root, "file")
	path, vault = filepath.Join(root, "books"), filepath.Join(root, "vault")
	_, err := datadir.Create(old, datadir.Options{Clients: []string{"bank", "shop"}})
	if err != nil {
		t.Fatal(err)
	}
	l := openWith(t, old, Options{})
	must(t, l, "bank", `Open "a" floor none`, `Open "b" owner "shop"`, `SetScope "shop" "b"`,
		`Post ref "old" tag "k" "v" debit "a" 1 XXX, credit "b" 1 XXX`)
	archiveTo(t, l, vault)
	if _, err := l.Export(t.Context(), file, false); err != nil {
		t.Fatal(err)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := Import(t.Context(), file, path, ImportOptions{Keys: old}); err != nil {
		t.Fatal(err)
	}
	return resumeCopy(t, path), vault
}

// The payments complete an index block whose first entries are only in the archive.
func TestCloseWhileIndexingReadsTheArchive(t *testing.T) {
	testenv.Slow(t)
	path, vault := importedBooks(t)
	l := openWith(t, path, tiered(t, vault))
	testcluster.Await(t, "the history", func() bool { return l.FirstEntry() == 1 })
	l = reopen(t, l, tiered(t, vault))
	submitTexts(t, l, "bank", juno.Batch, pay(300)...)
	if err := l.Close(); err != nil {
		t.Error(err)
	}
}

func TestLookupWithoutEarlyEntries(t *testing.T) {
	testenv.Slow(t)
	path, _ := importedBooks(t)
	l := openWith(t, path, Options{})
	must(t, l, "bank", `Post ref "new" debit "a" 1 XXX, credit "b" 1 XXX`)
	must(t, l, "shop", `Post ref "own" debit "b" 1 XXX, credit "a" 1 XXX`)
	for _, c := range []struct {
		reader, reference, client string
		found                     int
		unknown                   bool
	}{
		{"bank", "new", "", 1, false},
		{"bank", "unused", "", 0, false},
		{"shop", "new", "", 1, false},
		{"shop", "own", "", 1, false},
		{"shop", "unused", "shop", 0, false},
		{"shop", "old", "", 0, true},
		{"shop", "old", "bank", 0, true},
	} {
		key, errKey := l.dir.ClientKey(c.reader)
		reader, err := l.AsReader(t.Context(), key.Public().ID())
		if err := errors.Join(errKey, err); err != nil {
			t.Fatal(err)
		}
		// As in a cluster, only the node knows the scope of the key.
		node := func(_ context.Context, q juno.Query) (juno.Rows, error) {
			return l.Query(reader, q)
		}
		found, _, err := typed.Lookup(t.Context(), node, c.reference, c.client, 0)
		_, missing := sqlquery.AsMissingHistory(err)
		if len(found) != c.found || missing != c.unknown || err != nil && !missing {
			t.Errorf("%+v: %d entries, %v", c, len(found), err)
		}
	}
}
