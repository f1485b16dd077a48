package consensus

import "juno"

// A node that commits by N9c has no certificate for that position. The next commit usually brings
// one, but an idle ledger has no next commit, and the node's backups, exports and archive would
// omit acknowledged entries.

// proofNonce marks the request for such a certificate. All other nonces are odd. It need not be
// secret, because only the certificate in the answer counts.
const proofNonce = 2

// lacksProof reports whether the commit index is an entry of the log that has no certificate here.
func (c *Core) lacksProof() bool {
	at := c.commit.Index
	return at > c.epoch.base.Index && at >= c.log.lowest() && c.epoch.end == nil &&
		(c.newestProof == nil || c.newestProof.Pos.Index < at)
}

// askProof is called once in an election timeout. It asks the next peer for the certificate of a
// commit index that has not moved since the last call (N9).
func (c *Core) askProof() {
	moved := c.sync.restsAt != c.commit.Index
	c.sync.restsAt = c.commit.Index
	if moved || !c.lacksProof() || len(c.epoch.peers) == 0 || c.recall.asking {
		return
	}
	i := c.ticks / c.limits.ElectionTicks % uint64(len(c.epoch.peers))
	a := &c.sync.peers[i]
	before, readable := c.posAt(c.commit.Index - 1)
	if !readable || a.ever && c.ticks-a.tick < c.limits.SyncTicks { // F15
		return
	}
	a.tick, a.ever = c.ticks, true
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
