package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/client"
	"juno/internal/backend"
	"juno/internal/cli"
	"juno/internal/cosign"
)

var nodeVerb = cli.Verb{
	Name:    "node",
	Summary: "change a cluster's membership and node keys",
	Help: `  juno node add books books/node5 --address 10.0.0.5:7101   add an observer
  juno node promote books 5                                 make it a voter
  juno node move books 5 --address 10.0.0.9:7101            new address, same disk and key
  juno node recover books books/node2b 2                    a new disk and key for node2
  juno node remove books 5                                  remove it
  juno node rotate books/node2 --connect books              new key, without a restart
  juno node promote books 5 --sign-only change --by ann     sign here, and write it to a file
  juno node promote books 5 --with change --by ben          add a signature, and submit it

books is the client directory. Every change must be signed by the ledger's threshold of
administrators, with keys from that directory. If the keys are on different machines, the first
administrator uses --sign-only and the others --with; the last signature submits the change.
--sign-only works offline: it needs only the genesis, a key, and the file epochs if the membership
has changed since the genesis. If another change commits first, this one has no effect: check juno
status, and repeat the command. After add and recover, start the new node with --listen, because its
genesis lacks its address. Run rotate on the node's machine, with the node's own directory.
`,
	Verbs: []cli.Verb{
		{
			Name: "add", Args: "DIR NODEDIR", Summary: "add a node as an observer",
			Help:  "  juno node add books books/node5 --address 10.0.0.5:7101\n",
			Setup: setupNode("add"),
		},
		{
			Name: "promote", Args: "DIR NODE", Summary: "promote an observer to voter",
			Help: "  juno node promote books 5\n", Setup: setupNode("promote"),
		},
		{
			Name: "move", Args: "DIR NODE", Summary: "change the address of a member",
			Help:  "  juno node move books 5 --address 10.0.0.9:7101\n",
			Setup: setupNode("move"),
		},
		{
			Name: "remove", Args: "DIR NODE", Summary: "remove a member",
			Help: "  juno node remove books 5\n", Setup: setupNode("remove"),
		},
		{
			Name: "recover", Args: "DIR NODEDIR NODE",
			Summary: "replace a member's lost directory and key",
			Help:    "  juno node recover books books/node2b 2\n", Setup: setupNode("recover"),
		},
		{
			Name: "rotate", Args: "NODEDIR", Summary: "rotate the key of a running member",
			Help: "  juno node rotate books/node2 --connect books\n", Setup: setupNode("rotate"),
		},
	},
}

// setupNode returns the setup of an action.
func setupNode(action string) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		address, clients, force := new(string), new(string), new(bool)
		switch action {
		case "add", "recover", "move":
			address = set.String("address", "", "`host:port` at which other nodes reach it")
		case "rotate":
			clients = set.String("connect", "", "the clients' `directory` of the cluster")
		case "promote":
			force = set.Bool("force", false,
				"promote the node even if it is unreachable or lagging")
		}
		signing := signingFlags(set)
		return func(ctx context.Context, c cli.Console, words []string) error {
			call, err := newNodeCall(action, words, *address, *clients)
			if err != nil {
				return err
			}
			if *signing.signOnly != "" {
				return call.signOnly(c, signing)
			}
			return call.run(ctx, c, signing, *force)
		}
	}
}

// signOnly signs the change and writes it to a file. It speaks to nobody.
func (n *nodeCall) signOnly(c cli.Console, s *signing) error {
	present, err := cosign.Members(n.path)
	if err != nil {
		return err
	}
	change, err := n.sign(c, s, present)
	if err != nil {
		return err
	}
	return s.write(c, change.Payload())
}

// run signs the change and hands it in, and waits until it is in force.
func (n *nodeCall) run(ctx context.Context, c cli.Console, s *signing, force bool) error {
	known, err := cosign.Members(n.path)
	if err != nil {
		return err
	}
	keys, err := cosign.AdminKeys(n.path, words(*s.by), known)
	if err != nil {
		return err
	}
	k, err := backend.ConnectAdmin(ctx, backendOptions(c), n.path, keys[0])
	if err != nil {
		return err
	}
	defer k.Close()
	if err := k.AwaitQuorum(ctx); err != nil {
		return err
	}
	if n.action == "promote" && !force {
		if err := caughtUp(ctx, k, n.rest[0]); err != nil {
			return err
		}
	}
	change, err := n.sign(c, s, k.Members())
	if err != nil {
		return err
	}
	if missing := k.Members().AdminThreshold - len(change.Approvals); missing > 0 {
		return s.unfinished(c, change.Payload(), len(change.Approvals), missing)
	}
	within, cancel := context.WithTimeout(ctx, changeWithin)
	defer cancel()
	switch err := k.ChangeMembers(within, change); {
	case errors.Is(err, client.ErrOvertaken) && *s.with != "":
		return fmt.Errorf("%w: look at juno status --connect %s, and begin the change anew with "+
			"--sign-only", err, n.path)
	case err != nil:
		return fmt.Errorf("%w: look at juno status --connect %s, and give the command again if it "+
			"is still wanted", err, n.path)
	}
	return n.say(c, &change.Next)
}

// say tells what is in force now, and what is to be done next.
func (n *nodeCall) say(c cli.Console, m *juno.EpochConfig) error {
	fmt.Fprintf(c.Out, "epoch %d: %d voters, %d observers\n", m.Epoch, len(m.Voters),
		len(m.Observers))
	if n.action == "move" {
		fmt.Fprintf(c.Out, "next: start it there, if it does not run there yet: juno server "+
			"NODEDIR --listen %s\n", n.address)
	}
	if n.prepared == nil {
		return nil
	}
	id, err := n.prepared.NodeID()
	if err != nil {
		return err
	}
	there, _, _ := m.Member(id)
	if n.rotated {
		fmt.Fprintf(c.Out, "%s signs with key %s from now on\n", id, there.Public.ID())
		return nil
	}
	fmt.Fprintf(c.Out, "next: juno server %s --listen %s\n", n.prepared.Path, there.Address)
	return nil
}

// promoteWithin is how long a node that is to vote has to answer: it may just have been started.
const promoteWithin = 2 * backend.StatusWithin

// caughtUp wants a node to follow closely that is to vote.
func caughtUp(ctx context.Context, k *backend.Remote, node string) error {
	id, err := parseNode(node)
	if err != nil {
		return err
	}
	if _, _, member := k.Members().Member(id); !member {
		return fmt.Errorf("promote %s: it is no member", id)
	}
	ctx, cancel := context.WithTimeout(ctx, promoteWithin)
	defer cancel()
	if err := k.CaughtUp(ctx, id); err != nil {
		return fmt.Errorf("promote %w; wait, or promote it all the same with --force", err)
	}
	return nil
}

// changeWithin is how long a change of the membership or of the mode may take until it is in force:
// a few elections on a slow network.
const changeWithin = 30 * time.Second

func parseNode(text string) (juno.NodeID, error) {
	n, err := strconv.ParseUint(strings.TrimPrefix(text, "node"), 10, 32)
	if err != nil || n == 0 {
		return 0, cli.Usagef("node %q: want its number, or node3", text)
	}
	return juno.NodeID(n), nil
}
