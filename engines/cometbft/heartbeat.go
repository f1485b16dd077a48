package cometbft

import (
	"slices"

	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/cluster"
)

// heartbeat is what a node tells all members over Juno's transport, periodically and after each
// certificate. For example, node2 has executed entry 9, has stored the certificate of entry 7, and
// is the CometBFT peer 3f09… on port 7202.
//
// Canonical bytes: executed (8), certified (8), sent (8), echo (8), port (4), peer and chain
// (length-prefixed).
type heartbeat struct {
	// executed is the sender's newest executed entry, and certified the newest one whose
	// certificate it has stored.
	executed, certified juno.Index
	// sent is the sender's stamp. echo repeats the field sent of the newest heartbeat that the
	// sender has got from the receiver. So the receiver knows which of its own heartbeats came
	// before this one, and recognizes a stale heartbeat that has waited in a queue.
	sent, echo stamp
	// port and peer say how the sender's CometBFT is reached, and chain is its chain id.
	port  uint32
	peer  p2p.ID
	chain string
}

func (h *heartbeat) bytes() []byte {
	b := juno.AppendU64(juno.AppendU64(nil, uint64(h.executed)), uint64(h.certified))
	b = juno.AppendU64(juno.AppendU64(b, uint64(h.sent)), uint64(h.echo))
	return juno.AppendText(juno.AppendText(juno.AppendU32(b, h.port), string(h.peer)), h.chain)
}

func decodeHeartbeat(d *juno.Decoder) heartbeat {
	return heartbeat{
		executed: juno.Index(d.U64()), certified: juno.Index(d.U64()),
		sent: stamp(d.U64()), echo: stamp(d.U64()), port: d.U32(),
		peer: p2p.ID(d.Text(2 * p2p.IDByteLength)), chain: d.Text(types.MaxChainIDLen),
	}
}

// beat sends a heartbeat to each other member, and then sends the clients' replies that need wait
// no longer. The caller holds mu.
func (n *notary) beat() {
	n.self.certified = n.proven()
	n.progress.hear(n.options.ID, n.self, n.config)
	to := n.others()
	for _, m := range slices.Concat(to.Voters, to.Observers) {
		if m.ID != n.options.ID {
			n.beatTo(m.ID)
		}
	}
	n.release()
}

// beatTo sends a heartbeat to one member. The caller holds mu.
func (n *notary) beatTo(member juno.NodeID) {
	h := n.self
	h.sent, h.echo = n.progress.newStamp(), n.progress.of(member).sent
	n.sendTo(member, cluster.LaneVotes, frameHeartbeat, h.bytes())
}

// announce says in all later heartbeats how this node's CometBFT is reached.
func (n *notary) announce(peer p2p.ID, port uint32) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.self.peer, n.self.port = peer, port
	n.beat()
}

// tick sends a heartbeat, and repeats what may have been lost.
func (n *notary) tick() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.beat()
	// Repeat only while an entry, the end of an epoch or a checkpoint lacks its certificate.
	if n.self.executed > n.proven() || n.missesEnd() || n.states.mine != nil {
		n.repeat()
	}
}
