package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/backend"
	"juno/internal/cli"
	"juno/internal/cosign"
)

var protectVerb = cli.Verb{
	Name: "protect", Args: "[DIR] on|off", Summary: "turn client protection on or off",
	Help: `  juno admin protect books on
  juno admin protect books on --sign-only change --by ann        and on another machine:
  juno admin protect books on --with change --by ben

With client protection an operator alone cannot debit another client's account, give a key to a
name that has had one, add an operator, revoke another operator's key, or upgrade a contract.
It needs rules version 3. A halt stays in force. The table settings shows it as protect_clients.
`,
	Setup: setupProtect,
}

func setupProtect(set *flag.FlagSet) cli.Action {
	far := set.String("connect", "", "change the cluster of this client `directory`")
	s := signingFlags(set)
	return func(ctx context.Context, c cli.Console, words []string) error {
		path, word, err := place(words, *far, "on|off")
		if err != nil {
			return err
		}
		if word != "on" && word != "off" {
			return cli.Usagef("%.40q: want on or off", word)
		}
		change, err := s.modeChange(&juno.ModeChange{ProtectClients: new(word == "on")})
		if err != nil {
			return err
		}
		if *change.ProtectClients != (word == "on") {
			return cli.Usagef("%s does not turn client protection %s, but the opposite, so nothing "+
				"was signed", *s.with, word)
		}
		if complete, err := approveProtection(c, path, s, change); !complete {
			return err
		}
		submit := protectDirectory
		if *far != "" || backend.IsClientDirectory(path) {
			submit = protectCluster
		}
		index, err := submit(ctx, c, path, s, change)
		if err == nil {
			fmt.Fprintf(c.Out, "client protection is %s, since entry %d\n", word, index)
		}
		return err
	}
}

// approveProtection adds the approvals of the administrators here. Unless the change can be
// submitted now, it writes it to a file.
func approveProtection(
	c cli.Console, path string, s *signing, change *juno.ModeChange,
) (complete bool, err error) {
	dir, err := datadir.Open(path)
	if err != nil {
		return false, err
	}
	members, err := cosign.Members(path)
	if err != nil {
		return false, err
	}
	if members.AdminThreshold == 0 {
		return false, fmt.Errorf("%s has no administrators, which client protection needs", path)
	}
	keys, err := cosign.AdminKeys(path, words(*s.by), members)
	if err != nil {
		return false, err
	}
	for _, key := range keys {
		change.Approve(key, dir.Genesis.ID())
	}
	if *s.signOnly != "" {
		return false, s.write(c, change.Payload())
	}
	if missing := members.AdminThreshold - len(change.Approvals); missing > 0 {
		return false, s.unfinished(c, change.Payload(), len(change.Approvals), missing)
	}
	return true, nil
}

func protectDirectory(
	ctx context.Context, c cli.Console, path string, _ *signing, change *juno.ModeChange,
) (_ juno.Index, err error) {
	ledger, err := openLedger(c, path)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	o, err := ledger.Propose(ctx, juno.EntryMode, change.Payload())
	if err == nil {
		err = ended(&o)
	}
	return o.Index, err
}

// protectLook is how often a cluster is asked whether the change is in force.
const protectLook = 50 * time.Millisecond

// protectCluster submits the change, and waits until f+1 nodes show it in their settings.
func protectCluster(
	ctx context.Context, c cli.Console, path string, s *signing, change *juno.ModeChange,
) (juno.Index, error) {
	k, err := connectAdmin(ctx, c, path, *s.by)
	if err != nil {
		return 0, err
	}
	defer k.Close()
	ctx, cancel := context.WithTimeout(ctx, changeWithin)
	defer cancel()
	_, before, err := protection(ctx, k)
	if err != nil {
		return 0, err
	}
	handed := k.Admin(ctx, juno.KindMode, change.Payload())
	for {
		on, since, err := protection(ctx, k)
		switch {
		case err == nil && on == *change.ProtectClients && since > before:
			return since, nil
		case handed != nil:
			return 0, handed
		case ctx.Err() != nil:
			return 0, fmt.Errorf("%w: the change is not in force yet; see protect_clients in the "+
				"table settings", juno.ErrUnknown)
		}
		time.Sleep(protectLook)
	}
}

// protection returns whether a ledger protects its clients, and the entry that said so.
func protection(ctx context.Context, k backend.Queried) (on bool, since juno.Index, err error) {
	row, err := oneRow(ctx, k, juno.Query{
		Text: "SELECT value, ifnull(set_index, 0) FROM settings WHERE name = 'protect_clients'",
	}, 2)
	if err != nil {
		return false, 0, err
	}
	if row == nil {
		return false, 0, errors.New("the nodes do not know client protection: install this " +
			"release on them, and run juno upgrade")
	}
	return row[0].Text == "true", juno.Index(row[1].Integer), nil
}
