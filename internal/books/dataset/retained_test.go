package dataset

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// fromSnapshot returns a ledger that begins with the current state, and has one more account.
func (b *books) fromSnapshot() *books {
	t := b.t
	file, path := filepath.Join(t.TempDir(), "books.juno"), filepath.Join(t.TempDir(), "later")
	if _, err := b.Export(t.Context(), file, false); err != nil {
		t.Fatal(err)
	}
	_, err := node.Import(t.Context(), file, path, node.ImportOptions{Keys: b.dir.Path})
	if err != nil {
		t.Fatal(err)
	}
	later := &books{t: t, dir: b.dir}
	later.Ledger, err = node.OpenFor(takeover.Promote, path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = later.Close() })
	if later.bank, err = later.Client("bank"); err != nil {
		t.Fatal(err)
	}
	later.submit("CreateAccount carol")
	return later
}

// What a ledger that begins with a snapshot does not know is an error, and never a finding.
func TestAgainstSnapshot(t *testing.T) {
	b := openBooks(t)
	later := b.fromSnapshot()
	whole, tail := storeOf(t, vfs.NewMem()), storeOf(t, vfs.NewMem())
	b.update(whole)
	_, err := Verify(t.Context(), whole, Checks{Against: later})
	if err == nil || !strings.Contains(err.Error(), "begins with a snapshot") {
		t.Errorf("a dataset from entry 1: %v", err)
	}

	if _, err := b.Snapshot(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	b.submit("CreateAccount carol")
	later = b.fromStoredSnapshot() // it has the same history
	o := later.options(tail)
	o.From = later.Dropped() + 1
	if _, err := Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	if got := problem(t, tail, Checks{Against: later}); got != "" {
		t.Errorf("against its own ledger: %s", got)
	}
	_, err = Verify(t.Context(), tail, Checks{Against: b})
	if err == nil || !strings.Contains(err.Error(), "cannot be compared") {
		t.Errorf("against a ledger that knows when alice last changed: %v", err)
	}
}

// fromStoredSnapshot returns a copy of the ledger that begins with its newest stored snapshot.
func (b *books) fromStoredSnapshot() *books {
	t := b.t
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(b.Certified(t.Context()))
	// An export takes a new snapshot if the directory has the node's key.
	key := filepath.Join(b.dir.Path, "keys", "node.key")
	check(nil, os.Rename(key, key+".away"))
	defer func() { check(nil, os.Rename(key+".away", key)) }()
	reader, err := node.OpenReader(b.dir.Path, node.Options{})
	check(nil, err)
	defer reader.Close()
	file, path := filepath.Join(t.TempDir(), "books.juno"), filepath.Join(t.TempDir(), "later")
	check(reader.Export(t.Context(), file, false))
	check(node.Import(t.Context(), file, path, node.ImportOptions{}))
	later, err := node.OpenReader(path, node.Options{})
	check(nil, err)
	t.Cleanup(func() { _ = later.Close() })
	return &books{Ledger: later, t: t, dir: b.dir}
}

// A ledger that begins with a snapshot can continue a dataset that ends after that snapshot. The
// NULLs that it writes are no finding, and hide none.
func TestContinuedFromSnapshot(t *testing.T) {
	for _, rules := range []uint8{juno.ContractsVersion, juno.RulesVersion()} {
		testContinuedFromSnapshot(t, openBooksWithRules(t, rules))
	}
}

func testContinuedFromSnapshot(t *testing.T, b *books) {
	data := storeOf(t, vfs.NewMem())
	if _, err := b.Snapshot(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	b.submit("CreateAccount carol")
	b.update(data)
	b.submit("CreateAccount dave", "transfer(alice->carol, 1%1)")
	m := b.fromStoredSnapshot().update(data)
	if got := problem(t, data, Checks{Against: b}); !strings.Contains(got, "cannot be compared") {
		t.Errorf("against the whole ledger: %q", got)
	}

	f := &m.Files[m.find("transfers/000000000001.parquet")]
	rows := b.rows(f)
	rows.Add(rows.Cells[0]...)
	rewrite(t, data, f, Table{Name: f.Table, Ledger: m.Ledger, Decimals: m.Decimals}, rows)
	refused(t, data, m, Checks{Against: b}, "another number of rows")
}
