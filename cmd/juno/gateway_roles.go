package main

import (
	"context"
	"errors"
	"time"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/serve"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
)

// directoryGateway serves an embedded ledger through its roles as a primary and as a standby.
type directoryGateway struct {
	c       cli.Console
	path    string
	options serve.Options
	flags   *archiver.Flags

	// ports is nil until listen has opened them. They stay open until the gateway stops.
	ports *serve.Server
	// unsupervise is nil until the ports have been announced.
	unsupervise func()
}

// gatewayToDirectory serves an embedded ledger.
func gatewayToDirectory(
	ctx context.Context, c cli.Console, path string, o serve.Options, flags *archiver.Flags,
) error {
	g := &directoryGateway{c: c, path: path, options: o, flags: flags}
	for {
		var ledger backend.Backend
		var closeLedger func() error
		err := archiver.OutlastOutage(ctx, o.Log, func() (err error) {
			ledger, closeLedger, err = g.open(ctx)
			return err
		}, func() error { return g.announce(ctx) })
		if g.unsupervise != nil && errors.Is(err, context.Canceled) {
			return g.shutdown()
		} else if err != nil {
			return errors.Join(err, g.shutdown())
		}
		ended := g.serve(ctx, ledger)
		if !backend.ChangesRole(ended) {
			errPorts := g.shutdown()
			return errors.Join(ended, errPorts, withoutRepeat(ended, closeLedger()))
		}
		o.Log.Info("the gateway changes its role", "event", "role_changed", "why", ended)
		g.ports.Release()
		_ = closeLedger() // The next opening meets any fault of the directory.
		if ctx.Err() != nil {
			return g.shutdown()
		}
	}
}

// open opens the directory in the role that it has now.
func (g *directoryGateway) open(
	ctx context.Context,
) (_ backend.Backend, close func() error, _ error) {
	options := backendOptions(g.c)
	options.SignAs, options.BeforeClaim = g.options.SignAs, g.listen
	archive, err := g.flags.Prepare(ctx, g.path)
	if err != nil {
		return nil, nil, err
	}
	for ; ; <-time.After(lockPoll) {
		// Ask any shell that has the directory open to release it. That shell then writes through
		// the gateway. A shell never holds the lock of a copy.
		if !backend.IsPassive(g.path) {
			backend.AskForLock(g.path)
		}
		ledger, closeLedger, err := openServed(ctx, g.path, options, g.options.Log, archive)
		// Between two roles, juno promote may have opened the directory for a moment.
		if g.unsupervise == nil || !errors.Is(err, datadir.ErrLocked) || ctx.Err() != nil {
			return ledger, closeLedger, err
		}
	}
}

// listen opens all that the gateway needs beside its ledger, unless it has done so.
func (g *directoryGateway) listen() (err error) {
	if g.ports != nil {
		return nil
	}
	if err := serve.CheckSigner(g.path, g.options.SignAs); err != nil {
		return err
	}
	g.ports, err = serve.Listen(g.options)
	return err
}

// serve serves a ledger until ctx ends, or the ledger or a port fails.
func (g *directoryGateway) serve(ctx context.Context, ledger backend.Backend) error {
	if err := g.listen(); err != nil {
		return err
	}
	if err := g.ports.Serve(ledger); err != nil {
		return err
	}
	if err := g.announce(ctx); err != nil {
		return err
	}
	return g.ports.Wait(ctx)
}

// announce opens and announces the ports, unless it has done so. They answer with status 503 for as
// long as they have no ledger.
func (g *directoryGateway) announce(ctx context.Context) error {
	if err := g.listen(); err != nil || g.unsupervise != nil {
		return err
	}
	dir, err := datadir.Open(g.path)
	if err == nil {
		g.unsupervise = announce(ctx, g.c, g.ports, "ledger "+dir.Genesis.ID().Short())
	}
	return err
}

func (g *directoryGateway) shutdown() error {
	if g.unsupervise != nil {
		g.unsupervise()
	}
	if g.ports == nil {
		return nil
	}
	return g.ports.ShutdownUntilInterrupt()
}

// withoutRepeat returns the error of closing a ledger, unless that only repeats its failure, or
// says that a standby has taken over from a gateway that stops.
func withoutRepeat(failure, closing error) error {
	repeats := failure != nil && closing != nil && failure.Error() == closing.Error()
	if repeats || backend.ChangesRole(closing) {
		return nil
	}
	return closing
}
