package cometbft

import (
	"slices"
	"time"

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
	// sent is the time by the sender's clock. echo repeats the field sent of the newest heartbeat
	// that the sender has got from the receiver. The receiver compares echo with its own clock, and
	// so recognizes a stale heartbeat that has waited in a queue.
	sent, echo juno.Millis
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
		sent: juno.Millis(d.U64()), echo: juno.Millis(d.U64()), port: d.U32(),
		peer: p2p.ID(d.Text(2 * p2p.IDByteLength)), chain: d.Text(types.MaxChainIDLen),
	}
}

// beat sends a heartbeat to each other member, and then sends the clients' replies that need wait
// no longer. The caller holds mu.
func (n *notary) beat() {
	n.self.certified = n.proven()
	n.progress.hear(n.options.ID, n.self, n.config)
	h, to := n.self, n.others()
	for _, m := range slices.Concat(to.Voters, to.Observers) {
		if m.ID != n.options.ID {
			h.sent, h.echo = juno.Millis(time.Now().UnixMilli()), n.progress.of(m.ID).sent
			n.sendTo(m.ID, cluster.LaneVotes, frameHeartbeat, h.bytes())
		}
	}
	n.release()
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
