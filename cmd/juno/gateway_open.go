package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"juno"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/internal/serve/archiver"
	"juno/internal/serve/backend"
	"juno/internal/serve/service"
)

// openServed opens a directory for a gateway, and returns a function that closes it. archive is the
// result of Flags.Prepare for the directory.
func openServed(
	ctx context.Context, path string, o backend.Options, log *slog.Logger, archive *archiver.Flags,
) (_ backend.Backend, close func() error, _ error) {
	s := servedDirectory{path, o, log, archive}
	if passive := backend.IsPassive(path); passive && archive.Enabled() {
		return s.openStandby(ctx)
	} else if passive {
		return s.openCopy(ctx)
	}
	ledger, err := backend.OpenFor(ctx, o, path, takeover.Ordinary, nil)
	if archive.Enabled() && backend.MustFollow(path, err) {
		log.Warn(juno.Clean(err.Error()), "event", "warning")
		return s.openStandby(ctx)
	} else if err != nil {
		return nil, nil, err
	}
	// Start may make the first claim of the tail, which waits for the end of an outage.
	if archive.Enabled() && o.BeforeClaim != nil {
		if err := o.BeforeClaim(); err != nil {
			return nil, nil, errors.Join(err, ledger.Close())
		}
	}
	finish, err := archive.Start(ctx, ledger, ledger.Close, o, log)
	if err != nil {
		return nil, nil, err
	}
	detach, node := s.attach(ctx, ledger), backend.NewNode(o, ledger, ledger.Report)
	node.Passive = ledger.ReadOnly() && backend.IsCopy(path)
	return node, func() error {
		node.Disconnect()
		detach()
		return finish()
	}, nil
}

// servedDirectory is a directory that a gateway is about to open.
type servedDirectory struct {
	path    string
	options backend.Options
	log     *slog.Logger
	archive *archiver.Flags
}

// attach lets other programs write through the directory's socket, and keeps asking the ledger's
// witnesses for cosignatures.
func (s servedDirectory) attach(ctx context.Context, ledger *node.Ledger) (detach func()) {
	unshare := service.Share(s.log, ledger)
	unwitness := keepWitnessed(ctx, cli.Console{Err: s.options.Err}, ledger)
	return func() {
		unwitness()
		unshare()
	}
}

// openStandby follows the tail of the archive.
func (s servedDirectory) openStandby(
	ctx context.Context,
) (_ backend.Backend, close func() error, _ error) {
	standby, err := backend.OpenFollower(ctx, s.options, s.path, s.archive.PromoteAfter, s.log)
	if err != nil {
		return nil, nil, err
	}
	if backend.IsCopy(s.path) {
		s.log.Info(s.path+" is a standby, and accepts no writes until it is promoted", "event",
			"standby")
	}
	return standby, standby.Close, nil
}

// openCopy serves a copy that follows no archive. Its node starts once juno promote
// has made the directory take over.
func (s servedDirectory) openCopy(
	ctx context.Context,
) (_ backend.Backend, close func() error, _ error) {
	standby, err := backend.OpenStandby(s.options, s.path, func(l *node.Ledger) func() {
		detach := s.attach(ctx, l)
		// After a promotion the directory commits in its archive, and so needs rounds.
		finish := func() error { return nil }
		archive, err := s.archive.Prepare(ctx, s.path)
		if err == nil {
			finish, err = archive.Start(ctx, l, finish, s.options, s.log)
		}
		if err != nil {
			s.log.Warn("no archive rounds run: "+juno.Clean(err.Error()), "event", "warning")
			return detach
		}
		return func() {
			detach()
			_ = finish() // the tail has every entry, so a failure was only a warning
		}
	})
	if err != nil {
		return nil, nil, err
	}
	fmt.Fprintf(s.options.Err, "note: %s is a copy, so it accepts no writes, and no pending entry "+
		"expires or is captured, until juno promote\n", s.path)
	return standby, standby.Close, nil
}
