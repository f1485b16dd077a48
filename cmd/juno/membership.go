package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno"
	"juno/client"
	"juno/internal/admin/cosign"
	"juno/internal/admin/diagnosis"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

// membershipCall is one call of a subcommand that changes the membership.
type membershipCall struct {
	cosign.Request
	signing *signing
	path    string // the signer's directory
	member  string // the file of Request.Member
	force   bool   // promote a node that lags
	yes     *bool  // --yes, of a change that mayCost
	comet   bool   // the nodes run juno-comet
}

func newMembershipCall(set *flag.FlagSet, action cosign.Action) *membershipCall {
	m := &membershipCall{signing: signingFlags(set)}
	if m.Action = action; action.NewKeyRole() != 0 {
		set.StringVar(&m.member, "member", "", "the request `file` of the new key")
		set.StringVar(&m.Fingerprint, "fingerprint", "",
			"sign only if the new key has this `fingerprint`")
	}
	if mayCost(action) {
		m.yes = yesFlag(set)
	}
	return m
}

// run signs the change. It then either submits it and waits until it is in force, or writes it to a
// file for the remaining signers.
func (m *membershipCall) run(ctx context.Context, c cli.Console) (err error) {
	if m.Fingerprint != "" {
		if m.Fingerprint, err = enrol.ParseFingerprint(m.Fingerprint); err != nil {
			return cli.Usagef("%v", err)
		}
	}
	if m.member != "" {
		if m.Member, err = enrol.ReadRequest(m.member); err != nil {
			return err
		}
	}
	s := m.signing
	party, err := s.open(ctx, c, m.path)
	if err != nil {
		return err
	}
	// Without --sign-only or --with, the change must be completed in this run, which needs the
	// cluster. If no node has responded yet, wait for the nodes now, before a key is generated.
	if !s.shared() && !party.Reached() {
		if err := m.awaitCluster(ctx, c, party); err != nil {
			return err
		}
	}
	change, err := m.change(party)
	if err != nil {
		return err
	}
	if *s.signOnly != "" && *s.with == "" {
		warnUnreached(c, party)
	}
	if s.shared() || m.member != "" {
		s.show(c, change.Description)
	}
	// The change has already been committed, for example by an earlier run of this command.
	if change.InForce {
		return m.say(c, change)
	}
	if m.Action.OfAdmins() {
		printWarnings(c, enrol.ThresholdWarnings(&change.Next))
	}
	if err := m.confirmCosts(ctx, c, party, &change.Next); err != nil {
		return err
	}
	if err := change.Sign(ctx); err != nil {
		return err
	}
	p := change.Progress()
	// No administrator has signed, and there is no file in which to pass the change on.
	if !s.shared() && len(p.Approved) == 0 && !p.Complete() {
		return needsSignOnly(cosign.ErrNoAdminKey)
	}
	// A party that has no key which the nodes admit cannot submit the change, even if it is
	// complete.
	if *s.signOnly != "" || !p.Complete() || !party.CanConnect() {
		return s.handOn(c, change.Payload(), p, m.command(change))
	}
	if err := m.submit(ctx, c, party, change); err != nil {
		return err
	}
	return m.say(c, change)
}

// awaitCluster waits until a quorum of the nodes responds, and lets the party learn the newest
// membership from them.
func (m *membershipCall) awaitCluster(ctx context.Context, c cli.Console, p *cosign.Party) error {
	k, err := connectParty(ctx, c, p, (*backend.Remote).AwaitQuorum)
	if errors.Is(err, cosign.ErrNoAdminKey) && m.Action.NewKeyRole() != 0 {
		return needsSignOnly(err)
	}
	if err != nil {
		return err
	}
	return disconnectParty(p, k)
}

func needsSignOnly(err error) error {
	return fmt.Errorf("%w; the holder of a new key begins with --sign-only FILE", err)
}

// change returns a new change, or the change in the file of --with if that matches the command
// line.
func (m *membershipCall) change(party *cosign.Party) (*cosign.Change, error) {
	file := *m.signing.with
	if file == "" {
		return party.Draft(m.Request)
	}
	payload, err := readChange(file)
	if err != nil {
		return nil, err
	}
	return party.Review(m.Request, file, payload)
}

// changeWithin is how long the command waits for a change of the membership or a mode change to
// take effect. It allows for a few elections on a slow network.
const changeWithin = 30 * time.Second

