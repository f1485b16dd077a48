package main

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"strings"

	"juno/internal/cli"
	"juno/postgres"
)

var tokenVerb = cli.Verb{
	Name:    "token",
	Summary: "create an authentication token for a gateway",
	Help: `  juno token alice read >> tokens
  juno gateway books --listen 0.0.0.0:7180 --tokens tokens

The token is printed once, on standard error. Standard output gets the line for the tokens file,
which contains no secret. HTTP callers send the token with each request. On the --pg port, alice is
the user name and the token is the password.
`,
	Args:  "NAME read|submit",
	Setup: cli.NoFlags(makeToken),
}

func makeToken(_ context.Context, c cli.Console, words []string) error {
	name, role := words[0], words[1]
	if role != "read" && role != "submit" {
		return cli.Usagef("%.40q: want read or submit", role)
	}
	if name == "" || strings.ContainsAny(name, " \t\r\n#\x00") {
		return cli.Usagef("%.40q: a name has no spaces and no #", name)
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
