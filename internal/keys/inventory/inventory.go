// Package inventory compares the key files of a directory with the valid keys of its ledger, so
// that a copy which could never be written to is noticed before it is needed.
//
// It reads public keys only, and needs no passphrase. Its findings are only warnings, because a
// usable directory may have an outdated file, or lack the key of a client who keeps it
// elsewhere.
package inventory

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/recovery"
	"juno/vfs"
)

// Compare returns one sentence for each key file in the directory keys that cannot sign at the
// end of the log in the directory ledger. The two may be the same. after is as in [Read].
// Without a readable log, or for a holder without a valid key, Compare finds only damaged and
// missing files.
func Compare(
	ctx context.Context, keys, ledger *datadir.Directory, after juno.Index,
) (problems []string) {
	clients, _ := keys.ClientNames() // an auditor may not be allowed to list them
	admins, _ := keys.AdminNames()
	isNode := exists(keys.NodeKeyPath()) || keys.LogBegun()
	if !isNode && len(clients)+len(admins) == 0 {
		return nil
	}
	valid, err := Read(ctx, ledger, after)
	if err != nil {
		valid = &Valid{Members: &juno.EpochConfig{}}
	}
	check := func(role juno.Role, name string, want juno.PublicKey) {
		if err := checkFile(keys, role, name, want); err != nil {
			problems = append(problems, fmt.Sprintf("%s cannot sign: %v; %s", juno.Clean(name), err,
				remedy(ledger, role, name, want)))
		}
	}
	// A node that a recovery has retired must not sign again, so its key is not missed.
	if isNode && !exists(keys.NodeKeyPath()+recovery.RetiredSuffix) {
		id, _ := keys.NodeID() // an unknown node is compared with nothing
		member, _, _ := valid.Members.Member(id)
		check(juno.RoleNode, "the node", member.Public)
	}
	for _, name := range clients {
		check(juno.RoleClient, name, valid.Clients[name].Public)
	}
	adminKeys := map[string]juno.PublicKey{}
	for _, a := range valid.Members.Admins {
		adminKeys[a.Name] = a.Public
	}
	for _, name := range admins {
		check(juno.RoleAdmin, name, adminKeys[name])
	}
	return problems
}

// remedy returns advice on how a directory gets the valid key, want. If a restore has undone a
// client's rotation, the directory may still have that key among its replaced ones.
func remedy(dir *datadir.Directory, role juno.Role, name string, want juno.PublicKey) string {
	for _, f := range keyfile.Replaced(vfs.OS{}, dir.KeyPath(role, name, false)) {
		if role == juno.RoleClient && f.Public == want {
			return fmt.Sprintf("the ledger lacks its rotation, so after the takeover run: juno "+
				"key rotate %s --as %s", dir.Path, juno.Clean(name))
		}
	}
	return "take the file from another copy, or see Lost keys in docs/RECOVERY.md"
}

// checkFile checks that the key file of a name holds the key want. It accepts any key if want is
// zero, and also accepts the next key of an interrupted rotation.
func checkFile(dir *datadir.Directory, role juno.Role, name string, want juno.PublicKey) error {
	next, err := keyfile.Public(vfs.OS{}, dir.KeyPath(role, name, true))
	if err == nil && next == want {
		return nil
	}
	path := dir.KeyPath(role, name, false)
	switch got, err := keyfile.Public(vfs.OS{}, path); {
	case errors.Is(err, fs.ErrPermission): // an unreadable file cannot be checked
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%s is missing", path)
	case err != nil:
		return err
	case got != want && want != (juno.PublicKey{}):
		return fmt.Errorf("%s has key %s, and the valid key is %s", path, got.ID(), want.ID())
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
