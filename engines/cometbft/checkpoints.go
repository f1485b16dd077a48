package cometbft

import (
	"cmp"
	"slices"

	"juno"
	"juno/cluster"
)

// signedCheckpoint is one voter's signed statement of the state at a checkpoint.
type signedCheckpoint struct {
	juno.Checkpoint
	key       juno.KeyID
	signature juno.Signature
}

func (p *signedCheckpoint) agrees(o *signedCheckpoint) bool {
	return p.Index == o.Index && p.Hash == o.Hash && p.StateRoot == o.StateRoot
}

// checkpoints is the notary's state for certifying checkpoints.
type checkpoints struct {
	// mine is the newest checkpoint that this node has computed, until it is certified. It is
	// signed only if the node votes.
	mine *signedCheckpoint
	// votes has the newest checkpoint that each member has sent.
	votes     map[juno.NodeID]*signedCheckpoint
	certified *juno.CheckpointCertificate // the newest one
}

// isCheckpoint reports whether voters sign the state after a block. They do when its entries reach
// a multiple of the checkpoint interval. They also do after the first block with entries of a
// ledger that has moved, because a node that joins it later needs a state to begin with.
func (b *block) isCheckpoint(chain *beginning) bool {
	if len(b.entries) == 0 {
		return false
	}
	before, last := b.entries[0].Index-1, b.entries[len(b.entries)-1].Index
	every := juno.Index(b.before.CheckpointEvery)
	return before/every < last/every || before > 0 && before == chain.last.Index
}

// checkpoint keeps the state after the newest block, and has the notary sign it. It does nothing if
// the log ends inside a client's batch, where no checkpoint can be taken.
func (n *Node) checkpoint() error {
	root, whole, err := n.options.States.Checkpoint(n.tip)
	if err != nil || !whole {
		return err
	}
	return n.notary.checkpoint(n.tip, root)
}

// checkpoint makes the state hash root at a position this node's newest checkpoint. It signs the
// checkpoint if the node was a voter for that entry, and sends it to the others.
func (n *notary) checkpoint(at juno.Pos, root juno.Hash) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	e, err := n.options.Log.Entry(at.Index)
	if err != nil {
		return err
	}
	n.states.mine = &signedCheckpoint{Checkpoint: juno.Checkpoint{
		Epoch: e.Term.Epoch(), Index: at.Index, Hash: at.Hash, StateRoot: root, Node: n.options.ID,
	}}
	config := n.options.MembershipAt(at.Index - 1)
	key := n.keys.of(n.options.ID, config)
	if m, votes := config.Voter(n.options.ID); votes && m.Public == key.Public() {
		p := n.states.mine
		s := juno.Seal(key, n.options.Cluster, juno.KindSnapshot, p.Body())
		p.key, p.signature = s.Key, s.Signature
		n.states.votes[p.Node] = p
	}
	n.sendCheckpoint()
	return n.certify()
}

// sendCheckpoint sends this node's uncertified checkpoint to the others. For a node that does not
// vote, that is a request for the certificate.
func (n *notary) sendCheckpoint() {
	if p := n.states.mine; p != nil {
		b := append(p.Body(), p.key[:]...)
		n.send(frameCheckpoint, append(b, p.signature[:]...))
	}
}

// takeCheckpoint handles a member's checkpoint. It responds with the certificate if that checkpoint
// is the newest certified one.
func (n *notary) takeCheckpoint(from juno.NodeID, d *juno.Decoder) error {
	p := &signedCheckpoint{Checkpoint: d.Checkpoint()}
	copy(p.key[:], d.Fixed(juno.KeyIDBytes))
	copy(p.signature[:], d.Fixed(juno.SignatureBytes))
	if d.Done() != nil || p.Node != from {
		return nil
	}
	if k := n.states.certified; k != nil && p.Index <= k.Index {
		if p.Index == k.Index {
			n.sendTo(from, cluster.LaneVotes, frameCertified,
				juno.AppendCheckpointCertificate(nil, k))
		}
		return nil
	}
	n.states.votes[from] = p
	return n.certify()
}

// certify makes a certificate of the state that this node has computed, once a quorum has signed
// the same.
func (n *notary) certify() error {
	mine := n.states.mine
	if mine == nil {
		return nil
	}
	of := n.members.Of(mine.Epoch)
	if of == nil {
		// The checkpoint's epoch must be proven first.
		return nil
	}
	config := of.Config()
	ring, err := config.Keyring(n.options.Cluster)
	if err != nil {
		return err
	}
	k := &juno.CheckpointCertificate{
		Epoch: mine.Epoch, Index: mine.Index, Hash: mine.Hash, StateRoot: mine.StateRoot,
	}
	// Collect one quorum of matching votes. Their signatures were not verified on arrival.
	for _, m := range config.Voters {
		p := n.states.votes[m.ID]
		if p == nil || !p.agrees(mine) || len(k.Votes) == config.Quorum() {
			continue
		}
		o := ring.OpenAll([]juno.Envelope{p.Envelope(p.key, p.signature)}, 0)
		if o[0].By(m.ID) == nil {
			k.Votes = append(k.Votes, juno.CheckpointVote{
				Node: m.ID, Key: p.key, Signature: p.signature,
			})
		}
	}
	slices.SortFunc(k.Votes, func(a, b juno.CheckpointVote) int {
		return cmp.Compare(a.Node, b.Node)
	})
	if len(k.Votes) < config.Quorum() {
		return nil
	}
	return n.acceptState(k)
}

// acceptState stores a certificate if it is valid, and matches the state that this node has
// computed.
func (n *notary) acceptState(k *juno.CheckpointCertificate) error {
	mine := n.states.mine
	if mine == nil || k.Pos() != (juno.Pos{Index: mine.Index, Hash: mine.Hash}) ||
		k.StateRoot != mine.StateRoot {
		return nil
	}
	if _, err := n.members.Checkpoint(k); err != nil {
		return nil
	}
	return n.keepState(k)
}

// keepState stores the verified certificate of a state that this node has computed.
func (n *notary) keepState(k *juno.CheckpointCertificate) error {
	n.states.mine, n.states.certified = nil, k
	if err := n.record(k.Record()); err != nil {
		return err
	}
	n.options.States.Certified(k)
	n.writing.Lock()
	defer n.writing.Unlock()
	return n.options.Log.Certified(k.Index)
}
