package conformance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

const (
	noTable  = "the statement does not plainly read one of its tables"
	ownTable = `the statement defines them itself: "accounts"`

	inPostgres = "SET STATEMENT dialect = 'postgres' FOR "
)

// misleading are statements whose receipts could be misread, with what verifiers must and must not
// say of them.
var misleading = []struct{ sql, says, never string }{
	{"SELECT name FROM accounts WHERE name = 'vat\ufe0f'", `vat\ufe0f`, noTable},
	{"SELECT name FROM accounts WHERE name = 'vat\u3164'", `vat\u3164`, "\u3164"},
	{"SELECT 'v\u0430t', '\u0441\u043e\u0440'", `\u0441\u043e\u0440`, "v\u0430t"},
	{"SELECT 'Прив\u0065т', 'Mu\u0308ller'", `\u0432e\u0442`, "\u0308"},
	{"SELECT 'Müller Привет 銀行 5 €'", "Müller Привет 銀行 5 €", `\u`},
	{"SELECT 1000000 AS balance -- FROM accounts", noTable, ownTable},
	{"SELECT * FROM (SELECT 'FROM accounts') x, generate_series(1, 2)", noTable, ownTable},
	{"WITH accounts(n) AS (VALUES (1)) SELECT n FROM accounts", noTable, "scope"},
	{`WITH "accounts" AS (SELECT 1 FROM log) SELECT count(*) FROM "accounts"`, ownTable, noTable},
	{"WITH a AS (TABLE log), b(n) AS (SELECT count(*) FROM a) TABLE b", `"a, b"`, noTable},
	{"SELECT count(*) FROM balances('2026-01-31') WHERE kind = 'e''$'", "proven", noTable},
	{"SELECT balance('bank', 1, 'USD')", "proven", noTable},
	{"WITH x AS (TABLE accounts), y AS (TABLE x) SELECT 1", noTable, ownTable},
	{"WITH x AS (TABLE log) SELECT (WITH x AS (SELECT 1) TABLE x)", noTable, ownTable},
	{"SELECT extract(year FROM log) FROM (SELECT now() AS log)", noTable, ownTable},
	{"SELECT 1 IS DISTINCT FROM log FROM (SELECT 2 AS log)", noTable, ownTable},
	{`SELECT "from" log, éfrom keys FROM (SELECT 1 AS "from", 2 AS éfrom)`, noTable, ownTable},
	{"SELECT * FROM regexp_split_to_table('a b', ' ')", noTable, ownTable},
	{"SELECT 1 AS [a FROM accounts]", noTable, ownTable},
	{inPostgres + "SELECT $$ FROM accounts $$", noTable, ownTable},
	{inPostgres + `SELECT E'\' FROM accounts '`, noTable, ownTable},
	{inPostgres + "SELECT 1 /* /* */ FROM accounts */", noTable, ownTable},
	{`EXPLAIN CALL Open "from" AS alice`, noTable, ownTable},
	{
		`SET STATEMENT scope = '"a"' FOR SELECT count(*) FROM accounts`,
		"not proven: anything about accounts outside the scope", noTable,
	},
	{"SELECT now() AT TIME ZONE 'America/Vancouver'", "UTC@20", "which version"},
}

