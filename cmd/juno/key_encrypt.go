package main

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"

	"juno/internal/admin/enrol"
	"juno/internal/cli"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

var keyEncryptVerb = cli.Verb{
	Name: "encrypt", Args: "FILE", Summary: "encrypt a key file, or change its passphrase",
	Help: `  juno key encrypt books/keys/alice.key

The new passphrase is read from the terminal, or from the file named by JUNO_NEW_PASSPHRASE_FILE.
FILE is replaced atomically by an OpenSSH private key. Backups and other copies of the file keep
their old protection. See docs/operate/KEYS.md.
`,
	Setup: convertKey((*keyfile.File).Encrypt, "%s is encrypted\n"),
}

var keyDecryptVerb = cli.Verb{
	Name: "decrypt", Args: "FILE", Summary: "remove the passphrase of a key file",
	Help: `  juno key decrypt books/keys/alice.key

The passphrase is read from the terminal, or from the file named by JUNO_PASSPHRASE_FILE.
`,
	Setup: convertKey((*keyfile.File).Decrypt, "%s is not encrypted any more\n"),
}

// convertKey returns the setup of a subcommand that replaces a key file by the result of convert.
// done is the format of the final message, which gets the file's name.
func convertKey(
	convert func(*keyfile.File) (*keyfile.File, error), done string,
) func(*flag.FlagSet) cli.Action {
	return cli.NoFlags(func(_ context.Context, c cli.Console, words []string) error {
		// If a symbolic link were replaced, its target would keep the old protection.
		path, err := filepath.EvalSymlinks(words[0])
		if err != nil {
			return err
		}
		// LoadKey explains the mistake if the file is a key request and not a key.
		if _, err := enrol.LoadKey(path); err != nil {
			return err
		}
		if err := keyfile.Convert(vfs.OS{}, path, convert); err != nil {
			return err
		}
		fmt.Fprintf(c.Out, done, words[0])
		return nil
	})
}
