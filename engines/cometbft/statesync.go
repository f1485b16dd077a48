package cometbft

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/statesync"
	"github.com/cometbft/cometbft/types"

	"juno"
)

// A node that is new, or has lost its files, installs a state instead of executing all blocks. It
// uses CometBFT's state sync, in which peers offer snapshots and send them in chunks. CometBFT
// would verify them with a light client, which needs RPC servers and a trusted block hash. Here the
// members send the proof instead, over Juno's own transport: see bootstrap. A state is installed
// only if a quorum of voters has signed its hash.

// finder asks the other members for bootstraps.
type finder struct {
	node *Node
	// news signals that a response has arrived. It has capacity 1.
	news chan struct{}

	mu sync.Mutex
	// height is the height that is requested, or 0 for the newest.
	height int64
	// asked counts the requests for it.
	asked int
	heard map[juno.NodeID]answer // of that height
	found *bootstrap             // the newest that was proven
}

// answer is what a member has for a height: nothing, or a bootstrap.
type answer struct {
	bootstrap *bootstrap
	comet     string // see bootstrap.comet
}

const (
	// askEvery is how often the others are asked again.
	askEvery = time.Second
	// asksMin is how often the others are asked before the finder concludes that they have no
	// state. A state can be offered only once two more blocks exist, so an early answer may be
	// empty.
	asksMin = 3
	// newestWithin is how long a starting node waits for members that have a state. They may be
	// starting too, as after a power cut. The wait is short all the same, because the ledger may
	// never have had a snapshot.
	newestWithin = 15 * time.Second
	// discoveryTime is how long CometBFT waits for peers that offer snapshots. It allows no less.
	discoveryTime = 5 * time.Second
	// heightWithin limits the search for the bootstrap of an offered snapshot. CometBFT then goes
	// on to another snapshot.
	heightWithin = 5 * time.Second
)

var (
	errNoState   = errors.New("no member has a state that a quorum has signed")
	errNoMembers = errors.New("too few members have told the same")
)

// find returns the bootstrap of a height, or the newest one for 0. No signature covers the proposer
// priorities in a bootstrap. So more voters than may be faulty must send the same data.
func (f *finder) find(ctx context.Context, height int64) (*bootstrap, error) {
	if b := f.proven(height); b != nil {
		return b, nil
	}
	f.begin(height)
	tick := time.NewTicker(askEvery)
	defer tick.Stop()
	for {
		f.ask()
		b, err := f.decide()
		for b == nil && err == nil {
			select {
			case <-f.news:
				b, err = f.decide()
				continue
			case <-tick.C:
			case <-ctx.Done():
				return nil, fmt.Errorf("%w: %w", errNoMembers, ctx.Err())
			}
			// The tick has come without a decision, so leave the inner loop and ask again.
			break
		}
		if b != nil || err != nil {
			return b, err
		}
	}
}

// begin forgets what was heard, and listens for a height.
func (f *finder) begin(height int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.height, f.asked, f.heard = height, 0, make(map[juno.NodeID]answer)
}

func (f *finder) ask() {
	f.mu.Lock()
	f.asked++
	height := f.height
	f.mu.Unlock()
	f.node.notary.askBootstrap(height)
}

// proven returns the bootstrap of a height if it was found; nil if not.
func (f *finder) proven(height int64) *bootstrap {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.found == nil || f.found.state.LastBlockHeight != height {
		return nil
	}
	return f.found
}

// hear records a member's response for a height. An empty text means that it has no bootstrap.
func (f *finder) hear(from juno.NodeID, height int64, text []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.heard == nil || f.height != height {
		return
	}
	a := answer{}
	if len(text) > 0 {
		b, err := parseBootstrap(text)
		if err != nil {
			return
		}
		comet, err := b.comet()
		if err != nil {
			return
		}
		a = answer{b, string(comet)}
	}
	f.heard[from] = a
	select {
	case f.news <- struct{}{}:
	default:
	}
}

// decide returns a bootstrap that enough voters have sent, and that is valid. It returns errNoState
// if, after asksMin requests, no bootstrap can get enough voters any more, and nil, nil while it is
// undecided.
func (f *finder) decide() (*bootstrap, error) {
	members, faulty := f.node.notary.known(), f.node.options.Known.Faulty()
	f.mu.Lock()
	defer f.mu.Unlock()
	// said counts the voters that have sent each version of CometBFT's part of the bootstrap. most
	// is the highest of those counts that is still too low. silent counts the voters that may yet
	// answer.
	said, most, silent := make(map[string]int), 0, 0
	for _, m := range f.node.options.Known.Voters {
		a, heard := f.heard[m.ID]
		if !heard && m.ID != f.node.options.ID {
			silent++
		}
		if a.bootstrap == nil {
			continue
		}
		if said[a.comet]++; said[a.comet] <= faulty {
			most = max(most, said[a.comet])
			continue
		}
		if err := a.bootstrap.check(members.Clone(), f.node.chain.document); err != nil {
			delete(f.heard, m.ID) // another one may have said the same with a better proof
			silent++
			f.node.log.Warn("a state is not proven", "by", m.ID, "err", err)
			continue
		}
		f.found = a.bootstrap
		return f.found, nil
	}
	// Even if all silent voters sent the most frequent version, it would have too few.
	if f.asked >= asksMin && most+silent <= faulty {
		return nil, errNoState
	}
	return nil, nil
}

// provider supplies CometBFT's own part of a state to its state sync.
type provider struct{ *finder }

var _ statesync.StateProvider = provider{}

func (p provider) at(ctx context.Context, height uint64) (*bootstrap, error) {
	within, cancel := context.WithTimeout(ctx, heightWithin)
	defer cancel()
	return p.find(within, int64(height))
}

// AppHash implements statesync.StateProvider. It returns no error for a state that does not exist,
// because CometBFT would then refuse only that snapshot, and its sender could offer further ones.
// OfferSnapshot rejects the sender instead.
func (p provider) AppHash(ctx context.Context, height uint64) ([]byte, error) {
	b, err := p.at(ctx, height)
	if errors.Is(err, errNoState) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return b.state.AppHash, nil
}

// Commit implements statesync.StateProvider.
func (p provider) Commit(ctx context.Context, height uint64) (*types.Commit, error) {
	b, err := p.at(ctx, height)
	if err != nil {
		return nil, err
	}
	return b.last.Commit, nil
}

// State implements statesync.StateProvider.
func (p provider) State(ctx context.Context, height uint64) (sm.State, error) {
	b, err := p.at(ctx, height)
	if err != nil {
		return sm.State{}, err
	}
	return b.state, nil
}
