package main

import (
	"context"
	"errors"

	"juno/datadir"
	"juno/embedded"
	"juno/gateway"
	"juno/internal/backend"
	"juno/internal/cli"
	"juno/internal/demo"
	"juno/postgres"
	"juno/shell"
)

// demoTools are what the demo needs of this command line.
func demoTools(p *cli.Program) demo.Tools {
	return demo.Tools{
		Call: p.Call,
		Open: openLedger,
		Ledger: func(ledger *embedded.Ledger, client *embedded.Client) shell.Ledger {
			return backend.NewPort(ledger, client)
		},
		Connect: func(
			ctx context.Context, c cli.Console, path, name string,
		) (*demo.Cluster, error) {
			k, err := connect(ctx, c, path, name)
			if err != nil {
				return nil, err
			}
			return &demo.Cluster{
				Client: k.Client, Ledger: k, Await: k.AwaitQuorum,
				Nodes: func(ctx context.Context) []demo.NodeStatus { return nodesForDemo(ctx, k) },
			}, nil
		},
		Serve:       serveDemo,
		HistoryFile: historyFile(),
	}
}

// serveDemo opens a gateway at its usual addresses, or at others if those are taken.
func serveDemo(
	ctx context.Context, c cli.Console, ledger *embedded.Ledger, path string,
) (*demo.Site, error) {
	var shown gateway.Ledger
	var asked postgres.Ledger
	done := func() {}
	if ledger != nil {
		here := backend.NewServed(ledger, ledger.Report)
		shown, asked = here, backend.NewPostgresLedger(here)
	} else {
		k, err := connect(ctx, c, path, "")
		if err != nil {
			return nil, err
		}
		dir, err := datadir.Open(path)
		if err != nil {
			k.Close()
			return nil, err
		}
		cluster := backend.NewDistant(k.Client, dir.Genesis, version)
		shown, asked, done = cluster, backend.NewPostgresCluster(cluster), cluster.Close
	}
	const free = "127.0.0.1:0"
	f := &gatewayFlags{postgres: postgresAddress}
	g, err := f.openOver(gatewayAddress, shown, nil)
	if err != nil {
		g, err = f.openOver(free, shown, nil)
	}
	if err != nil {
		done()
		return nil, err
	}
	p, err := f.listenPostgres(c, asked, nil)
	if err != nil {
		f.postgres = free
		p, err = f.listenPostgres(c, asked, nil)
	}
	if err != nil {
		err = errors.Join(err, g.close())
		done()
		return nil, err
	}
	return &demo.Site{URL: g.url(), SQL: p.url(), Close: func() error {
		defer done()
		return errors.Join(p.close(), g.close())
	}}, nil
}

// nodesForDemo asks all members how they are.
func nodesForDemo(ctx context.Context, k *backend.Connection) []demo.NodeStatus {
	nodes := k.Nodes(ctx)
	all := make([]demo.NodeStatus, len(nodes))
	for i := range nodes {
		all[i] = demo.NodeStatus{NodeStatus: nodes[i], Line: backend.NodeLine(&nodes[i])}
	}
	return all
}
