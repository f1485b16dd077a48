package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// openAccounts gives alice 100 USD, and bob an empty account.
func openAccounts(t *testing.T, client program, c *cluster) {
	t.Helper()
	client.shell(t, c.as("bank"), "CreateCurrency USD 2")
	client.shell(t, c.as("alice"), "CreateAccount alice")
	client.shell(t, c.as("bob"), "CreateAccount bob")
	client.shell(t, c.as("bank"), "AdjustAccount alice 100 USD")
}

// paidPerUse is what useCluster moves to bob.
const paidPerUse = 4

// useCluster does what a client does: it pays, is refused, reads, fetches a receipt and asks for
// the status. bob holds the given balance before. Each of the verifiers checks the receipt.
func useCluster(t *testing.T, client program, c *cluster, balance int, verifiers ...program) {
	t.Helper()
	paid := client.shell(t, c.as("alice"),
		"transfer(alice->bob, 1 USD)", "batch test:3 transfer(alice->bob, 1 USD)")[0][0]
	if paid["status"] != "ok" {
		t.Fatalf("payment: %v", paid)
	}
	shell := append([]string{"shell", "--format", "json"}, c.as("alice")...)
	refused := client.try(t, append(shell, "-c", "transfer(alice->bob, 999 USD)")...)
	if refused.code != 1 || !strings.Contains(refused.stdout, `"E-FUNDS"`) {
		t.Errorf("overdraft: want exit code 1 and E-FUNDS, got %+v", refused)
	}
	for _, consistency := range []string{"quorum", "ordered"} {
		rows := client.shell(t, append(c.as("bob"), "--read", consistency),
			"SELECT balance FROM accounts WHERE name = 'bob'")[0]
		if want := fmt.Sprintf("[map[balance:%d]]", balance+paidPerUse); fmt.Sprint(rows) != want {
			t.Errorf("%s read: %v, want %s", consistency, rows, want)
		}
	}
	checkReceipt(t, client, c, fmt.Sprint(paid["log_index"]), verifiers...)
	status := c.status(t, client)
	for id := range c.Running() {
		if !strings.Contains(status, id.String()) {
			t.Errorf("the status lacks %s:\n%s", id, status)
		}
	}
}

// checkReceipt fetches the receipt of an entry, and has every verifier check it.
func checkReceipt(t *testing.T, client program, c *cluster, index string, verifiers ...program) {
	t.Helper()
	receipt := filepath.Join(t.TempDir(), "receipt.json")
	client.run(t, "receipt", "--connect", c.dir, index, "-o", receipt)
	for _, verifier := range verifiers {
		args := []string{"verify", receipt, pinTo(t, c.dir)}
		// The check is that every release reads the receipt, whatever the entry's result was.
		if verifier == current(t) {
			args = append(args, "--any-result")
		}
		verifier.run(t, args...)
	}
}

// The nodes of the last release are upgraded one by one. The released and the current client work
// at every stage: with released nodes only, with each mixture, and with current nodes only.
func TestNodeByNode(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
	c := newCluster(t, old)
	c.start(t, old, 1, 2, 3, 4)
	openAccounts(t, old, c)
	balance := 0
	for upgraded := 0; upgraded <= 4 && !t.Failed(); upgraded++ {
		if upgraded > 0 {
			c.start(t, now, upgraded)
		}
		for _, client := range []program{old, now} {
			t.Logf("%d nodes upgraded, client %s", upgraded, filepath.Base(string(client)))
			useCluster(t, client, c, balance, old, now)
			balance += paidPerUse
		}
		// Nodes of both releases confirm a read in the directory of a node of either.
		for n := 1; n <= 4; n++ {
			rows := now.shell(t, []string{c.node(n)},
				"SELECT balance FROM accounts WHERE name = 'bob'")[0]
			if want := fmt.Sprintf("[map[balance:%d]]", balance); fmt.Sprint(rows) != want {
				t.Errorf("a read at node%d: %v, want %s", n, rows, want)
			}
		}
	}
	c.stop(t, 1, 2, 3, 4)
	for n := 1; n <= 4; n++ {
		now.run(t, "verify", c.node(n))
	}
}

// A released client follows the membership changes of its fixture, which current nodes serve, and
// gets a receipt from an earlier epoch.
func TestReleasedClientAcrossEpochs(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	old, c := lastRelease.program(t), lastRelease.cluster(t)
	c.start(t, current(t), fixtureNodes...)
	old.shell(t, c.as("alice"), "transfer(alice->bob, 1 USD)")
	checkReceipt(t, old, c, "17", old, current(t))
}

// A released client gets its results without accusing a current node, before and after a change of
// the membership, and a receipt from before the change.
func TestReleasedClientAfterRotation(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	old, now := lastRelease.program(t), current(t)
	c := newCluster(t, old)
	c.start(t, now, 1, 2, 3, 4)
	openAccounts(t, old, c)
	pay := func() {
		t.Helper()
		got := old.try(t, append([]string{
			"shell", "--format", "json", "-c", "transfer(alice->bob, 1 USD)",
		}, c.as("alice")...)...)
		if got.err != nil || got.stderr != "" {
			t.Fatalf("payment: %+v", got)
		}
	}
	pay()
	early := old.shell(t, c.as("alice"), "transfer(alice->bob, 1 USD)")[0][0]["log_index"]
	now.run(t, "node", "rotate", c.node(2), "--connect", c.dir)
	pay()
	checkReceipt(t, old, c, fmt.Sprint(early), old, now)
}

// Two Python workers under one request number both pay, through today's gateway and through the
// last release's.
func TestPythonWorkersShareAKey(t *testing.T) {
	testenv.Long(t)
	const workers = `
import copy, sys, juno
a = juno.Ledger(sys.argv[1], key=sys.argv[2])
a.send("ObserveAccounts")
b = copy.copy(a)
first, second = (w.send("transfer(alice->bob, 1%100)") for w in (a, b))
print(second["index"] > first["index"], second.get("replayed"), b.prove(second)[0][:6])
`
	t.Parallel()
	for _, gateway := range []program{current(t), lastRelease.program(t)} {
		dir := lastRelease.unpack(t, "single")
		got := runIn(t, moduleRoot, "python", "python3", "-c", workers, gateway.gateway(t, dir),
			filepath.Join(dir, "keys", "alice.key"))
		if got != "True None proven\n" {
			t.Errorf("%s: %s", gateway, got)
		}
	}
}

// The Python client of the last release works with the current gateway, and the reverse.
func TestPythonClient(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	released := filepath.Join(lastRelease.source(t), "clients", "python")
	for module, gateway := range map[string]program{
		released: current(t),
		filepath.Join(moduleRoot, "clients", "python"): lastRelease.program(t),
	} {
		dir := lastRelease.unpack(t, "single")
		cmd := exec.CommandContext(t.Context(), "python3", "-B", "testdata/use_gateway.py",
			gateway.gateway(t, dir), filepath.Join(dir, "keys", "alice.key"))
		cmd.Env = append(os.Environ(), "PYTHONPATH="+module)
		got := capture(cmd)
		check(t, got.err)
		const want = "applied\nE-FUNDS\n[['31.12']]\nproven\ntransfer(alice->bob, 1 USD)\n"
		if got.stdout != want {
			t.Errorf("%s with %s:\n%s\nwant:\n%s", module, gateway, got.stdout, want)
		}
	}
}