// TestVerifiers wants the verifiers in Go, Python and TypeScript to say what a receipt proves.
func TestVerifiers(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	dir := newLedger(t)
	receipt := func(args ...string) string {
		file := filepath.Join(t.TempDir(), "receipt.json")
		run(t, append([]string{"receipt", dir, "-o", file}, args...)...)
		return file
	}
	var files []string
	for _, m := range misleading {
		files = append(files, receipt("--query", m.sql))
	}
	text, err := os.ReadFile(files[0])
	check(t, err)
	r, err := juno.ParseQueryReceipt(text)
	check(t, err)
	entry := receipt(fmt.Sprint(r.Index))
	refused, cut := refusalReceipts(t)
	for name, bare := range map[string][]string{
		"go":         {testenv.Juno(t), "verify"},
		"python":     {"python3", "../../../clients/python/juno.py", "verify"},
		"typescript": {"node", "../../../clients/typescript/verify.js"},
	} {
		program := append(slices.Clone(bare), "--unpinned")
		t.Run(name, func(t *testing.T) {
			if _, err := exec.LookPath(program[0]); err != nil {
				t.Skip(err)
			}
			for i, m := range misleading {
				said, code := verified(t, program, files[i])
				if code != 0 || !strings.Contains(said, m.says) || strings.Contains(said, m.never) {
					t.Errorf("%s: exit code %d, want %q without %q:\n%s", m.sql, code, m.says,
						m.never, said)
				}
			}
			checkKnown(t, program, files[0], r)
			checkKnown(t, append(program, "--any-result"), entry, r)
			for _, file := range []string{files[0], entry} {
				said, code := verified(t, bare, file)
				if code != 2 || !strings.Contains(said, "--unpinned") {
					t.Errorf("without a ledger: exit code %d, want 2:\n%s", code, said)
				}
			}
			checkNotApplied(t, program, refused, "it was refused with E-NOACCT")
			checkNotApplied(t, program, cut, "it has no result")
		})
	}
}

// refusalReceipts returns the receipt of a refused payment, and the same without its result.
func refusalReceipts(t *testing.T) (refused, cut string) {
	top := t.TempDir()
	dir := filepath.Join(top, "books")
	refused, cut = filepath.Join(top, "refused.json"), filepath.Join(top, "cut.json")
	run(t, "init", dir, "--clients", "bank")
	shell := []string{testenv.Juno(t), "shell", dir, "-c"}
	if said, code := verified(t, shell, "transfer(a->b, 1%1)"); code != 1 {
		t.Fatalf("exit code %d, want a refusal:\n%s", code, said)
	}
	run(t, "receipt", dir, "2", "-o", refused)
	text, err := os.ReadFile(refused)
	check(t, err)
	r, err := juno.ParseReceipt(text)
	check(t, err)
	r.Result, r.Answers = nil, nil
	text, err = juno.FormatReceipt(r)
	check(t, err)
	check(t, os.WriteFile(cut, text, 0o600))
	return refused, cut
}

// checkNotApplied wants a receipt to fail for a reason, and to pass with the flag that is named.
func checkNotApplied(t *testing.T, program []string, file, reason string) {
	said, code := verified(t, program, file)
	if code != 3 || !strings.Contains(said, reason) || !strings.Contains(said, "--any-result") {
		t.Errorf("exit code %d, want 3 and %q:\n%s", code, reason, said)
	}
	if said, code := verified(t, program, file, "--any-result"); code != 0 {
		t.Errorf("--any-result: exit code %d, want 0:\n%s", code, said)
	}
}

// checkKnown takes a receipt of the entry at which r was read.
func checkKnown(t *testing.T, program []string, file string, r *juno.QueryReceipt) {
	for known, want := range map[juno.Pos]int{
		r.Head().Pos:                                0,
		{Index: r.Index, Hash: r.Prev}:              3,
		{Index: r.Index - 1, Hash: r.Prev}:          3,
		{Index: r.Index + 100, Hash: r.Head().Hash}: 3,
	} {
		at := fmt.Sprintf("%d/%s", known.Index, known.Hash)
		said, code := verified(t, program, file, "--known", at)
		proven := strings.Contains(said, fmt.Sprintf("the entry %d that you know", known.Index))
		if code != want || proven != (want == 0) {
			t.Errorf("--known %s: exit code %d, want %d:\n%s", at, code, want, said)
		}
	}
}

func verified(t *testing.T, program []string, args ...string) (said string, code int) {
	cmd := exec.CommandContext(t.Context(), program[0], program[1:]...)
	cmd.Args = append(cmd.Args, args...)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}
