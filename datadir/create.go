package datadir

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"juno"
	"juno/internal/directory/walport"
	"juno/internal/sys/vfs"
)

// Options describe a new ledger. The zero value is valid.
type Options struct {
	// Clients are the names of clients that get a key each. The first is an operator, who may
	// issue money; empty means one operator called "operator".
	Clients []string
	// Open selects the behavior of the Juno prototype, in which anyone may debit any account and
	// there is no overdraft limit (juno.Genesis.Open).
	Open bool
	// Created is the time written into the genesis; 0 is now.
	Created juno.Millis
	// Entropy returns 32 cryptographically random bytes for each secret. If it is nil, crypto/rand
	// is used.
	Entropy func() ([juno.SeedBytes]byte, error)
	// Admins are the names of the administrators, who can change the membership and halt the
	// ledger. Their keys are written to Home, or else to the first node's directory. AdminThreshold
	// is how many of them must sign such a change; 0 means more than half.
	Admins         []string
	AdminThreshold int
	// Unprotected makes a ledger with Admins begin without client protection, so that an operator
	// alone can replace a client's key. A ledger without Admins never has that protection.
	Unprotected bool
	// Home, if not empty, is the path of a clients' directory, which gets the keys of Clients and
	// Admins and a copy of the genesis. It must not hold a ledger yet. Without it, those keys are
	// in the first node's directory.
	Home string
	// CheckpointEvery is the number of entries between two checkpoints. A checkpoint is an entry at
	// which the nodes sign the hash of the state, and may take an automatic snapshot. 0 means
	// DefaultCheckpointEvery.
	CheckpointEvery uint64
	// Transport is written into the settings of every directory. If it is empty, the default
	// applies.
	Transport juno.Transport
}

// DefaultCheckpointEvery is the default number of entries between two checkpoints. With this
// interval, a node with a large state takes a snapshot only at some of the checkpoints. The time
// that a restart takes does not depend on it.
const DefaultCheckpointEvery = 250_000

// Place describes one node of a new cluster.
type Place struct {
	// Path is the node's directory.
	Path string
	// Address is where the other members reach the node, "host:port".
	Address string
	// Observer makes it a member that follows the log and does not vote.
	Observer bool
	// Clients are the names of further clients, besides Options.Clients. Their keys are kept in
	// this node's directory.
	Clients []string
}

