package main

import (
	"context"
	"flag"
	"fmt"
	"strings"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
)

var joinVerb = cli.Verb{
	Name:    "join",
	Summary: "make your own directory of a ledger from your own keys",
	Args:    "DIR [GENESIS]",
	Help: `  juno join node shared/ledger --ledger HASH --key ann.node
  juno join books shared/ledger --ledger HASH --key ann.admin --key ann.operator
  juno join books --key carol.client                add a key to an existing directory
  juno join books --key ann2.admin --replace        a key that is to replace yours

GENESIS is a genesis file, or a directory that has one. From a directory, the later membership
changes and the transport are copied too. Each key must have its request, FILE.pub, beside it, and
is checked against the genesis.

With a node's key, DIR becomes that node's directory. The key is moved there, because it must never
be used with a second log. With other keys, DIR becomes a clients' directory, which --connect takes,
and the keys are copied.
`,
	Setup: setupJoin,
}

func setupJoin(set *flag.FlagSet) cli.Action {
	hash := ledgerFlag(set, "the ledger's `hash`, as agreed with the other parties")
	var keys texts
	set.Var(&keys, "key", "a private key `file` of yours; may be repeated")
	replace := set.Bool("replace", false,
		"accept a key that is to replace the current key of the same name or address")
	transport := set.String("transport", "",
		"the cluster's `transport`, zmq or tls, if GENESIS is a file")
	return func(_ context.Context, c cli.Console, words []string) error {
		switch {
		case len(words) == 2 && *hash == "":
			return cli.Usagef("want --ledger HASH: check the genesis with juno genesis %s, and "+
				"compare its hash with the other parties", words[1])
		case len(words) == 1 && len(keys) == 0:
			return cli.Usagef("want GENESIS or --key")
		}
		l, err := ledgerToJoin(words[len(words)-1], *hash, *transport)
		if err != nil {
			return err
		}
		joined, err := l.Join(words[0], keys, *replace)
		if err != nil {
			return err
		}
		sayJoined(c, words[0], l.Genesis, joined)
		return nil
	}
}

// ledgerToJoin reads a genesis, and checks it against the values of --ledger and --transport, which
// may be empty.
func ledgerToJoin(path, hash, transport string) (*enrol.Ledger, error) {
	l, err := enrol.ReadLedger(path)
	if err != nil {
		return nil, err
	}
	if hash != "" {
		want, err := juno.ParseHash(strings.ToLower(hash))
		if err != nil {
			return nil, cli.Usagef("--ledger: %v", err)
		}
		if l.Genesis.ID() != want {
			return nil, fmt.Errorf("%s is ledger %s, not the one that --ledger names", path,
				l.Genesis.ID())
		}
	}
	if transport == "" {
		return l, nil
	}
	want, err := juno.ParseTransport(transport)
	if err == nil && l.Transport != "" && l.Transport != want {
		err = fmt.Errorf("%s says %s", path, l.Transport)
	}
	if err != nil {
		return nil, cli.Usagef("--transport: %v", err)
	}
	l.Transport = want
	return l, nil
}

// sayJoined reports each key, and what its owner does next. A client's or administrator's key that
// is already enrolled needs no further step.
func sayJoined(c cli.Console, path string, g *juno.Genesis, joined []enrol.Joined) {
	fmt.Fprintf(c.Out, "ledger %s in %s\n", g.ID(), path)
	for _, j := range joined {
		printRequest(c, &juno.KeyRequest{
			Name: j.Name, Role: j.Role, Public: j.Public, Address: j.Address,
		})
		if j.Moved {
			fmt.Fprintf(c.Out, "  %s was moved into %s; keep no copy of it\n", j.File, path)
		}
		switch pub := j.File + enrol.RequestSuffix; {
		case j.Enrolled && j.Role == juno.RoleNode:
			if g.Predecessor() != nil {
				fmt.Fprintf(c.Out, "  if you have the recovered history: juno recover seed %s "+
					"SOURCE\n", path)
			}
			fmt.Fprintf(c.Out, "  next: juno server %s\n", path)
		case j.Enrolled:
		case j.Role == juno.RoleNode || j.Role == juno.RoleAdmin:
			fmt.Fprintf(c.Out, "  not enrolled yet; next: juno %s --member %s --sign-only FILE\n",
				enrolment(path, &j), pub)
		case j.Next:
			// Without --to, juno key rotate would generate yet another key once this one is
			// installed.
			fmt.Fprintf(c.Out, "  kept beside the present key; next: juno key rotate %s --as %s "+
				"--to %s\n", shellWord(path), shellWord(j.Name), shellWord(j.File))
		default:
			fmt.Fprintf(c.Out, "  not in the genesis; if it is not enrolled yet, send %s to an "+
				"operator for juno key enrol, or juno key replace\n", pub)
		}
	}
}

// enrolment returns the subcommand that enrols the key of a node or an administrator. j.Next means
// that the directory also has the key that this one is to replace. j.Replaces is not empty if the
// membership has another key under the same name or address.
func enrolment(path string, j *enrol.Joined) string {
	switch {
	case j.Role == juno.RoleAdmin && (j.Replaces != "" || j.Next):
		return "admin rotate " + path
	case j.Role == juno.RoleAdmin:
		return "admin add " + path
	case j.Next:
		return "node rotate " + path
	case j.Replaces != "":
		return fmt.Sprintf("node recover %s %d", path, j.Node)
	}
	return "node add " + path
}
