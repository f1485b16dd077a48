package compat

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestReceiptsOfJoins(t *testing.T) {
	eachOf(t, withHalts, func(t *testing.T, r release) {
		receipts, _ := filepath.Glob(filepath.Join(r.unpack(t, "joins"), "receipts", "*"))
		if len(receipts) == 0 {
			t.Fatal("the fixture has no receipts")
		}
		for _, path := range receipts {
			got := current(t).try(t, "verify", path, "--unpinned",
				"--against", r.file("joins-whole.juno"))
			// Ties decide the values of this query, so another plan may be unable to tell.
			excused := filepath.Base(path) == "ranked.json" &&
				strings.Contains(got.stdout+got.stderr, "cannot tell")
			if !excused {
				check(t, got.err)
			}
		}
	})
}

func TestCancelledDealsAndRespelledCommands(t *testing.T) {
	eachOf(t, withHalts, func(t *testing.T, r release) {
		now, dir, want := current(t), r.unpack(t, "joins"), r.facts(t).Joins
		verifies(t, dir, want.Ledger, want.State)
		deal := func(client, flag, name string) []string {
			return []string{"shell", dir, "--as", client, flag, filepath.Join(dir, name+".deal")}
		}
		for name, state := range map[string]string{
			"executed": "executed", "cancelled": "withdrawn", "open": "open",
		} {
			got := now.run(t, deal("south", "--read-deal", name)...)
			if !regexp.MustCompile(`(?m)^state +` + state + `$`).MatchString(got) {
				t.Errorf("%s.deal is not %s: %s", name, state, got)
			}
		}
		now.run(t, deal("south", "--cancel", "open")...)
		now.refuses(t, "E-ID", deal("north", "--with", "open")...)
		now.refuses(t, "E-ID", deal("north", "--with", "cancelled")...)
		replays(t, []string{dir, "--as", "bank"},
			"POST DEBIT cash 5 USD, CREDIT 'shop' 5 USD REF 'typed' DATE 2026-07-01;")
		verifies(t, dir, want.Ledger, "")
	})
}
