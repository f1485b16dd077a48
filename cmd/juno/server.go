package main

import (
	"context"
	"errors"
	"flag"

	"juno/internal/cli"
	"juno/internal/serve"
	"juno/server"
)

var serverVerb = cli.Verb{
	Name:    "server",
	Summary: "run one node of a cluster",
	Help: `  juno init books --nodes 4
  juno server books/node1
  juno server books/node1 --log-format json 2>> /var/log/juno.log

The node runs until SIGINT or SIGTERM, and then shuts down cleanly. SIGHUP reloads tokens and
certificates. It logs to standard error, one line per event with the time, the level and the field
event, whose values docs/METRICS.md lists. Under systemd with Type=notify, it reports readiness
and pings the watchdog.
`,
	Args:  "DIR",
	Setup: setupServer,
}

func setupServer(set *flag.FlagSet) cli.Action {
	listen := set.String("listen", "",
		"`host:port` to listen on (default: the node's address in the membership)")
	o := serve.Options{Version: version}
	o.AddToNode(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		o.Err, o.Log, o.Reload = c.Err, eventLog(c), serve.Hangups()
		s, err := server.Open(words[0], server.Options{
			Listen: *listen, Software: "juno " + version, Log: o.Log, Context: ctx,
		})
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, s.Close()) }()
		defer share(o.Log, s.Ledger)()
		supervisor := newSupervisor()
		defer supervisor.tell("STOPPING=1")
		watched, done := context.WithCancel(ctx)
		defer done()
		return serve.Node(ctx, s, o, c.Out, func() error {
			supervisor.tell("READY=1")
			go supervisor.keepAlive(watched, s.Alive)
			return cli.RestartProfile()
		})
	}
}
