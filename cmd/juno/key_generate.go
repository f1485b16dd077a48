package main

import (
	"context"
	"flag"
	"fmt"

	"juno"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

var keyGenerateVerb = cli.Verb{
	Name: "generate", Args: "FILE", Summary: "generate a key, and a public request to enrol it",
	Help: `  juno key generate ann.admin --name ann --role admin
  juno key generate ann.node --name ann --role node --address 10.0.0.1:7101
  juno key generate ann.key --name ann --role client --encrypt
  juno key generate ann.key --name ann --role client --agent ~/.ssh/id_ed25519.pub

FILE is the private key, and stays with its owner. FILE.pub holds no secret: send it to whoever runs
juno init --member, or enrols the key later. Neither file is ever overwritten. See
docs/operate/CONSORTIUM.md, and docs/operate/KEYS.md for passphrases and agents.
`,
	Setup: setupKeyGenerate,
}

func setupKeyGenerate(set *flag.FlagSet) cli.Action {
	r := &juno.KeyRequest{}
	set.StringVar(&r.Name, "name", "", "the owner's `name` in the ledger")
	role := set.String("role", "", "the key's `role`: node, admin, operator or client")
	set.StringVar(&r.Address, "address", "", "`host:port` at which the others reach a node")
	encrypt := set.Bool("encrypt", false, "encrypt the key with a passphrase")
	// agent is a pointer so that an empty --agent, as from an unset shell variable, does not count
	// as an absent flag and generate an unprotected key.
	var agent *string
	set.Func("agent", "use a `key` of the SSH agent: its public key file, or its SHA256: "+
		"fingerprint", func(s string) error { agent = &s; return nil })
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if r.Name == "" || *role == "" {
			return cli.Usagef("want --name and --role")
		}
		if r.Role, err = juno.ParseRole(*role); err == nil {
			err = enrol.CheckFields(r)
		}
		if err != nil {
			return cli.Usagef("%v", err)
		}
		create := func(path string) (*keyfile.File, error) {
			return keyfile.Generate(path, *encrypt)
		}
		switch {
		case agent == nil:
		case *encrypt || *agent == "":
			return cli.Usagef("--agent wants a key, and cannot be combined with --encrypt")
		case r.Role == juno.RoleNode:
			return cli.Usagef("%v", keyfile.ErrNodeAgent)
		default:
			create = func(path string) (*keyfile.File, error) {
				return keyfile.ForAgent(vfs.OS{}, path, *agent)
			}
		}
		if err := enrol.Generate(ctx, words[0], r, create); err != nil {
			return err
		}
		printRequest(c, r)
		fmt.Fprintf(c.Out, "keep %s secret; send %[1]s%s to the other parties\n", words[0],
			enrol.RequestSuffix)
		return nil
	}
}

func printRequest(c cli.Console, r *juno.KeyRequest) {
	fmt.Fprintf(c.Out, "%s  %s  %s", r.Role, r.Name, enrol.Fingerprint(r.Public))
	if r.Address != "" {
		fmt.Fprintf(c.Out, "  %s", r.Address)
	}
	fmt.Fprintln(c.Out)
}

var keyFingerprintVerb = cli.Verb{
	Name: "fingerprint", Args: "FILE...", Summary: "verify requests and show their fingerprints",
	Help: `  juno key fingerprint ann.admin.pub ben.admin.pub

Anybody can make a request in any name. Compare the fingerprint with the key's owner, in person or
by telephone, before you enrol it.
`,
	Setup: cli.NoFlags(func(_ context.Context, c cli.Console, words []string) error {
		requests, err := readRequests(words)
		for _, r := range requests {
			printRequest(c, r)
		}
		return err
	}),
}

func readRequests(files []string) (all []*juno.KeyRequest, err error) {
	for _, file := range files {
		r, err := enrol.ReadRequest(file)
		if err != nil {
			return nil, err
		}
		all = append(all, r)
	}
	return all, nil
}
