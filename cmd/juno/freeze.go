package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/internal/admin/cosign"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

var freezeVerb = cli.Verb{
	Name:    "freeze",
	Summary: "halt writes to a cluster; reads continue",
	Help: `  juno freeze books --reason 'key of alice stolen'
  juno freeze books --sign-only halt --by ann        and on another machine:
  juno freeze books --with halt --by ben

Each node halts as soon as it receives the signed order, without consensus. juno resume undoes it.
An administrator who signs with --with is shown the order's reason and number. If that administrator
gives --reason or --number, they must match the order.
`,
	Args:  "DIR",
	Setup: setupMode(true),
}

var errHoldAndRelease = cli.Usagef("give --hold-deadlines or --release-deadlines, not both")

// setupMode returns the setup of juno freeze if halted is true, and otherwise of juno resume.
func setupMode(halted bool) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		reason := set.String("reason", "", "`text` to record in the log as the reason")
		number := set.Uint64("number", 0, "sequence `number` of the change, above all earlier "+
			"ones (default: Unix time in ms)")
		s, hold, release := signingFlags(set), false, false
		if !halted {
			set.BoolVar(&hold, "hold-deadlines", false, holdUsage)
			set.BoolVar(&release, "release-deadlines", false,
				"end the hold of a single node also if the command ends its halt")
		}
		return func(ctx context.Context, c cli.Console, words []string) error {
			if hold && release {
				return errHoldAndRelease
			}
			change := &juno.ModeChange{Halted: halted, Nonce: *number, Reason: *reason}
			change.HoldDeadlines = hold
			party, err := cosign.Open(words[0], nil)
			if err != nil {
				return err
			}
			// juno resume on a single-node ledger does not use the network, unless it is given the
			// clients' directory. --sign-only resumes nothing.
			if !halted && *s.signOnly == "" && isEmbedded(party) {
				return (&resumption{c, party, s, change, release}).run(ctx)
			}
			if party.Members().AdminThreshold == 0 {
				return fmt.Errorf("%s has no administrators who could halt it: stop the "+
					"process that has it open; juno resume %s --hold-deadlines keeps "+
					"scheduled payments from being made", words[0], shellWord(words[0]))
			}
			return changeMode(ctx, c, words[0], s, change, haltOrResume)
		}
	}
}

// changeMode signs a mode change. If it then has enough approvals, and --sign-only is not given,
// changeMode connects to the cluster and calls submit.
func changeMode(
	ctx context.Context, c cli.Console, path string, s *signing, asked *juno.ModeChange,
	submit func(context.Context, cli.Console, *backend.Remote, *juno.ModeChange) error,
) error {
	party, err := s.open(ctx, c, path)
	if err != nil {
		return err
	}
	change, err := s.approveMode(ctx, c, party, asked)
	// There is nothing to submit: approveMode has failed, or has written the change to a file.
	if change == nil {
		return err
	}
	k, err := connectParty(ctx, c, party, (*backend.Remote).AwaitAny)
	if err != nil {
		return err
	}
	defer k.Close()
	return submit(ctx, c, k, change)
}

// approveMode signs a mode change: a new one, or the change in the file of --with if that matches
// the command line. It returns the change if it is to be submitted now. Otherwise it writes the
// change to a file for the other administrators, and returns nil. That fails if the command line
// names no file.
func (s *signing) approveMode(
	ctx context.Context, c cli.Console, party *cosign.Party, change *juno.ModeChange,
) (*juno.ModeChange, error) {
	numbered := change.Nonce != 0
	if *s.with != "" {
		payload, err := readChange(*s.with)
		if err != nil {
			return nil, err
		}
		change, err = party.ReviewMode(*change, *s.with, payload, time.Now())
		if errors.Is(err, cosign.ErrOtherChange) {
			return nil, cli.Usagef("%v", err)
		} else if err != nil {
			return nil, err
		}
	} else if !numbered {
		change.Nonce = nowMillis()
	}
	if s.shared() {
		s.show(c, party.DescribeMode(change))
	}
	if err := party.Approve(ctx, change.Approvals, change.Approve); err != nil {
		return nil, err
	}
	if p := party.Progress(change.Approvals); *s.signOnly != "" || !p.Complete() {
		return nil, s.handOn(c, change.Payload(), p, modeCommand(change, numbered))
	}
	return change, nil
}

// modeCommand returns the subcommand and flags with which another party signs the same change.
// numbered is true if the user has chosen the change's number with --number.
func modeCommand(m *juno.ModeChange, numbered bool) string {
	text := "resume DIR"
	switch {
	case m.Halted:
		text = "freeze DIR"
	case m.Rules != 0:
		return "upgrade --connect DIR"
	case m.ProtectClients != nil && *m.ProtectClients:
		return "admin protect DIR on"
	case m.ProtectClients != nil:
		return "admin protect DIR off"
	}
	if m.HoldDeadlines {
		text += " --hold-deadlines"
	}
	// A reason with control characters is left out, because it is not safe to print. The other
	// party need not repeat it.
	if m.Reason != "" && juno.Clean(m.Reason) == m.Reason {
		text += " --reason " + shellWord(m.Reason)
	}
	if numbered {
		text += fmt.Sprint(" --number ", m.Nonce)
	}
	return text
}

// submitMode submits an approved mode change, and returns how many voters have confirmed it.
func submitMode(ctx context.Context, k *backend.Remote, change *juno.ModeChange) (int, error) {
	within, cancel := context.WithTimeout(ctx, changeWithin)
	defer cancel()
	confirmed, err := k.ChangeMode(within, change)
	if err != nil {
		return 0, fmt.Errorf("%w; see juno status --connect %s", err, k.Path)
	}
	return confirmed, nil
}

// haltOrResume submits an approved halt or resume to a cluster, and prints the outcome.
func haltOrResume(
	ctx context.Context, c cli.Console, k *backend.Remote, change *juno.ModeChange,
) error {
	if !change.Halted {
		listOverdue(ctx, c, k, change.HoldDeadlines)
	}
	confirmed, err := submitMode(ctx, k, change)
	if err != nil {
		return err
	}
	text := "resumed; confirmed by %d of %d voters\n"
	if change.Halted {
		text = "halted; confirmed by %d of %d voters; the ledger can still be read\n"
	} else if change.HoldDeadlines {
		text = "resumed; confirmed by %d of %d voters; deadlines are held until juno resume\n"
	}
	fmt.Fprintf(c.Out, text, confirmed, len(k.Members().Voters))
	return nil
}

// nowMillis returns the Unix time in milliseconds. It is also the default number of a mode change.
func nowMillis() uint64 { return uint64(time.Now().UnixMilli()) }
