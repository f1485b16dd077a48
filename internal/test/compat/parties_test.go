package compat

import (
	"fmt"
	"path/filepath"
	"regexp"
	"testing"
)

// withParties are the releases that have the fixtures parties and sites.
var withParties = releases[5:]

// The deals that have ended stay so, and the others can still be cosigned and submitted.
func TestReleasedDeals(t *testing.T) {
	eachOf(t, withParties, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "parties"), r.facts(t).Parties
		verifies(t, dir, want.Ledger, want.State)
		with := func(client, name string) []string {
			file := filepath.Join(dir, name+".deal")
			return []string{"shell", dir, "--as", client, "--with", file}
		}
		now.run(t, with("north", "executed")...)
		now.refuses(t, "E-WITHDRAWN", with("north", "withdrawn")...)
		now.refuses(t, "E-DEADLINE", with("north", "expired")...)
		hasBalance(t, dir, "south", "36")

		agreed := readLines(t, filepath.Join(dir, "half.txt"))[0]
		now.run(t, append(with("south", "half"), "-c", agreed)...)
		now.shell(t, []string{dir, "--as", "bank"},
			`Post debit "cash" 500 EUR, credit "south" 500 EUR`)
		for _, name := range []string{"signed", "half", "unfunded"} {
			now.run(t, with("north", name)...)
		}
		hasBalance(t, dir, "south", "66")
		verifies(t, dir, want.Ledger, "")
	})
}

// A chargeback, and the refunds of a limited payee and of a capture, limit later refunds.
func TestChargebacksAndRefunds(t *testing.T) {
	eachOf(t, withParties, func(t *testing.T, r release) {
		now, dir := current(t), r.unpack(t, "parties")
		as := func(name string) []string { return []string{dir, "--as", name} }
		now.refuses(t, "E-EXCESS", "shell", dir, "--as", "bank",
			"-c", `Reverse "sale" amount 16 USD`)
		now.refuses(t, "E-EXCESS", "shell", dir, "--as", "south",
			"-c", `Reverse "room" of "north" amount 27 USD`)
		replays(t, as("kiosk"), `Reverse "snack" ref "refund-1" date 2026-05-08 amount 1 USD`)
		now.shell(t, as("kiosk"), `Reverse "snack" ref "refund-4"`)
		hasBalance(t, dir, "kiosk", "0")

		const returned = "SELECT payment_id FROM transfers WHERE memo = 'returning'"
		id := now.shell(t, as("bank"), returned)[0][0]["payment_id"]
		now.shell(t, as("bank"), `Reverse "sale"`, fmt.Sprintf("Reverse id %q", id))
		hasBalance(t, dir, "seller", "60")
		verifies(t, dir, r.facts(t).Parties.Ledger, "")
	})
}

func TestPartyFiles(t *testing.T) {
	eachOf(t, withParties, func(t *testing.T, r release) {
		ledger, all := r.facts(t).Parties.Ledger, r.expected(t, "parties-expected.json")
		for name, want := range map[string][]query{"whole": all, "tail": all[:presentQueries]} {
			export, dir := r.file("parties-"+name+".juno"), filepath.Join(t.TempDir(), "imported")
			current(t).run(t, "snapshot", "import", "--ledger", ledger, export, dir)
			sameRows(t, []string{dir}, want)
		}
		hasCheckpoints(t, r.file("parties-whole.juno"))
		for _, kind := range []string{"deal", "chargeback", "refund"} {
			verifies(t, r.file("parties-"+kind+"-receipt.json"), ledger, "")
		}
	})
}

// hasCheckpoints requires that path verifies, and that some checkpoint is compared.
func hasCheckpoints(t *testing.T, path string) {
	t.Helper()
	compared := regexp.MustCompile(`ok  checkpoint [1-9]\d* checked`)
	if got := current(t).run(t, "verify", path, "--unpinned"); !compared.MatchString(got) {
		t.Errorf("%s: %s", path, got)
	}
}