// Create makes a ledger of one voter in path, which must be empty or absent. After a crash, the
// directory is still unfinished, and Create can be called again.
func Create(path string, o Options) (*Directory, error) {
	all, err := CreateCluster([]Place{{Path: path}}, o)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// CreateCluster makes one directory for each node of a new ledger. Each path must be empty or
// absent. The nodes get the ids 1, 2, … in the order of places. Each directory can be moved to its
// machine; none needs another one's files.
//
// The directories are locked meanwhile. After a crash, the same call makes them again, or finishes
// the remaining ones if some were already finished. If the call fails before it has begun to finish
// the directories, it removes what it has written.
func CreateCluster(places []Place, o Options) ([]*Directory, error) {
	return createOn(vfs.OS{}, places, o)
}

func createOn(fsys vfs.FS, places []Place, o Options) (all []*Directory, err error) {
	if o.Created == 0 {
		o.Created = juno.Millis(time.Now().UnixMilli())
	}
	if o.Entropy == nil {
		o.Entropy = drawSeed
	}
	c := &creation{fsys: fsys, places: places, options: o}
	// Check the addresses before anything is written.
	if err := checkPlaces(places); err != nil {
		return nil, fmt.Errorf("create ledger: %w", err)
	}
	if all := c.resume(); all != nil {
		return all, nil
	}
	defer func() {
		for _, m := range c.unfinished {
			err = errors.Join(err, m.abandon())
		}
	}()
	// A directory inside another one needs no file UNFINISHED of its own, and is removed with the
	// outer one.
	for _, path := range outermost(c.paths()) {
		m, err := makeAt(fsys, path)
		if err != nil {
			return nil, fmt.Errorf("create ledger in %s: %w", path, err)
		}
		c.unfinished = append(c.unfinished, m)
	}
	if all, err = c.fill(); err != nil {
		return nil, fmt.Errorf("create ledger in %s: %w", c.home(), err)
	}
	// All directories are complete before the first one is finished, which resume relies on.
	for len(c.unfinished) > 0 {
		m := c.unfinished[0]
		c.unfinished = c.unfinished[1:]
		if err := m.finish(); err != nil {
			return nil, fmt.Errorf("create ledger in %s: %w", m.path, err)
		}
	}
	return all, nil
}

// paths returns all directories that are to be made.
func (c *creation) paths() (paths []string) {
	if c.options.Home != "" {
		paths = append(paths, c.options.Home)
	}
	for _, p := range c.places {
		paths = append(paths, p.Path)
	}
	return paths
}

// resume handles an earlier call that was interrupted after it had finished some directories, but
// not all. One of them may be in use, so it finishes the others, and returns the nodes' directories
// of that call's ledger. A directory inside another one has no file UNFINISHED, so it counts as
// finished once it has its genesis. resume returns nil in every other case, for example if that
// call asked for other members or rules.
func (c *creation) resume() (all []*Directory) {
	finished := 0
	var unfinished []*unfinishedDir
	for i, path := range c.paths() {
		d, err := readGenesis(c.fsys, path)
		if err != nil || i > 0 && d.Genesis.ID() != all[0].Genesis.ID() {
			return nil
		}
		all = append(all, d)
		if m := (&unfinishedDir{fsys: c.fsys, path: path}); isUnfinished(c.fsys, path) {
			unfinished = append(unfinished, m)
		} else {
			finished++
		}
	}
	if finished == 0 || len(unfinished) == 0 || !c.asksFor(all[0].Genesis) {
		return nil
	}
	for _, m := range unfinished {
		var err error
		if m.lock, err = c.fsys.Lock(m.path); err != nil || m.finish() != nil {
			return nil
		}
	}
	// Leave out Options.Home, which comes first if there is one.
	return all[len(all)-len(c.places):]
}

// asksFor reports whether a genesis has the rules version and the members' addresses that this
// creation asks for.
func (c *creation) asksFor(g *juno.Genesis) bool {
	// The field Contracts holds the rules version.
	if g.Contracts != juno.RulesVersion() {
		return false
	}
	members := slices.Concat(g.Config.Voters, g.Config.Observers)
	return len(members) == len(c.places) && !slices.ContainsFunc(members, func(m juno.Member) bool {
		i := int(m.ID) - 1
		return i < 0 || i >= len(c.places) || c.places[i].Address != m.Address
	})
}

// fill generates the keys and the genesis, writes them with all other files, and returns the nodes'
// directories.
func (c *creation) fill() ([]*Directory, error) {
	for _, path := range c.paths() {
		if err := vfs.MkdirAllSync(c.fsys, filepath.Join(path, keysName)); err != nil {
			return nil, err
		}
	}
	if err := c.makeGenesis(); err != nil {
		return nil, err
	}
	if c.options.Home != "" {
		home := &Directory{Path: c.options.Home, Genesis: c.genesis, fsys: c.fsys}
		if err := errors.Join(c.setTransport(home), home.writeGenesis()); err != nil {
			return nil, err
		}
	}
	all := make([]*Directory, len(c.places))
	for i, p := range c.places {
		all[i] = &Directory{Path: p.Path, Genesis: c.genesis, fsys: c.fsys}
		if err := all[i].beginNode(juno.NodeID(i + 1)); err != nil {
			return nil, err
		}
		if err := c.setTransport(all[i]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// setTransport writes Options.Transport into a directory's settings, unless it is empty.
func (c *creation) setTransport(d *Directory) error {
	if c.options.Transport == "" {
		return nil
	}
	return d.SetTransport(c.options.Transport)
}

// checkPlaces checks the addresses of the nodes. They become part of the genesis, which cannot be
// corrected later.
func checkPlaces(places []Place) error {
	var c juno.EpochConfig
	for i, p := range places {
		c.Voters = append(c.Voters, juno.Member{ID: juno.NodeID(i + 1), Address: p.Address})
	}
	return c.CheckAddresses()
}

// creation is the state of one call of CreateCluster.
type creation struct {
	fsys    vfs.FS
	places  []Place
	options Options
	genesis *juno.Genesis
	// unfinished has the directories that must be removed if the call fails.
	unfinished []*unfinishedDir
}

// makeGenesis generates all keys, writes their files, and sets c.genesis.
func (c *creation) makeGenesis() (err error) {
	o := &c.options
	g := &juno.Genesis{
		Created: o.Created, Open: o.Open, Contracts: juno.RulesVersion(),
		ProtectClients: len(o.Admins) > 0 && !o.Unprotected,
		Config: juno.EpochConfig{
			FirstLeader: 1, CheckpointEvery: o.CheckpointEvery,
		},
	}
	if g.Config.CheckpointEvery == 0 {
		g.Config.CheckpointEvery = DefaultCheckpointEvery
	}
	for i, p := range c.places {
		key, err := newKey(c.fsys, p.Path, nodeKeyName, keySuffix, o.Entropy)
		if err != nil {
			return err
		}
		m := juno.Member{ID: juno.NodeID(i + 1), Address: p.Address, Public: key.Public()}
		if p.Observer {
			g.Config.Observers = append(g.Config.Observers, m)
		} else {
			g.Config.Voters = append(g.Config.Voters, m)
		}
	}
	if g.Nonce, err = o.Entropy(); err != nil {
		return err
	}
	c.genesis = g
	if err := c.addClients(); err != nil {
		return err
	}
	if err := c.addAdmins(); err != nil {
		return err
	}
	return g.Check()
}

// home returns where the keys of clients and administrators are kept.
func (c *creation) home() string {
	if c.options.Home != "" {
		return c.options.Home
	}
	return c.places[0].Path
}

// addClients generates the clients' keys, and adds them to the genesis. The first client is an
// operator.
func (c *creation) addClients() error {
	names := c.options.Clients
	if len(names) == 0 {
		names = []string{"operator"}
	}
	if err := c.addClientsAt(c.home(), names); err != nil {
		return err
	}
	for _, p := range c.places {
		if err := c.addClientsAt(p.Path, p.Clients); err != nil {
			return err
		}
	}
	return nil
}

func (c *creation) addClientsAt(path string, names []string) error {
	for _, name := range names {
		if err := CheckClientName(name); err != nil {
			return err
		}
		k, err := newKey(c.fsys, path, name, keySuffix, c.options.Entropy)
		if err != nil {
			return err
		}
		role := juno.RoleClient
		if len(c.genesis.Clients) == 0 {
			role = juno.RoleOperator
		}
		c.genesis.Clients = append(c.genesis.Clients,
			juno.ClientKey{Name: name, Role: role, Public: k.Public()})
	}
	return nil
}

func (c *creation) addAdmins() error {
	config := &c.genesis.Config
	for _, name := range slices.Sorted(slices.Values(c.options.Admins)) {
		if err := CheckClientName(name); err != nil {
			return err
		}
		k, err := newKey(c.fsys, c.home(), name, adminSuffix, c.options.Entropy)
		if err != nil {
			return err
		}
		config.Admins = append(config.Admins, juno.Admin{Name: name, Public: k.Public()})
	}
	config.AdminThreshold = c.options.AdminThreshold
	if config.AdminThreshold == 0 && len(config.Admins) > 0 {
		config.AdminThreshold = len(config.Admins)/2 + 1
	}
	return nil
}

// PrepareNode makes the directory of a node that is to join a cluster, or to replace a node whose
// disk was lost. It generates a new key, because a node must never sign with a key whose earlier
// votes it has forgotten. The directory can be opened at once. Its node does not vote until a
// membership names the key; see [Directory.Possess].
func PrepareNode(path string, genesis *juno.Genesis, id juno.NodeID) (*Directory, error) {
	return prepareOn(vfs.OS{}, path, genesis, id)
}

func prepareOn(
	fsys vfs.FS, path string, genesis *juno.Genesis, id juno.NodeID,
) (*Directory, error) {
	failed := func(err error) error { return fmt.Errorf("prepare %s in %s: %w", id, path, err) }
	m, err := makeAt(fsys, path)
	if err != nil {
		return nil, failed(err)
	}
	d := &Directory{Path: path, Genesis: genesis, fsys: fsys}
	if _, err = newKey(fsys, path, nodeKeyName, keySuffix, drawSeed); err == nil {
		err = d.beginNode(id)
	}
	if err != nil {
		return nil, failed(errors.Join(err, m.abandon()))
	}
	if err := m.finish(); err != nil {
		return nil, failed(err)
	}
	return d, nil
}

// beginNode writes everything but the keys into the directory of a node, the genesis last. It
// creates the log too. So if the log is missing later, it has been lost, and with it the node's
// votes.
func (d *Directory) beginNode(id juno.NodeID) error {
	settings := filepath.Join(d.Path, settingsName)
	if err := vfs.WriteFile(d.fsys, settings, []byte(settingsText)); err != nil {
		return err
	}
	if err := writeNodeFile(d.fsys, d.Path, id); err != nil {
		return err
	}
	if err := walport.CreateEmpty(d.fsys, d.LogPath(), d.Genesis); err != nil {
		return err
	}
	return d.writeGenesis()
}
