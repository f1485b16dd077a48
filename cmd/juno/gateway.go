package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"strings"

	"juno/embedded"
	"juno/internal/cli"
	"juno/internal/serve"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/serve/service"
)

var gatewayVerb = cli.Verb{
	Name:    "gateway",
	Summary: "serve HTTP, the web UI and the PostgreSQL protocol",
	Help: `  juno gateway books --sign-as alice
  curl localhost:7180/v1/accounts
  juno gateway books --archive DIR       also archive the log, to a directory or S3
  juno gateway --connect town            a cluster; no single node is trusted
  juno gateway --books tenants           each ledger in a directory, below /NAME/
  juno gateway --scratch bank,alice      a temporary ledger for tests

The same address serves the web UI. While it runs, juno shell and juno import on DIR write through
the gateway. A cluster node can serve its own copy with juno server --gateway.

On a loopback address, any local process may read and submit signed commands. On other addresses,
callers must authenticate with a token. juno token creates one, and its line for the --tokens file.

Tokens and certificates are reloaded when their files change, and on SIGHUP. Every write is logged
to standard error with the name of its token; --access-log adds reads and logins.

Behind a reverse proxy, --trusted-proxy takes the client's address, the scheme and a path prefix
from the proxy's headers. docs/HTTP.md has a configuration for nginx.

With --books it serves each subdirectory NAME for as long as it has a file named tokens. HTTP
clients find it below /NAME/, and PostgreSQL clients as the database NAME. --sign-as names a client
of each ledger, and --tokens only guards /metrics.

With --scratch it prints its address as JSON. A line such as "advance 7 days" on standard input
moves the ledger's clock, and the end of the input deletes the ledger.
` + archiveFlagHelp,
	Args:  "[DIR]",
	Setup: setupGateway,
}

func setupGateway(set *flag.FlagSet) cli.Action {
	o := serve.Options{Version: version}
	set.StringVar(&o.HTTP, "listen", serve.HTTPAddress, "`host:port` to listen on")
	far := set.String("connect", "", "serve the cluster of this client `directory`")
	clients := set.String("scratch", "", "serve a temporary ledger with these `clients`")
	books := set.String("books", "", "serve each ledger in this `directory`")
	o.Add(set)
	archive := archiver.AddFlags(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if err := archive.Check(); err != nil {
			return err
		}
		// An empty address means any free port, as it does for net.Listen.
		o.HTTP = cmp.Or(o.HTTP, ":0")
		o.Err, o.Log, o.Reload = c.Err, service.EventLog(c), serve.Hangups()
		given := cli.GivenFlags(set)
		if given["books"] {
			if len(words) > 0 || given["connect"] || given["scratch"] {
				return cli.Usagef("--books: leave out DIR, --connect and --scratch")
			}
			return gatewayToBooks(ctx, c, *books, o, archive)
		}
		if given["scratch"] {
			if len(words) > 0 || given["connect"] {
				return cli.Usagef("--scratch creates its own ledger: leave out DIR and --connect")
			}
			if archive.Enabled() {
				return cli.Usagef("--scratch deletes its ledger at the end: leave out --archive")
			}
			if !given["listen"] {
				o.HTTP = "127.0.0.1:0"
			}
			return gatewayToScratch(ctx, c, strings.Split(*clients, ","), o)
		}
		path, _, err := place(words, *far, "")
		if err != nil {
			return err
		}
		if *far != "" || backend.IsClientDirectory(path) {
			if archive.Enabled() {
				return cli.Usagef("a gateway to a cluster has no log to archive: give --archive " +
					"to juno server")
			}
			return gatewayToCluster(ctx, c, path, o)
		}
		return gatewayToDirectory(ctx, c, path, o, archive)
	}
}

// gatewayToDirectory serves an embedded ledger.
func gatewayToDirectory(
	ctx context.Context, c cli.Console, path string, o serve.Options, archive *archiver.Flags,
) error {
	if err := archive.Prepare(ctx, backendOptions(c), path); err != nil {
		return err
	}
	// Ask any shell that has the directory open to release it. That shell then writes through the
	// gateway. A copy is not opened for writing yet, so it needs no lock.
	if !backend.IsPassive(path) {
		backend.AskForLock(path)
	}
	ledger, closeLedger, err := openServed(ctx, path, backendOptions(c), o.Log, archive)
	if err != nil {
		return err
	}
	return errors.Join(runGateway(ctx, c, ledger, o), closeLedger())
}

