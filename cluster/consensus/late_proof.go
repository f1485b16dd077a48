package consensus

import "juno"

// A node that commits on the reports of f+1 voters (N9c) has no certificate for that position. The
// next commit usually brings one. But an idle ledger has no next commit, and the node's backups,
// exports and archive would then omit acknowledged entries. So the node asks a peer for the
// certificate.

// proofNonce is the nonce of the request for such a certificate. The nonces of all other requests
// are odd. It need not be secret, because only the certificate in the reply counts.
const proofNonce = 2

// lacksProof reports whether the node has no commit certificate for its commit index, and should
// fetch one.
func (c *Core) lacksProof() bool {
	at := c.commit.Index
	return at > c.epoch.base.Index && at >= c.log.lowest() && c.epoch.end == nil &&
		(c.newestProof == nil || c.newestProof.Pos.Index < at)
}

// askProof is called once in every Te. If the commit index has no certificate and has not moved
// since the last call, it asks a peer for the certificate, each peer in turn (N9).
func (c *Core) askProof() {
	moved := c.sync.restsAt != c.commit.Index
	c.sync.restsAt = c.commit.Index
	if moved || !c.lacksProof() || len(c.epoch.peers) == 0 || c.recall.asking {
		return
	}
	i := c.ticks / c.limits.ElectionTicks % uint64(len(c.epoch.peers))
	a := &c.sync.peers[i]
	before, readable := c.posAt(c.commit.Index - 1)
	tooSoon := a.ever && c.ticks-a.tick < c.limits.SyncTicks // see F15
	if !readable || tooSoon {
		return
	}
	a.tick, a.ever = c.ticks, true
	// Ask as if the newest committed entry were missing, so that the reply holds its certificate.
	// The entries are not needed, and 1 byte is the smallest request that is not a recall.
	c.send([]juno.NodeID{c.epoch.peers[i]}, &SyncRequest{
		Node: c.id, Nonce: proofNonce, Term: c.hard.Term, Commit: before, From: c.commit.Index,
		BytesMax: 1,
	})
}

// stepLateProof stores the certificate that askProof has asked for. It commits nothing.
func (c *Core) stepLateProof(proof *juno.QuorumCertificate) error {
	if proof == nil || proof.Pos != c.commit || !c.lacksProof() {
		return nil
	}
	if err := c.checkCommit(proof); err != nil {
		return err
	}
	c.writeLazily(proof.Record())
	c.newestProof = proof
	return nil
}
