package node

import (
	"os"
	"path/filepath"
	"testing"
)

// The file "archived" does not suffice for a reset to delete a log: the archive must deliver the
// entries once more.
func TestResetReadsTheArchiveBack(t *testing.T) {
	vault := filepath.Join(t.TempDir(), "vault")
	l := openWith(t, newLedger(t, true), tiered(t, vault))
	must(t, l, "operator", "CreateAccount a")
	archiveTo(t, l, vault)
	l.log.consultArchive(t.Context())
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	retained := func() int {
		if err := retainBeforeReset(l.dir, &l.settings); err != nil {
			t.Fatal(err)
		}
		return len(l.retainedLogs())
	}
	if got := retained(); got != 0 {
		t.Errorf("with the archive, %d logs are retained, want 0", got)
	}
	if err := os.RemoveAll(vault); err != nil {
		t.Fatal(err)
	}
	if got := retained(); got != 1 {
		t.Errorf("without the archive, %d logs are retained, want 1", got)
	}
}
