package cometbft

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cometbft/cometbft/mempool"
	comet "github.com/cometbft/cometbft/node"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/cluster/unfit"
	"juno/internal/node"
)

// The *prefix* is a state.Prefix: the keys, membership and request numbers at the end of the log,
// against which new entries are validated before they are written. The *tip* is the index and chain
// hash of the log's last entry.
//
// A cluster.Proposal is a transaction that a client has given to this node, with the means to
// answer that client. It is unrelated to CometBFT's proposal of a block. A *frame* is a message on
// Juno's own transport. The *end of an epoch* is its last entry, which changes the membership,
// together with the certificate of that entry.
//
// Two files in the home record progress. The *voting record* has the last vote that the node signed
// for CometBFT, so that it never signs a conflicting one. The *file of heights* has a height up to
// which CometBFT has committed the blocks (heights.go).
//
// CometBFT has these terms:
//
//   - The height of a block is its number. Validators decide a block in one or more rounds, each
//     with a proposer, which they choose by their proposer priorities.
//   - The commit of a block is the validators' signed votes for it. The next block carries them.
//   - The mempool has the transactions that wait for a block.
//   - A peer is another node's CometBFT. Its peer ID is derived from a key in its home, which is
//     not the node's key in the membership. Peers connect on the port for validators.
//   - The switch holds the connections to the peers. A reactor handles the messages of one part of
//     the protocol, which travel on numbered channels.
//   - A node that is behind catches up by block sync, which fetches and executes the blocks, or by
//     state sync, which fetches a snapshot in chunks.

// Node is a node that runs CometBFT. Its methods are safe for concurrent use. They behave as
// package cluster documents them for its Node, unless their comments say otherwise.
type Node struct {
	application
	comet  *comet.Node
	stores atomic.Pointer[stores]
	// admission decides which peers CometBFT connects to. It is set before CometBFT starts.
	admission *admission
	forwarder *forwarder
	// unlinked has a missingLink, by juno.NodeID, for each member that sends heartbeats and to
	// which CometBFT has no connection (dial.go).
	unlinked sync.Map
	keys     *nodeKeys
	turn     atomic.Pointer[turn]
	// done is the height of the newest block that was executed.
	done atomic.Int64
	// blockTime is the time of that block, in milliseconds; 0 before there was one.
	blockTime atomic.Int64
	status    atomic.Pointer[cluster.Status]
	// decided is when that block came, or when the node started. After silentMax without a block
	// the node is stalled. silentMax is 0 if the settings let an idle ledger make no blocks.
	decided   atomic.Pointer[time.Time]
	silentMax time.Duration
	// started is when CometBFT was started, and recorded is the height that the voting record had
	// then. checkRecord sets recorded to the largest integer once it has made its check.
	started  time.Time
	recorded int64
	// quit ends life, and so the goroutines that running waits for.
	life    context.Context
	quit    context.CancelFunc
	running sync.WaitGroup

	// What state sync needs: see OfferSnapshot and ListSnapshots.
	home     string
	finder   finder
	incoming *incoming
	library  library
	// telling is true while sendBootstrap serves a request.
	telling  atomic.Bool
	exports  exports
	fetching atomic.Uint64 // the last entry of the history that is being fetched, or 0
	// installing is held while a state or a history is installed. Stop takes it to wait for the
	// installation, which CometBFT's own shutdown does not do.
	installing sync.Mutex
	// begun removes the folder of historyPath at the first block of this run.
	begun sync.Once
	// ban cuts off a peer that has sent a wrong part of a state.
	ban func(p2p.ID)

	// watching guards news and alarms.
	watching sync.Mutex
	news     chan struct{} // closed when the status has changed
	alarms   []cluster.AlarmStatus

	// ending runs Stop once, and failing runs Fail once, which sets failure.
	ending  sync.Once
	failing sync.Once
	failure error
	ended   chan struct{} // closed when the node has failed
	stopped atomic.Bool
}

var _ node.Node = (*Node)(nil)

