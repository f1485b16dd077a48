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

var protectVerb = cli.Verb{
	Name: "protect", Args: "[DIR] on|off", Summary: "turn client protection on or off",
	Help: `  juno admin protect books on
  juno admin protect books on --sign-only change --by ann        and on another machine:
  juno admin protect books on --with change --by ben

With client protection an operator alone cannot debit another client's account, give a key to a name
that has had one, add an operator, revoke another operator's key, or upgrade a module. It needs
rules version 3. Turning it on or off does not end a halt. The table settings shows its state as
protect_clients.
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
		party, err := s.open(ctx, c, path)
		if err != nil {
			return err
		}
		if party.Members().AdminThreshold == 0 {
			return fmt.Errorf("%s has no administrators, which client protection needs", path)
		}
		asked := &juno.ModeChange{ProtectClients: new(word == "on")}
		change, err := s.approveMode(ctx, c, party, asked)
		// There is nothing to submit: approveMode has failed, or has written the change to a file
		// for the other administrators.
		if change == nil {
			return err
		}
		submit := protectDirectory
		if *far != "" || backend.IsClientDirectory(path) {
			submit = protectCluster
		}
		index, err := submit(ctx, c, party, change)
		if err == nil {
			fmt.Fprintf(c.Out, "client protection is %s, since entry %d\n", word, index)
		}
		return err
	}
}

// protectDirectory submits the change to the ledger in the party's directory, and returns the index
// of its entry.
func protectDirectory(
	ctx context.Context, c cli.Console, party *cosign.Party, change *juno.ModeChange,
) (_ juno.Index, err error) {
	ledger, err := openLedger(c, party.Dir.Path)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	o, err := ledger.Propose(ctx, juno.EntryMode, change.Payload())
	if err == nil {
		err = outcomeError(&o)
	}
	return o.Index, err
}

// protectPoll is the interval at which a cluster is asked whether the change is in force.
const protectPoll = 50 * time.Millisecond

// protectCluster submits the change, and waits until f+1 nodes show it in their settings.
func protectCluster(
	ctx context.Context, c cli.Console, party *cosign.Party, change *juno.ModeChange,
) (juno.Index, error) {
	k, err := connectParty(ctx, c, party, (*backend.Remote).AwaitAny)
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
	// Look at the settings even if the submission has failed, because the change may have been
	// committed all the same.
	submitErr := k.Admin(ctx, juno.KindMode, change.Payload())
	for {
		on, since, err := protection(ctx, k)
		switch {
		// The index must have risen, because the setting may have had this value before the change.
		case err == nil && on == *change.ProtectClients && since > before:
			return since, nil
		case submitErr != nil:
			return 0, submitErr
		case ctx.Err() != nil:
			return 0, fmt.Errorf("%w: the change is not in force yet; see protect_clients in the "+
				"table settings", juno.ErrUnknown)
		}
		time.Sleep(protectPoll)
	}
}

// protection returns whether client protection is on, and the index of the entry that last set it.
// The index is 0 if no entry has set it.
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
