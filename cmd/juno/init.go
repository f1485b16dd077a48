package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"path/filepath"
	"strconv"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
)

var initVerb = cli.Verb{
	Name:    "init",
	Summary: "create a ledger or a cluster",
	Args:    "DIR",
	Help: `  juno init books --clients alice,bob
  juno shell books --as alice

  juno init books --clients alice,bob --with hold,escrow

  juno init books --nodes 4
  juno server books/node1        # likewise node2 to node4, here or on their own machines
  juno shell --connect books

  juno init ledger --member ann.node.pub --member ann.admin.pub … --threshold 3

The first client is an operator: it may issue money and create currencies. --open disables
authorization checks: any client may debit any account, and a payment creates missing accounts.

With --nodes, books holds the genesis, the client and administrator keys, and one self-contained
directory per node. Administrators change the membership and halt the ledger. --transport is written
to each juno.conf, and must be the same throughout a cluster.

A ledger with administrators begins with client protection: an operator alone can take neither a
client's key nor its money. See juno help admin protect.

--nodes generates every key on this machine, which suits a trial. With --member, the genesis is made
from the key requests (FILE.pub) that juno key generate writes, and DIR holds no secret: each party
runs juno join. Nodes are numbered in the order of their requests. See docs/operate/CONSORTIUM.md.
`,
	Setup: setupInit,
}

// nodesMax bounds --nodes; a cluster can grow beyond it later.
const nodesMax = 31

func setupInit(set *flag.FlagSet) cli.Action {
	clients := set.String("clients", "operator", "create a key for each of these clients, `a,b`")
	open := set.Bool("open", false,
		"disable account ownership and overdraft checks, for experiments")
	every := set.Uint64("checkpoint-every", datadir.DefaultCheckpointEvery,
		"number of entries between automatic snapshots; the default grows with the state")
	nodes := set.Int("nodes", 0, "create a cluster of `n` nodes; 0 creates an embedded ledger")
	listen := set.String("listen", "127.0.0.1:7101",
		"`address` of the first node, each other node one port higher; or one for each, `a,b`")
	admins := set.String("admins", "admin", "names of the cluster's administrators, `a,b`")
	threshold := set.Int("threshold", 0,
		"number of administrators who must sign a change (default: a majority)")
	transport := set.String("transport", string(juno.TransportZeroMQ),
		"transport between nodes and clients: `zmq` or tls")
	with := set.String("with", "",
		"deploy these contracts, signed by the first client: `a,b`; see juno help hopper deploy")
	var members texts
	set.Var(&members, "member", "a request `file` of a node, administrator or client; repeat it")
	protect := set.Bool("protect-clients", true,
		"with --nodes or --member: replacing a client's lost key needs the administrators")
	return func(ctx context.Context, c cli.Console, words []string) error {
		switch given := cli.GivenFlags(set); {
		case len(members) > 0:
			return initMembers(c, words[0], members, given, enrol.Terms{
				Threshold: *threshold, ProtectClients: *protect, Open: *open,
				CheckpointEvery: *every,
			}, *transport)
		case given["protect-clients"] && *protect && *nodes == 0:
			return cli.Usagef("--protect-clients needs administrators: add --nodes or --member")
		}
		o := datadir.Options{
			Clients: strings.Split(*clients, ","), Open: *open, CheckpointEvery: *every,
			Unprotected: !*protect,
		}
		var modules []moduleText
		if *with != "" {
			var err error
			if modules, err = readModules(strings.Split(*with, ",")); err != nil {
				return err
			}
		}
		switch {
		case *nodes == 0:
			return initAlone(ctx, c, words[0], o, modules)
		case len(modules) > 0:
			return cli.Usagef("--with needs a ledger that runs: make the cluster without it, "+
				"start its nodes, then juno hopper deploy --connect %s --as %s %s", words[0],
				o.Clients[0], strings.ReplaceAll(*with, ",", " "))
		}
		o.Admins, o.AdminThreshold = strings.Split(*admins, ","), *threshold
		var err error
		if o.Transport, err = juno.ParseTransport(*transport); err != nil {
			return cli.Usagef("--transport: %v", err)
		}
		return initCluster(c, words[0], *nodes, *listen, o)
	}
}

