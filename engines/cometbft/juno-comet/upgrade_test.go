package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"juno"
)

var released = flag.String("released", "", "juno-comet of an earlier release")

// TestRollingUpgrade replaces the program of one node at a time under load, and takes one back.
func TestRollingUpgrade(t *testing.T) {
	if *released == "" {
		t.Skip("only with -released: make compat-engines")
	}
	w, _ := createTown(t, validators, townClients()...)
	w.check(exec.Command(*released, "init", w.dir, "--apart", fmt.Sprint(validators)).Run())
	w.program = *released
	w.StartAll()
	w.client = w.connect("bank")
	stop := w.startWorkers()
	defer stop()
	for i, program := range []string{os.Args[0], os.Args[0], os.Args[0], os.Args[0], *released} {
		id := juno.NodeID(i%validators + 1)
		w.Stop(id)
		w.awaitPayments(10)
		w.program = program
		w.Start(id)
		w.juno("status", "--connect", w.dir, "--wait", "2m")
		w.awaitPayments(30)
	}
	stop()
	w.compare()
}
