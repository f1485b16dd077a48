package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"strings"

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
  juno gateway books --archive DIR       commit each entry in a directory or S3 too
  juno gateway west --archive DIR --standby --promote-after 15s
  juno gateway --connect town            a cluster; no single node is trusted
  juno gateway books.juno                an export or an archive, for reading only
  juno gateway --books tenants           each ledger in a directory, below /NAME/
  juno gateway --scratch bank,alice      a temporary ledger for tests

The same address serves the web UI. While it runs, juno shell and juno import on DIR write through
the gateway. A cluster node can serve its own copy with juno server --gateway.

Without --tokens, it serves only its own system user and root, on loopback, and only on Linux. All
other callers need a token. juno token creates one, and its line for the --tokens file.
An address that other machines can reach also needs --tls-cert, --trusted-proxy or --plaintext.

Tokens and certificates are reloaded when their files change, and on SIGHUP. Every write is logged
to standard error with the name of its token; --access-log adds reads and logins.
--record-callers also signs that name into each command, where the table callers shows it.

Behind a reverse proxy, --trusted-proxy takes the client's address, the scheme and a path prefix
from the proxy's headers. docs/reference/HTTP.md has a configuration for nginx.

With --books it serves each subdirectory NAME for as long as it has a file named tokens. HTTP
clients find it below /NAME/, and PostgreSQL clients as the database NAME. --sign-as names a client
of each ledger. --tokens guards /metrics, and /-/books, where a token of juno token --manage
creates books and their tokens. See docs/operate/TENANTS.md.

With --scratch it prints its address as JSON. A line such as "advance 7 days" on standard input
moves the ledger's clock, and the end of the input deletes the ledger.

With --standby, a copy from juno restore follows the primary of --archive, and serves reads. juno
promote makes it the primary, and so does --promote-after. A replaced primary becomes a standby by
itself, so both machines can have the same flags. See docs/operate/FAILOVER.md.
` + sourceHelp + archiveFlagHelp,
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
	set.BoolVar(&o.AcceptOldTokens, "accept-old-tokens", false,
		"admit tokens even while the gateway cannot read in its archive which were revoked")
	archive := archiver.AddFlags(set)
	archive.AddStandby()
	from := sourceFlag(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if err := archive.Check(); err != nil {
			return err
		}
		// An empty address means any free port, as it does for net.Listen.
		o.HTTP = cmp.Or(o.HTTP, ":0")
		o.Err, o.Log, o.Reload = c.Err, service.EventLog(c), serve.Hangups()
		given := cli.GivenFlags(set)
		if given["ledger"] && (given["books"] || given["scratch"]) {
			return cli.Usagef("--ledger names one existing ledger: leave out --books and --scratch")
		}
		if given["books"] {
			if len(words) > 0 || given["connect"] || given["scratch"] {
				return cli.Usagef("--books: leave out DIR, --connect and --scratch")
			}
			if given["promote-after"] {
				return cli.Usagef("--books: leave out --promote-after, with which the books " +
					"could end up on different gateways")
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
		if from.path, _, err = place(words, *far, ""); err != nil {
			return err
		}
		return gatewayToSource(ctx, c, from, *far != "", o, archive)
	}
}

// gatewayToBooks serves the embedded ledgers in a directory.
func gatewayToBooks(
	ctx context.Context, c cli.Console, root string, o serve.Options, archive *archiver.Flags,
) error {
	open := func(
		ctx context.Context, path string, options backend.Options, log *slog.Logger,
	) (backend.Backend, func() error, error) {
		own, err := archive.Prepare(ctx, path)
		if err != nil {
			return nil, nil, err
		}
		options.SignAs = o.SignAs
		return openServed(ctx, path, options, log, own)
	}
	o.Archive = archive
	ports, err := serve.StartBooks(root, open, o)
	if err != nil {
		return err
	}
	if address := archive.Follows(); address != "" {
		defer followNewBooks(ctx, root, address, archive.Store(), o.Log)()
	}
	return runPorts(ctx, c, ports, "each book in "+root)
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
	ports, err := serve.Start(k, o)
	if err != nil {
		return err
	}
	return runPorts(ctx, c, ports, "ledger "+k.Genesis().ID().Short())
}

// runPorts announces the ports, and shuts them down when ctx ends or serving fails.
func runPorts(ctx context.Context, c cli.Console, ports *serve.Server, subject string) error {
	stop := announce(ctx, c, ports, subject)
	err := ports.Wait(ctx)
	stop()
	return errors.Join(err, ports.ShutdownUntilInterrupt())
}

// announce prints the addresses at which subject is served, and tells the service manager that the
// program is ready. It pings the watchdog until stop is called, unless the only ledger hangs.
func announce(
	ctx context.Context, c cli.Console, ports *serve.Server, subject string,
) (stop func()) {
	ports.Announce(c.Out, subject)
	return service.Supervise(ctx, func(ctx context.Context) error {
		ports.Alive(ctx)
		return nil
	})
}