// initAlone creates a single-node ledger, and deploys the modules of --with.
func initAlone(
	ctx context.Context, c cli.Console, path string, o datadir.Options, modules []moduleText,
) error {
	dir, err := datadir.Create(path, o)
	if err != nil {
		return err
	}
	if err := sayKeys(c, dir); err != nil {
		return err
	}
	if len(modules) > 0 {
		if err := deployHere(ctx, c, path, o.Clients[0], modules); err != nil {
			return err
		}
	}
	fmt.Fprintf(c.Out, "next: juno shell %s --as %s\n%s", shellWord(dir.Path), o.Clients[0],
		firstPayment)
	return nil
}

// firstPayment has example commands for a first payment.
const firstPayment = `a first payment there:
  CreateCurrency USD 2
  Open "cash" kind asset floor none
  Open "sales" kind income
  Post ref "sale-1" debit "cash" 12.50 USD, credit "sales" 12.50 USD
`

// sayKeys prints the new ledger's hash, and where the private keys of its clients are.
func sayKeys(c cli.Console, dir *datadir.Directory) error {
	names, err := dir.ClientNames()
	if err != nil {
		return err
	}
	fmt.Fprintf(c.Out, "ledger %s in %s\n", dir.Genesis.ID().Short(), dir.Path)
	fmt.Fprintf(c.Out, "keys of %s in %s; keep them secret: anyone who has one can sign with it\n",
		strings.Join(names, ", "), filepath.Join(dir.Path, "keys"))
	return nil
}

// initCluster creates a clients' directory, with a subdirectory for each of n nodes.
func initCluster(c cli.Console, path string, n int, listen string, o datadir.Options) error {
	if n < 1 || n > nodesMax {
		return cli.Usagef("--nodes %d: want 1 to %d", n, nodesMax)
	}
	addresses, err := nodeAddresses(listen, n)
	if err != nil {
		return err
	}
	o.Home = path
	var places []datadir.Place
	for i := range n {
		places = append(places, datadir.Place{
			Path:    filepath.Join(path, "node"+strconv.Itoa(i+1)),
			Address: addresses[i],
		})
	}
	if _, err := datadir.CreateCluster(places, o); errors.Is(err, juno.ErrAddress) {
		return cli.Usagef("--listen: %v", err)
	} else if err != nil {
		return err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	if err := sayKeys(c, dir); err != nil {
		return err
	}
	g := &dir.Genesis.Config
	lying := "none may lie"
	if f := g.Faulty(); f > 0 {
		lying = fmt.Sprintf("any %d may fail or lie", f)
	}
	fmt.Fprintf(c.Out, "%d voters, %s; %d of %d administrators must sign a change\n",
		len(g.Voters), lying, g.AdminThreshold, len(g.Admins))
	for i, m := range g.Voters {
		fmt.Fprintf(c.Out, "%s at %s: juno server %s\n", m.ID, m.Address, shellWord(places[i].Path))
	}
	fmt.Fprintf(c.Out, "next: start them, then juno shell --connect %s --as %s\n%s",
		shellWord(path), o.Clients[0], firstPayment)
	return nil
}

// nodeAddresses returns the addresses of n nodes. listen has either one address for each node, or
// the first node's address, from which the others get consecutive ports.
func nodeAddresses(listen string, n int) ([]string, error) {
	if all := strings.Split(listen, ","); len(all) == n && n > 1 {
		return all, nil
	}
	host, text, err := net.SplitHostPort(listen)
	port, bad := strconv.Atoi(text)
	if err != nil || bad != nil || port < 1 || port+n-1 > 65535 || host == "" {
		return nil, cli.Usagef("--listen %.80q: want host:port, the first of %d ports, or %d of "+
			"them with commas", listen, n, n)
	}
	all := make([]string, n)
	for i := range all {
		all[i] = net.JoinHostPort(host, strconv.Itoa(port+i))
	}
	return all, nil
}
