package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"

	"juno/internal/cli"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

func TestShellPage(t *testing.T) {
	typeSession(t, filepath.Join("..", "..", "docs", "books", "SHELL.md"))
}

// TestHelpExamples runs the examples of \h in their order.
func TestHelpExamples(t *testing.T) {
	topics, err := os.ReadFile(filepath.Join("..", "..", "shell", "topics.txt"))
	if err != nil {
		t.Fatal(err)
	}
	examples := regexp.MustCompile(`Example:\n((?:  .*\n)+)`).FindAllSubmatch(topics, -1)
	if got, want := len(examples), 1+bytes.Count(topics, []byte("\n# ")); got != want {
		t.Fatalf("%d examples for %d topics", got, want)
	}
	args := []string{"shell", "books", "--as", "bank"}
	for _, example := range examples {
		args = append(args, "-c", string(example[1]))
	}
	t.Chdir(t.TempDir())
	run(t, nil, "juno", "init", "books", "--clients", "bank,bob")
	run(t, nil, "juno", args...)
}

// terminalShell is juno shell on a pseudo-terminal of 110 columns.
type terminalShell struct {
	*running
	keys *os.File
}

// supplierBooks changes into a new folder with the ledger books, which has three payments.
func supplierBooks(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	run(t, nil, "juno", "init", "books", "--clients", "shop")
	run(t, nil, "juno", "shell", "books", "-c", `CreateCurrency EUR 2
		Group { Open "assets:bank" kind asset floor none; Open "Müller" kind liability floor none }
		INSERT INTO transfers (reference, date, source, target, amount, currency, memo) VALUES
			('0041', '2026-01-15', 'Müller', 'assets:bank', 1250.50, 'EUR', 'Boards and screws'),
			('41', '2026-02-03', 'Müller', 'assets:bank', 1250.50, 'EUR', 'Boards and screws'),
			('0043', '2026-03-31', 'Müller', 'assets:bank', 99.90, 'EUR', 'Paint')`)
}

func startTerminalShell(t *testing.T) terminalShell {
	t.Helper()
	r := &running{t: t, dir: t.TempDir()}
	r.cmd = exec.CommandContext(t.Context(), "juno", "shell", "books")
	r.cmd.Env = append(os.Environ(), "HOME="+r.dir, "TERM=xterm", "NO_COLOR=1")
	keys, err := pty.StartWithSize(r.cmd, &pty.Winsize{Rows: 40, Cols: 110})
	if err != nil {
		t.Skipf("no pseudo-terminal here: %v", err)
	}
	late := time.AfterFunc(demoTestMax, func() { _ = r.cmd.Process.Kill() })
	t.Cleanup(func() {
		late.Stop()
		keys.Close()
	})
	r.out = keys
	r.await("juno@")
	return terminalShell{r, keys}
}

// enter types a line, and wants its output to have some texts, in their order.
func (s terminalShell) enter(line string, want ...string) {
	s.t.Helper()
	fmt.Fprint(s.keys, line+"\r")
	s.await("\n")
	from := s.seen
	s.await("juno@")
	output := s.got.String()[from:s.seen]
	rest, found := output, false
	for _, text := range want {
		if _, rest, found = strings.Cut(rest, text); !found {
			s.t.Fatalf("%s\nprinted:\n%s\nwant %q", line, output, text)
		}
	}
}

func (s terminalShell) quit() {
	s.t.Helper()
	fmt.Fprint(s.keys, ".quit\r")
	s.end(cli.ExitOK)
}

