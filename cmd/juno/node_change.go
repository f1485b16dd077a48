package main

import (
	"fmt"
	"os"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/cosign"
)

// nodeCall is one call of the verb node.
type nodeCall struct {
	action, path string // path is the clients' directory
	rest         []string
	address      string
	// prepared is the directory that shows that it has the new key: rotated says that it runs, and
	// keeps that key beside the one in force.
	prepared *datadir.Directory
	rotated  bool
}

// newNodeCall reads the words of a call.
func newNodeCall(action string, words []string, address, clients string) (*nodeCall, error) {
	n := &nodeCall{action: action, address: address, path: words[0], rest: words[1:]}
	if n.rotated = action == "rotate"; n.rotated {
		if clients == "" {
			return nil, cli.Usagef("want --connect, the clients' directory")
		}
		n.path, n.rest = clients, words
		return n, nil
	}
	if address == "" && (action == "add" || action == "move") {
		return nil, cli.Usagef("want --address, where the others reach the node")
	}
	if address != "" {
		if err := juno.CheckAddress(address); err != nil {
			return nil, cli.Usagef("--address: %v", err)
		}
	}
	return n, nil
}

// sign returns the change that the call is about, with signatures of this directory's keys: a new
// one, or the one that was begun elsewhere, if it is what the words say.
func (n *nodeCall) sign(c cli.Console, s *signing, present *juno.EpochConfig) (
	change *juno.ConfigChange, err error,
) {
	if *s.with == "" {
		change, err = n.draft(present)
	} else {
		change, err = n.readChange(c, *s.with, present)
	}
	if err != nil {
		return nil, err
	}
	keys, err := cosign.AdminKeys(n.path, words(*s.by), present)
	if err != nil {
		return nil, err
	}
	dir, err := datadir.Open(n.path)
	if err != nil {
		return nil, err
	}
	for _, key := range keys {
		change.Approve(key, dir.Genesis.ID())
	}
	return change, nil
}

// draft writes the change down that a call is about.
func (n *nodeCall) draft(present *juno.EpochConfig) (*juno.ConfigChange, error) {
	change, err := present.Draft(n.apply)
	if err != nil {
		return nil, err
	}
	switch {
	case n.prepared == nil:
		return change, nil
	case n.rotated:
		return change, n.prepared.PossessNext(change)
	}
	return change, n.prepared.Possess(change)
}

func (n *nodeCall) apply(next *juno.EpochConfig) error {
	switch n.action {
	case "add":
		m, err := n.prepare(n.rest[0], client.FreeNode(next), next)
		if err != nil {
			return err
		}
		m.Address = n.address
		return juno.AddObserver(m)(next)
	case "rotate":
		m, err := n.draw(next)
		if err != nil {
			return err
		}
		return juno.ReplaceMember(m)(next)
	}
	id, err := n.node()
	if err != nil {
		return err
	}
	switch n.action {
	case "move":
		return juno.MoveMember(id, n.address)(next)
	case "promote":
		return juno.Promote(id)(next)
	case "remove":
		return juno.RemoveMember(id)(next)
	}
	old, _, ok := next.Member(id)
	if !ok {
		return fmt.Errorf("%s is no member", id)
	}
	m, err := n.prepare(n.rest[0], id, next)
	if err != nil {
		return err
	}
	if m.Address = old.Address; n.address != "" {
		m.Address = n.address
	}
	return juno.ReplaceMember(m)(next)
}

// node returns the number that the last word gives.
func (n *nodeCall) node() (juno.NodeID, error) { return parseNode(n.rest[len(n.rest)-1]) }

// readChange reads a change that was begun elsewhere. An administrator signs what the words say and
// nothing else: whoever carried the file may have put another change into it.
func (n *nodeCall) readChange(c cli.Console, file string, present *juno.EpochConfig) (
	*juno.ConfigChange, error,
) {
	payload, err := readChange(file)
	if err != nil {
		return nil, err
	}
	change, err := juno.ParseConfigChange(payload)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	if change.Previous != present.Hash() {
		return change, n.sayUnchecked(c, file, change, present)
	}
	difference := present.Differences(&change.Next)
	expected, err := present.Draft(func(next *juno.EpochConfig) error {
		return n.repeat(&change.Next, next)
	})
	if err != nil || expected.Next.Hash() != change.Next.Hash() {
		return nil, fmt.Errorf("%s is not the change that was asked for: in it, %s", file,
			orNothing(difference))
	}
	fmt.Fprintf(c.Err, "%s: %s\n", file, difference)
	return change, nil
}

// sayUnchecked tells of a change that cannot be compared with the membership before it. One that is
// of the past is left to the nodes, which know what came first.
func (n *nodeCall) sayUnchecked(
	c cli.Console, file string, change *juno.ConfigChange, present *juno.EpochConfig,
) error {
	if change.Next.Epoch <= present.Epoch+1 {
		return nil
	}
	fmt.Fprintf(c.Err, "warning: %s begins epoch %d, and this directory knows epoch %d: what the "+
		"change alters cannot be checked here. Copy the file epochs of any node's directory into "+
		"%s to see it. These will be the members:\n", file, change.Next.Epoch, present.Epoch,
		n.path)
	for _, m := range change.Next.Voters {
		fmt.Fprintf(c.Err, "  %s votes, at %s, key %s\n", m.ID, m.Address, m.Public.ID())
	}
	for _, m := range change.Next.Observers {
		fmt.Fprintf(c.Err, "  %s follows, at %s, key %s\n", m.ID, m.Address, m.Public.ID())
	}
	for _, a := range change.Next.Admins {
		fmt.Fprintf(c.Err, "  %s administrates, key %s\n", a.Name, a.Public.ID())
	}
	return nil
}

// repeat does to next what the call's words say, with the new key of the change that was begun
// elsewhere: the directory that has its secret need not be here.
func (n *nodeCall) repeat(begun, next *juno.EpochConfig) error {
	switch n.action {
	case "promote", "remove", "move":
		return n.apply(next)
	case "add":
		m, _, _ := begun.Member(client.FreeNode(next))
		m.Address = n.address
		return juno.AddObserver(m)(next)
	}
	id, err := juno.NodeID(0), error(nil)
	if n.rotated {
		dir, opened := datadir.Open(n.rest[0])
		if opened != nil {
			return opened
		}
		id, err = dir.NodeID()
	} else {
		id, err = n.node()
	}
	if err != nil {
		return err
	}
	m, _, _ := next.Member(id)
	other, _, _ := begun.Member(id)
	if m.Public = other.Public; n.address != "" {
		m.Address = n.address
	}
	return juno.ReplaceMember(m)(next)
}

func orNothing(text string) string {
	if text == "" {
		return "nothing changes"
	}
	return text
}

// draw draws the next key of the node whose directory was named.
func (n *nodeCall) draw(present *juno.EpochConfig) (m juno.Member, err error) {
	dir, err := datadir.Open(n.path)
	if err != nil {
		return m, err
	}
	n.prepared, m, err = client.DrawNode(n.rest[0], dir.Genesis, present)
	return m, err
}

// prepare makes the node's directory, or takes the one that was made for it before.
func (n *nodeCall) prepare(path string, id juno.NodeID, present *juno.EpochConfig) (
	m juno.Member, err error,
) {
	dir, err := datadir.Open(n.path)
	if err != nil {
		return m, err
	}
	if n.prepared, m, err = client.PrepareNode(path, dir.Genesis, id, present); err != nil {
		return m, err
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return m, err
	}
	return m, n.prepared.SetTransport(settings.Transport)
}
