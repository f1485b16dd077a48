package cometbft

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"sort"
	"time"

	dbm "github.com/cometbft/cometbft-db"
	"github.com/cometbft/cometbft/config"
	cmtconsensus "github.com/cometbft/cometbft/consensus"
	"github.com/cometbft/cometbft/mempool"
	comet "github.com/cometbft/cometbft/node"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/proxy"
	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/store"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/directory/rejection"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// Name is what the setting "engine" of a ledger on CometBFT says.
const Name = "cometbft"

// Engine returns the engine for a node of the ledger g. The node's CometBFT files are in home.
// CometBFT's messages go to log, which may be nil.
func Engine(home string, g *juno.Genesis, log *slog.Logger) node.Engine {
	start := func(o node.EngineOptions) (node.Node, error) {
		if len(g.Recoveries) > 0 {
			return nil, errors.New("a recovered ledger runs only on Juno's own consensus")
		}
		n, err := newNode(&o, g, home)
		if err != nil {
			return nil, err
		}
		if log != nil {
			n.log, n.peerLog = log, withoutRepeats(log)
		}
		if err := n.start(home); err != nil {
			return nil, fmt.Errorf("start CometBFT in %s: %w", home, errors.Join(err, n.Stop()))
		}
		return n, nil
	}
	return node.Engine{Name: Name, Start: start}
}

// newNode makes the application, and executes what the log holds and the state lacks.
func newNode(o *node.EngineOptions, g *juno.Genesis, home string) (*Node, error) {
	n := &Node{news: make(chan struct{}), ended: make(chan struct{}), home: home}
	n.ban = func(p2p.ID) {}
	n.finder = finder{node: n, news: make(chan struct{}, 1)}
	n.exports = exports{node: n, uploads: make(map[juno.NodeID]*upload)}
	n.library.received = readReceived(home)
	n.library.list, n.committed.path = o.Snapshots, noted(home)
	n.log = slog.New(slog.DiscardHandler)
	n.peerLog = n.log
	n.options, n.failed, n.changed, n.waiting = o, n.Fail, n.publish, make(waiting)
	var err error
	if n.chain, err = readBeginning(home, g); err != nil {
		return nil, err
	}
	// Refuse to start with a state that was recorded as wrong. CometBFT would serve it until it
	// meets a block that contradicts it, and then panic.
	if _, rejected := rejection.Read(vfs.OS{}, filepath.Dir(home)); rejected {
		return nil, n.withRemedy(rejection.Err(filepath.Dir(home)))
	}
	if err := execute(o, o.Executed); err != nil {
		return nil, err
	}
	// A node that was stopped while it installed a history has a received bootstrap, and its log
	// may still end before the origin. That is no error: chooseSync resumes the installation.
	if err := n.chain.check(o); err != nil && n.library.received == nil {
		return nil, err
	}
	// The order that halted the ledger for the move is not in the log, so it is applied at each
	// start.
	if o.Prefix.Last() >= n.chain.last.Index {
		o.Prefix.HaltedBy(n.chain.halt)
	}
	tip, now := juno.Pos{Hash: o.Cluster}, g.Created
	if last := o.Prefix.Last(); last > 0 {
		hash, ok := o.Log.HashAt(last)
		if !ok {
			return nil, fmt.Errorf("read the last entry, %d: %w", last, consensus.ErrDamaged)
		}
		tip = juno.Pos{Index: last, Hash: hash}
		// If the log does not hold its last entry, it begins after an installed state, and the next
		// block supplies the time.
		if last >= o.Log.First() {
			e, err := o.Log.Entry(last)
			if err != nil {
				return nil, err
			}
			now = e.Time
		}
	}
	o.Prefix.Committed(tip.Index)
	n.txChecker = newTxChecker(o.Prefix, tip, now, n.chain.rounds)
	n.keys = newNodeKeys(o)
	if n.notary, err = newNotary(o, g, n.keys, &n.writing, n.Fail); err != nil {
		return nil, err
	}
	n.notary.asked, n.notary.heard, n.notary.exports = n.sendBootstrap, n.finder.hear, &n.exports
	n.notary.self.chain = n.chain.document.ChainID
	if err := n.findTurn(); err != nil {
		return nil, err
	}
	if err := n.notary.begin(tip); err != nil {
		return nil, err
	}
	n.life, n.quit = context.WithCancel(context.Background())
	n.running.Go(func() { n.notary.run(n.life) })
	height, err := n.height()
	if err != nil {
		return nil, err
	}
	height = max(height, n.chain.document.InitialHeight-1)
	n.done.Store(height)
	n.setStatus(height)
	n.running.Go(func() { n.keepBeating(n.life) })
	return n, n.publishKeys()
}

