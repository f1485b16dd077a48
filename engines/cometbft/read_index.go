package cometbft

import (
	"context"
	"fmt"

	"juno"
	"juno/cluster"
)

// A node confirms a read with heartbeats, as package cluster does with its probes
// (docs/internals/SPECIFICATION.md §3.9). An acknowledged entry has a certificate, so a quorum of
// voters has executed it. Any other quorum includes a correct one of them. So the node has every
// acknowledged entry once it has executed as much as each voter of a quorum reports after the read
// has begun.

// quorumRead is the state of one call of ReadIndex in one epoch. For example, a read that has begun
// at the stamp 8,000 has heard since then that node2 has executed entry 9, and node3 entry 7.
type quorumRead struct {
	epoch  uint32
	began  stamp
	bounds map[juno.NodeID]juno.Index // the first entry that each voter has reported as executed
}

// readProgress says how far the confirmation of a read has come.
type readProgress struct {
	config     *juno.EpochConfig
	executed   juno.Index      // the newest entry of this node
	confirming int             // how many voters of config have reported no more than executed
	news       <-chan struct{} // closed when one of the other fields may have changed
}

// ReadIndex implements node.Node.
func (n *Node) ReadIndex(ctx context.Context) (juno.Index, error) {
	r := n.notary.beginRead()
	for {
		at := n.notary.progress.advance(r)
		if at.config.Epoch != r.epoch {
			r = n.notary.beginRead() // The voters or their keys have changed.
		} else if at.confirming >= at.config.Quorum() {
			return at.executed, nil
		}
		select {
		case <-at.news:
		case <-n.ended:
			return 0, n.stopReason()
		case <-n.life.Done():
			return 0, n.stopReason()
		case <-ctx.Done():
			return 0, fmt.Errorf("%w: %d of %d voters confirm that %s is up to date, %d are needed",
				juno.ErrNoQuorum, at.confirming, len(at.config.Voters), n.options.ID,
				at.config.Quorum())
		}
	}
}

// beginRead sends the voters a heartbeat, and a probe that asks for theirs. If a frame is lost, or
// a voter's release ignores probes, the periodic heartbeats confirm the read. A silent voter gets
// only those, because its probes would pile up.
func (n *notary) beginRead() *quorumRead {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := &quorumRead{
		epoch: n.config.Epoch, began: n.progress.newStamp(),
		bounds: make(map[juno.NodeID]juno.Index),
	}
	for _, m := range n.config.Voters {
		if m.ID != n.options.ID && n.progress.of(m.ID).alive() {
			n.beatTo(m.ID)
			n.sendTo(m.ID, cluster.LaneVotes, frameProbe, nil)
		}
	}
	return r
}

// advance notes the heartbeats that count for a read. A bound needs no proof, because a false high
// one only takes its sender out of the count. Only a voter's first bound is kept, so that later
// writes do not prolong the read.
func (p *progress) advance(r *quorumRead) readProgress {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.news == nil {
		p.news = make(chan struct{})
	}
	at := readProgress{config: p.config, executed: p.members[p.id].executed, news: p.news}
	for _, v := range p.config.Voters {
		bound, known := r.bounds[v.ID]
		if m := p.members[v.ID]; !known && (v.ID == p.id || p.echoes(m, r.began)) {
			bound, known = m.executed, true
			r.bounds[v.ID] = bound
		}
		if known && bound <= at.executed {
			at.confirming++
		}
	}
	return at
}
