package compat

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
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
		got := now.try(t, "import", dir, filepath.Join(dir, "statement.csv"), "--as", "bank",
			"--account", "assets:bank", "--currency", "USD")
		if !strings.Contains(got.stdout+got.stderr, "0 added, 2 known") {
			t.Errorf("the statement was imported again: %+v", got)
		}
		got = now.try(t, "import", dir, "--as", "bank", "--undo", "0")
		refusal := "--undo needs rules version 4"
		if r.opens("64830f6") {
			refusal = `no import "0"`
		}
		if got.code != 1 || !strings.Contains(got.stderr, refusal) {
			t.Errorf("an undo under the release's rules: %+v", got)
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
		{"refused", "99999", "refused true"},
		{"paid", "3", "422"},
	} {
		body := `{"text": "transfer(alice->trip, ` + c.amount + ` USD)"}`
		postWithKey(t, url+"/v1/commands", c.key, body, c.want)
	}
}

// postWithKey requires a part of the HTTP status, the outcome's status and whether it is a replay.
func postWithKey(t *testing.T, url, key, body, want string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), "POST", url, strings.NewReader(body))
	check(t, err)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Idempotency-Key", key)
	resp, err := (&http.Client{Timeout: patience}).Do(req)
	check(t, err)
	var o row
	check(t, errors.Join(json.NewDecoder(resp.Body).Decode(&o), resp.Body.Close()))
	if !strings.Contains(fmt.Sprintln(resp.StatusCode, o["status"], o["replayed"]), want) {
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
		c.stop(t, 1, 2, 3, 4)
		verifies(t, c.node(2), want.Ledger, "")
	})
}
