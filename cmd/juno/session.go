package main

import (
	"context"
	"errors"
	"flag"
	"fmt"

	"juno"
	"juno/client"
	"juno/internal/cli"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
)

// sessionSource is a source as juno shell and juno diff open it.
type sessionSource struct {
	*source
	far  bool   // the path was given with --connect
	name string // the client to act as
	how  client.Consistency
	// insists is true if --read was given. A copy that no gateway keeps current is read locally
	// otherwise.
	insists bool
}

// readFlag adds --read, whose value sessionSource.setRead takes.
func readFlag(set *flag.FlagSet) *string {
	return set.String("read", "quorum",
		"read consistency in a cluster: quorum (sees every acknowledged write), ordered (also "+
			"logs the query; needs --connect) or local (one node, which may be behind)")
}

func (s *sessionSource) setRead(set *flag.FlagSet, read string) error {
	var known bool
	if s.how, known = backend.ParseConsistency(read); !known {
		return cli.Usagef("--read %q: want quorum, ordered or local", read)
	}
	s.insists = cli.GivenFlags(set)["read"]
	return nil
}

// with calls use with a session of the source, and closes it afterwards.
func (s sessionSource) with(
	ctx context.Context, c cli.Console, use func(*backend.Session) error,
) error {
	if s.isPacked() && s.name != "" {
		return cli.Usagef("--as: %v", s.refusal())
	}
	return s.withDirectory(ctx, c, func(dir string) error {
		if s.far || backend.IsClientDirectory(dir) {
			return s.withCluster(ctx, c, use)
		}
		d, err := backend.OpenSession(s.options(c), dir, s.name)
		if err != nil {
			return err
		}
		current := s.insists || backend.ExpectsNode(dir) || backend.HasStandby(dir)
		if s.isPacked() {
			d.RefuseWrites(salvage.NameOf(s.path), s.refusal())
		}
		if current && s.how != client.Local {
			d.ReadByQuorum()
		}
		return errors.Join(use(d), d.Close())
	})
}

// refusal returns the error of a write to an export or an archive.
func (s sessionSource) refusal() error {
	return fmt.Errorf("%w: %s; juno restore %s NEWDIR --sandbox makes a copy that takes writes",
		juno.ErrReadOnly, s.describe(), shellWord(salvage.NameOf(s.path)))
}

func (s sessionSource) withCluster(
	ctx context.Context, c cli.Console, use func(*backend.Session) error,
) error {
	k, err := connect(ctx, c, s.path, s.name)
	if err != nil {
		return err
	}
	defer k.Close()
	await := k.AwaitQuorum
	if s.how == client.Local { // one node is enough to read
		await = k.AwaitAny
	}
	if err := await(ctx); err != nil {
		return err
	}
	session, err := k.Reading(s.how).Session(s.name)
	if err != nil {
		return err
	}
	return use(session)
}
