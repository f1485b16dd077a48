// Package demo implements juno demo. It creates a ledger, puts it under load, kills and restarts
// its processes, compares the states of the nodes, audits the past, restarts from a signed
// snapshot, and verifies everything offline. A step that does not find what it expects ends the
// demo with an error. Otherwise the demo prints a summary, and then opens the shell if it has a
// terminal and --batch is not set. With --audit it only creates a ledger with sample books. Read
// demo.go first, then cluster.go.
//
// By default the ledger is a cluster of four processes of juno server on this machine, with one
// client in this process. With --alone it is one directory without a server, and the process that
// is killed is a writer in that directory. The demo stops these processes when it ends. While the
// shell of a cluster is open, the first node runs in this process and serves the ports.
//
// The cluster tolerates f faulty nodes, here one, so any f+1 nodes include a correct one. A quorum
// is three of the four. An entry is one record of the ledger's log. Each payment has a request
// number, under which it is executed at most once, so it can be sent again after an unknown
// outcome.
//
// The demo shows the command line: it runs the subcommands that it prints, through [Tools]. Its
// first payments repeat the demo of Juno's prototype of 2016, with that version's commands, in
// which 1%1 is the ratio 1/1. The shell's "batch test:N COMMAND" sends a command N times in
// batches, each of which has one signature, and "many test:N COMMAND" signs each copy by itself.
package demo