// TestAuditAtTerminal finds the payments that a supplier's list lacks, keeps them as a view, and
// writes them out with a receipt. The list is in Windows-1252, as a German Excel saves it.
func TestAuditAtTerminal(t *testing.T) {
	testenv.Slow(t)
	supplierBooks(t)
	list := []byte("Zahlungseing\xe4nge;;;\r\n;;;\r\nPosten;Firma;Datum;Betrag\r\n" +
		"0041;M\xfcller;15.01.2026;1.250,50 \x80\r\n0043;M\xfcller;31.03.2026;99,90 \x80\r\n" +
		"Summe;;;1.350,40 \x80\r\n")
	if err := os.WriteFile("liste.csv", list, 0o600); err != nil {
		t.Fatal(err)
	}
	s := startTerminalShell(t)
	s.enter(`\h read_csv`, "Syntax:", "Example:")
	s.enter("TABLE postings;", "account", "amount", "actor", "date", "reference", "memo", "not fit")
	s.enter("TABLE accounts_history;", "name", "delta", "actor", "committed_at", "not fit")
	s.enter(`\log`, "log_index", "committed_at", "signer", "command", "shop", "CreateCurrency")
	s.enter("CREATE TEMP VIEW list AS SELECT * FROM read_\tlis\t', encoding => 'windows-1252');",
		"line 6 is left out as a total", "CREATE VIEW")
	s.enter("CREATE TEMP VIEW paid AS SELECT reference, source, date, amount FROM transfers;",
		"CREATE VIEW")
	s.enter("SELECT count(*) AS n FROM paid p JOIN list l ON l.Po\t = p.r\t \\gx", "n", " 2")
	s.enter("CREATE TEMP VIEW missing AS TABLE paid EXCEPT TABLE list;", "CREATE VIEW")
	s.enter(`\copy missing TO 'missing.csv' WITH CSV HEADER`, "COPY 1")
	s.enter(`\receipt missing.json`, "missing.json proves 1 row")
	s.enter(`\! cat missing.csv`, "reference,source,date,amount\r\n41,Müller,2026-02-03,1250.5\r\n")
	s.quit()
	proven := run(t, nil, "juno", "verify", "missing.json", "--unpinned")
	for _, want := range []string{
		fmt.Sprintf("from the caller, not from the ledger. SHA-256 of the file: %x",
			sha256.Sum256(list)),
		"has exactly this row:", "2026-02-03",
		`defines them itself: "paid, caller's file liste.csv`,
	} {
		if !strings.Contains(proven, want) || strings.Contains(proven, "does not plainly read") {
			t.Errorf("juno verify prints:\n%s\nwant %q, about the ledger", proven, want)
		}
	}
}

// TestFiguresAtTerminal wants the signs of the books, decimals, and refusals that stand out.
func TestFiguresAtTerminal(t *testing.T) {
	testenv.Slow(t)
	supplierBooks(t)
	s := startTerminalShell(t)
	s.enter("SELECT avg(amount) FROM transfers;", "≈866.966667")
	s.enter(`Post debit "assets:bank" 3000 EUR, credit "Müller" 3000 EUR`,
		"assets:bank", "-2600.90", " 399.10")
	s.enter(`\accounts assets`, "book_balance", " 399.10")
	s.enter(`Open "assets:bank"`, "refused")
	s.enter(`\log`, "status", "refused", "applied")
	s.enter("SET juno.as_of = 7;", "SET")
	s.await(" as of 7> ")
	s.enter(`\places off`)
	s.enter("SELECT avg(amount) FROM transfers;", "26009%30")
	s.quit()
}

// TestIdleShellReleasesLock writes beside a shell that has written, and waits in a transaction.
func TestIdleShellReleasesLock(t *testing.T) {
	testenv.Slow(t)
	supplierBooks(t)
	s := startTerminalShell(t)
	s.enter(`Open "first"`, "ok, entry")
	s.enter("BEGIN;", "BEGIN")
	s.enter("SELECT balance FROM accounts WHERE name = 'first' FOR UPDATE;", "locks nothing")
	s.enter(`Open "discarded"`)
	if err := testcluster.Poll(t.Context(), func() error {
		other := exec.Command("juno", "shell", "books", "-c", "AdjustAccount first 7 EUR")
		if out, err := other.CombinedOutput(); err != nil {
			return fmt.Errorf("the second writer: %w\n%s", err, out)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	s.enter("COMMIT;", "could not serialize")
	s.enter(`\accounts first`, "7.00")
	s.enter(`Open "discarded"`, "ok, entry")
	s.quit()
}

// TestLargeFileJoins joins 100,000 rows, and wants an index on them for each type of key.
func TestLargeFileJoins(t *testing.T) {
	testenv.Long(t)
	supplierBooks(t)
	list := []byte("Ref;Day;Amount;Text\n")
	for i := range 100_000 {
		list = fmt.Appendf(list, "%04d;31.03.2026;%d,01;%s\n", i, i, strings.Repeat("words ", 15))
	}
	if err := os.WriteFile("list.csv", list, 0o600); err != nil {
		t.Fatal(err)
	}
	got := run(t, nil, "juno", "shell", "books", "--format", "csv", "-c",
		"SELECT count(*), count(t.amount), sum(l.amount) FROM transfers t "+
			"RIGHT JOIN read_csv('list.csv') l ON t.reference = l.ref", "-c", `\receipt list.json`)
	if want := "\n100000,2,4999951000\n"; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	run(t, nil, "juno", "verify", "list.json", "--unpinned")
	for _, on := range []string{"l.ref = t.reference", "l.day = t.date", "l.amount = t.amount"} {
		plan := run(t, nil, "juno", "shell", "books", "-c", "EXPLAIN SELECT 1 FROM transfers t "+
			"WHERE source = 'x' AND NOT EXISTS (SELECT 1 FROM read_csv('list.csv') l WHERE "+on+")")
		if !strings.Contains(plan, "HASH JOIN") {
			t.Errorf("%s scans the file for each row:\n%s", on, plan)
		}
	}
}
