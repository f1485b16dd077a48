package compat

import (
	"path/filepath"
	"strings"
	"testing"
)

// In the fixture sites, "second" has taken over from "first", and both use the archive "vault".

const sitePayment = `Post debit "cash" 16 USD, credit "shop" 16 USD`

// sites unpacks that fixture, and returns the function that gives the path of a directory in it.
func (r release) sites(t *testing.T) func(name string) string {
	top := r.unpack(t, "sites")
	return func(name string) string { return filepath.Join(top, name) }
}

// The original stays fenced, its successor goes on, and the copies follow the successor.
func TestWritersAndUpdatableCopies(t *testing.T) {
	eachOf(t, withParties, func(t *testing.T, r release) {
		now, at, f := current(t), r.sites(t), r.facts(t)
		verifies(t, at("second"), f.Second.Ledger, f.Second.State)
		verifies(t, at("standby"), f.Standby.Ledger, f.Standby.State)
		verifies(t, at("auditor"), f.Auditor.Ledger, f.Auditor.State)
		hasCheckpoints(t, at("vault"))

		now.refuses(t, "taken over", "shell", at("first"), "-c", sitePayment)
		now.shell(t, []string{at("second")}, sitePayment)
		now.run(t, "archive", at("second"), "--to", at("vault"))
		now.run(t, "status", at("second"))
		for source, target := range map[string]string{"second": "standby", "vault": "auditor"} {
			now.run(t, "restore", at(source), at(target), "--update")
			hasBalance(t, at(target), "shop", "31")
		}
		now.run(t, "promote", at("standby"), "--accept-loss")
		now.shell(t, []string{at("standby")}, sitePayment)
		verifies(t, at("standby"), f.Standby.Ledger, "")
	})
}

// The later releases record no disputes.
func TestDisputedArchive(t *testing.T) {
	eachOf(t, withParties[:len(withParties)-len(withShares)], func(t *testing.T, r release) {
		at := r.sites(t)
		files, _ := filepath.Glob(at("forked/*/writer-*-disputed"))
		if len(files) != 1 {
			t.Fatalf("the fixture has the disputes %q, want one", files)
		}
		writer := strings.TrimPrefix(filepath.Base(files[0]), "writer-")
		current(t).refuses(t, strings.TrimSuffix(writer, "-disputed"),
			"restore", at("forked"), at("restored"), "--keys", at("first"))
	})
}

func TestSandbox(t *testing.T) {
	eachOf(t, withParties, func(t *testing.T, r release) {
		dir, want := r.sites(t)("sandbox"), r.facts(t).Sandbox
		verifies(t, dir, want.Ledger, want.State)
		current(t).shell(t, []string{dir}, sitePayment)
		hasBalance(t, dir, "shop", "1023")
		verifies(t, dir, want.Ledger, "")
		verifies(t, r.file("sandbox-whole.juno"), want.Ledger, "")
		verifies(t, r.file("sandbox-receipt.json"), want.Ledger, "")
	})
}
