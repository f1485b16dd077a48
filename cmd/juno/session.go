package main

import (
	"context"
	"errors"
	"flag"
	"fmt"

	"juno"
	"juno/client"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
)

// source is a ledger as juno shell and juno diff name it: a directory, a cluster's clients'
// directory, an export or an archive.
type source struct {
	path string
	far  bool   // the path was given with --connect
	name string // the client to act as
	how  client.Consistency
	// insists is true if --read was given. A copy has no node that could ask a quorum, so it is
	// read locally otherwise.
	insists bool
}

// readFlag adds --read, whose value source.setRead takes.
func readFlag(set *flag.FlagSet) *string {
	return set.String("read", "quorum",
		"read consistency in a cluster: quorum (sees every acknowledged write), ordered (also "+
			"logs the query; needs --connect) or local (one node, which may be behind)")
}

func (s *source) setRead(set *flag.FlagSet, read string) error {
	var known bool
	if s.how, known = backend.ParseConsistency(read); !known {
		return cli.Usagef("--read %q: want quorum, ordered or local", read)
	}
	s.insists = cli.GivenFlags(set)["read"]
	return nil
}

// with calls use with a session of the source, and closes it afterwards.
func (s source) with(ctx context.Context, c cli.Console, use func(*backend.Session) error) error {
	if s.far || backend.IsClientDirectory(s.path) {
		return s.withCluster(ctx, c, use)
	}
	if kind := salvage.KindOf(s.path); kind == salvage.Export || kind == salvage.Archive {
		name := salvage.NameOf(s.path)
		refusal := fmt.Errorf("%w: %s is %s; juno restore %s NEWDIR --sandbox makes a copy that "+
			"takes writes", juno.ErrReadOnly, name, kind, shellWord(name))
		if s.name != "" {
			return cli.Usagef("--as: %v", refusal)
		}
		read := func(l *node.Ledger) error {
			return use(backend.NewLocal(l).ReadingSession(name, refusal))
		}
		return withHistory(ctx, c, s.path, node.ImportOptions{}, read)
	}
	d, err := backend.OpenSession(backendOptions(c), s.path, s.name)
	if err != nil {
		return err
	}
	if (s.insists || backend.ExpectsNode(s.path)) && s.how != client.Local {
		d.ReadByQuorum()
	}
	return errors.Join(use(d), d.Close())
}

func (s source) withCluster(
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
