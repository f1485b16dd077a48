package compat

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// withShares are the releases that have the fixtures shares, openings, tails, attached and managed.
var withShares = releases[9:]

// The receipts, the audit package and the dataset with callers, shares and sweeps agree with the
// ledger, and the last two can be continued. TestRows compares the ledger's rows.
func TestFilesOfSharesAndCallers(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "shares"), r.facts(t).Shares
		audit, dataset := filepath.Join(dir, "package"), filepath.Join(dir, "dataset")
		verifies(t, dir, want.Ledger, want.State)
		for _, file := range []string{
			r.file("shares-share-receipt.json"), r.file("shares-sweep-receipt.json"),
			r.file("shares-caller-receipt.json"), audit, dataset,
		} {
			now.run(t, "verify", file, "--ledger", want.Ledger, "--against", dir)
		}
		now.shell(t, []string{dir, "--as", "bank"},
			`Post by "clerk" date 2026-11-02 debit "cash" 1 USD, credit "store" 1 USD`)
		next := filepath.Join(dir, "next")
		now.run(t, "audit", dir, "--after", audit, "--to", "2026-11-30", "-o", next)
		now.run(t, "verify", audit, next, "--ledger", want.Ledger)
		now.run(t, "dataset", dir, "--to", dataset)
		now.run(t, "verify", dataset, "--ledger", want.Ledger, "--against", dir)
	})
}

// The stored shares decide what is left to capture and to refund, and no sweep runs twice.
func TestStoredSharesAndSweeps(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		now, dir := current(t), r.upgraded(t, "shares")
		bank := []string{dir, "--as", "bank"}
		now.shell(t, bank, `Capture "auth" ref "ship-3" amount 30 USD prorata`,
			`Reverse "ship" ref "return-2" amount 26.67 USD prorata`)
		replays(t, bank, `Post ref "payout" pending until "2199-01-01T00:00:00Z" `+
			`debit "store" all USD, credit "platform" 0.25 USD, credit "cash" rest USD`)
		now.shell(t, bank, `Capture "payout" ref "sent"`)
		hasBalance(t, dir, "store", "3.22")
		hasBalance(t, dir, "platform", "1.53")
		now.refuses(t, "E-QUOTA", "shell", dir, "--as", "reader", "-c", `Open "own"`)

		url := now.gateway(t, dir, "--tokens", filepath.Join(dir, "tokens"), "--sign-as", "bank",
			"--record-callers")
		status, body := request(t, "POST", url+"/v1/commands",
			readLines(t, filepath.Join(dir, "sweep.json"))[0], "Idempotency-Key", "sweep",
			"Authorization", "Bearer "+readLines(t, filepath.Join(dir, "secret"))[0])
		if status != http.StatusOK || !decodeAll[writeOutcome](t, body)[0].Replayed {
			t.Errorf("the retry of a sweep gets %d %s", status, body)
		}
	})
}

// beginsWithSnapshot requires that a restore has used the snapshot of its source, and has left the
// history to be built later.
func beginsWithSnapshot(t *testing.T, dir string) {
	t.Helper()
	if _, err := os.Stat(filepath.Join(dir, "rebuilding")); err != nil {
		t.Errorf("the restore does not begin with the snapshot: %v", err)
	}
}

func TestExportWithSnapshot(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		export, want := r.file("shares-whole.juno"), r.facts(t).Shares
		verifies(t, export, want.Ledger, want.State)
		dir := filepath.Join(t.TempDir(), "restored")
		current(t).run(t, "restore", export, dir, "--keys", r.unpack(t, "shares"))
		beginsWithSnapshot(t, dir)
		sameRows(t, []string{dir}, r.expected(t, "shares-expected.json"))
	})
}

// "vault" has a snapshot, and its restore "quick" has taken a payment before its history is built.
func TestArchiveWithSnapshot(t *testing.T) {
	testenv.Slow(t)
	eachOf(t, withShares, func(t *testing.T, r release) {
		now, at, want := current(t), r.inPlace(t, "attached"), r.facts(t).Attached
		verifies(t, at("vault"), want.Ledger, "")
		now.run(t, "restore", at("vault"), at("new"), "--keys", at("saved"))
		beginsWithSnapshot(t, at("new"))
		hasBalance(t, at("new"), "shop", "200")

		verifies(t, at("quick"), want.Ledger, want.State)
		replays(t, []string{at("quick")},
			`Post ref "early" date 2026-10-01 debit "cash" 100 USD, credit "shop" 100 USD`)
		now.run(t, "scrub", at("quick"))
		if _, err := os.Stat(at("quick/rebuilding")); err == nil {
			t.Error("juno scrub has not built the history")
		}
		sameRows(t, []string{at("quick")}, r.expected(t, "attached-expected.json"))
	})
}

// The statement of May has posted an opening entry, and that of April has moved it. That of March
// moves it again.
func TestStoredOpeningEntry(t *testing.T) {
	eachOf(t, withShares, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "openings"), r.facts(t).Openings
		verifies(t, dir, want.Ledger, want.State)
		now.run(t, "upgrade", dir)
		statement := func(month string) string {
			got := now.try(t, "import", dir, filepath.Join(dir, month+".csv"),
				"--account", "assets:giro", "--currency", "USD", "--create")
			check(t, got.err)
			return got.stdout + got.stderr
		}
		if got := statement("may"); !strings.Contains(got, "0 added, 2 known") {
			t.Errorf("May was imported again: %s", got)
		}
		statement("march")
		now.shell(t, []string{dir}, `Assert "assets:giro" 400 USD on 2026-03-10`,
			`Assert "assets:giro" 120 USD on 2026-05-31`)
	})
}