// findTurn finds the newest change of the validators. A change before the move does not count,
// because the first block already has its result.
func (n *Node) findTurn() error {
	config := n.prefix.Config()
	t := &turn{before: config, after: config}
	defer n.turn.Store(t)
	if config.Epoch == 0 {
		return nil
	}
	end, term, before := n.notary.endOf(config.Epoch - 1)
	if end == 0 { // it is not proven yet, so the log holds it
		end = endOf(n.options, config.Epoch-1, n.tip.Index)
		e, err := n.options.Log.Entry(end)
		if err != nil {
			return err
		}
		term, before = e.Term, n.options.MembershipAt(end-1)
	}
	if end > n.chain.last.Index {
		t.from, t.before = n.chain.heightOf(term)+turnAfter, before
	}
	return nil
}

// endOf returns the last entry of an epoch before the present one. That is the first entry after
// which a later membership is in force.
func endOf(o *node.EngineOptions, epoch uint32, tip juno.Index) juno.Index {
	return juno.Index(sort.Search(int(tip), func(i int) bool {
		return o.MembershipAt(juno.Index(i)).Epoch > epoch
	}))
}

// These limit the entries that are read and executed at once.
const (
	executeEntries = 4096
	executeBytes   = 4 << 20
)

// execute executes the entries after an index. Every entry in the log is committed.
func execute(o *node.EngineOptions, after juno.Index) error {
	for at, last := after, o.Prefix.Last(); at < last; {
		entries := o.Log.Entries(at+1, min(at+1+executeEntries, last+1), executeBytes)
		if len(entries) == 0 {
			return fmt.Errorf("execute entry %d again: %w", at+1, consensus.ErrDamaged)
		}
		results, err := o.Machine.ApplySome(entries)
		if err != nil {
			return fmt.Errorf("execute entry %d again: %w", at+1, err)
		}
		at += juno.Index(len(results))
		if o.Progress != nil {
			o.Progress(at-after, last-after)
		}
	}
	return nil
}

// start opens the transport for clients, and starts CometBFT, which first has the application
// execute the blocks that it lacks.
func (n *Node) start(home string) (err error) {
	defer n.recoverWrongState(&err)
	c, err := readConfig(home)
	if err != nil {
		return err
	}
	file, err := signer(home, n.Secret())
	if err != nil {
		return err
	}
	n.started, n.recorded = time.Now(), file.LastSignState.Height
	peerKey, err := p2p.LoadNodeKey(c.NodeKeyFile())
	if err != nil {
		return err
	}
	if n.admission, err = newAdmission(n, c, peerKey.ID()); err != nil {
		return err
	}
	n.notary.introduced, n.ban = n.admission.hear, n.admission.ban
	if err := n.connect(); err != nil {
		return err
	}
	// CometBFT's databases of the state and of the blocks are opened below, before CometBFT starts,
	// because chooseSync and resume have to read and prepare them. provide then hands them to
	// CometBFT.
	db, err := config.DefaultDBProvider(&config.DBContext{ID: stateDB, Config: c})
	if err != nil {
		return err
	}
	states := sm.NewStore(db, sm.StoreOptions{})
	if err := n.chooseSync(c, states); err != nil {
		return errors.Join(err, states.Close())
	}
	blocks, err := config.DefaultDBProvider(&config.DBContext{ID: blocksDB, Config: c})
	if err == nil {
		err = n.resume(states, store.NewBlockStore(blocks))
	}
	if err != nil {
		return errors.Join(err, states.Close())
	}
	provide := func(o *config.DBContext) (dbm.DB, error) {
		switch o.ID {
		case stateDB:
			return db, nil
		case blocksDB:
			return &blockDB{DB: blocks}, nil
		}
		return config.DefaultDBProvider(o)
	}
	fitAtomic(c)
	fitPrecommit(c)
	fitGossip(c, len(n.options.Known.Voters)-1)
	n.fitListen(c)
	c.Mempool.Broadcast = false // the forwarder does that
	n.comet, err = comet.NewNode(c, newVoter(n, file), peerKey,
		proxy.NewConnSyncLocalClientCreator(n),
		func() (*types.GenesisDoc, error) { return n.chain.document, nil }, provide,
		comet.DefaultMetricsProvider(c.Instrumentation), logger{n.peerLog, n.failUnlessStopped},
		comet.StateProvider(provider{&n.finder}))
	if err != nil {
		return err
	}
	n.stores.Store(&stores{n.comet.BlockStore(), states})
	return n.run(c)
}

