package backend

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/test/testenv"
	"juno/shell"
	"juno/verify"
	"juno/wal"
)

func mustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// overdueLedger returns a stopped ledger and a backup that was taken while it ran. All 100 of the
// account a are reserved until a time long ago: 60 for a scheduled payment, and 40 in a hold.
func overdueLedger(t *testing.T, more ...string) (path, backup string) {
	testenv.TrustClock(t)
	path, backup = filepath.Join(t.TempDir(), "books"), filepath.Join(t.TempDir(), "monday")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"ann"}, Created: 1})
	mustSucceed(t, err)
	l, err := node.Open(path, node.Options{Clock: func() juno.Millis { return 1000 }})
	mustSucceed(t, err)
	ann, err := l.Client("ann")
	mustSucceed(t, err)
	_, err = ann.SubmitEach(t.Context(), append([]string{
		`Group { Open "a"; Open "b"; Do "AdjustAccount a 100 XXX" }`,
		`Post ref "r" pending for 5 seconds then capture debit "a" 60 XXX, credit "b" 60 XXX`,
		`Post ref "h" pending for 6 seconds debit "a" 40 XXX, credit "b" 40 XXX`,
	}, more...), juno.Single, nil)
	mustSucceed(t, err)
	_, _, err = datadir.Backup(path, backup, datadir.BackupOptions{})
	mustSucceed(t, err)
	mustSucceed(t, l.Close())
	return path, backup
}

// keepsLog fails the test if the log of a directory has changed when the result is called.
func keepsLog(t *testing.T, path string) func() {
	read := func() map[string]string {
		names, err := filepath.Glob(filepath.Join(path, "log", "*"))
		mustSucceed(t, err)
		files := map[string]string{}
		for _, name := range names {
			b, err := os.ReadFile(name)
			mustSucceed(t, err)
			files[name] = string(b)
		}
		return files
	}
	before := read()
	return func() {
		t.Helper()
		if !maps.Equal(before, read()) {
			t.Errorf("the log of %s has changed", path)
		}
	}
}

func runShell(t *testing.T, path string, commands ...string) (rows, warnings string) {
	t.Helper()
	var out, errs bytes.Buffer
	s, err := OpenSession(Options{Err: &errs}, path, "")
	mustSucceed(t, err)
	code := shell.Run(t.Context(), shell.Options{
		Ledger: s.Shell(), Commands: commands, Format: "csv", Stdout: &out, Stderr: &errs,
	})
	mustSucceed(t, s.Close())
	if code != 0 {
		t.Fatalf("%q: %s%s", commands, &out, &errs)
	}
	return strings.ReplaceAll(out.String(), "\r", ""), errs.String()
}

const (
	availableOfA = "SELECT balance, available FROM accounts WHERE name = 'a'"
	payReleased  = `Post debit "a" 40 XXX, credit "b" 40 XXX`
)

func TestAQueryShowsPassedDeadlinesWithoutWriting(t *testing.T) {
	path, _ := overdueLedger(t)
	unchanged := keepsLog(t, path)
	queries := []string{
		availableOfA, "SELECT reference, state, ended_index FROM pending_entries",
		"SELECT log_index, transfer_id, amount FROM transfers " +
			"JOIN journal USING (log_index, entry)",
		`SET STATEMENT scope = '"b"' FOR SELECT account, amount FROM postings`,
	}
	before, warnings := runShell(t, path, queries...)
	if !strings.Contains(before, "\n40,40\n") || strings.Count(warnings, "warning:") != 1 {
		t.Errorf("got %s%s, want 40 available and one warning", before, warnings)
	}
	listing := warnings[strings.Index(warnings, "SELECT"):]
	if rows, _ := runShell(t, path, listing); strings.Count(rows, ",pending,") != 2 {
		t.Errorf("the query of the warning gives %s", rows)
	}
	rows, _ := runShell(t, path, "BEGIN", payReleased,
		"SELECT balance FROM accounts_history WHERE name = 'a' AND currency = 'XXX'", "ROLLBACK")
	if !strings.Contains(rows, "\n100\n40\n0\n") {
		t.Errorf("a transaction sees the balances %s", rows)
	}
	unchanged()
	runShell(t, path, `Open "c"`)
	if after, warnings := runShell(t, path, queries...); after != before || warnings != "" {
		t.Errorf("after a write: %s%s\nbefore it: %s", after, warnings, before)
	}
}

