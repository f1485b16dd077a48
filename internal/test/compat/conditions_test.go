package compat

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// withConditions are the releases that have the fixtures conditions and estate.
var withConditions = releases[8:]

// The daily sums and the index of tags that a release stored in sorted files agree with its log,
// and take further entries. TestRows compares their rows.
func TestStoredDailySumsAndTags(t *testing.T) {
	eachOf(t, withConditions, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "conditions"), r.facts(t).Conditions
		for _, pattern := range []string{"*.day", "*.tag"} {
			if files, _ := filepath.Glob(filepath.Join(dir, "state", pattern)); len(files) == 0 {
				t.Fatalf("the fixture has no file %s", pattern)
			}
		}
		verifies(t, dir, want.Ledger, want.State)

		now.shell(t, []string{dir}, `Post ref "next" date 2026-09-15 tag "lane" "l7" `+
			`debit "till" 3 USD, credit "sales" 3 USD`)
		// The recorded balances of two earlier days stay, and the tag has one more entry.
		recorded := r.expected(t, "conditions-expected.json")
		tagged, next := recorded[4], `{"reference":"next","date":"2026-09-15"}`
		tagged.Rows = append(tagged.Rows, json.RawMessage(next))
		sameRows(t, []string{dir}, []query{recorded[1], recorded[2], tagged})
		now.shell(t, []string{dir}, `Assert "till" 181303 USD on 2026-09-30`)
		verifies(t, dir, want.Ledger, "")
	})
}

func TestConditionFiles(t *testing.T) {
	eachOf(t, withConditions, func(t *testing.T, r release) {
		now, dir, ledger := current(t), t.TempDir()+"/imported", r.facts(t).Conditions.Ledger
		now.run(t, "snapshot", "import", "--ledger", ledger, r.file("conditions-whole.juno"), dir)
		sameRows(t, []string{dir}, r.expected(t, "conditions-expected.json"))
		receipt := r.file("conditions-receipt.json")
		now.run(t, "verify", receipt, "--ledger", ledger, "--against", dir)

		// In this receipt's query, "available" meant an alias, although a column has that name.
		if !r.has("older-name-receipt.json") {
			return
		}
		older := r.file("older-name-receipt.json")
		verifies(t, older, ledger, "")
		got := now.try(t, "verify", older, "--ledger", ledger, "--against", dir)
		if got.err == nil || !strings.Contains(got.stdout, "cannot tell") {
			t.Errorf("want cannot tell, got %v: %s", got.err, got.stdout)
		}
	})
}

// The refunds that a release imported are known, and count against their payments.
func TestImportedRefunds(t *testing.T) {
	eachOf(t, withConditions, func(t *testing.T, r release) {
		now, dir := current(t), r.upgraded(t, "conditions")
		got := now.try(t, "import", dir, filepath.Join(dir, "orders.csv"), "--payments", "wallets",
			"--columns", "refund_of=reverses")
		if got.err != nil || !strings.Contains(got.stdout+got.stderr, "0 added, 5 known") {
			t.Errorf("the orders were imported again: %+v", got)
		}
		now.refuses(t, "E-EXCESS", "shell", dir, "-c", `Reverse id "pay-1" amount 11 USD`)
		now.shell(t, []string{dir}, `Reverse id "pay-1" amount 10 USD`)
	})
}

// writeOutcome has the fields of a gateway's answer that a retry must get again.
type writeOutcome struct {
	// Status is "applied", or else what marks a refusal: "refused" in 0.9.0, and now 422.
	Status   any
	Code     string
	Index    int
	Replayed bool
	Balances []struct {
		Account, Currency, Balance, Available string
		Version                               int
	}
}

// The fixture has each request with conditions beside the answer of the release's gateway. A file
// is named NUMBER-ROUTE, or NUMBER-ROUTE-KEY if the request had an idempotency key.
func TestRetriesOfWritesWithConditions(t *testing.T) {
	eachOf(t, withConditions, func(t *testing.T, r release) {
		dir := r.upgraded(t, "conditions")
		url := current(t).gateway(t, dir, "--sign-as", "bank", "--tokens", dir+"/tokens")
		authorization := "Bearer " + readLines(t, filepath.Join(dir, "secret"))[0]
		requests, _ := filepath.Glob(filepath.Join(dir, "requests", "*.json"))
		if len(requests) == 0 {
			t.Fatal("the fixture has no requests")
		}
		for _, file := range requests {
			stem := strings.TrimSuffix(file, ".json")
			_, name, _ := strings.Cut(filepath.Base(stem), "-")
			route, key, _ := strings.Cut(name, "-")
			body, err := os.ReadFile(file)
			check(t, err)
			_, text := request(t, "POST", url+"/v1/"+route+"?balances=1", string(body),
				"Authorization", authorization, "Idempotency-Key", key)
			got := decodeAll[writeOutcome](t, text)[0]
			want := decodeAll[writeOutcome](t, readLines(t, stem+".answer")[0])[0]
			if want.Status == "applied" {
				want.Replayed = true
			} else {
				// A refusal does not use up its reference, so the retry is a new entry.
				want.Status, want.Index = http.StatusUnprocessableEntity, got.Index
			}
			if fmt.Sprint(got) != fmt.Sprint(want) {
				t.Errorf("%s: got %s, want %+v", filepath.Base(file), text, want)
			}
		}
		hasBalance(t, dir, "shop", "99")
	})
}
