package dataset

import (
	"path/filepath"
	"strings"
	"testing"

	"juno/embedded"
	"juno/vfs"
)

// fromSnapshot returns a ledger that begins with the current state, and has one more account.
func (b *books) fromSnapshot() *books {
	t := b.t
	file, path := filepath.Join(t.TempDir(), "books.juno"), filepath.Join(t.TempDir(), "later")
	if _, err := b.Export(t.Context(), file, false); err != nil {
		t.Fatal(err)
	}
	_, err := embedded.Import(t.Context(), file, path, embedded.ImportOptions{Keys: b.dir.Path})
	if err != nil {
		t.Fatal(err)
	}
	later := &books{t: t, dir: b.dir}
	if later.Ledger, err = embedded.Open(path, embedded.Options{}); err != nil {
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

	b.submit("CreateAccount carol")
	b.submit("CreateAccount dave") // so that it has as many entries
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
