package successor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/admin/inventory"
	"juno/internal/directory/copymark"
	"juno/internal/directory/recovery"
	"juno/internal/keys/keyfile"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// SandboxOptions say how a sandbox is made.
type SandboxOptions struct {
	// HoldDeadlines makes the sandbox begin with held deadlines, as in juno.ConfigChange.
	HoldDeadlines bool
	// StateBytesMax and Open are as in node.ImportOptions.
	StateBytesMax int64
	Open          node.Options
	Warn          func(string)
}

// Sandbox makes in path a ledger for tests that begins with the history of a verified copy. Its
// node, administrators and clients get new keys, and it needs none of the original's.
func Sandbox(
	ctx context.Context, original *datadir.Directory, path string, o SandboxOptions,
) (info node.ImportInfo, err error) {
	from, err := openSource(ctx, original.Genesis, original.Path, o.Warn, nil, true)
	if err != nil {
		return info, err
	}
	valid, err := inventory.Read(ctx, original)
	if err != nil {
		return info, err
	}
	keys := &sandboxKeys{warn: o.Warn}
	change := keys.draft(from.Members, valid)
	if keys.err != nil {
		return info, keys.err
	}
	from.Mode = recovery.Mode{HoldDeadlines: o.HoldDeadlines}
	now := juno.Millis(time.Now().UnixMilli())
	g, err := recovery.Extend(original.Genesis, from.Head, change, now)
	if err != nil {
		return info, err
	}
	c := &continuation{
		genesis: g, recovery: &g.Recoveries[len(g.Recoveries)-1], node: sandboxNode,
		key: keys.drawn[0].Key,
	}
	if n := len(c.recovery.Change.Payload()); n > juno.EntryPayloadBytesMax {
		return info, fmt.Errorf("the keys of %d clients take %d bytes, at most %d",
			len(change.Clients), n, juno.EntryPayloadBytesMax)
	}
	install := func(l *node.Ledger) error { return keys.install(l.Directory()) }
	return c.importInto(ctx, path, from,
		node.ImportOptions{Open: o.Open, StateBytesMax: o.StateBytesMax, Prepare: install})
}

// sandboxNode is the id of a sandbox's only voter.
const sandboxNode juno.NodeID = 1

// sandboxKeys are the keys of a sandbox before its directory exists. To draw a key is to generate a
// random one. The node's key is drawn first.
type sandboxKeys struct {
	drawn []drawnKey
	warn  func(string)
	// err joins the errors of generating keys.
	err error
}

type drawnKey struct {
	*keyfile.File
	role juno.Role
	name string
}

// draft returns the change of membership with which a sandbox begins. The administrators and
// clients keep their names and roles, but get new keys. One new voter replaces all nodes.
func (k *sandboxKeys) draft(members *juno.EpochConfig, valid *inventory.Valid) *juno.ConfigChange {
	c := &juno.ConfigChange{Previous: members.Hash(), Next: *members, Sandbox: true}
	next := &c.Next
	next.Epoch++
	next.Voters = []juno.Member{{ID: sandboxNode, Public: k.draw(juno.RoleNode, "")}}
	next.Observers, next.FirstLeader, next.Admins = nil, sandboxNode, slices.Clone(next.Admins)
	for i := range next.Admins {
		next.Admins[i].Public = k.draw(juno.RoleAdmin, next.Admins[i].Name)
	}
	for _, name := range slices.Sorted(maps.Keys(valid.Clients)) {
		client := valid.Clients[name]
		client.Public = k.draw(client.Role, name)
		c.Clients = append(c.Clients, client)
	}
	return c
}

func (k *sandboxKeys) draw(role juno.Role, name string) juno.PublicKey {
	f, err := keyfile.Generate(name, false)
	if err != nil {
		k.err = errors.Join(k.err, err)
		return juno.PublicKey{}
	}
	k.drawn = append(k.drawn, drawnKey{f, role, name})
	return f.Public
}

// install saves the keys in the sandbox's directory, and removes the mark of a copy.
func (k *sandboxKeys) install(dir *datadir.Directory) error {
	for _, key := range k.drawn {
		// The names come from the log, and must not choose a path.
		if err := datadir.CheckClientName(key.name); err != nil && key.role != juno.RoleNode {
			k.warn(fmt.Sprintf("the sandbox has no key file for the %v", err))
			continue
		}
		if err := key.Save(vfs.OS{}, dir.KeyPath(key.role, key.name, false)); err != nil {
			return err
		}
	}
	return copymark.Clear(vfs.OS{}, dir.Path)
}
