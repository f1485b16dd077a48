package conformance

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// A directory leaves the entries that it lacks out of a result, and a cluster refuses the query.
func TestImportWithoutTheWholeHistory(t *testing.T) {
	testenv.Long(t)
	file := filepath.Join(t.TempDir(), "statement.csv")
	check(t, os.WriteFile(file, []byte("date,description,amount\n2025-01-02,rent,12.50\n"), 0o600))
	for _, ledger := range []string{newPartialLedger(t), "--connect=" + newPartialCluster(t)} {
		for _, want := range []string{"1 added, 0 known", "0 added, 1 known"} {
			out, err := exec.CommandContext(t.Context(), testenv.Juno(t), "import", ledger, file,
				"--account", "checking", "--currency", "USD", "--create").CombinedOutput()
			if err != nil || !strings.Contains(string(out), want) {
				t.Errorf("juno import %s: %v\n%swant %q", ledger, err, out, want)
			}
		}
	}
}
