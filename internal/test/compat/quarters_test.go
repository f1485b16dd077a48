package compat

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

// withQuarters are the releases that have the fixtures quarters, chain and copies.
var withQuarters = releases[4:]

// hasBalance requires the book balance of an account in USD.
func hasBalance(t *testing.T, dir, account, want string) {
	t.Helper()
	rows := current(t).shell(t, []string{dir},
		"SELECT book_balance FROM accounts WHERE currency = 'USD' AND name = '"+account+"'")[0]
	if len(rows) != 1 || rows[0]["book_balance"] != want {
		t.Errorf("%s has %v, want %s", account, rows, want)
	}
}

// The forced payments, the refunds by payees and the pending entries in sorted files still hold.
func TestRefundsAndPendingFiles(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "quarters"), r.facts(t).Quarters
		if files, _ := filepath.Glob(filepath.Join(dir, "state", "*.pen")); len(files) == 0 {
			t.Fatal("the fixture has no files of pending entries")
		}
		verifies(t, dir, want.Ledger, want.State)
		as := func(name string) []string { return []string{dir, "--as", name} }
		replays(t, as("bank"),
			`Post ref "offline" date 2026-01-06 force debit "card" 80 USD, credit "shop" 80 USD`)
		hasBalance(t, dir, "card", "-88")

		now.refuses(t, "E-EXCESS", "shell", dir, "--as", "shop",
			"-c", `Reverse id "pay-2" amount 8 USD`)
		now.shell(t, as("shop"), `Reverse id "pay-2" ref "refund-3"`,
			`Reverse "order-1" of "ann" ref "refund-4" amount 30 USD`)
		hasBalance(t, dir, "ann", "972")

		now.refuses(t, "E-SETTLED", "shell", dir, "--as", "ann", "-c", `Capture "taxi"`)
		now.shell(t, as("shop"), `Capture "hotel" of "ann" ref "night-2"`)
		now.shell(t, as("ann"), `Capture "through" ref "shipped"`)
		hasBalance(t, dir, "ann", "907")
		hasBalance(t, dir, "agent", "0")
		hasBalance(t, dir, "fees", "3")
		verifies(t, dir, want.Ledger, "")
	})
}

// Imports go on from the links, open items, saved plan and interim report of a release.
func TestReconciliation(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, dir := current(t), r.upgraded(t, "quarters")
		bank := []string{dir, "--as", "bank"}
		imports := func(file, account string, flags ...string) {
			t.Helper()
			now.run(t, append([]string{
				"import", dir, filepath.Join(dir, file), "--as", "bank", "--account", account,
				"--currency", "USD",
			}, flags...)...)
		}
		imports("march.csv", "assets:bank")
		now.shell(t, bank, `Assert "assets:bank" 2061.30 USD on 2026-03-31 cleared`)
		imports("april.csv", "assets:bank", "--decisions", filepath.Join(dir, "decisions.csv"))
		open := now.shell(t, bank, "SELECT * FROM open_items('assets:bank', '2026-04-30')")[0]
		if len(open) > 0 {
			t.Errorf("still open: %v", open)
		}
		hasBalance(t, dir, "assets:bank", "1411.3")

		imports("2.sta", "assets:savings")
		imports("3.sta", "assets:savings")
		hasBalance(t, dir, "assets:savings", "57")
		verifies(t, dir, r.facts(t).Quarters.Ledger, "")
	})
}

func TestRestatedPeriod(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, dir := current(t), r.unpack(t, "quarters")
		now.refuses(t, "E-PERIOD", "shell", dir, "--as", "bank",
			"-c", `Post date 2026-03-31 debit "assets:cash" 1 USD, credit "fees" 1 USD`)
		got := now.try(t, "shell", dir,
			"-c", "SELECT * FROM income_statement('2026-01-01', '2026-03-31', 'USD')")
		check(t, got.err)
		if !strings.Contains(got.stdout+got.stderr, "restated") {
			t.Errorf("no warning of the restatement: %+v", got)
		}
	})
}

// A release's chain of audit packages agrees with its log, and can be continued.
func TestAuditChain(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		now, chain, ledger := current(t), r.unpack(t, "chain"), r.facts(t).Quarters.Ledger
		quarter := func(n int) string { return filepath.Join(chain, fmt.Sprint("q", n)) }
		now.run(t, "verify", quarter(1), quarter(2), "--ledger", ledger,
			"--against", r.file("quarters-whole.juno"))
		dir := r.unpack(t, "quarters")
		now.shell(t, []string{dir, "--as", "shop"}, `Reverse id "pay-2" date 2026-07-01`)
		now.run(t, "audit", dir, "--after", quarter(2), "--to", "2026-09-30", "-o", quarter(3))
		now.run(t, "verify", quarter(1), quarter(2), quarter(3), "--ledger", ledger)
	})
}

// presentQuarters is how many queries at the start of quarters-expected.json need no history.
const presentQuarters = 4

func TestQuarterFiles(t *testing.T) {
	eachOf(t, withQuarters, func(t *testing.T, r release) {
		ledger, all := r.facts(t).Quarters.Ledger, r.expected(t, "quarters-expected.json")
		for name, want := range map[string][]query{"whole": all, "tail": all[:presentQuarters]} {
			export, dir := r.file("quarters-"+name+".juno"), filepath.Join(t.TempDir(), "imported")
			current(t).run(t, "snapshot", "import", "--ledger", ledger, export, dir)
			sameRows(t, []string{dir}, want)
		}
		for _, kind := range []string{"forced", "refund", "csv"} {
			verifies(t, r.file("quarters-"+kind+"-receipt.json"), ledger, "")
		}
	})
}
