package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testcluster/servers"
)

var released = flag.String("released", "", "a directory with juno and juno-comet of a release")

// TestRollingUpgrade replaces the program of one node at a time under load, and takes the first
// one back for a while. It then raises the rules version. The release creates the ledger.
func TestRollingUpgrade(t *testing.T) {
	if *released == "" {
		t.Skip("only with -released: make compat-engines")
	}
	old := filepath.Join(*released, "juno-comet")
	w, places := planTown(t, validators)
	w.check(exec.Command(filepath.Join(*released, "juno"), "init", w.dir, "--open",
		"--nodes", fmt.Sprint(validators), "--clients", strings.Join(townClients(), ","),
		"--listen", places[0].Address).Run())
	w.check(exec.Command(old, "init", w.dir, "--apart", fmt.Sprint(validators)).Run())
	w.program = old
	w.StartAll()
	w.client = w.connect("bank")
	stop := w.startWorkers()
	defer stop()
	request := juno.RequestID(1)
	restart := func(id juno.NodeID, program string) {
		w.Stop(id)
		w.awaitPayments(10)
		w.program = program
		w.Start(id)
	}
	// Until the third node is upgraded, its reads need the heartbeats of the release.
	checkReads := func(id juno.NodeID) {
		request++
		name := fmt.Sprint("stage", request)
		w.call(t.Context(), w.client, request, "CreateAccount "+name)
		w.wantAccountAt(id, name)
	}
	for i, program := range []string{os.Args[0], old, os.Args[0], os.Args[0]} {
		id := juno.NodeID(max(1, i-1))
		restart(id, program)
		w.juno("status", "--connect", w.dir, "--wait", "2m")
		w.awaitPayments(30)
		if program != old {
			checkReads(id)
		}
	}
	w.awaitOutput("not upgraded", "upgrade", "--connect", w.dir)
	// The release's CometBFT computes the time of a block differently. So the last node exits when
	// three others agree on a block of theirs, and the payments must go on without it.
	restart(3, os.Args[0])
	for w.Nodes[3].Running() {
		w.awaitPayments(10)
	}
	servers.Kill(w.Processes, 4)
	restart(4, os.Args[0])
	w.juno("status", "--connect", w.dir, "--wait", "2m")
	checkReads(3)
	checkReads(4)
	w.juno("upgrade", "--connect", w.dir)
	w.awaitPayments(30)
	w.awaitOutput(fmt.Sprint("rules ", juno.RulesVersion()), "shell", "--connect", w.dir, "--as",
		"bank", "-c", "SELECT 'rules ' || value AS v FROM settings WHERE name = 'rules_version'")
	stop()
	w.compare()
}
