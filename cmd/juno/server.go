package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os/signal"
	"syscall"

	"juno/internal/backend"
	"juno/internal/cli"
	"juno/server"
)

var serverVerb = cli.Verb{
	Name:    "server",
	Summary: "run one node of a cluster",
	Help: `  juno init books --nodes 4
  juno server books/node1
  juno server books/node1 --log-format json 2>> /var/log/juno.log

The node runs until SIGINT or SIGTERM, and then shuts down cleanly. SIGHUP is ignored. It logs to
standard error, one line per event with the time, the level and the field event, whose values
docs/OPERATIONS.md lists. Under systemd with Type=notify, it reports readiness and pings the
watchdog.
`,
	Args:  "DIR",
	Setup: setupServer,
}

func setupServer(set *flag.FlagSet) cli.Action {
	listen := set.String("listen", "",
		"`host:port` to listen on (default: the node's address in the membership)")
	http := set.String("gateway", "",
		"also serve HTTP at this `host:port`; see juno help gateway")
	var f gatewayFlags
	f.add(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		return runServer(ctx, c, words[0], server.Options{
			Listen: *listen, Software: "juno " + version, Log: eventLog(c),
		}, *http, &f)
	}
}

// runServer runs a node until ctx ends or it fails.
func runServer(
	ctx context.Context, c cli.Console, path string, o server.Options, http string,
	f *gatewayFlags,
) (err error) {
	signal.Ignore(syscall.SIGHUP) // a terminal that is closed, or a habit of other servers
	s, err := server.Open(path, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	fmt.Fprintf(c.Out, "%s of ledger %s listens on %s\n", s.Ledger.NodeID(),
		s.Ledger.Directory().Genesis.ID().Short(), s.Address())
	if http != "" {
		g, err := f.open(http, s.Ledger, s.Report)
		if err != nil {
			return err
		}
		defer func() { _ = g.close() }() // what was asked is answered, or asked again elsewhere
		fmt.Fprintf(c.Out, "%s is served at %s\n", s.Ledger.NodeID(), g.url())
	}
	p, err := f.openPostgres(c, backend.NewPostgresLedger(backend.NewServed(s.Ledger, s.Report)),
		signerOf(s.Ledger))
	if err != nil {
		return err
	}
	defer func() { _ = p.close() }()
	supervisor := newSupervisor()
	supervisor.tell("READY=1")
	if err := cli.RestartProfile(); err != nil {
		return err
	}
	watched, done := context.WithCancel(ctx)
	defer done()
	go supervisor.keepAlive(watched, s.Alive)
	err = s.Wait(ctx)
	supervisor.tell("STOPPING=1")
	return err
}
