// Package oldrules makes ledgers whose genesis has an earlier rules version, as the releases before
// 0.6.0 made them. The product creates only ledgers with the newest version, but must still read,
// verify and upgrade the others.
//
// A test creates its ledger in the ordinary way, and then calls [Set], or does both with [Create].
package oldrules

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
)

// genesisName is the file of a directory that holds its genesis.
const genesisName = "genesis"

// Create is datadir.Create for a ledger that begins with a rules version.
func Create(path string, o datadir.Options, rules uint8) (*datadir.Directory, error) {
	if _, err := datadir.Create(path, o); err != nil {
		return nil, err
	}
	if err := Set(path, rules); err != nil {
		return nil, err
	}
	return datadir.Open(path)
}

// Set gives a rules version to the genesis of every directory at or below root. That makes it
// another ledger, so the directories must be new: their logs are replaced by empty ones.
func Set(root string, rules uint8) error {
	var paths []string
	err := filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.Name() == genesisName && !e.IsDir() {
			paths = append(paths, filepath.Dir(path))
		}
		return err
	})
	if err == nil && len(paths) == 0 {
		err = fmt.Errorf("%s has no genesis", root)
	}
	for i := 0; err == nil && i < len(paths); i++ {
		err = set(paths[i], rules)
	}
	return err
}

func set(path string, rules uint8) error {
	d, err := datadir.Open(path)
	if err != nil || d.Genesis.Contracts == rules {
		return err
	}
	g := *d.Genesis
	// Those releases began a ledger without client protection, unless several parties founded it.
	g.Contracts, g.ProtectClients = rules, false
	// The nonce begins with tags for both settings. The encoding writes those that still apply.
	clear(g.Nonce[:len("juno1/rules")+1+len("/protect")])
	err = vfs.WriteFile(vfs.OS{}, filepath.Join(path, genesisName), juno.AppendGenesis(nil, &g))
	if err != nil {
		return err
	}
	// A clients' directory has no log.
	if _, err := os.Stat(d.LogPath()); err != nil {
		return nil
	}
	if err := os.RemoveAll(d.LogPath()); err != nil {
		return err
	}
	return walport.CreateEmpty(vfs.OS{}, d.LogPath(), &g)
}

// Ledger is an open ledger of one node and no administrators, such as a *node.Ledger.
type Ledger interface {
	// Directory returns the ledger's directory.
	Directory() *datadir.Directory
	// Propose appends an entry to the log, and waits for its outcome.
	Propose(ctx context.Context, kind juno.EntryType, payload []byte) (juno.Outcome, error)
}

// Upgrade raises the rules of a ledger that stays open to the newest version.
func Upgrade(ctx context.Context, l Ledger) error {
	key, err := l.Directory().NodeKey()
	if err != nil {
		return err
	}
	change := juno.ModeChange{Rules: juno.RulesVersion(), Nonce: 1}
	change.Approve(key, l.Directory().Genesis.ID())
	o, err := l.Propose(ctx, juno.EntryMode, change.Payload())
	return cmp.Or(err, o.Err)
}