// gatewayToBooks serves the embedded ledgers in a directory.
func gatewayToBooks(
	ctx context.Context, c cli.Console, root string, o serve.Options, archive *archiver.Flags,
) error {
	open := func(
		ctx context.Context, path string, o backend.Options, log *slog.Logger,
	) (backend.Backend, func() error, error) {
		if err := archive.Prepare(ctx, o, path); err != nil {
			return nil, nil, err
		}
		return openServed(ctx, path, o, log, archive)
	}
	ports, err := serve.StartBooks(root, open, o)
	if err != nil {
		return err
	}
	// A book that hangs must not end the others, so the watchdog covers only the process itself.
	return runPorts(ctx, c, ports, "each book in "+root, func(context.Context) error { return nil })
}

// openServed opens a directory for a gateway, and returns a function that closes it. The node of a
// copy is not started until juno promote or juno resume has made the directory take over. A copy is
// never archived here: with --archive, the caller's archive.Prepare has normally refused it.
func openServed(
	ctx context.Context, path string, o backend.Options, log *slog.Logger, archive *archiver.Flags,
) (_ backend.Backend, close func() error, _ error) {
	// attach lets other programs write through the directory's socket, and keeps asking the
	// ledger's witnesses for cosignatures.
	attach := func(ledger *embedded.Ledger) (detach func()) {
		unshare := service.Share(log, ledger)
		unwitness := keepWitnessed(ctx, cli.Console{Err: o.Err}, ledger)
		return func() {
			unwitness()
			unshare()
		}
	}
	if backend.IsPassive(path) {
		standby, err := backend.OpenStandby(o, path, attach)
		if err != nil {
			return nil, nil, err
		}
		fmt.Fprintf(o.Err, "note: %s is a copy, so it accepts no writes, and no pending entry "+
			"expires or is captured, until juno promote or juno resume\n", path)
		return standby, standby.Close, nil
	}
	ledger, err := backend.OpenLedger(o, path)
	if err != nil {
		return nil, nil, err
	}
	finish, err := archive.Start(ledger, ledger.Close, o, log)
	if err != nil {
		return nil, nil, err
	}
	detach, node := attach(ledger), backend.NewNode(o, ledger, ledger.Report)
	return node, func() error {
		node.Disconnect()
		detach()
		return finish()
	}, nil
}

// gatewayToCluster serves the cluster of a clients' directory. If the cluster is temporarily
// unreachable, it prints a warning and serves anyway.
func gatewayToCluster(ctx context.Context, c cli.Console, path string, o serve.Options) error {
	k, err := connect(ctx, c, path, o.SignAs)
	if err != nil {
		return err
	}
	defer k.Close()
	// Follow the head of the cluster's log, and wait until it is known. Otherwise a cluster that
	// was not reached yet would look empty.
	k.Track()
	if err := k.Meet(ctx); backend.Transient(err) {
		fmt.Fprintf(c.Err, "warning: %v\n", err)
	} else if err != nil {
		return err
	}
	return runGateway(ctx, c, k, o)
}

// runGateway serves a ledger until ctx ends, or the ledger or a port fails.
func runGateway(ctx context.Context, c cli.Console, b backend.Backend, o serve.Options) error {
	ports, err := serve.Start(b, o)
	if err != nil {
		return err
	}
	alive := func(ctx context.Context) error {
		// Only a hang counts. A copy has no node but serves reads, and a failure ends the gateway.
		_ = b.Alive(ctx)
		return nil
	}
	return runPorts(ctx, c, ports, "ledger "+b.Genesis().ID().Short(), alive)
}

// runPorts prints the addresses at which subject is served, and tells the service manager that the
// program is ready. It pings the watchdog as long as alive returns nil, and shuts the ports down
// when ctx ends or serving fails.
func runPorts(
	ctx context.Context, c cli.Console, ports *serve.Server, subject string,
	alive func(context.Context) error,
) error {
	ports.Announce(c.Out, subject)
	stop := service.Supervise(ctx, alive)
	err := ports.Wait(ctx)
	stop()
	return errors.Join(err, ports.ShutdownUntilInterrupt())
}
