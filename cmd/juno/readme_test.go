package main

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

// readme is the page that everybody begins with.
var readme = filepath.Join("..", "..", "README.md")

// These pages have the example programs.
var (
	goPage      = filepath.Join("..", "..", "docs", "develop", "GO.md")
	clientsPage = filepath.Join("..", "..", "docs", "develop", "CLIENTS.md")
)

// TestReadmeSession types the README's session into one shell.
func TestReadmeSession(t *testing.T) {
	typeSession(t, readme)
}

// TestTutorialSession does so with the tutorial.
func TestTutorialSession(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "curl")
	typeSession(t, filepath.Join("..", "..", "docs", "TUTORIAL.md"))
}

// TestBooksSession does so with the way from a bank statement to a balance sheet.
func TestBooksSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "books", "BOOKS.md"))
}

// TestPendingSession does so with pending entries and their recipes.
func TestPendingSession(t *testing.T) {
	testenv.Slow(t)
	typeHere(t, filepath.Join("..", "..", "docs", "develop", "PENDING.md"))
}

// TestRetriesSession does so with the page on retries.
func TestRetriesSession(t *testing.T) {
	typeHere(t, filepath.Join("..", "..", "docs", "develop", "RETRIES.md"))
}

// TestRequestsSession does so with the page on request numbers.
func TestRequestsSession(t *testing.T) {
	typeHere(t, filepath.Join("..", "..", "docs", "reference", "REQUESTS.md"))
}

// TestTransactionsSession does so with transactions, through psql.
func TestTransactionsSession(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "curl")
	testenv.Need(t, "psql")
	typeSession(t, filepath.Join("..", "..", "docs", "develop", "TRANSACTIONS.md"))
}

// TestReconciliationSession does so with the matching of statements and books.
func TestReconciliationSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "books", "RECONCILIATION.md"))
}

// TestImportSession does so with each shape of an imported file.
func TestImportSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "reference", "IMPORT.md"))
}

// TestFunctionsSession does so with the examples of SQL functions.
func TestFunctionsSession(t *testing.T) {
	typeHere(t, filepath.Join("..", "..", "docs", "reference", "FUNCTIONS.md"))
}

// TestPrivacySession does so with the page on limited readers.
func TestPrivacySession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "PRIVACY.md"))
}

// TestAuditSession does so with the audit recipes.
func TestAuditSession(t *testing.T) {
	typeSession(t, filepath.Join("..", "..", "docs", "books", "AUDIT.md"))
}

// TestTenantsSession does so with the page on many books.
func TestTenantsSession(t *testing.T) {
	testenv.Long(t)
	for _, program := range []string{"curl", "psql", "flock"} {
		testenv.Need(t, program)
	}
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "TENANTS.md"))
}

// TestHTTPSession does so with the examples of the HTTP API.
func TestHTTPSession(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "curl")
	typeSession(t, filepath.Join("..", "..", "docs", "reference", "HTTP.md"))
}

// TestBackupSession does so with backups and restores.
func TestBackupSession(t *testing.T) {
	testenv.Long(t)
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "BACKUP.md"))
}

// TestFailoverSession does so with a primary and its standby.
func TestFailoverSession(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "curl")
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "FAILOVER.md"))
}

// TestRecoverySession does so with the recovery of a voter and of a lost quorum.
func TestRecoverySession(t *testing.T) {
	testenv.Long(t)
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "RECOVERY.md"))
}

// TestRestoredVoterSession does what that page forbids: it starts a voter from a backup.
func TestRestoredVoterSession(t *testing.T) {
	testenv.Long(t)
	typeSession(t, filepath.Join("testdata", "restored_voter.txt"))
}

// TestContractsSession does so with the session of the page on contracts.
func TestContractsSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "develop", "CONTRACTS.md"))
}

// TestOperationsSession does so with what operators are told to do.
func TestOperationsSession(t *testing.T) {
	testenv.Long(t)
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "OPERATIONS.md"))
}

// TestKeysSession does so with the page on keys.
func TestKeysSession(t *testing.T) {
	testenv.Long(t)
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "KEYS.md"))
}

// TestArchivesSession does so with that of the page on archives.
func TestArchivesSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "ARCHIVES.md"))
}

// TestDatasetsSession does so with that of the page on datasets.
func TestDatasetsSession(t *testing.T) {
	testenv.Slow(t)
	typeSession(t, filepath.Join("..", "..", "docs", "books", "DATASETS.md"))
}

// TestWitnessesSession does so with the page on witnesses: a thief of all keys of a ledger shows a
// second history, and nobody who asks a witness believes it.
func TestWitnessesSession(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "curl")
	typeSession(t, filepath.Join("..", "..", "docs", "operate", "WITNESSES.md"))
}

// typeSession types the sessions of a page into a shell. The juno there is the one of TestMain.
func typeSession(t *testing.T, page string) {
	t.Helper()
	program, err := exec.LookPath("juno")
	if err != nil {
		t.Fatal(err)
	}
	typist.Session(t, page, filepath.Dir(program))
}

// TestClientsProgram runs the Go program of docs/develop/GO.md and compares its output with its
// comment. A second run finds the ledger of the first, and must print the same.
func TestClientsProgram(t *testing.T) {
	testenv.Long(t)
	for _, program := range typist.Blocks(t, goPage, "go") {
		built := filepath.Join(t.TempDir(), "program")
		buildHere(t, program, built)
		_, comment, _ := strings.Cut(program, "// Output:\n")
		var want strings.Builder
		for line := range strings.Lines(comment) {
			if text, ok := strings.CutPrefix(strings.TrimSpace(line), "// "); ok {
				want.WriteString(text + "\n")
			}
		}
		dir := t.TempDir()
		for _, which := range []string{"first", "second"} {
			cmd := exec.Command(built)
			cmd.Dir = dir
			got, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("%s run: %v\n%s", which, err, got)
			}
			if string(got) != want.String() {
				t.Errorf("the %s run prints\n%s, want\n%s", which, got, want.String())
			}
		}
	}
}

// buildHere builds a program that imports internal packages, so it must lie inside of this module.
// It does so for the compiler only: other tests look through the module meanwhile.
func buildHere(t *testing.T, program, built string) {
	t.Helper()
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	source, overlay := built+".go", built+".json"
	file := filepath.Join(here, "readme", "main.go")
	text, err := json.Marshal(map[string]any{"Replace": map[string]string{file: source}})
	if err != nil {
		t.Fatal(err)
	}
	err = os.WriteFile(source, []byte(program), 0o600)
	if err := errors.Join(err, os.WriteFile(overlay, text, 0o600)); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("go", "build", "-overlay", overlay, "-o", built, file).CombinedOutput()
	if err != nil {
		t.Fatalf("build: %v\n%s", err, out)
	}
}
