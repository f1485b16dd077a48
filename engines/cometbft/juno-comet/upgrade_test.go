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
)

var released = flag.String("released", "", "a directory with juno and juno-comet of a release")

// TestRollingUpgrade replaces the program of one node at a time under load, and takes one back.
// It then upgrades that node again, and raises the rules version. The release creates the ledger.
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
	for i, program := range []string{os.Args[0], os.Args[0], os.Args[0], os.Args[0], old} {
		id := juno.NodeID(i%validators + 1)
		w.Stop(id)
		w.awaitPayments(10)
		w.program = program
		w.Start(id)
		w.juno("status", "--connect", w.dir, "--wait", "2m")
		w.awaitPayments(30)
		// Until the third node is upgraded, its reads need the heartbeats of the release.
		if name := fmt.Sprint("stage", i); program != old {
			w.call(t.Context(), w.client, juno.RequestID(2+i), "CreateAccount "+name)
			w.wantAccountAt(id, name)
		}
	}
	w.awaitOutput("not upgraded", "upgrade", "--connect", w.dir)
	w.Stop(1)
	w.program = os.Args[0]
	w.Start(1)
	w.juno("status", "--connect", w.dir, "--wait", "2m")
	w.juno("upgrade", "--connect", w.dir)
	w.awaitPayments(30)
	w.awaitOutput(fmt.Sprint("rules ", juno.RulesVersion()), "shell", "--connect", w.dir, "--as",
		"bank", "-c", "SELECT 'rules ' || value AS v FROM settings WHERE name = 'rules_version'")
	stop()
	w.compare()
}
