package main

import (
	"flag"
	"strings"
	"testing"
)

// Every flag of juno verify with every kind of path.
func TestVerifyFlagsByKind(t *testing.T) {
	kinds := []pathKind{
		kindDirectory, kindExport, kindArchive, kindSnapshot, kindReceipt, kindDataset, kindAudit,
	}
	applies := map[string]string{
		"format": "xxxxxxx", "ledger": "xxxxxxx", "known": "xxxxx-x", "witness": "xxx-x-x",
		"least": "xxx-x-x", "checkpoint": "xxx----", "from": "xxx----",
		"hash-only": "xxx----", "signatures": "xxx----", "replay": "xxx----", "memory": "xxxxxxx",
		"state": "x------", "against": "xxxxxxx", "genesis": "----x--", "through": "xxx----",
		"unpinned": "xxxxxxx", "any-result": "----x--", "earlier": "x-x----",
	}
	all := flag.NewFlagSet("verify", flag.ContinueOnError)
	setupVerify(all)
	all.VisitAll(func(f *flag.Flag) {
		if f.Name == "to" { // It is refused with every kind.
			return
		}
		if len(applies[f.Name]) != len(kinds) {
			t.Fatalf("--%s: add it to verifyFlagKinds and to this test", f.Name)
		}
		for i, kind := range kinds {
			v := verifyCall{set: flag.NewFlagSet("verify", flag.ContinueOnError), against: "books"}
			v.end.through = 1
			v.set.String(f.Name, "", "")
			if err := v.set.Set(f.Name, "1"); err != nil {
				t.Fatal(err)
			}
			err := v.checkFlags(kind, "PATH")
			if (err == nil) != (applies[f.Name][i] == 'x') ||
				err != nil && !strings.Contains(err.Error(), "--"+f.Name+" does not apply") {
				t.Errorf("--%s with %s: %v", f.Name, kind, err)
			}
		}
	})
}
