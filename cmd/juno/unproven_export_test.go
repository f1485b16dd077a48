package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/cli"
	"juno/internal/node"
	"juno/snapshot"
)

// TestUnprovenExport: a default export of a cluster of 5d3b088 is not proven, which is no forgery,
// and can be imported on trust.
func TestUnprovenExport(t *testing.T) {
	top := unpackOld(t, "cluster")
	file, dir := filepath.Join(top, "part.juno"), filepath.Join(top, "imported")
	wantNothing := func() {
		t.Helper()
		if _, err := os.Stat(dir); !errors.Is(err, os.ErrNotExist) {
			t.Fatalf("a refused import left a directory: %v", err)
		}
	}
	for _, args := range [][]string{
		{"verify", file, "--unpinned"}, {"snapshot", "import", file, dir},
	} {
		code, out, _ := runOld(args...)
		for _, want := range []string{"not proven", "Export again", "--trust-state"} {
			if code != cli.ExitVerify || !strings.Contains(out, want) ||
				strings.Contains(out, "NOT what was written") {
				t.Errorf("%s: exit code %d, want %q:\n%s", args[0], code, want, out)
			}
		}
	}
	wantNothing()

	// Trust waives the certificate, and no other check.
	trusted := []string{"snapshot", "import", "--trust-state"}
	other := "1234" + strings.Repeat("0", 60)
	wantOld(t, cli.ExitVerify, "BAD", append(trusted, file, dir, "--ledger", other)...)
	wantOld(t, cli.ExitVerify, "BAD", append(trusted, file, dir, "--known", "407/"+other)...)
	wantOld(t, cli.ExitVerify, "whose key signed",
		append(trusted, filepath.Join(top, "rotated.juno"), dir)...)
	wantNothing()

	wantOld(t, cli.ExitOK, "trusted, not proven", append(trusted, file, dir)...)
	const balances = "SELECT name, currency, balance FROM accounts ORDER BY 1, 2"
	_, want, _ := runOld("shell", filepath.Join(top, "node2"), "--read", "local",
		"-c", balances)
	if code, got, says := runOld("shell", dir, "-c", balances); code != cli.ExitOK || got != want {
		t.Errorf("exit code %d: %s\ngot\n%s\nwant\n%s", code, says, got, want)
	}
	wantOld(t, cli.ExitVerify, "signed only by node1", "verify", dir, "--unpinned")
}

// forgedSigner spoils the signature of the manifest on its way to a receiver.
type forgedSigner struct{ snapshot.Receiver }

func (f forgedSigner) Manifest(m *snapshot.Manifest) error {
	m.Signature[0] ^= 1
	return f.Receiver.Manifest(m)
}

// TestUnprovenExportForged: a state that not even its node has signed is wrong, with trust too.
func TestUnprovenExportForged(t *testing.T) {
	top := unpackOld(t, "cluster")
	f, err := os.Open(filepath.Join(top, "part.juno"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	info, err := node.ImportFrom(t.Context(), filepath.Join(top, "imported"),
		node.ImportOptions{TrustState: true}, func(to snapshot.Receiver) error {
			return snapshot.Import(t.Context(), f, forgedSigner{to}, nil)
		})
	if !errors.Is(err, node.ErrNotProven) {
		t.Fatalf("got %v", err)
	}
	if first := info.Verdict.Findings[0]; first.OK || first.Expected != "the signature of node1" {
		t.Errorf("got %+v", first)
	}
}
