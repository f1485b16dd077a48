package service

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"sync"

	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/node/server"
	"juno/internal/serve"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
)

// NodeHelp ends the help of a subcommand that runs a [Node].
const NodeHelp = `
The node runs until SIGINT or SIGTERM, and then shuts down cleanly. SIGHUP reloads tokens and
certificates. It logs to standard error, one line per event with the time, the level and the field
event, whose values docs/operate/METRICS.md lists. Under systemd with Type=notify, it reports
readiness and pings the watchdog.
`

// Node is the subcommand that runs a node of a cluster, such as juno server.
type Node struct {
	Program, Version string
	// Engine returns the engine for a directory. If it is nil, the node runs Juno's own.
	Engine func(path string, log *slog.Logger) (node.Engine, error)
	// Archive has the flags with which the node archives itself. It is nil for a program that does
	// not offer them.
	Archive *archiver.Flags
}

// Setup declares the flags of the subcommand and returns its action, as cli.Verb.Setup requires.
// The action's first word is the node's directory.
func (n Node) Setup(set *flag.FlagSet) cli.Action {
	listen := set.String("listen", "",
		"`host:port` to listen on (default: the node's address in the membership)")
	var level slog.Level
	set.TextVar(&level, "log-level", slog.LevelInfo, "write events from this `level` on")
	o := serve.Options{Version: n.Version}
	o.AddToNode(set)
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if err := n.Archive.Check(); err != nil {
			return err
		}
		o.Err, o.Log, o.Reload = c.Err, eventLog(c, level), serve.Hangups()
		options := server.Options{
			Listen: *listen, Software: n.Program + " " + n.Version, Log: o.Log, Context: ctx,
		}
		if n.Engine != nil {
			if options.Engine, err = n.Engine(words[0], o.Log); err != nil {
				return err
			}
		}
		var s *server.Server
		var closeNode func() error
		err = archiver.OutlastOutage(ctx, o.Log, func() (err error) {
			s, closeNode, err = n.open(ctx, words[0], options, c.Err)
			return err
		}, func() error { return nil })
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, closeNode()) }()
		return serveNode(ctx, s, o, c.Out)
	}
}

// open starts the node of a directory, and the rounds of its archive.
func (n Node) open(
	ctx context.Context, path string, o server.Options, warnings io.Writer,
) (_ *server.Server, close func() error, _ error) {
	archive, err := n.Archive.Prepare(ctx, path)
	if err != nil {
		return nil, nil, err
	}
	// A shell or another session may hold the lock of the directory. Ask it to release the lock,
	// and to write through this node from now on.
	backend.AskForLock(path)
	s, err := server.Open(path, o)
	if err != nil {
		return nil, nil, err
	}
	opening := backend.Options{Version: n.Version, Err: warnings}
	close, err = archive.Start(ctx, s.Ledger, s.Close, opening, o.Log)
	return s, close, err
}

// serveNode runs the socket and the ports of a node, until ctx ends, or the node or a port fails.
func serveNode(ctx context.Context, s *server.Server, o serve.Options, out io.Writer) error {
	unshare := sync.OnceFunc(Share(o.Log, s.Ledger))
	defer unshare()
	node := backend.NewNode(backend.Options{Version: o.Version}, s.Ledger, s.Report)
	defer node.Disconnect()
	fmt.Fprintf(out, "%s of ledger %s listens on %s\n", node.NodeID(), node.Genesis().ID().Short(),
		s.Address())
	ports, err := serve.Start(node, o)
	if err != nil {
		return err
	}
	defer func() {
		// In a cluster, closing the directory's socket waits for its requests, as does the shutdown
		// of the ports. So the two run concurrently. The deferred call of unshare above waits for
		// this one.
		go unshare()
		// The error is ignored: a client whose request fails tries another node.
		_ = ports.ShutdownUntilInterrupt()
	}()
	ports.Announce(out, node.NodeID().String())

	defer Supervise(ctx, s.Alive)()
	// A CPU profile, if one is running, should show the node's load and not its start.
	if err := cli.RestartProfile(); err != nil {
		return err
	}
	return ports.Wait(ctx)
}

// Share lets other programs write to the directory of a service, until stop is called. If the
// socket cannot be opened, it logs a warning, and the service runs without it.
func Share(log *slog.Logger, ledger *node.Ledger) (stop func()) {
	warn := func(err error) { log.Warn(err.Error(), "event", server.EventWarning) }
	stop, err := backend.Share(ledger, warn)
	if err != nil {
		warn(fmt.Errorf("other programs cannot write to the directory meanwhile: %w", err))
		return func() {}
	}
	return stop
}
