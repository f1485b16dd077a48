package main

import (
	"context"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/backend"
	"juno/internal/cli"
	"juno/internal/cosign"
)

var freezeVerb = cli.Verb{
	Name:    "freeze",
	Summary: "halt writes to a cluster; reads continue",
	Help: `  juno freeze books --reason 'key of alice stolen'
  juno freeze books --sign-only halt --by ann        and on another machine:
  juno freeze books --with halt --by ben

Each node halts as soon as it receives the signed order, without consensus. juno resume undoes it.
`,
	Args:  "DIR",
	Setup: setupMode(true),
}

var resumeVerb = cli.Verb{
	Name:    "resume",
	Summary: "resume writes after a freeze",
	Help:    "  juno resume books\n",
	Args:    "DIR",
	Setup:   setupMode(false),
}

// setupMode returns the setup of the verb that halts the ledger, or ends that.
func setupMode(halted bool) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		reason := set.String("reason", "", "`text` to record in the log as the reason")
		number := set.Uint64("number", 0, "sequence `number` of the change, above all earlier "+
			"ones (default: Unix time in ms)")
		s := signingFlags(set)
		return func(ctx context.Context, c cli.Console, words []string) error {
			change := &juno.ModeChange{Halted: halted, Nonce: *number, Reason: *reason}
			return changeMode(ctx, c, words[0], s, change, haltOrResume)
		}
	}
}

// changeMode signs a change of the mode, or the one that was begun elsewhere, and has submit hand
// it in once it is approved. It speaks to nobody with --sign-only.
func changeMode(
	ctx context.Context, c cli.Console, path string, s *signing, change *juno.ModeChange,
	submit func(context.Context, cli.Console, *backend.Remote, *juno.ModeChange) error,
) error {
	change, err := s.modeChange(change)
	if err != nil {
		return err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	members, err := cosign.Members(path)
	if err != nil {
		return err
	}
	keys, err := cosign.AdminKeys(path, words(*s.by), members)
	if err != nil {
		return err
	}
	for _, key := range keys {
		change.Approve(key, dir.Genesis.ID())
	}
	if *s.signOnly != "" {
		return s.write(c, change.Payload())
	}
	k, err := backend.ConnectAdmin(ctx, backendOptions(c), path, keys[0])
	if err != nil {
		return err
	}
	defer k.Close()
	if err := k.AwaitAny(ctx); err != nil {
		return err
	}
	if missing := k.Members().AdminThreshold - len(change.Approvals); missing > 0 {
		return s.unfinished(c, change.Payload(), len(change.Approvals), missing)
	}
	return submit(ctx, c, k, change)
}

// submitMode hands in an approved change, and returns how many voters confirm it.
func submitMode(ctx context.Context, k *backend.Remote, change *juno.ModeChange) (int, error) {
	within, cancel := context.WithTimeout(ctx, changeWithin)
	defer cancel()
	said, err := k.ChangeMode(within, change)
	if err != nil {
		return 0, fmt.Errorf("%w; see juno status --connect %s", err, k.Path)
	}
	return said, nil
}

func haltOrResume(
	ctx context.Context, c cli.Console, k *backend.Remote, change *juno.ModeChange,
) error {
	said, err := submitMode(ctx, k, change)
	if err != nil {
		return err
	}
	text := "resumed; confirmed by %d of %d voters\n"
	if change.Halted {
		text = "halted; confirmed by %d of %d voters; the ledger can still be read\n"
	}
	fmt.Fprintf(c.Out, text, said, len(k.Members().Voters))
	return nil
}

// modeChange returns the change that is to be signed: a new one with a number, or the one in the
// file that was begun elsewhere, which has to be for the same verb.
func (s *signing) modeChange(fresh *juno.ModeChange) (*juno.ModeChange, error) {
	if fresh.Nonce == 0 {
		fresh.Nonce = nowMillis()
	}
	if *s.with == "" {
		return fresh, nil
	}
	payload, err := readChange(*s.with)
	if err != nil {
		return nil, err
	}
	change, err := juno.ParseModeChange(payload)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", *s.with, err)
	}
	if change.Rules != fresh.Rules ||
		(change.ProtectClients == nil) != (fresh.ProtectClients == nil) {
		return nil, cli.Usagef("%s holds a change for another subcommand, or another rules version",
			*s.with)
	}
	if change.Halted != fresh.Halted {
		return nil, cli.Usagef("%s holds a change for the other verb: freeze halts, resume ends "+
			"that", *s.with)
	}
	return change, nil
}

// nowMillis numbers changes of the mode that nobody has numbered.
func nowMillis() uint64 { return uint64(time.Now().UnixMilli()) }
