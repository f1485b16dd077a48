package main

import (
	"fmt"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
)

// initMembers implements juno init --member: it creates a genesis from the key requests in files.
// given has the names of the flags on the command line.
func initMembers(
	c cli.Console, path string, files []string, given map[string]bool, t enrol.Terms,
	transport string,
) error {
	for _, name := range []string{"clients", "nodes", "listen", "admins", "with"} {
		if given[name] {
			return cli.Usagef("--%s does not apply with --member: the requests name all nodes, "+
				"administrators and clients, and contracts are deployed once the nodes run", name)
		}
	}
	if given["threshold"] && t.Threshold < 1 {
		return cli.Usagef("--threshold %d: want at least 1", t.Threshold)
	}
	l := &enrol.Ledger{}
	var err error
	if l.Transport, err = juno.ParseTransport(transport); err != nil {
		return cli.Usagef("--transport: %v", err)
	}
	requests, err := readRequests(files)
	if err != nil {
		return err
	}
	if l.Genesis, err = enrol.NewGenesis(requests, t); err != nil {
		return err
	}
	s, err := enrol.Summarize(l.Genesis)
	if err == nil {
		err = l.Publish(path)
	}
	if err != nil {
		return err
	}
	printWarnings(c, s.Warnings)
	fmt.Fprintf(c.Out, "ledger %s in %s, which holds no secret\n", s.Ledger, path)
	// The genesis numbers the nodes in the order of their requests.
	id := juno.NodeID(0)
	for _, r := range requests {
		if r.Role == juno.RoleNode {
			id++
			fmt.Fprintf(c.Out, "%s is %s at %s\n", r.Name, id, r.Address)
		}
	}
	fmt.Fprintf(c.Out, "next, each party: juno genesis %s, then juno join DIR %[1]s --ledger %s "+
		"--key FILE\n", path, s.Ledger)
	return nil
}
