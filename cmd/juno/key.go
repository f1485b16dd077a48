package main

import (
	"context"
	"errors"
	"flag"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/serve/backend"
)

var keyVerb = cli.Verb{
	Name:    "key",
	Summary: "generate keys; list, add, rotate and revoke those of clients",
	Help: `  juno key show books
  juno key new books carol --as alice        alice, an operator, adds carol
  juno key enrol books dan.key.pub --as alice    alice adds dan, who keeps his private key
  juno key rotate books --as carol           carol's old key authorizes its replacement
  juno key revoke books 5f0c1d2e3a4b5c6d     the key is invalid from now on
  juno key rotate --connect books --as carol   in a cluster; books is the clients' directory

A new key is saved to disk before it is submitted. If the outcome is unknown (exit code 4), both
keys are kept; repeat the command to resolve and complete the change.
`,
	Verbs: []cli.Verb{
		keyGenerateVerb, keyFingerprintVerb, keyEncryptVerb, keyDecryptVerb,
		{
			Name: "show", Args: "[DIR]", Summary: "list the clients' keys in a directory",
			Help: "  juno key show books\n", Setup: setupKey("show", ""),
		},
		{
			Name: "new", Args: "[DIR] NAME", Summary: "add a client with a new key",
			Help: `  juno key new books carol --as alice
  juno key new --connect books carol --as alice
  juno key new books shop --scope shop --quota '500 MiB' --as alice
  juno key new books auditor --quota 0 --as alice      a read-only client
`,
			Setup: setupKey("new", "NAME"),
		},
		enrolVerb,
		replaceVerb,
		{
			Name: "rotate", Args: "[DIR]", Summary: "replace a client's key",
			Help: `  juno key rotate books --as carol
  juno key rotate --connect books --as carol
  juno key rotate books --as carol --to new.key

A fresh key is protected like the old one. A key in an SSH agent needs --to; see
docs/operate/KEYS.md.
`,
			Setup: setupKey("rotate", ""),
		},
		{
			Name: "revoke", Args: "[DIR] KEYID", Summary: "revoke a client's key",
			Help: `  juno key revoke books 5f0c1d2e3a4b5c6d --as alice
  juno key revoke books 5f0c1d2e3a4b5c6d --sign-only change --by ann      and on another machine:
  juno key revoke books 5f0c1d2e3a4b5c6d --with change --by ben --as carol

A client revokes its own key, and an operator any other. If the ledger protects its clients,
administrators must approve the revocation of another operator's key.
`,
			Setup: setupKeyOp("KEYID", (*keyOpCall).revoke),
		},
	},
}

// setupKey returns the setup of juno key show, new or rotate, as action says. word names the
// argument after the directory, and is empty if there is none.
func setupKey(action, word string) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		name := set.String("as", "", "sign as the client with this `name`")
		far := set.String("connect", "",
			"change the keys of the cluster of this client `directory`")
		operator, limits := new(bool), new(juno.ClientLimits)
		// to is a pointer so that an empty --to, as from an unset shell variable, does not count as
		// an absent flag and generate a fresh key.
		var to *string
		if action == "rotate" {
			set.Func("to", "use the key in this key `file` instead of a fresh one",
				func(s string) error { to = &s; return nil })
		}
		if action == "new" {
			operator = set.Bool("operator", false, "make the client an operator, who may issue "+
				"money")
			limits = limitFlags(set)
		}
		return func(ctx context.Context, c cli.Console, words []string) error {
			path, word, err := place(words, *far, word)
			role := juno.RoleClient
			if *operator {
				role = juno.RoleOperator
			}
			switch {
			case err != nil:
				return err
			case action == "show":
				return showKeys(c, path)
			}
			err = changeKey(ctx, c, path, *name, *far != "",
				func(k keyClient) (juno.Outcome, error) {
					if action == "new" {
						return k.RegisterWith(ctx, word, role, *limits)
					}
					if to != nil {
						return k.RotateTo(ctx, *to)
					}
					return k.Rotate(ctx)
				})
			if err == nil && action == "rotate" {
				fmt.Fprintf(c.Err, "note: no earlier backup has the new key: juno backup %s COPY\n",
					shellWord(path))
				fmt.Fprintln(c.Err, "note: any other directory with the old key, such as a "+
					"node's, cannot sign until you copy the new key file into its folder keys")
			}
			return err
		}
	}
}

// showKeys lists the public keys of a directory's clients. It only reads files, so it does not
// need the directory's lock.
func showKeys(c cli.Console, path string) error {
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	names, err := dir.ClientNames()
	if err != nil {
		return err
	}
	for _, n := range names {
		k, err := dir.ClientPublic(n)
		if err != nil {
			return err
		}
		fmt.Fprintf(c.Out, "%-20s %s  %s\n", n, k.ID(), k)
	}
	return nil
}

// keyClient changes the keys of clients, either in a ledger that this or another process has open,
// or in a cluster.
type keyClient interface {
	RegisterWith(context.Context, string, juno.Role, juno.ClientLimits) (juno.Outcome, error)
	Rotate(ctx context.Context) (juno.Outcome, error)
	RotateTo(ctx context.Context, file string) (juno.Outcome, error)
	Revoke(ctx context.Context, id juno.KeyID) (juno.Outcome, error)
	SendKeyOp(ctx context.Context, op juno.KeyOp) (juno.Outcome, error)
}

// keyChange makes one change of keys.
type keyChange func(keyClient) (juno.Outcome, error)

// changeKey makes a change of keys as the named client. If cluster is true or path is a clients'
// directory, the change goes to its cluster. Otherwise it goes to the ledger in that directory.
func changeKey(
	ctx context.Context, c cli.Console, path, name string, cluster bool, change keyChange,
) (err error) {
	if cluster || backend.IsClientDirectory(path) {
		return changeKeyOfCluster(ctx, c, path, name, change)
	}
	// An overdue payment that a stolen key has scheduled must not be made by the command that
	// revokes or replaces that key.
	options := backendOptions(c)
	options.DeferDeadlines = true
	ledger, err := backend.OpenLedger(options, path)
	// The lock is tested separately, because a directory of juno-comet fails to open before its
	// lock is tried.
	if err != nil && isInUse(path) {
		return changeKeyOfHolder(ctx, c, path, name, err, change)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, ledger.Close()) }()
	client, err := actAs(ledger, name)
	if err != nil {
		return err
	}
	o, err := change(client)
	if err != nil {
		return err
	}
	if err := sayKeyChange(c, &o); err != nil {
		return err
	}
	// The change has succeeded, so a failure to list the overdue entries is only a warning.
	due, err := findOverdue(ctx, c, ledger)
	if err != nil {
		warnUnlisted(c, err)
	} else if due.count > 0 {
		due.print(c.Err)
		due.advise(c.Err, path, false)
	}
	return nil
}

// changeKeyOfHolder is changeKey for a directory that another process has open. locked is the error
// with which this process failed to open it.
func changeKeyOfHolder(
	ctx context.Context, c cli.Console, path, name string, locked error, change keyChange,
) error {
	return backend.WithHeldKeys(ctx, backendOptions(c), path, name, locked,
		func(k *backend.HeldKeys) error {
			o, err := change(k)
			if err != nil {
				return err
			}
			return sayKeyChange(c, &o)
		})
}

// isInUse reports whether another process has the lock of a directory.
func isInUse(path string) bool {
	dir, err := datadir.Open(path)
	if err != nil {
		return false
	}
	lock, err := dir.Lock()
	if err == nil {
		_ = lock.Close() // nothing was written under it
	}
	return errors.Is(err, datadir.ErrLocked)
}
