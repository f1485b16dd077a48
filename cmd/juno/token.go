package main

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"flag"
	"fmt"
	"strings"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/cli"
	"juno/postgres"
)

var tokenVerb = cli.Verb{
	Name:    "token",
	Summary: "create an authentication token for a gateway",
	Help: `  juno token alice read >> tokens
  juno token report read --accounts shop --accounts 'Accounts payable:shop' >> tokens
  juno token till submit --accounts shop --client shop >> tokens
  juno token ops read --monitor >> tokens
  juno gateway books --listen 0.0.0.0:7180 --tokens tokens

The token is printed once, on standard error. Standard output gets the line for the tokens file,
which contains no secret. HTTP callers send the token with each request. On the --pg port, alice is
the user name and the token is the password.

With --accounts, the token sees only the accounts with that name and those below it: shop covers
shop and shop:eu, but not shop2. With --client it also sees all commands of that client, and
writes only as that client. Both need a SetScope that limits the client to the token's accounts.
`,
	Args: "NAME read|submit",
	Setup: func(set *flag.FlagSet) cli.Action {
		var prefixes []string
		set.Func("accounts", "limit the token to the accounts under this `prefix`; may be repeated",
			func(prefix string) error {
				prefixes = append(prefixes, prefix)
				return nil
			})
		client := set.String("client", "", "`name` of the client that a limited token acts as")
		monitor := set.Bool("monitor", false,
			"let the token see and end the sessions of all tokens, as in pg_stat_activity")
		return func(_ context.Context, c cli.Console, words []string) error {
			return makeToken(c, words[0], words[1], prefixes, *client, *monitor)
		}
	},
}

func makeToken(
	c cli.Console, name, role string, prefixes []string, client string, monitor bool,
) error {
	if role != "read" && role != "submit" {
		return cli.Usagef("%.40q: want read or submit", role)
	}
	if name == "" || strings.ContainsAny(name, " \t\r\n#\x00") {
		return cli.Usagef("%.40q: a name has no spaces and no #", name)
	}
	if monitor && (prefixes != nil || client != "") {
		return cli.Usagef("--monitor shows the statements of all tokens, and cannot be limited")
	}
	limit, err := limitOf(role, prefixes, client)
	if err != nil {
		return err
	}
	if limit.Limited() {
		role = caller.FormatLimit(limit) + " " + role
	}
	if monitor {
		role = caller.MonitorMark + " " + role
	}
	token := rand.Text()
	verifier, err := postgres.Verifier(token)
	if err != nil {
		return err
	}
	if _, err := fmt.Fprintf(c.Out, "%s %x %s %s\n", name, sha256.Sum256([]byte(token)), role,
		verifier); err != nil {
		return err
	}
	_, err = fmt.Fprintf(c.Err, "token of %s, shown only now: %s\n", name, token)
	return err
}

// limitOf returns the scope that the flags of a token name.
func limitOf(role string, prefixes []string, client string) (s scope.Scope, err error) {
	switch {
	case prefixes == nil && client == "":
		return s, nil
	case prefixes == nil:
		return s, cli.Usagef("--client needs --accounts")
	case client == "" && role == "submit":
		return s, cli.Usagef("a limited token that submits needs --client: the client that it " +
			"writes as, which SetScope limits to the same accounts")
	}
	if s, err = scope.New(prefixes); err != nil {
		return s, cli.Usagef("--accounts: %v", err)
	}
	if err := juno.CheckName(client); client != "" && err != nil {
		return s, cli.Usagef("--client: %v", err)
	}
	return s.For(client), nil
}
