package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// withBooks are the releases that have the fixtures books, founded and recovered.
var withBooks = releases[2:]

// replays requires that a ledger knows the reference of a command.
func replays(t *testing.T, at []string, text string) {
	t.Helper()
	if o := current(t).shell(t, at, text)[0][0]; fmt.Sprint(o["replayed"]) != "1" {
		t.Errorf("%s was executed again: %v", text, o)
	}
}

// The references, import ids, idempotency keys and encrypted key of a release still hold.
func TestBooks(t *testing.T) {
	eachOf(t, withBooks, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "books"), r.facts(t).Books
		if blocks, _ := filepath.Glob(filepath.Join(dir, "state", "*.col")); len(blocks) == 0 {
			t.Fatal("the fixture has no column blocks")
		}
		verifies(t, dir, want.Ledger, want.State)
		replays(t, []string{dir, "--as", "bank"}, `Post ref "inv-18" date 2026-01-15 `+
			`debit "assets:bank" 5 USD, credit "income:sales" 5 USD`)
		now.run(t, "upgrade", dir)
		got := now.try(t, "import", dir, filepath.Join(dir, "statement.csv"), "--as", "bank",
			"--account", "assets:bank", "--currency", "USD")
		if !strings.Contains(got.stdout+got.stderr, "0 added, 2 known") {
			t.Errorf("the statement was imported again: %+v", got)
		}
		pay := exec.CommandContext(t.Context(), string(now), "shell", dir, "--as", "dora", "-c",
			"transfer(dora->alice, 1 USD)")
		pay.Env = append(os.Environ(), "JUNO_PASSPHRASE_FILE="+filepath.Join(dir, "passphrase"))
		check(t, capture(pay).err)
		keepsIdempotencyKeys(t, now.gateway(t, dir, "--sign-as", "alice"))
	})
}

func keepsIdempotencyKeys(t *testing.T, url string) {
	t.Helper()
	for _, c := range []struct{ key, amount, want string }{
		{"paid", "2", "applied true"},
		{"refused", "99999", "422 422 true"},
		{"paid", "3", "422 422 <nil>"},
	} {
		body := `{"text": "transfer(alice->trip, ` + c.amount + ` USD)"}`
		postWithKey(t, url+"/v1/commands", c.key, body, c.want)
	}
}

// postWithKey requires a part of the HTTP status, the outcome's status and whether it is a replay.
func postWithKey(t *testing.T, url, key, body, want string) {
	t.Helper()
	status, text := request(t, "POST", url, body, "Idempotency-Key", key)
	o := decodeAll[row](t, text)[0]
	if !strings.Contains(fmt.Sprintln(status, o["status"], o["replayed"]), want) {
		t.Errorf("key %s, %s: got %v, want %s", key, body, o, want)
	}
}

func TestBooksExport(t *testing.T) {
	eachOf(t, withBooks, func(t *testing.T, r release) {
		dir, ledger := filepath.Join(t.TempDir(), "imported"), r.facts(t).Books.Ledger
		current(t).run(t, "snapshot", "import", "--ledger", ledger, r.file("books-whole.juno"), dir)
		sameRows(t, []string{dir}, r.expected(t, "books-expected.json"))
		verifies(t, r.file("query-receipt.json"), ledger, "")
	})
}

// The files of a ledger that its members founded, and of its successor after a recovery.
func TestConsortiumFiles(t *testing.T) {
	eachOf(t, withBooks, func(t *testing.T, r release) {
		f := r.facts(t)
		for name, want := range map[string]hashes{"founded": f.Founded, "recovered": f.Recovered} {
			verifies(t, r.file(name+"-receipt.json"), want.Ledger, "")
			verifies(t, r.file(name+"-whole.juno"), want.Ledger, "")
			got := current(t).run(t, "genesis", r.file(name+".genesis"))
			if !strings.Contains(got, want.Ledger) {
				t.Errorf("%s.genesis is not that of ledger %s:\n%s", name, want.Ledger, got)
			}
		}
		verifies(t, r.file("founded-query-receipt.json"), f.Founded.Ledger, "")
		current(t).run(t, "verify", r.file("founded-receipt.json"),
			"--genesis", r.file("recovered.genesis"), "--ledger", f.Recovered.Ledger)
	})
}

func TestRecoveredCluster(t *testing.T) {
	testenv.Long(t)
	eachOf(t, withBooks, func(t *testing.T, r release) {
		root, want := r.unpack(t, "recovered"), r.facts(t).Recovered
		verifies(t, filepath.Join(root, "ann"), want.Ledger, want.State)
		c := clusterIn(t, filepath.Join(root, "clients"))
		for i, member := range []string{"ann", "ben", "cem", "dan"} {
			check(t, os.Rename(filepath.Join(root, member), c.node(i+1)))
		}
		c.move(t, 4, 1, 2, 3, 4)
		c.start(t, current(t), 1, 2, 3, 4)
		sameRows(t, c.as("bank"), r.expected(t, "recovered-expected.json"))
		replays(t, c.as("bank"), `Post ref "before" debit "cash" 100 USD, credit "eve" 100 USD`)
		current(t).shell(t, c.as("eve"), "transfer(eve->cash, 1 USD)")
		if slices.Contains(outdated, r) {
			upgradeConsortium(t, c)
		}
		c.stop(t, 1, 2, 3, 4)
		verifies(t, c.node(2), want.Ledger, "")
	})
}

// upgradeConsortium raises the rules of the fixture recovered, which three of its administrators
// must sign, and for which every voter must answer.
func upgradeConsortium(t *testing.T, c *cluster) {
	now, signed := current(t), filepath.Join(t.TempDir(), "upgrade")
	by := func(admin string, flags ...string) []string {
		return append([]string{"upgrade", "--connect", c.dir, "--by", admin}, flags...)
	}
	now.refuses(t, "1 of 3 signatures", by("ann")...)
	now.run(t, by("ann", "--sign-only", signed)...)
	now.run(t, by("ben", "--with", signed, "--sign-only", signed)...)
	c.stop(t, 4)
	now.refuses(t, "does not answer", by("cem", "--with", signed)...)
	c.start(t, now, 4)
	c.status(t, now)
	if got := now.run(t, by("cem", "--with", signed)...); !strings.Contains(got, "upgraded to") {
		t.Errorf("juno upgrade: %s", got)
	}
}
