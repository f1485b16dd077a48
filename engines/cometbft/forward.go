package cometbft

import (
	"iter"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/p2p"
	protomem "github.com/cometbft/cometbft/proto/tendermint/mempool"
	"github.com/cometbft/cometbft/types"
)

// forwarder brings the transactions that clients give to this node to the other validators.
//
// CometBFT would send whatever a node gets to all peers, each by itself. Clients give a command to
// every voter, so with n of them that is n² copies, which take more than everything else. Here a
// node waits for a moment at random, and then sends together what no peer has sent it meanwhile.
type forwarder struct {
	*mempool.Reactor
	// waits returns those of the transactions that are not in a block yet.
	waits func([]forwarded) []forwarded

	mu    sync.Mutex
	heard recent // what peers have sent
	all   []forwarded
	more  chan struct{} // capacity 1: all is not empty any more
}

// forwarded is a transaction that a client has given to this node.
type forwarded struct {
	key  transactionKey
	tx   []byte
	due  time.Time
	sent bool // by this node, or by a peer
}

const (
	// forwardWithin is how long a transaction waits at most before it is sent for the first time.
	forwardWithin = 20 * time.Millisecond
	// forwardTick is how often it is looked what is due.
	forwardTick = 5 * time.Millisecond
	// forwardAgain is how often a transaction is sent that gets into no block: some may not have
	// been connected. A large one has twice that more for each MiB.
	forwardAgain = time.Second
	// forwardBytesMax is how much is sent together, apart from a single transaction.
	forwardBytesMax = transactionBytesMax / 4
)

func newForwarder(r *mempool.Reactor, waits func([]forwarded) []forwarded) *forwarder {
	return &forwarder{Reactor: r, waits: waits, more: make(chan struct{}, 1)}
}

// add notes a transaction of a client.
func (f *forwarder) add(key transactionKey, tx []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	due := time.Now().Add(rand.N(forwardWithin))
	f.all = append(f.all, forwarded{key: key, tx: tx, due: due})
	select {
	case f.more <- struct{}{}:
	default:
	}
}

// Receive implements p2p.Reactor.
func (f *forwarder) Receive(e p2p.Envelope) {
	if m, ok := e.Message.(*protomem.Txs); ok {
		f.mu.Lock()
		for _, tx := range m.Txs {
			f.heard.add(transactionKey(types.Tx(tx).Key()))
		}
		f.mu.Unlock()
	}
	f.Reactor.Receive(e)
}

// run sends what is due until quit is closed.
func (f *forwarder) run(quit <-chan struct{}) {
	tick := time.NewTicker(forwardTick)
	defer tick.Stop()
	for {
		select {
		case <-f.more:
		case <-quit:
			return
		}
		for left := true; left; {
			select {
			case now := <-tick.C:
				left = f.send(now)
			case <-quit:
				return
			}
		}
	}
}

// send sends what is due, and reports whether there is more to come.
func (f *forwarder) send(now time.Time) bool {
	due := f.waits(f.take(now))
	for batch := range batches(f.unheard(due)) {
		f.Switch.TryBroadcast(p2p.Envelope{
			ChannelID: mempool.MempoolChannel, Message: &protomem.Txs{Txs: batch},
		})
	}
	for i := range due {
		again := forwardAgain * time.Duration(1+2*(len(due[i].tx)/forwardBytesMax))
		due[i].sent, due[i].due = true, now.Add(again)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.all = append(f.all, due...)
	return len(f.all) > 0
}

// batches yields transactions in groups that are sent together.
func batches(all [][]byte) iter.Seq[[][]byte] {
	return func(yield func([][]byte) bool) {
		for len(all) > 0 {
			n, size := 1, len(all[0])
			for ; n < len(all) && size+len(all[n]) <= forwardBytesMax; n++ {
				size += len(all[n])
			}
			if !yield(all[:n]) {
				return
			}
			all = all[n:]
		}
	}
}

// unheard returns what is to be sent: no peer has sent it, or that was long ago.
func (f *forwarder) unheard(due []forwarded) (all [][]byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i := range due {
		if due[i].sent || !f.heard.has(due[i].key) {
			all = append(all, due[i].tx)
		}
	}
	return all
}

// take removes what is due.
func (f *forwarder) take(now time.Time) (due []forwarded) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.all = slices.DeleteFunc(f.all, func(t forwarded) bool {
		if t.due.After(now) {
			return false
		}
		due = append(due, t)
		return true
	})
	return due
}