// submit sends a fully signed change to the cluster, and waits until it is in force.
func (m *membershipCall) submit(
	ctx context.Context, c cli.Console, party *cosign.Party, change *cosign.Change,
) (err error) {
	k, err := connectParty(ctx, c, party, (*backend.Remote).AwaitQuorum)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, disconnectParty(party, k)) }()
	if m.Action == cosign.NodePromote && !m.force {
		if err := caughtUp(ctx, k, m.Node); err != nil {
			return err
		}
	}
	if m.Action == cosign.NodeAdd || m.Action == cosign.NodeRecover {
		peers := k.Nodes(ctx)
		m.comet = diagnosis.OnCometBFT(peers)
		// change.Home is the new node's directory, if this party has it.
		if change.Home != nil {
			if err := inheritRetention(c, change.Home, k.Members(), peers); err != nil {
				return err
			}
		}
	}
	within, cancel := context.WithTimeout(ctx, changeWithin)
	defer cancel()
	switch err := k.ChangeMembers(within, change.ConfigChange); {
	case errors.Is(err, client.ErrOvertaken) && *m.signing.with != "":
		return fmt.Errorf("%w: look at juno status --connect %s, and begin the change anew with "+
			"--sign-only", err, m.path)
	case err != nil:
		return fmt.Errorf("%w: look at juno status --connect %s, and give the command again if it "+
			"is still wanted", err, m.path)
	}
	return nil
}

// promoteWithin is how long an observer has to respond before it is made a voter. It may only just
// have been started.
const promoteWithin = 2 * backend.StatusWithin

// caughtUp returns an error unless an observer has caught up far enough to become a voter.
func caughtUp(ctx context.Context, k *backend.Remote, id juno.NodeID) error {
	ctx, cancel := context.WithTimeout(ctx, promoteWithin)
	defer cancel()
	if err := k.CaughtUp(ctx, id); err != nil {
		return fmt.Errorf("promote %w; wait, or promote it all the same with --force", err)
	}
	return nil
}

// command returns the subcommand and flags with which another party signs the same change. That
// party need not have the node's directory.
func (m *membershipCall) command(change *cosign.Change) string {
	text := string(m.Action) + " DIR"
	switch m.Action {
	case cosign.NodeRotate:
		text = fmt.Sprintf("%s %d --connect DIR", m.Action, change.Node)
	case cosign.NodePromote, cosign.NodeMove, cosign.NodeRemove, cosign.NodeRecover:
		text += fmt.Sprintf(" %d", m.Node)
	case cosign.AdminRemove:
		text += " " + shellWord(m.Admin)
	case cosign.AdminThreshold:
		return fmt.Sprint(text, " ", *m.Threshold)
	}
	if m.Address != "" {
		text += " --address " + shellWord(m.Address)
	}
	if m.Threshold != nil {
		text += fmt.Sprint(" --threshold ", *m.Threshold)
	}
	if m.force {
		text += " --force"
	}
	switch {
	case m.member != "":
		text += " --member " + shellWord(m.member)
	case m.Action.NewKeyRole() != 0:
		text += " --fingerprint " + enrol.Fingerprint(change.NewKey)
	}
	return text
}

// say prints the membership that is now in force, and the operator's next step.
func (m *membershipCall) say(c cli.Console, change *cosign.Change) error {
	next := &change.Next
	if m.Action.OfAdmins() {
		fmt.Fprintf(c.Out, "epoch %d: %d of %d administrators must sign a change\n", next.Epoch,
			next.AdminThreshold, len(next.Admins))
		return nil
	}
	fmt.Fprintf(c.Out, "epoch %d: %d voters, %d observers\n", next.Epoch, len(next.Voters),
		len(next.Observers))
	node, _, _ := next.Member(change.Node)
	switch {
	case m.Action == cosign.NodeMove:
		fmt.Fprintf(c.Out, "next: if %s does not run there yet, start juno server on its "+
			"directory with --listen %s\n", node.ID, m.Address)
	case m.Action == cosign.NodeRotate:
		fmt.Fprintf(c.Out, "%s signs with key %s from now on\n", node.ID, node.Public.ID())
	case m.comet:
		fmt.Fprintf(c.Out, "next, the owner of %s: juno-comet join NODEDIR, then juno-comet start "+
			"NODEDIR --listen %s\n", node.ID, node.Address)
	case change.Home != nil:
		fmt.Fprintf(c.Out, "next: juno server %s --listen %s\n", shellWord(change.Home.Path),
			node.Address)
	case m.Action.NewKeyRole() != 0:
		fmt.Fprintf(c.Out, "next, the owner of %s: juno server NODEDIR --listen %s\n", node.ID,
			node.Address)
	}
	return nil
}
