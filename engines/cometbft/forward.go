package cometbft

import (
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/p2p"
	protomem "github.com/cometbft/cometbft/proto/tendermint/mempool"

	"juno/internal/sys/transit"
)

// forwarder sends the transactions of this node's clients to the other validators. CometBFT would
// relay every transaction to all peers, which makes n² copies. Here only the node that the client
// has chosen sends it, and repeats it while it is in no block; see forwardAgain.
type forwarder struct {
	*mempool.Reactor
	channel compressedChannel
	// waits filters out the transactions that no client waits for any more.
	waits func([]forwarded) []forwarded

	mu   sync.Mutex
	all  []forwarded
	more chan struct{} // capacity 1: all is not empty any more
}

// forwarded is a transaction that a client has given to this node. It is sent next at the time due,
// which is zero at first, and copies counts how often it was sent.
type forwarded struct {
	key    transactionKey
	tx     []byte
	due    time.Time
	copies int
}

const (
	// forwardTick is how often the forwarder checks which transactions are due to be sent.
	forwardTick = 5 * time.Millisecond
	// forwardAgain is the interval at which a transaction is resent while it is in no block,
	// because some peers may not have been connected. transit.Time is added, which is how long a
	// large transaction may still be on its way.
	forwardAgain = time.Second
	// forwardBytesMax is how much is sent together, apart from a single transaction.
	forwardBytesMax = transactionBytesMax / 4
)

func newForwarder(r *mempool.Reactor, waits func([]forwarded) []forwarded) *forwarder {
	return &forwarder{
		Reactor: r, channel: compressedChannelOf(r, mempool.MempoolChannel), waits: waits,
		more: make(chan struct{}, 1),
	}
}

// add notes a transaction of a client.
func (f *forwarder) add(key transactionKey, tx []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.all = append(f.all, forwarded{key: key, tx: tx})
	select {
	case f.more <- struct{}{}:
	default:
	}
}

// GetChannels implements p2p.Reactor.
func (f *forwarder) GetChannels() []*p2p.ChannelDescriptor {
	return []*p2p.ChannelDescriptor{f.channel.plain, f.channel.descriptor()}
}

// Receive implements p2p.Reactor.
func (f *forwarder) Receive(e p2p.Envelope) {
	if err := f.channel.receive(f.Reactor, e); err != nil {
		f.Switch.StopPeerForError(e.Src, err)
	}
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
	txs, left := f.due(now)
	for batch := range batches(txs) {
		e := p2p.Envelope{ChannelID: mempool.MempoolChannel, Message: &protomem.Txs{Txs: batch}}
		f.Switch.Peers().ForEach(func(p p2p.Peer) {
			go compressingPeer{p}.Send(e) // it gives up after ten seconds
		})
	}
	return left
}

// due returns the transactions to send now, schedules their next copies, and reports whether any
// still waits for a block.
func (f *forwarder) due(now time.Time) (txs [][]byte, left bool) {
	due := f.waits(f.take(now))
	for i := range due {
		txs = append(txs, due[i].tx)
		due[i].due = now.Add(forwardAgain + transit.Time(len(due[i].tx), due[i].copies))
		due[i].copies++
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.all = append(f.all, due...)
	return txs, len(f.all) > 0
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

// take removes the transactions that are due from the list, and returns them.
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