// Submit implements node.Node. A proposal that cannot get into the log ends at once.
func (n *Node) Submit(p *cluster.Proposal) (*cluster.Ticket, error) {
	if n.stopped.Load() {
		return nil, cluster.ErrStopped
	}
	tx := appendTransaction(nil, p.Entries())
	t, err := parseTransaction(tx)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", juno.ErrRefused, err)
	}
	// If enter returns false, it has already arranged the proposal's answer.
	if !n.enter(t.key, tx, p) {
		return p.Ticket(), nil
	}
	err = n.comet.Mempool().CheckTx(tx, nil, mempool.TxInfo{})
	if err == nil {
		n.forwarder.add(t.key, tx)
	}
	// The proposal keeps waiting for a block in three cases: the mempool has accepted the
	// transaction, it has seen it before, or leave has found that the refusal does not count.
	if err == nil || errors.Is(err, mempool.ErrTxInCache) || !n.leave(t.key, tx, p) {
		return p.Ticket(), nil // it is on its way
	}
	full := mempool.ErrMempoolIsFull{}
	if errors.As(err, &full) || errors.Is(err, mempool.ErrRecheckFull) {
		err = juno.ErrBusy
	}
	return nil, err
}

// leave forgets a proposal that the mempool has refused, and reports whether the caller is to
// return that refusal. It reports false if the proposal has been answered meanwhile.
//
// It also reports false if the mempool holds the transaction already for another proposal, because
// a full mempool refuses even such a transaction. Both proposals then keep waiting.
func (n *Node) leave(k transactionKey, tx []byte, p *cluster.Proposal) bool {
	n.mu.Lock()
	again := len(n.waiting[k]) > 1
	n.mu.Unlock()
	holds := func(held types.Tx) bool { return bytes.Equal(held, tx) }
	if again && slices.ContainsFunc(n.comet.Mempool().ReapMaxTxs(-1), holds) {
		return false
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.waiting.remove(k, p)
}

// enter registers a proposal as waiting if it may get into the log, and reports true. Any other
// proposal gets its error, or the outcomes that the log already has.
func (n *Node) enter(k transactionKey, tx []byte, p *cluster.Proposal) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.isInLog(p) {
		go n.recollect(p)
		return false
	}
	if n.removed() {
		p.Finish(nil, unfit.ErrRemoved)
		return false
	}
	all, errs := n.read([][]byte{tx})
	err := errs[0]
	if err == nil {
		err = n.try(all[0])
	}
	if err != nil {
		// all[0] is nil if the signature or the key was refused. That is reported to Denied.
		if e, ok := p.Envelope(); ok && all[0] == nil && n.options.Denied != nil {
			signer, _ := n.prefix.Keyring().Lookup(e.Key)
			n.options.Denied(signer.Subject, e.Body, err)
		}
		p.Finish(nil, err)
		return false
	}
	n.waiting.add(k, p)
	return true
}

// publish is called after every block, with mu held. It makes the block's changes visible to other
// goroutines, queues the answer to the clients, and has the notary sign.
func (n *Node) publish(b *block) {
	n.begun.Do(func() { n.failIf(os.RemoveAll(historyPath(n.home))) })
	changesKeys := func(e juno.Entry) bool { return e.Type == juno.EntryKeyOp }
	if slices.ContainsFunc(b.entries, changesKeys) {
		n.failIf(n.publishKeys())
	}
	config := n.prefix.Config()
	if config.Epoch != b.before.Epoch {
		n.turn.Store(&turn{from: b.height + turnAfter, before: b.before, after: config})
	}
	n.blockTime.Store(b.time.UnixMilli())
	n.done.Store(b.height)
	n.decided.Store(new(time.Now()))
	// An empty block changes the status only while a change of the validators is under way; see
	// setStatus.
	if len(b.entries) > 0 || !n.status.Load().TermKnown {
		n.setStatus(b.height)
	}
	if len(b.entries) > 0 && n.options.Answer != nil {
		tip := n.tip
		n.notary.whenStored(tip.Index, func(err error) {
			if err == nil {
				n.options.Answer(n.status.Load().Term, tip, b.entries, b.results)
			}
		})
	}
	if b.isCheckpoint(n.chain) {
		n.failIf(n.checkpoint())
	}
	n.failIf(n.notary.sealed(n.tip, len(b.entries) > 0, config))
}

