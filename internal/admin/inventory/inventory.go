// Package inventory compares the key files of a directory with the valid keys of its ledger, so
// that a copy which could never be written to is noticed before it is needed.
//
// It reads public keys only, and needs no passphrase. A client without a key file is no finding,
// because it may keep its key elsewhere.
package inventory

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/directory/recovery"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

// Problem is a key file that cannot sign, such as alice's file from before her rotation.
type Problem struct {
	// Text names the file, the cause and the remedy.
	Text string
	// lasting says that the directory needs the key, and has it nowhere.
	lasting bool
}

// Problems are the findings about one directory.
type Problems []Problem

// Lasting reports whether a copy of the directory would lack a key for good.
func (all Problems) Lasting() bool {
	return slices.ContainsFunc(all, func(p Problem) bool { return p.lasting })
}

// ErrUnusable is wrapped by the error of Problems.Refusal.
var ErrUnusable = errors.New("a key cannot sign")

// Refusal returns an error that names the problems, if one of them is lasting. keys is the
// directory from which the ledger takes its keys.
func (all Problems) Refusal(keys string) error {
	if !all.Lasting() {
		return nil
	}
	var texts []string
	for _, p := range all {
		texts = append(texts, p.Text)
	}
	return fmt.Errorf("%w. Copy the valid keys to %s, and repeat the command. To go on without "+
		"them, add --accept-unusable-keys\n%s", ErrUnusable, filepath.Join(keys, "keys"),
		strings.Join(texts, "\n"))
}

// Compare returns one problem for each key file in the directory keys that cannot sign at the
// end of the log in the directory ledger. The two may be the same. Without a readable log, or for a
// holder without a valid key, Compare finds only damaged and missing files.
func Compare(ctx context.Context, keys, ledger *datadir.Directory) Problems {
	if !keys.HasKeys() && !keys.LogBegun() {
		return nil
	}
	valid, err := Read(ctx, ledger)
	if err != nil {
		valid = &Valid{Members: &juno.EpochConfig{}}
	}
	return valid.Compare(keys, ledger)
}

// Compare is the function Compare for a caller that knows the valid keys of the directory ledger.
func (v *Valid) Compare(keys, ledger *datadir.Directory) (problems Problems) {
	clients, _ := keys.ClientNames() // an auditor may not be allowed to list them
	admins, _ := keys.AdminNames()
	isNode := exists(keys.NodeKeyPath()) || keys.LogBegun()
	check := func(role juno.Role, name string, want juno.PublicKey) {
		err := checkFile(keys, role, name, want)
		if err == nil {
			return
		}
		advice, lasting := remedy(ledger, role, name, want)
		text := fmt.Sprintf("%s cannot sign: %v; %s", juno.Clean(name), err, advice)
		problems = append(problems, Problem{text, lasting})
	}
	// A node that a recovery has retired must not sign again, so its key is not missed.
	if isNode && !exists(keys.NodeKeyPath()+recovery.RetiredSuffix) {
		id, _ := keys.NodeID() // an unknown node is compared with nothing
		member, _, _ := v.Members.Member(id)
		check(juno.RoleNode, "the node", member.Public)
	}
	for _, name := range clients {
		check(juno.RoleClient, name, v.Clients[name].Public)
	}
	adminKeys := map[string]juno.PublicKey{}
	for _, a := range v.Members.Admins {
		adminKeys[a.Name] = a.Public
	}
	for _, name := range admins {
		check(juno.RoleAdmin, name, adminKeys[name])
	}
	return problems
}

// remedy returns advice on how a directory gets the valid key, want. If a restore has undone a
// client's rotation, the directory may still have that key among its replaced ones. Otherwise the
// problem is lasting.
func remedy(
	dir *datadir.Directory, role juno.Role, name string, want juno.PublicKey,
) (advice string, lasting bool) {
	kept := slices.ContainsFunc(keyfile.Replaced(vfs.OS{}, dir.KeyPath(role, name, false)),
		func(f *keyfile.File) bool { return f.Public == want })
	if kept && role == juno.RoleClient {
		return fmt.Sprintf("the ledger lacks its rotation, so after the takeover run: juno key "+
			"rotate %s --as %s", dir.Path, juno.Clean(name)), false
	}
	advice = "take the file from another copy, or see Lost keys in docs/operate/RECOVERY.md"
	if role != juno.RoleNode {
		advice += "; if its owner keeps the valid key elsewhere, delete the file"
	}
	return advice, !kept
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
