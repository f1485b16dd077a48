package conformance

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/db/sql"
	"juno/internal/test/testenv"
)

// early fills every part of the state, before the snapshot.
var early = []string{
	"CreateCurrency EUR 2", `Open "a" kind income`, `Open "idle" kind income`, `Open "empty"`,
	`Post ref "old" date 2020-01-05 tag "k" "v" debit "bank" 100 USD, credit "a" 100 USD`,
	`Post ref "idle" date 2020-01-06 debit "bank" 7 USD, credit "idle" 7 USD`,
	`Post ref "open" pending debit "bank" 1 USD, credit "a" 1 USD`,
	`Post ref "taken" pending debit "bank" 2 USD, credit "a" 2 USD`, `Capture "taken"`,
	`Post ref "later" pending debit "bank" 3 USD, credit "a" 3 USD`,
	`Tag "old" "k" "w"`, `SetAccount "a" tag "iban" "XX00"`, `Price 2020-01-07 USD 0.9 EUR`,
	`Assert "idle" 7 USD on 2020-01-31`, `CloseBooks 2020-01-31`, `CloseBooks ahead 30 days`,
	`SetQuota "alice" 500 MiB`, `(define-guard! "ops" always)`,
	`(module notes (guard-ref "ops") (defrecord Note (text Text)) (deftable items Note)
	  (defpub jot! ((id Text)) Unit (insert! items id (new Note (text id)))))`,
	`(notes.jot! "first")`,
	`(module notes (guard-ref "ops") (defrecord Note (text Text)) (deftable items Note)
	  (defpub jot! ((id Text)) Unit (insert! items id (new Note (text "again")))))`,
}

// late follows the snapshot.
var late = []string{`Capture "later"`, `Post ref "new" debit "bank" 5 USD, credit "a" 5 USD`}

// arguments has those of every table function that needs some.
var arguments = map[string]string{
	"statement": "'idle'", "account_statement": "'idle'", "balances": "'2020-01-05'",
	"balance_sheet": "'2020-01-05'", "income_statement": "'2020-01-01', '2020-12-31'",
	"balance_sheet_by":    "'month', '2020-01-01', '2020-02-29'",
	"income_statement_by": "'month', '2020-01-01', '2020-02-29'",
	"trial_balance_for":   "'2020-01-01', '2020-12-31'",
	"closing_postings":    "'2020-01-01', '2020-12-31'",
	"conversions":         "'2020-01-07', '2020-12-31', 'USD'",
	"open_items":          "'idle', '2020-12-31'",
	"generate_series":     "1, 2", "json_each": `'{"a":1}'`, "json_tree": "'[1]'",
}

// notOfHistory describe a directory or a process, or the dry run of EXPLAIN CALL.
var notOfHistory = []string{"nodes", "snapshots", "evidence", "denied", "verify_snapshot", "trial"}

// everyTable returns a query of each table and table function, and the names of the tables.
func everyTable() (queries, tables []string) {
	for _, t := range sql.Tables() {
		switch {
		case slices.Contains(notOfHistory, t.Name):
		case t.Function:
			queries = append(queries, "SELECT * FROM "+t.Name+"("+arguments[t.Name]+")")
		default:
			queries, tables = append(queries, "SELECT * FROM "+t.Name), append(tables, t.Name)
		}
	}
	return append(queries,
		`SELECT "key", set_index FROM "notes.items"`,
		"SELECT count(*) FROM modules", "SELECT name, opened_index, opened_at FROM accounts",
		"SELECT count(*) FROM accounts WHERE updated_at < now()",
		"SELECT max(updated_index) FROM accounts", "SELECT count(*) FROM verify_all()",
		"SELECT * FROM balances(current_date)", "SELECT * FROM balance_sheet(current_date)",
	), tables
}

// twins returns a ledger, and its copy that begins with a snapshot, which some commands follow.
func twins(t *testing.T, following []string) (whole, part string) {
	whole, part = newLedger(t), filepath.Join(t.TempDir(), "part")
	submit := func(commands []string) {
		args := []string{"shell", whole, "-c", "SELECT 1"}
		for _, c := range commands {
			args = append(args, "-c", c)
		}
		run(t, args...)
	}
	submit(early)
	run(t, "snapshot", "create", whole)
	submit(following)
	keyless := copyOf(t, whole) // with the node's key, the export would take a new snapshot
	check(t, os.Remove(filepath.Join(keyless, "keys", "node.key")))
	run(t, "snapshot", "export", keyless, part+".juno")
	run(t, "snapshot", "import", part+".juno", part, "--keys", whole)
	run(t, "promote", part, "--accept-loss")
	return whole, part
}

// TestPartialHistoryIsNeverSilent wants each answer of a ledger that begins with a snapshot to be
// that of the whole ledger, or to say what it lacks.
func TestPartialHistoryIsNeverSilent(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	queries, tables := everyTable()
	for name, following := range map[string][]string{"snapshot": nil, "and entries": late} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			whole, part := twins(t, following)
			for _, table := range tables {
				want, _ := exported(t, whole, table)
				got, notes := exported(t, part, table)
				if got != want && !lacksNote.MatchString(notes) {
					t.Errorf("export of %s:\n%s%swant\n%s", table, got, notes, want)
				}
			}
			script, _ := exported(t, part, "postings", "--format", "sql")
			if !strings.Contains(script, "\n-- note: entries 1 to ") {
				t.Errorf("the SQL export does not say what it lacks:\n%s", script)
			}
			wholes := embeddedFronts(t, func(*testing.T) string { return whole })
			parts := embeddedFronts(t, func(*testing.T) string { return part })
			for front := range wholes {
				for _, q := range queries {
					compareAnswers(t, front, wholes[front], parts[front], q)
				}
			}
			listed := parts["postgres"].do(t.Context(), request{query: "SELECT * FROM accounts"})
			if !strings.Contains(listed.text, " (lacks ") {
				t.Errorf("the accounts: %s, want rows and a warning", listed.text)
			}
		})
	}
}

func compareAnswers(t *testing.T, name string, whole, part front, text string) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	want := whole.do(ctx, request{query: text}).text
	got := part.do(ctx, request{query: text}).text
	if want == invalid || strings.HasPrefix(want, "error: ") || strings.Contains(want, "(lacks") {
		t.Errorf("%s: %s of the whole ledger: %s", name, text, want)
	}
	if got != want && got != notHeld && !strings.Contains(got, " (lacks ") {
		t.Errorf("%s: %s:\n got %.600s\nwant %.600s", name, text, got, want)
	}
}

// exported returns a table as juno export writes it, and its messages.
func exported(t *testing.T, dir, table string, flags ...string) (rows, notes string) {
	var errs bytes.Buffer
	cmd := exec.CommandContext(t.Context(), testenv.Juno(t), "export", dir, "-", "--table", table)
	cmd.Args = append(cmd.Args, flags...)
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("export of %s: %v: %s", table, err, &errs)
	}
	return string(out), errs.String()
}