// publishKeys copies the clients' keys for goroutines that do not hold mu.
func (n *Node) publishKeys() error {
	ring := n.prefix.Keyring()
	copied, err := juno.NewKeyring(ring.Cluster(), ring.Records())
	if err != nil {
		return fmt.Errorf("copy the keys of clients: %w", err)
	}
	n.keyring.Store(copied)
	if n.options.ClientKeys != nil {
		n.options.ClientKeys(copied)
	}
	return nil
}

// Key implements node.Node.
func (n *Node) Key(id juno.KeyID) (juno.KeyRecord, bool) { return n.keyring.Load().Lookup(id) }

// Highest implements node.Node.
func (n *Node) Highest(client string) (juno.RequestID, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.prefix.Highest(client), nil
}

// Secret implements node.Node.
func (n *Node) Secret() juno.PrivateKey {
	return n.keys.of(n.options.ID, n.status.Load().Config)
}

// Stamp implements node.Node.
func (n *Node) Stamp() (juno.Index, error) { return n.status.Load().Last.Index, nil }

// Flush implements node.Node.
func (n *Node) Flush(ctx context.Context) error {
	if err := n.Err(); err != nil {
		return err
	}
	return n.notary.flush(ctx, n.status.Load().Last.Index)
}

// Halt implements node.Node. The halt is a transaction like any other: commands before it in
// the order of blocks are still executed.
func (n *Node) Halt(change *juno.ModeChange) error {
	p, err := cluster.NewProposal(juno.EntryMode, change.Payload())
	if err != nil {
		return err
	}
	_, err = n.Submit(p)
	return err
}

// Revolution implements node.Node. It always returns an error, because CometBFT has no lasting
// leader.
func (n *Node) Revolution(*consensus.Revolution) error {
	return errors.New("ask for another leader: CometBFT gives each block another proposer by " +
		"itself")
}

// Fail implements node.Node.
func (n *Node) Fail(err error) {
	n.failing.Do(func() {
		n.failure = n.withRemedy(err)
		n.stopped.Store(true)
		close(n.ended)
	})
}

// failUnlessStopped is Fail for work that a stop interrupts.
func (n *Node) failUnlessStopped(err error) {
	if !n.stopped.Load() {
		n.Fail(err)
	}
}

func (n *Node) failIf(err error) {
	if err != nil {
		n.Fail(err)
	}
}

// Failed implements node.Node.
func (n *Node) Failed() <-chan struct{} { return n.ended }

// Err implements node.Node.
func (n *Node) Err() error {
	select {
	case <-n.ended:
		return n.failure
	default:
		return nil
	}
}

func (n *Node) stopReason() error {
	if err := n.Err(); err != nil {
		return fmt.Errorf("%w: %w", cluster.ErrStopped, err)
	}
	return cluster.ErrStopped
}

// Stop implements node.Node. The commands that clients still wait for get juno.ErrUnknown,
// because they may be in a later block.
func (n *Node) Stop() error {
	var err error
	n.ending.Do(func() {
		if n.comet != nil && n.comet.IsRunning() {
			// Without the last certificate the directory would not verify to its end.
			_ = n.Flush(context.Background()) // n.Err has any failure
		}
		n.stopped.Store(true)
		n.quit()
		n.installing.Lock()
		defer n.installing.Unlock()
		n.library.mu.Lock() // nobody reads CometBFT's files when they are closed
		n.stores.Store(nil)
		n.library.mu.Unlock()
		if n.comet != nil && n.comet.IsRunning() {
			err = n.comet.Stop()
			n.comet.Wait()
		}
		n.mu.Lock()
		for k := range n.waiting {
			n.waiting.end(k, juno.ErrUnknown)
		}
		n.warn(n.committed.write())
		n.mu.Unlock()
		n.running.Wait()
		err = errors.Join(err, n.notary.close())
	})
	return errors.Join(n.Err(), err)
}
