package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/admin/cosign"
	"juno/internal/cli"
	"juno/internal/directory/recovery"
)

// cosigningHelp ends the help of the subcommands that change the membership.
const cosigningHelp = `
Every change needs the ledger's threshold of administrators, and a new key must countersign the
change that enrols it. If the keys are on different machines, the first party adds --sign-only FILE.
Each other party, in any order, runs the same command on its own directory with --with FILE, which
adds the signatures of the keys there. The last administrator's run submits the change. A file that
holds any other change is refused, and a new key must be named with --member or --fingerprint.

--sign-only works offline, if the directory knows the current membership. That is stored in its file
epochs, which is updated whenever the cluster can be reached. If another change commits first, this
one has no effect: begin it again.
`

var nodeVerb = cli.Verb{
	Name:    "node",
	Summary: "change a cluster's membership and node keys",
	Help: `  juno node add books books/node5 --address 10.0.0.5:7101   add an observer
  juno node add books --member eve.node.pub                 add another party's node
  juno node promote books 5                                 make it a voter
  juno node move books 5 --address 10.0.0.9:7101            new address, same disk and key
  juno node recover books books/node2b 2                    a new disk and key for node2
  juno node remove books 5                                  remove it
  juno node rotate books/node2 --connect books              new key, without a restart
  juno node resign books/node1                              let another voter lead
  juno node promote books 5 --sign-only change --by ann     sign here, and write it to a file
  juno node promote books 5 --with change --by ben          add a signature, and submit it

books is the clients' directory. After add and recover, start the new node with --listen, because
the genesis does not have its address.
` + cosigningHelp,
	Verbs: []cli.Verb{
		{
			Name: "add", Args: "DIR [NODEDIR]", Summary: "add a node as an observer",
			Help: `  juno node add books books/node5 --address 10.0.0.5:7101
  juno node add node --member eve.node.pub --sign-only change      the newcomer, after juno join
  juno node add books --member eve.node.pub --with change          each administrator

Without --member, NODEDIR is created with a new key.
`,
			Setup: setupNode(cosign.NodeAdd),
		},
		{
			Name: "promote", Args: "DIR NODE", Summary: "promote an observer to voter",
			Help: "  juno node promote books 5\n", Setup: setupNode(cosign.NodePromote),
		},
		{
			Name: "move", Args: "DIR NODE", Summary: "change the address of a member",
			Help:  "  juno node move books 5 --address 10.0.0.9:7101\n",
			Setup: setupNode(cosign.NodeMove),
		},
		{
			Name: "remove", Args: "DIR NODE", Summary: "remove a member",
			Help: "  juno node remove books 5\n", Setup: setupNode(cosign.NodeRemove),
		},
		{
			Name: "recover", Args: "DIR [NODEDIR] NODE",
			Summary: "replace a member's lost directory and key",
			Help: `  juno node recover books books/node2b 2
  juno node recover node 2 --member ben2.node.pub --sign-only change   its owner, after juno join
  juno node recover books 2 --member ben2.node.pub --with change       each administrator

Without --member, NODEDIR is created with a new key.
`,
			Setup: setupNode(cosign.NodeRecover),
		},
		{
			Name: "rotate", Args: "NODEDIR|NODE", Summary: "rotate the key of a running member",
			Help: `  juno node rotate books/node2 --connect books
  juno node rotate node --connect books --sign-only change                     its owner
  juno node rotate 2 --connect books --fingerprint sha256:… --with change      the others

The owner runs it on the node's machine, with the node's directory, where the key is generated.
`,
			Setup: setupNode(cosign.NodeRotate),
		},
		nodeResignVerb,
	},
}

// setupNode returns the setup of a subcommand of juno node that changes the membership.
func setupNode(action cosign.Action) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		m := newMembershipCall(set, action)
		switch action {
		case cosign.NodeAdd, cosign.NodeRecover, cosign.NodeMove:
			set.StringVar(&m.Address, "address", "", "`host:port` at which other nodes reach it")
		case cosign.NodeRotate:
			set.StringVar(&m.path, "connect", "", "the clients' `directory` of the cluster")
		case cosign.NodePromote:
			set.BoolVar(&m.force, "force", false,
				"promote the node even if it is unreachable or lagging")
		}
		return func(ctx context.Context, c cli.Console, words []string) error {
			if err := m.readNodeWords(words); err != nil {
				return err
			}
			return m.run(ctx, c)
		}
	}
}

// readNodeWords parses the positional arguments of a subcommand of juno node, and checks its flags.
func (m *membershipCall) readNodeWords(words []string) (err error) {
	if m.Action == cosign.NodeRotate {
		return m.readRotated(words[0])
	}
	m.path, words = words[0], words[1:]
	if m.Action != cosign.NodeAdd {
		if m.Node, err = parseNode(words[len(words)-1]); err != nil {
			return err
		}
		words = words[:len(words)-1]
	}
	// At most one word is left, the optional NODEDIR.
	m.NodeDir = strings.Join(words, "")
	switch {
	// An action that enrols a key needs a source for it: NODEDIR, --member, or the file of --with.
	case m.Action.NewKeyRole() != 0 && m.NodeDir+m.member+*m.signing.with == "":
		return cli.Usagef("want NODEDIR, in which a new key is generated, or --member FILE.pub")
	case m.Address != "":
		if err := juno.CheckAddress(m.Address); err != nil {
			return cli.Usagef("--address: %v", err)
		}
	case m.Action == cosign.NodeMove || m.Action == cosign.NodeAdd && m.member == "":
		return cli.Usagef("want --address, where the others reach the node")
	}
	return nil
}

// readRotated parses the argument of juno node rotate. It is the node's directory if a file of that
// name exists or it is no number, and otherwise the node's number.
func (m *membershipCall) readRotated(word string) error {
	id, notNumber := parseNode(word)
	if _, absent := os.Stat(word); absent != nil && notNumber == nil {
		m.Node = id
	} else {
		m.NodeDir = word
	}
	// Without --connect, a change that is passed on in a file is signed in the node's directory.
	if m.path == "" && m.signing.shared() {
		m.path = m.NodeDir // the node's owner need not be an administrator
	}
	switch dir, err := datadir.Open(word); {
	// The ledger has no administrators, so its membership can never change.
	case err == nil && recovery.Alone(dir.Genesis):
		err = fmt.Errorf("%s has no administrators who could approve a new node key. It gets one "+
			"with a new identity: juno restore %[1]s COPY --to LAST_INDEX, and then juno recover "+
			"continue COPY NEWDIR", word)
		if m.path == "" {
			return cli.Usagef("%v", err)
		}
		return err
	case m.path == "":
		return cli.Usagef("want --connect, the clients' directory")
	case m.NodeDir+m.member+*m.signing.with == "":
		return cli.Usagef("no directory %s: the owner of %s begins the rotation with the node's "+
			"directory, and a number serves the other signers, with --with FILE", word, id)
	}
	return nil
}

func parseNode(text string) (juno.NodeID, error) {
	n, err := strconv.ParseUint(strings.TrimPrefix(text, "node"), 10, 32)
	if err != nil || n == 0 {
		return 0, cli.Usagef("node %q: want its number, or node3", text)
	}
	return juno.NodeID(n), nil
}
