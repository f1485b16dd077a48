package main

import (
	"fmt"
	"net"
	"os/exec"
	"regexp"
	"strconv"

	"github.com/rogpeppe/go-internal/testscript"

	"juno/datadir"
	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
)

// scriptPorts sets LISTEN to a loopback address with so many free ports from there on, and NEXT
// to the last of them: ports N.
func scriptPorts(ts *testscript.TestScript, _ bool, args []string) {
	n, err := strconv.Atoi(args[0])
	ts.Check(err)
	address, err := ports.Free(n)
	ts.Check(err)
	ts.Setenv("LISTEN", address)
	host, port, err := net.SplitHostPort(address)
	ts.Check(err)
	first, err := strconv.Atoi(port)
	ts.Check(err)
	ts.Setenv("NEXT", net.JoinHostPort(host, strconv.Itoa(first+n-1)))
}

// scriptServe runs a node until the script ends, and wants it to end cleanly: serve DIR [ADDRESS].
func scriptServe(ts *testscript.TestScript, _ bool, args []string) {
	words := []string{"server", ts.MkAbs(args[0])}
	if len(args) > 1 {
		words = append(words, "--listen", args[1])
	}
	node, err := launch.Start(exec.Command("juno", words...), "")
	ts.Check(err)
	ts.Defer(func() { ts.Check(node.Stop()) })
	ts.Check(node.Ready())
}

// scriptAddresses sets ADDRESS1, ADDRESS2, … to where the members of a genesis listen: addresses
// DIR.
func scriptAddresses(ts *testscript.TestScript, _ bool, args []string) {
	dir, err := datadir.Open(ts.MkAbs(args[0]))
	ts.Check(err)
	for _, m := range dir.Genesis.Config.Voters {
		ts.Setenv(fmt.Sprintf("ADDRESS%d", m.ID), m.Address)
	}
}

// scriptAwait runs a program again and again until what it prints matches: await PATTERN PROGRAM
// ARGS.
func scriptAwait(ts *testscript.TestScript, _ bool, args []string) {
	want, err := regexp.Compile("(?m)" + args[0])
	ts.Check(err)
	err = testcluster.Until(args[0], func() bool {
		_ = ts.Exec(args[1], args[2:]...) // its exit code may say that it is not so yet
		return want.MatchString(ts.ReadFile("stdout"))
	})
	if err != nil {
		ts.Fatalf("%v; the last answer:\n%s%s", err, ts.ReadFile("stdout"), ts.ReadFile("stderr"))
	}
}

// scriptCapture sets a variable to the first group of a pattern in standard output: capture NAME
// PATTERN.
func scriptCapture(ts *testscript.TestScript, _ bool, args []string) {
	pattern, err := regexp.Compile("(?m)" + args[1])
	ts.Check(err)
	found := pattern.FindStringSubmatch(ts.ReadFile("stdout"))
	if len(found) < 2 {
		ts.Fatalf("no match for %q", args[1])
	}
	ts.Setenv(args[0], found[1])
}
