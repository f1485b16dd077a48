package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/cli"
	"juno/internal/test/testenv"
)

// TestForgeries shows the program a forgery for each rule of what is proven (verify/forge makes
// them), and three ledgers that 5d3b088 called verified. None may be verified or imported, whatever
// is skipped.
func TestForgeries(t *testing.T) {
	testenv.Slow(t)
	top := unpackOld(t, "../forgeries")
	ledgers, err := os.ReadFile(filepath.Join(top, "ledgers"))
	if err != nil {
		t.Fatal(err)
	}
	// What --hash-only does not check, and says so.
	unchecked := map[string]bool{"chain-order": true}
	for line := range strings.Lines(string(ledgers)) {
		name, ledger, _ := strings.Cut(strings.TrimSpace(line), " ")
		path := filepath.Join(top, filepath.FromSlash(name))
		flags := []string{"--format=text", "--hash-only", "--signatures=false", "--replay=false"}
		if strings.HasSuffix(name, ".json") || strings.HasSuffix(name, ".manifest") {
			flags = flags[:1] // nothing of a receipt or a snapshot can be skipped
		}
		for _, flag := range flags {
			if flag == "--hash-only" && unchecked[name] {
				wantOld(t, cli.ExitOK, "not checked: ", "verify", path, "--ledger", ledger, flag)
				continue
			}
			wantOld(t, cli.ExitVerify, name, "verify", path, "--ledger", ledger, flag)
		}
		if strings.HasSuffix(name, ".juno") {
			to := filepath.Join(top, "imported")
			wantOld(t, cli.ExitVerify, "", "snapshot", "import", path, to, "--ledger", ledger)
			if _, err := os.Stat(to); !os.IsNotExist(err) {
				t.Errorf("%s: something is left of a refused import: %v", name, err)
			}
		}
	}
}
