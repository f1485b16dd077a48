package cometbft

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/cluster/unfit"
)

// blockWithin is how long a block may take, including rounds that fail because their proposer is
// down.
const blockWithin = 15 * time.Second

// setStatus publishes the node's status after the block at a height.
func (n *Node) setStatus(height int64) {
	config, mode := n.prefix.Config(), n.prefix.Mode()
	s := &cluster.Status{Applied: n.tip, Reachable: true}
	s.ID, s.Config, s.Term = n.options.ID, config, n.termAt(height)
	s.Last, s.Committed = n.tip, n.tip
	// TermKnown is false until the new validators decide the blocks. So whoever waits for a change
	// of the membership also waits until the node no longer needs its previous key.
	s.TermKnown = height+1 >= n.turn.Load().from
	s.Halted, s.ModeNonce = mode.Halted, mode.Nonce
	s.Role = consensus.Observer
	if m, votes := config.Voter(s.ID); votes && m.Public == n.keys.of(s.ID, config).Public() {
		s.Role = consensus.Follower // nobody leads for longer than a block
	}
	if n.notary.noteMembers(config) {
		s.Stalled = unfit.Removed
		n.endRemoved()
	}
	n.status.Store(s)
	n.wakeWatchers()
}

func (n *Node) wakeWatchers() {
	n.watching.Lock()
	defer n.watching.Unlock()
	close(n.news)
	n.news = make(chan struct{})
}

// Status implements node.Node.
func (n *Node) Status() cluster.Status {
	s := *n.status.Load()
	n.watching.Lock()
	s.Alarms = n.alarms
	n.watching.Unlock()
	if n.comet == nil {
		return s
	}
	s.Waiting = int64(n.comet.Mempool().Size())
	s.Peers, s.Reachable = n.peers(s.Config)
	// Package cluster sets Recalling for a node that has just started, and does not vote yet.
	s.Recalling = n.comet.ConsensusReactor().WaitSync()
	s.Behind = s.Reachable && (s.Recalling || n.notary.progress.behind())
	s.Stalled, s.Fetching = cmp.Or(s.Stalled, n.stalled()), juno.Index(n.fetching.Load())
	// An observer decides no block, so it only needs the entries.
	if s.Reachable && s.Stalled == "" && (s.Role != consensus.Observer || s.Behind) {
		s.Stalled = apart(s.Config, s.ID, n.voterHeights())
	}
	return s
}

// stalled returns why the node gets no blocks, or "".
func (n *Node) stalled() string {
	if n.silentMax == 0 || time.Since(*n.decided.Load()) <= n.silentMax {
		return ""
	}
	text := fmt.Sprintf("no block was decided for more than %s", n.silentMax)
	for _, m := range n.status.Load().Config.Voters {
		if chain := n.notary.progress.of(m.ID).chain; chain != "" &&
			chain != n.chain.document.ChainID {
			return fmt.Sprintf("%s; %s has another comet/config/genesis.json: see juno-comet help "+
				"reset", text, m.ID)
		}
	}
	return text
}

// heightsApartMax is how many blocks a node may lack and still count as deciding with the others.
const heightsApartMax = 10

// voterHeights returns the heights at which this node and its peers vote. A node in block sync
// votes at none, and has 0. A voter that sends heartbeats but has no connection to this node is
// given this node's next height, because the others relay its votes.
func (n *Node) voterHeights() map[juno.NodeID]int64 {
	all := map[juno.NodeID]int64{}
	for _, m := range n.status.Load().Config.Voters {
		if _, unlinked := n.unlinked.Load(m.ID); unlinked {
			all[m.ID] = n.done.Load() + 1
		}
	}
	n.comet.Switch().Peers().ForEach(func(p p2p.Peer) {
		who, _ := p.Get(introductionKey).(introduction)
		all[who.node] = heightOfPeer(p)
	})
	if !n.comet.ConsensusReactor().WaitSync() {
		all[n.options.ID] = n.done.Load() + 1
	}
	return all
}

func heightOfPeer(p p2p.Peer) int64 {
	if state, ok := p.Get(types.PeerStateKey).(interface{ GetHeight() int64 }); ok {
		return state.GetHeight()
	}
	return 0
}

// apart returns why a node cannot decide the next block with the voters, given their heights, or
// "". Log positions would not show that, because most blocks may be empty.
func apart(c *juno.EpochConfig, id juno.NodeID, heights map[juno.NodeID]int64) string {
	ahead, behind := 0, 0
	for _, m := range c.Voters {
		if lead := heights[m.ID] - heights[id]; lead > heightsApartMax {
			ahead++
		} else if lead < -heightsApartMax {
			behind++
		}
	}
	switch {
	// More voters than may be faulty must be ahead, so that a correct one is among them. If as many
	// are behind, the rest are no quorum.
	case heights[id] == 0 || ahead > c.Faulty():
		return "the node is catching up with the others' blocks"
	case behind > c.Faulty():
		return "too many voters are down or catching up"
	}
	return ""
}

// keepBeating sends heartbeats until ctx ends. The status also changes by their absence.
func (n *Node) keepBeating(ctx context.Context) {
	for tick := time.Tick(heartbeatEvery); ; {
		select {
		case <-tick:
			n.notary.tick()
			n.wakeWatchers()
		case <-ctx.Done():
			return
		}
	}
}

// peers returns the status of the other members, and whether more than two thirds of the voters are
// reachable, as CometBFT needs. CometBFT relays votes, so while blocks arrive, a voter that sends
// heartbeats counts even without a direct connection.
func (n *Node) peers(c *juno.EpochConfig) (all []cluster.PeerStatus, reachable bool) {
	connected := make(map[juno.NodeID]bool)
	n.comet.Switch().Peers().ForEach(func(p p2p.Peer) {
		if who, ok := p.Get(introductionKey).(introduction); ok {
			connected[who.node] = true
		}
	})
	// relayed is true if blocks arrive, so that the votes of a voter without a connection do too.
	reached, relayed := 0, len(connected) > 0 && n.blockTime.Load() != 0 && n.stalled() == ""
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		_, votes := c.Voter(m.ID)
		if m.ID == n.options.ID {
			if votes {
				reached++
			}
			continue
		}
		known := n.notary.progress.of(m.ID)
		p := cluster.PeerStatus{
			Node: m.ID, Address: m.Address, Voting: votes, Heard: -1,
			Accepted: known.executed, Committed: known.executed,
		}
		if !known.heard.IsZero() {
			p.Heard = time.Since(known.heard).Milliseconds()
		} else if connected[m.ID] {
			p.Heard = 0
		}
		if votes && known.alive() && (connected[m.ID] || relayed) {
			reached++
		}
		all = append(all, p)
	}
	return all, 3*reached > 2*len(c.Voters)
}

// Watch implements node.Node.
func (n *Node) Watch(ctx context.Context, until func(*cluster.Status) bool) error {
	for {
		n.watching.Lock()
		news := n.news
		n.watching.Unlock()
		if s := n.Status(); until(&s) {
			return nil
		}
		select {
		case <-news:
		case <-ctx.Done():
			return ctx.Err()
		case <-n.ended:
			return n.stopReason()
		}
	}
}
