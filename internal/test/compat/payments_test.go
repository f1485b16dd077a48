package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// withPayments are the releases that have the fixtures payments, audit and tiered.
var withPayments = releases[3:]

// The references, payment ids, refunds, pending entries and keyed batches of a release still hold.
func TestPayments(t *testing.T) {
	eachOf(t, withPayments, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "payments"), r.facts(t).Payments
		if files, _ := filepath.Glob(filepath.Join(dir, "state", "*.ref")); len(files) == 0 {
			t.Fatal("the fixture has no files of references")
		}
		verifies(t, dir, want.Ledger, want.State)
		as := func(name string) []string { return []string{dir, "--as", name} }
		replays(t, as("bank"), `Post ref "wage-5000" date 2026-04-01 `+
			`debit "assets:cash" 0.01 USD, credit "wages" 0.01 USD`)
		replays(t, as("shop"), `Capture "captured" of "ann" ref "cap-2" date 2026-02-11 `+
			`amount 35 USD`)
		for _, c := range []struct{ client, text, code string }{
			{"ann", `Post id "pay-1" debit "ann" 1 USD, credit "shop" 1 USD`, "E-ID"},
			{"bank", `Reverse "sale-1" amount 11 USD`, "E-EXCESS"},
			{"ann", `Capture "expired"`, "E-DEADLINE"},
			{"ann", `Capture "voided"`, "E-SETTLED"},
		} {
			now.refuses(t, c.code, "shell", dir, "--as", c.client, "-c", c.text)
		}
		now.shell(t, as("shop"), `Capture "open" of "ann" ref "cap-3"`)
		now.shell(t, as("ann"), `Void "endless"`, `Void "scheduled"`, `Capture "split" ref "ship"`)
		verifies(t, dir, want.Ledger, "")
		now.run(t, "upgrade", dir)
		url := now.gateway(t, dir, "--sign-as", "ann")
		wants := map[string]string{"applied": "applied true", "refused": "422 422 true"}
		for key, want := range wants {
			body, err := os.ReadFile(filepath.Join(dir, key+".json"))
			check(t, err)
			postWithKey(t, url+"/v1/batches", key, string(body), want)
		}
		hasRows(t, url, "SELECT balance, available FROM accounts WHERE name = 'ann'",
			`[["864","864"]]`)
	})
}

// The rows that a release imported are known, and those that it has undone are not.
func TestImports(t *testing.T) {
	eachOf(t, withPayments, func(t *testing.T, r release) {
		now, dir := current(t), r.upgraded(t, "payments")
		imports := func(file string, added int, flags ...string) {
			t.Helper()
			args := []string{"import", dir, filepath.Join(dir, file), "--as", "bank"}
			got := now.run(t, append(args, flags...)...)
			if !strings.Contains(got, fmt.Sprintf(": %d added", added)) {
				t.Errorf("%s, want %d added", got, added)
			}
		}
		imports("bank.ofx", 0, "--account", "assets:bank")
		imports("giro.xml", 0, "--account", "assets:giro")
		imports("savings.sta", 0, "--account", "assets:savings")
		imports("till.qif", 0, "--account", "assets:till", "--currency", "USD")
		imports("petty.journal", 0)
		imports("undone.csv", 1, "--account", "assets:other")
		giro := now.shell(t, []string{dir}, "SELECT id FROM imports WHERE account = 'assets:giro'")
		now.run(t, "import", dir, "--as", "bank", "--undo", fmt.Sprint(giro[0][0]["id"]))
		imports("giro.xml", 2, "--account", "assets:giro")
	})
}

// presentPayments is how many queries at the start of payments-expected.json need no history.
const presentPayments = 4

func TestPaymentFiles(t *testing.T) {
	eachOf(t, withPayments, func(t *testing.T, r release) {
		ledger, all := r.facts(t).Payments.Ledger, r.expected(t, "payments-expected.json")
		for name, want := range map[string][]query{"whole": all, "tail": all[:presentPayments]} {
			export, dir := r.file("payments-"+name+".juno"), filepath.Join(t.TempDir(), "imported")
			current(t).run(t, "snapshot", "import", "--ledger", ledger, export, dir)
			sameRows(t, []string{dir}, want)
		}
		for _, kind := range []string{"batch", "capture", "due"} {
			verifies(t, r.file("payments-"+kind+"-receipt.json"), ledger, "")
		}
		verifies(t, r.unpack(t, "audit"), ledger, "")
	})
}

// A ledger that has dropped its first entries reads them from its archive, and continues both.
func TestArchivedHistory(t *testing.T) {
	eachOf(t, withPayments, func(t *testing.T, r release) {
		now, root, want := current(t), r.unpack(t, "tiered"), r.facts(t).Tiered
		dir, archive := filepath.Join(root, "ledger"), filepath.Join(root, "archive")
		verifies(t, dir, want.Ledger, want.State)
		receipt := filepath.Join(root, "receipt.json")
		now.run(t, "receipt", dir, "5", "-o", receipt)
		verifies(t, receipt, want.Ledger, "")
		now.shell(t, []string{dir}, `Capture "held" ref "taken"`, `Reverse "early" amount 1 USD`)
		now.run(t, "archive", dir, "--to", archive)
		verifies(t, archive, want.Ledger, "")
	})
}