// run replaces parts of CometBFT's network, and starts it.
func (n *Node) run(c *config.Config) error {
	if idle := c.Consensus.CreateEmptyBlocksInterval; idle > 0 {
		n.silentMax = idle + blockWithin
	}
	n.decided.Store(new(time.Now()))
	p2p.SwitchPeerFilters(n.admission.filter)(n.comet.Switch().(*p2p.Switch))
	n.forwarder = newForwarder(n.comet.MempoolReactor().(*mempool.Reactor), n.undecided)
	plain, follower := n.comet.ConsensusReactor(), newFollower(n)
	comet.CustomReactors(map[string]p2p.Reactor{
		"FOLLOWER":  follower,
		"MEMPOOL":   n.forwarder,
		"CONSENSUS": blockReactor{plain, compressedChannelOf(plain, cmtconsensus.DataChannel)},
	})(n.comet)
	if err := n.comet.Start(); err != nil {
		return err
	}
	n.notary.announce(n.admission.id, portOf(cmp.Or(c.P2P.ExternalAddress, c.P2P.ListenAddress)))
	go follower.run()
	n.running.Go(n.keepConnected)
	n.running.Go(func() { n.admission.run(n.comet.Quit()) })
	n.running.Go(func() { n.forwarder.run(n.comet.Quit()) })
	n.running.Go(func() { n.wakeWhenDue(n.comet.Quit()) })
	return nil
}

// How CometBFT names the databases with its own state, and with the blocks.
const (
	stateDB  = "state"
	blocksDB = "blockstore"
)

// chooseSync decides how a node without blocks catches up: from the first block, or by state sync.
// It sets c.StateSync accordingly. A node that already has blocks never uses state sync.
func (n *Node) chooseSync(c *config.Config, states sm.Store) error {
	wanted := c.StateSync.Enable
	c.StateSync.Enable = false
	at, err := states.Load()
	if err != nil || at.LastBlockHeight > 0 {
		return err
	}
	// A case that does not return enables state sync below.
	switch tip := n.tip.Index; {
	// The log ends before the origin, and no block holds the entries up to there. Or it begins
	// after an installed state that CometBFT has not stored. Both need state sync.
	case tip < n.chain.last.Index || tip > 0 && tip < n.options.Log.First():
	// The node was stopped while it installed a history, which state sync resumes.
	case tip > 0 && n.library.received != nil:
	// An empty node is configured for state sync, which works only if the members have a state.
	case wanted && n.tip.Index == 0:
		ctx, cancel := context.WithTimeout(context.Background(), newestWithin)
		defer cancel()
		if _, err := n.finder.find(ctx, 0); err != nil {
			n.log.Info("executes all blocks from the first on", "because", err)
			return n.committed.forget()
		}
	default:
		return n.committed.forget()
	}
	c.StateSync.Enable, c.StateSync.TempDir = true, n.home
	c.StateSync.DiscoveryTime = discoveryTime
	return nil
}

// connect opens Juno's own transport, which serves the clients and carries the frames between the
// notaries.
func (n *Node) connect() error {
	o := n.options
	if o.Connect == nil {
		return nil
	}
	transport, err := o.Connect(cluster.TransportConfig{
		ID: o.ID, Cluster: o.Cluster, Config: n.notary.others(),
		Secret: n.keys.secret, Keys: n.keys.newestFirst,
		Deliver: n.notary.deliver,
	})
	if err == nil {
		n.notary.connect(transport)
	}
	return err
}
