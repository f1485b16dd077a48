package main

import (
	"os/exec"
	"path/filepath"
	"testing"

	"juno/datadir"
	"juno/internal/cli"
)

// TestClientsWallet runs the Python example against four nodes. A second run pays nothing.
func TestClientsWallet(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	v := newVillage(t, 4)
	wantOld(t, cli.ExitOK, "ok, entry",
		"shell", "--connect", v.Paths[0], "--as", "bank", "-c", "CreateCurrency USD 2")
	v.serve()
	dir, err := datadir.Open(v.Paths[0])
	if err != nil {
		t.Fatal(err)
	}
	const rest = `declined: E-EXCESS
opening - - - 0
posting deposit-1 - 100 100
posting capture-1 45.5 - 54.5
posting refund-1 - 10 64.5
closing - - - 64.5
`
	for _, want := range []string{"available: 40\n" + rest, "available: 64.5\n" + rest} {
		got, err := exec.CommandContext(t.Context(), "python3", "-B",
			filepath.Join("..", "..", "clients", "python", "wallet.py"), v.url,
			filepath.Join(dir.Path, "keys", "bank.key"), dir.Genesis.ID().String()).CombinedOutput()
		if err != nil || string(got) != want {
			t.Fatalf("the wallet prints\n%s(%v), want\n%s", got, err, want)
		}
	}
}
