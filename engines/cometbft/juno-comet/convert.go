package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"juno"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
)

// apartFlag declares --apart, the distance between a node's port for clients and its port for
// validators.
func apartFlag(set *flag.FlagSet) *int {
	return set.Int("apart", 100,
		"validator port offset: the `number` added to the client port")
}

// conversion is a directory that init, join or move configures for CometBFT.
type conversion struct {
	dir *datadir.Directory
	id  juno.NodeID
	// address is where the node listens for other validators, and peer is the same with its ID, as
	// in ID@host:port.
	address, peer string
	known         []string // further peers
	// finish, if not nil, adds to the files of CometBFT.
	finish func(home string) error
}

func (n *conversion) home() string { return filepath.Join(n.dir.Path, cometbft.HomeName) }

// convert configures stopped nodes for CometBFT. The function prepare checks one node and sets its
// address. The configuration is written only after all nodes have passed.
func convert(paths []string, prepare func(*conversion) error) (all []*conversion, err error) {
	for _, path := range paths {
		n := &conversion{}
		if n.dir, err = datadir.Open(path); err != nil {
			return nil, err
		}
		if n.id, err = n.dir.NodeID(); err != nil {
			return nil, err
		}
		lock, err := n.dir.Lock()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		defer lock.Close()
		if err := n.checkEngine(); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if err := prepare(n); err != nil {
			return nil, err
		}
		all = append(all, n)
	}
	if err := createHomes(all); err != nil {
		return nil, err
	}
	for _, n := range all {
		if err := n.dir.SetEngine(cometbft.Name); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (n *conversion) checkEngine() error {
	if len(n.dir.Genesis.Recoveries) > 0 {
		return errors.New("a recovered ledger runs only on Juno's own consensus: use juno server")
	}
	// Refuse a node that is already converted. It may have voted, and converting it again would
	// empty its voting record.
	settings, err := n.dir.Settings(os.LookupEnv)
	if err == nil && settings.Engine != datadir.OwnEngine {
		err = fmt.Errorf("its engine is %s already", settings.Engine)
	}
	return err
}

// checkEmpty refuses a node whose log has entries.
func (n *conversion) checkEmpty() error {
	log, err := walport.OpenUnverified(vfs.OS{}, n.dir.LogPath(), n.dir.Genesis)
	if err != nil {
		return err
	}
	defer log.Close()
	if log.LastIndex() > 0 {
		return fmt.Errorf("%s: it has entries already, which its nodes have agreed on by "+
			"themselves: see juno-comet move", n.dir.Path)
	}
	return nil
}

// listenAbove sets the address to the node's address in a membership, with the port increased by
// apart.
func (n *conversion) listenAbove(members *juno.EpochConfig, apart int) (err error) {
	m, _, _ := members.Member(n.id)
	if m.Address == "" {
		return fmt.Errorf("%s: the membership gives %s no address", n.dir.Path, n.id)
	}
	if n.address, err = cometbft.NextPort(m.Address, apart); err != nil {
		return fmt.Errorf("%s: %w", n.dir.Path, err)
	}
	return nil
}

// createHomes creates the CometBFT files of all nodes. Each node's config.toml lists the others as
// peers, which a node admits even while it is behind, and may not know the members.
func createHomes(all []*conversion) (err error) {
	for _, n := range all {
		if n.peer, err = cometbft.CreatePeer(n.home(), n.address); err != nil {
			return err
		}
	}
	for _, n := range all {
		for _, other := range all {
			if other != n {
				n.known = append(n.known, other.peer)
			}
		}
		err := cometbft.CreateHome(n.home(), n.id.String(), n.address, n.known)
		if err == nil && n.finish != nil {
			err = n.finish(n.home())
		}
		if err != nil {
			return fmt.Errorf("%s: %w", n.dir.Path, err)
		}
	}
	return nil
}
