package node

import (
	"os"
	"path/filepath"
	"testing"

	"juno"
	"juno/verify"
)

// Since when a member's key is valid, and what an old entry gave, does not depend on whether the
// state is the one that the commands made, was computed again, or came with an export.
func TestLostAndImportedHistory(t *testing.T) {
	path := newLedger(t, true)
	l := open(t, path)
	early := must(t, l, "operator", "CreateAccount a", "CreateAccount b")[0].Index
	if _, err := l.Snapshot(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	late := must(t, l, "operator", "AdjustAccount a 1000%1")[0].Index
	const members = "SELECT subject, valid_from_index FROM keys WHERE role = 'node'"
	if got, want := query(t, l, members), "node1 1\n"; got != want {
		t.Errorf("keys: got %q, want %q", got, want)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(path, stateName)); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	if got, want := query(t, l, members), "node1 1\n"; got != want {
		t.Errorf("keys after the state was lost: got %q, want %q", got, want)
	}
	for _, index := range []juno.Index{early, late} {
		r, err := l.Receipt(t.Context(), index)
		if err != nil {
			t.Fatalf("receipt of entry %d: %v", index, err)
		}
		report, err := verify.ReceiptAnyResult(r, l.cluster)
		if err != nil || !report.ResultProven() {
			t.Errorf("receipt of entry %d: %v, %v", index, report, err)
		}
	}
	carrier, to := filepath.Join(t.TempDir(), "part.juno"), filepath.Join(t.TempDir(), "copy")
	if _, err := l.Export(t.Context(), carrier, false); err != nil {
		t.Fatal(err)
	}
	if _, err := Import(t.Context(), carrier, to, ImportOptions{Keys: path}); err != nil {
		t.Fatal(err)
	}
	if got, want := query(t, openReader(t, to), members), "node1 1\n"; got != want {
		t.Errorf("keys after an import: got %q, want %q", got, want)
	}
}