func TestMessagesSayHowToRecordPassedDeadlines(t *testing.T) {
	path, backup := overdueLedger(t)
	// A backup refuses writes, so nothing advises one there.
	for dir, want := range map[string]bool{path: true, backup: false} {
		var warning strings.Builder
		l, err := OpenReader(Options{Err: io.Discard}, dir)
		mustSucceed(t, err)
		_, err = WarnOverdue(Options{Err: &warning}, l)
		mustSucceed(t, err)
		_, err = l.Receipt(t.Context(), l.Head().Index+1)
		if !errors.Is(err, wal.ErrOutOfRange) {
			t.Fatalf("the receipt of the payment: %v", err)
		}
		for _, text := range []string{warning.String(), err.Error()} {
			if got := strings.Contains(text, "juno snapshot create "+dir); got != want {
				t.Errorf("%q names the remedy: %t, want %t", text, got, want)
			}
		}
		mustSucceed(t, l.Close())
	}
}

func TestATransactionCommitsAfterPassedDeadlines(t *testing.T) {
	for _, level := range []string{"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"} {
		path, _ := overdueLedger(t)
		rows, _ := runShell(t, path, "BEGIN ISOLATION LEVEL "+level, availableOfA,
			"SELECT count(*) FROM transfers", payReleased, "COMMIT", availableOfA)
		if !strings.Contains(rows, "\n40,40\n") || !strings.HasSuffix(rows, "\n0,0\n") {
			t.Errorf("%s: %s", level, rows)
		}
	}
}

func TestVoidedEntriesAreNotOverdue(t *testing.T) {
	path, _ := overdueLedger(t, `Void "r"`, `Void "h"`)
	if _, warnings := runShell(t, path, availableOfA); warnings != "" {
		t.Error(warnings)
	}
}

func TestABackupIsReadAsItWas(t *testing.T) {
	_, backup := overdueLedger(t)
	unchanged := keepsLog(t, backup)
	rows, warnings := runShell(t, backup, availableOfA)
	if !strings.HasSuffix(rows, "\n100,0\n") || !strings.Contains(warnings, "is a copy") {
		t.Errorf("got %s%s, want both entries pending, and a warning", rows, warnings)
	}
	// The backup was taken before the node had written a certificate.
	l, err := OpenReader(Options{Err: io.Discard}, backup)
	mustSucceed(t, err)
	receipt, err := l.Receipt(t.Context(), 4)
	mustSucceed(t, err)
	_, err = verify.ReceiptAnyResult(receipt, l.Directory().Genesis.ID())
	mustSucceed(t, err)
	if info, err := l.ExportTo(t.Context(), io.Discard, true); err != nil || info.To != 5 {
		t.Errorf("the export has %+v, %v; want all four entries", info, err)
	}
	mustSucceed(t, l.Close())
	unchanged()
	resume(t, backup)
	rows, _ = runShell(t, backup, payReleased, availableOfA)
	if !strings.HasSuffix(rows, "\n0,0\n") || IsCopy(backup) {
		t.Errorf("after its resume: %s, a copy: %t", rows, IsCopy(backup))
	}
}

// The original stands for a copy made with cp, since nothing tells them apart without an archive.
func TestAScrubSignsNoEntry(t *testing.T) {
	original, backup := overdueLedger(t)
	for _, path := range []string{original, backup} {
		l, err := OpenRepairing(t.Context(), Options{Err: io.Discard}, path, nil)
		mustSucceed(t, err)
		if head := l.Head().Index; head != 4 {
			t.Errorf("%s has %d entries, want 4", path, head)
		}
		mustSucceed(t, l.Close())
	}
}
