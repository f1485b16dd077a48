//go:build unix

package main

import (
	"bufio"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/creack/pty"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

func TestCostlyChangeNeedsAConfirmation(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	o := &ownNode{village: newVillage(t, 4)}
	keyboard, terminal, err := pty.Open()
	o.check(err)
	defer keyboard.Close()
	defer terminal.Close()
	_, err = keyboard.WriteString("n\n")
	o.check(err)
	remove := []string{"node", "remove", o.Paths[0], "3"}
	console := cli.Console{In: terminal, Out: io.Discard, Err: terminal}
	if code := program().Run(t.Context(), console, remove); code == cli.ExitOK {
		t.Fatal("the change was made against the answer")
	}
	shown, err := bufio.NewReader(keyboard).ReadString('?')
	if err != nil || !strings.Contains(shown, "3 voters tolerate no Byzantine node") {
		t.Errorf("the terminal shows %q, %v", shown, err)
	}
	o.run("no Byzantine node.*nothing was signed.*--yes\nexit 1", remove...)
	o.run("epoch 1: 3 voters.*no Byzantine node.*exit 0", append(remove, "--yes")...)
	o.run("epoch 2: 2 voters, 0 observers\nexit 0", "node", "remove", o.Paths[0], "4")
	replace := []string{"node", "recover", o.Paths[0], t.TempDir() + "/new", "2"}
	o.run("1 of 2 voters run.*--yes\nexit 1", replace...)
	o.run("1 of 2 voters run.*: node2\nexit 0", append(replace, "--yes")...)
}

func TestLastNodeWithTheHistoryIsNotReplacedUnasked(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ledger := datadir.Options{
		Clients: []string{"bank"}, Admins: []string{"admin"}, CheckpointEvery: 20,
	}
	nodes := servers.New(t, testcluster.Create(t, 4, ledger), servers.Segments(4<<10))
	o := &ownNode{village: &village{Cluster: nodes, t: t}}
	o.Configure("log_kept = certified")
	o.check(os.WriteFile(o.Paths[3]+"/juno.conf", []byte("log_kept = all\n"), 0o600))
	o.StartAll()
	shell := []string{"shell", "--connect", o.Paths[0]}
	o.run("exit 0", append(shell, "-c", "CreateCurrency USD 2", "-c", `Open "cash" floor none`,
		"-c", `Open "shop"`)...)
	payments := slices.Repeat([]string{"-c", `Post debit "cash" 1 USD, credit "shop" 1 USD`}, 40)
	for id := range juno.NodeID(3) {
		for o.Nodes[id].Ledger.Dropped() == 0 && !t.Failed() {
			o.run("exit 0", append(shell, payments...)...)
		}
	}
	o.Settle()
	replace := []string{"node", "recover", o.Paths[0], t.TempDir() + "/new", "4"}
	o.run("node4 may be the last node.*juno archive.*--yes\nexit 1", replace...)
	vault := t.TempDir()
	for _, node := range o.Nodes {
		o.check(node.Ledger.Directory().SetArchive(vault))
	}
	o.StopAll()
	o.StartAll()
	o.run("exit 0", "archive", o.Paths[3], "--to", vault)
	o.run("exit 0", "status", "--connect", o.Paths[0], "--wait", "1m")
	o.run("epoch 1: 4 voters.*exit 0", replace...)
}
