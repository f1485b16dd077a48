package node

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/bench/audit"
	sqlquery "juno/internal/query"
	"juno/internal/sys/vfs"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/snapshot"
)

// The books are long enough for column blocks and hash tables under the usual limits.
func TestFastPathsOverArchivedAndRestoredHistory(t *testing.T) {
	testenv.Slow(t)
	vault, path := newVault(t), filepath.Join(t.TempDir(), "books")
	if _, err := datadir.Create(path, datadir.Options{CheckpointEvery: 1000}); err != nil {
		t.Fatal(err)
	}
	options := tiered(t, vault)
	options.SegmentBytes = 64 << 10
	l, books := openWith(t, path, options), audit.Books{Entries: 8500}
	for texts := range slices.Chunk(books.Commands(), 500) {
		submitTexts(t, l, "operator", juno.Batch, texts...)
	}
	qs, prefix := &questions{}, sqlquery.Settings{Dialect: juno.DialectPostgres}.Prefix()
	for _, q := range books.Queries(1, 18) {
		fast := juno.Query{Text: prefix + q.Text, At: l.Head().Index}
		want, err := ask(t, l, sqlquery.Request{Query: fast, FromLog: true}.Encode())
		if err != nil {
			t.Fatalf("%s: %v", q.Text, err)
		}
		qs.all, qs.answers = append(qs.all, fast), append(qs.answers, want)
	}
	archiveTo(t, l, vault)
	testcluster.Await(t, "the log to shrink", func() bool {
		submitTexts(t, l, "operator", juno.Batch, slices.Repeat([]string{
			`Post debit "assets:bank:0" 1 USD, credit "assets:bank:1" 1 USD`,
		}, 100)...)
		return l.Dropped() > 5000
	})
	archiveTo(t, l, vault)
	qs.check(t, l)

	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	blocks, _ := filepath.Glob(filepath.Join(path, "state", "*.col"))
	if len(blocks) == 0 {
		t.Fatal("the ledger has no column blocks")
	}
	for _, name := range blocks { // they are made again from the archive
		if err := os.Remove(name); err != nil {
			t.Fatal(err)
		}
	}
	qs.check(t, openWith(t, path, options))

	store, err := objects.Open(vault, vfs.OS{})
	if err != nil {
		t.Fatal(err)
	}
	restored := filepath.Join(t.TempDir(), "restored")
	_, err = ImportFrom(t.Context(), restored, ImportOptions{}, func(to snapshot.Receiver) error {
		return archive.Read(t.Context(), store, l.cluster, to, nil)
	})
	if err != nil {
		t.Fatal(err)
	}
	qs.check(t, openWith(t, restored, Options{}))
}
