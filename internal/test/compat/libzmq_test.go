package compat

import (
	"flag"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testcluster/servers"
)

var libzmqProgram = flag.String("libzmq", "", "a juno program that was built with ZMQ=libzmq")

// withLibzmq returns the current program over libzmq. It skips the test without -libzmq.
func withLibzmq(t *testing.T) program {
	t.Helper()
	if *libzmqProgram == "" {
		t.Skip("needs -libzmq: run make test-libzmq")
	}
	return program(*libzmqProgram)
}

// callContract moves 1 USD to bob through a gateway. The result has its gas only if the nodes take
// the gateway for a current client.
func callContract(t *testing.T, gateway string) {
	t.Helper()
	_, text := request(t, "POST", gateway+"/v1/commands",
		`{"text": "(transfer! \"alice\" \"bob\" \"USD\" 1)"}`)
	if got := decodeAll[row](t, text)[0]; got["status"] != "applied" || got["gas"] == nil {
		t.Fatalf("want an applied command and its gas, got %s", text)
	}
}

// Two nodes of each implementation serve clients of both. One node after the other is killed, so
// that each quorum needs both kinds, and the node that was restarted before.
func TestLibzmqMixedCluster(t *testing.T) {
	library, builtin := withLibzmq(t), current(t)
	nodes := map[int]program{1: builtin, 2: builtin, 3: library, 4: library}
	c := newCluster(t, builtin)
	for n := 1; n <= 4; n++ {
		c.start(t, nodes[n], n)
	}
	openAccounts(t, library, c)
	balance := 0
	var gateways []string
	for _, client := range []program{builtin, library} {
		useCluster(t, client, c, balance, builtin, library)
		balance += paidPerUse
		gateways = append(gateways, client.gateway(t, "--connect", c.dir, "--sign-as", "alice"))
	}
	for _, n := range []int{3, 1, 4} {
		servers.Kill(c.Processes, juno.NodeID(n))
		for _, gateway := range gateways {
			callContract(t, gateway)
			balance++
		}
		c.start(t, nodes[n], n)
	}
	useCluster(t, library, c, balance, builtin, library)

	reported := c.status(t, builtin)
	for n, p := range nodes {
		version := strings.TrimSpace(p.run(t, "version"))
		if strings.Contains(version, "+libzmq.4.") != (p == library) {
			t.Errorf("node%d has version %q", n, version)
		}
		if !strings.Contains(reported, fmt.Sprintf("%q", version)) {
			t.Errorf("no node reports %q:\n%s", version, reported)
		}
	}
	c.stop(t, 1, 2, 3, 4)
	for n, p := range nodes {
		p.run(t, "verify", c.node(n))
	}
}

// The last release's nodes are replaced by nodes over libzmq. Its client and a current one over
// libzmq work with the mixture, and with the new nodes alone.
func TestLibzmqWithLastRelease(t *testing.T) {
	library := withLibzmq(t)
	t.Parallel()
	old := lastRelease.program(t)
	c := newCluster(t, old)
	c.start(t, old, 1, 2, 3, 4)
	openAccounts(t, old, c)
	balance := 0
	for _, replaced := range [][]int{{1, 2}, {3, 4}} {
		c.start(t, library, replaced...)
		for _, client := range []program{old, library} {
			useCluster(t, client, c, balance, old, library)
			balance += paidPerUse
		}
	}
}
