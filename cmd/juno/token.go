package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"io"
	"os"

	"juno/internal/cli"
	"juno/internal/command/manage"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
)

var tokenVerb = cli.Verb{
	Name:    "token",
	Summary: "create or revoke an authentication token for a gateway",
	Help: `  juno token alice read >> tokens
  juno token report read --accounts shop --accounts 'Accounts payable:shop' >> tokens
  juno token api submit >> tokens
  juno token desk submit --accounts expenses:goodwill >> tokens
  juno token setup admin >> tokens
  juno token ops read --monitor >> tokens
  juno token signup read --manage >> operators
  juno token auditor read --until 2031-03-31 >> tokens
  juno token alice revoke --tokens tokens --dir books       only for a gateway with --archive
  juno gateway books --listen 0.0.0.0:7180 --tokens tokens --tls-cert juno.crt --tls-key juno.key

The token is printed once, on standard error. Standard output gets the line for the tokens file,
which contains no secret. HTTP callers send the token with each request. On the --pg port, alice is
the user name and the token is the password. To rotate a token, add a second one with the same name
and rights, and delete the first line once no program uses it.

A submit token pays, holds, refunds and opens plain accounts, but has no operator's rights. Only an
admin token has the whole authority of the gateway's client, such as to issue money, force a payment
or close the books. On a ledger with rules before version 8, submit is like admin.

To revoke a token, delete its line. If the gateway runs with --archive, use revoke on the primary
instead. It stores the revocation in the archive, waits about 30 seconds, and exits with 0 only when
the token works nowhere. It may be repeated. It turns the token's lines into comments. --dir is the
ledger's directory, unless the file is in there.

With --accounts, the token sees and debits only the accounts with that name and those below it: shop
covers shop and shop:eu, but not shop2. With --client it writes only as that client. It then also
sees that client's commands and may send its signed ones, if SetScope limits the client likewise.

With --manage, a token in the --tokens file of juno gateway --books can create books, and issue and
revoke their tokens, below /-/books. It cannot read a book itself. See docs/operate/TENANTS.md.

If standard output is the file tokens in a ledger's directory, that file also gets a comment with
the ledger's hash. juno gateway --books then serves no other ledger with these tokens.
`,
	Args: "NAME read|submit|admin|revoke",
	Setup: func(set *flag.FlagSet) cli.Action {
		var t tokenFlags
		set.Func("accounts", "limit the token to the accounts under this `prefix`; may be repeated",
			func(prefix string) error {
				t.Accounts = append(t.Accounts, prefix)
				return nil
			})
		set.StringVar(&t.Client, "client", "", "`name` of the client that a limited token acts as")
		set.BoolVar(&t.Monitor, "monitor", false,
			"let the token see and end the sessions of all tokens, as in pg_stat_activity")
		set.BoolVar(&t.Manage, "manage", false,
			"let the token create books and their tokens at juno gateway --books")
		set.StringVar(&t.Until, "until", "",
			"let the token expire at this `time`, or at the end of this date in UTC")
		set.StringVar(&t.file, "tokens", "",
			"`file` that the line is for, if standard output is not appended to it")
		set.StringVar(&t.dir, "dir", "", "with revoke, the `directory` of the gateway's ledger")
		return func(ctx context.Context, c cli.Console, words []string) error {
			if err := refuseEmpty(set, "until"); err != nil {
				return err
			}
			t.Name, t.Role = words[0], words[1]
			given := cli.GivenFlags(set)
			if t.Role != "revoke" && given["dir"] {
				return cli.Usagef("--dir applies only with revoke")
			} else if t.Role != "revoke" {
				return t.create(c)
			}
			for _, name := range []string{"accounts", "client", "monitor", "manage", "until"} {
				if given[name] {
					return cli.Usagef("revoke takes all tokens of a name: leave out --%s", name)
				}
			}
			return t.revoke(ctx, c)
		}
	},
}

// tokenFlags are the arguments of juno token.
type tokenFlags struct {
	manage.Token
	file, dir string
}

// create generates a token, and prints it on standard error. On standard output it prints the line
// for the token file.
func (t *tokenFlags) create(c cli.Console) error {
	secret := rand.Text()
	verifier, err := t.verifier(c.Out, t.Name, secret)
	if err != nil {
		return err
	}
	line, err := t.Line(secret, verifier, "--")
	if err != nil {
		return cli.Usagef("%v", err)
	}
	if t.continuesLine(c.Out) {
		line = "\n" + line
	}
	if _, err := io.WriteString(c.Out, line+t.bindingLine(c)); err != nil {
		return err
	}
	validity := ""
	if t.Until != "" {
		until, _ := t.Expiry("--") // Line has checked it
		validity = ", valid until " + until
	}
	_, err = fmt.Fprintf(c.Err, "token of %s%s, shown only now: %s\n", t.Name, validity, secret)
	return err
}

// verifier returns the SCRAM verifier with which the PostgreSQL port checks a new token. If the
// token file already has an unexpired token of that name, the verifier reuses its salt, because the
// port can accept both tokens only if they share the salt.
func (t *tokenFlags) verifier(out io.Writer, name, token string) (string, error) {
	others, err := readLogins(cmp.Or(t.file, redirection(out)))
	// Without --tokens the error is ignored, because standard output can be any file.
	if err != nil && t.file != "" {
		return "", fmt.Errorf("--tokens: %w", err)
	}
	for _, other := range others {
		if other.Name == name && postgres.CheckVerifier(other.Verifier) == nil {
			return postgres.VerifierBeside(other.Verifier, token)
		}
	}
	return postgres.Verifier(token)
}

// continuesLine reports whether the token file may lack its final line end, as some editors leave
// it. The new line would then become a part of the last one. A file that cannot be read counts as
// such a file if standard output is a file that is not empty, since an empty line does no harm.
func (t *tokenFlags) continuesLine(out io.Writer) bool {
	path := cmp.Or(t.file, redirection(out))
	if path == "" {
		return false
	}
	text, err := os.ReadFile(path)
	if err == nil {
		return len(text) > 0 && text[len(text)-1] != '\n'
	}
	// The file cannot be read. If it is standard output, at least its size is known.
	if redirection(out) == "" {
		return false
	}
	info, err := cli.File(out).Stat()
	return err != nil || info.Size() > 0
}

// redirection returns a path under /proc of the regular file that out writes to, or "" if out is no
// such file. On Linux, the file can be opened for reading by that path.
func redirection(out io.Writer) string {
	file := cli.File(out)
	if file == nil {
		return ""
	}
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	return fmt.Sprint("/proc/self/fd/", file.Fd())
}

// readLogins parses a token file, and returns the logins in it that have not expired.
func readLogins(path string) ([]gateway.Login, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	tokens, err := gateway.ReadTokens(file)
	if err != nil {
		return nil, err
	}
	valid, _ := tokens.ValidLogins()
	return valid, nil
}
