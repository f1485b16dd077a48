package consensus

import (
	"fmt"
	"slices"

	"juno"
	"juno/cluster/statecheck"
)

// Checkpoint is a voter's signature of its state hash at a checkpoint (Y4).
type Checkpoint struct {
	juno.Checkpoint
	signed
}

// Kind implements Message.
func (*Checkpoint) Kind() MessageKind { return KindCheckpoint }

// Sender implements Message.
func (p *Checkpoint) Sender() juno.NodeID { return p.Node }

func checkpointStatement(p *juno.Checkpoint, e juno.Envelope) Statement {
	return Statement{Epoch: p.Epoch, Node: p.Node, Envelope: e}
}

func (p *Checkpoint) statements(all []Statement) []Statement {
	return append(all, checkpointStatement(&p.Checkpoint,
		p.Checkpoint.Envelope(p.Key, p.Signature)))
}

func (p *Checkpoint) signBy(s Signer) { p.sign(s, juno.KindSnapshot, p.Body()) }

func (p *Checkpoint) appendTo(b []byte) []byte { return p.signed.appendTo(append(b, p.Body()...)) }

func decodeCheckpoint(d *juno.Decoder) Message {
	p := &Checkpoint{Checkpoint: d.Checkpoint()}
	p.decode(d)
	return p
}

// checkpointState collects the signed checkpoints from which certificates are formed.
type checkpointState struct {
	newest *juno.CheckpointCertificate // the newest certified checkpoint, or nil
	mine   []*Checkpoint               // this node's newest checkpoints, at most checkpointsKept
	votes  []*Checkpoint               // uncertified, at most checkpointsKept per voter
	// late lists the voters that have sent an already certified checkpoint once without getting an
	// answer. See answerLate.
	late []juno.NodeID
	// disputed is the newest checkpoint at which another voter's state differed, with too few
	// voters to decide. It is set only where f = 0, and keeps the alarm from being repeated.
	disputed juno.Index
}

// checkpointsKept is how many checkpoints of each voter are kept while they wait for a quorum. The
// nodes execute at their own pace, but are hardly ever a whole interval apart.
const checkpointsKept = 2

// Executed reports the state root after the execution of the entry at index. The host calls it at
// every checkpoint that it takes, in order. A checkpoint is the first entry, at or after each
// multiple of the epoch's CheckpointEvery, that does not split a client batch.
func (c *Core) Executed(index juno.Index, stateRoot juno.Hash) {
	e, ok := c.log.entry(index)
	if !ok || index > c.commit.Index || e.Term.Epoch() != c.epoch.config.Epoch ||
		c.role == Quarantined {
		return // skip this checkpoint, usually because its epoch is over
	}
	pos, ok := c.posAt(index)
	if !ok {
		return // the log is damaged there
	}
	p := &Checkpoint{Checkpoint: juno.Checkpoint{
		Epoch: c.epoch.config.Epoch, Index: index, Hash: pos.Hash, StateRoot: stateRoot, Node: c.id,
	}}
	c.checkpoints.mine = append(c.checkpoints.mine, p)
	if n := len(c.checkpoints.mine); n > checkpointsKept {
		c.checkpoints.mine = c.checkpoints.mine[n-checkpointsKept:]
	}
	if c.mayVote() {
		c.sendCheckpoint(p)
	}
	if k := c.checkpoints.newest; k != nil && k.Index == index {
		c.compareCertified(k) // it was certified before this node had executed it
		return
	}
	c.compareStates()
}

func (c *Core) sendCheckpoint(p *Checkpoint) {
	own := *p // a copy, because the host writes its signature into it
	c.sendAfter(c.epoch.peers, &own, true)
}

// repeatCheckpoint sends the newest own checkpoint again while it is not certified.
func (c *Core) repeatCheckpoint() {
	n := len(c.checkpoints.mine)
	if n == 0 || !c.mayVote() {
		return
	}
	p := c.checkpoints.mine[n-1]
	certified := c.checkpoints.newest != nil && c.checkpoints.newest.Index >= p.Index
	if !certified && p.Epoch == c.epoch.config.Epoch {
		c.sendCheckpoint(p)
	}
}

// stepCheckpoint collects checkpoints until a quorum agrees (Y4).
func (c *Core) stepCheckpoint(p *Checkpoint) error {
	if p.Epoch != c.epoch.config.Epoch || c.epoch.voter(p.Node) < 0 {
		return fmt.Errorf("checkpoint of %s in epoch %d: not a voter of epoch %d", p.Node, p.Epoch,
			c.epoch.config.Epoch)
	}
	if c.checkpoints.newest != nil && p.Index <= c.checkpoints.newest.Index {
		c.answerLate(p)
		return fmt.Errorf("checkpoint of %s at %d: %d is certified", p.Node, p.Index,
			c.checkpoints.newest.Index)
	}
	c.keepCheckpoint(p)
	c.certify(p)
	c.compareStates()
	return nil
}

// answerLate sends this node's signature again to a voter that repeats a checkpoint which is
// already certified here, because that voter must have missed the signature. Only every second such
// message is answered. The first is usually just the slowest voter's original, and two nodes that
// both have the certificate must not answer each other for ever.
func (c *Core) answerLate(p *Checkpoint) {
	k := &c.checkpoints
	mine := slices.IndexFunc(k.mine, p.agrees)
	if mine < 0 || p.Node == c.id || !c.mayVote() {
		return
	}
	seen := slices.Index(k.late, p.Node)
	if seen < 0 {
		k.late = append(k.late, p.Node)
		return
	}
	k.late = slices.Delete(k.late, seen, seen+1)
	own := *k.mine[mine] // a copy, because the host writes its signature into it
	c.sendAfter([]juno.NodeID{p.Node}, &own, false)
}

// keepCheckpoint stores a voter's checkpoint. It replaces that voter's earlier one at the same
// index, and keeps only the checkpointsKept that arrived last from the voter.
func (c *Core) keepCheckpoint(p *Checkpoint) {
	all := slices.DeleteFunc(c.checkpoints.votes, func(o *Checkpoint) bool {
		return o.Node == p.Node && o.Index == p.Index
	})
	all = append(all, p)
	kept := 0
	for i := len(all) - 1; i >= 0; i-- {
		if all[i].Node != p.Node {
			continue
		}
		if kept++; kept > checkpointsKept {
			all = slices.Delete(all, i, i+1)
		}
	}
	c.checkpoints.votes = all
}

// certify makes a certificate of the votes that agree with p, once they are a quorum.
func (c *Core) certify(p *Checkpoint) {
	k := &juno.CheckpointCertificate{
		Epoch: p.Epoch, Index: p.Index, Hash: p.Hash, StateRoot: p.StateRoot,
	}
	for _, id := range c.epoch.voters {
		for _, o := range c.checkpoints.votes {
			if o.Node == id && o.agrees(p) {
				k.Votes = append(k.Votes, juno.CheckpointVote{
					Node: id, Key: o.Key, Signature: o.Signature,
				})
			}
		}
	}
	if len(k.Votes) < c.epoch.quorum {
		return
	}
	k.Votes = k.Votes[:c.epoch.quorum]
	c.checkpoints.newest, c.checkpoints.late = k, nil
	c.checkpoints.votes = slices.DeleteFunc(c.checkpoints.votes, func(o *Checkpoint) bool {
		return o.Index <= p.Index
	})
	c.writeLazily(k.Record())
	c.out.ready.Certified = k
	c.compareCertified(k)
}

// agrees reports whether two checkpoints name the same position and the same state.
func (p *Checkpoint) agrees(o *Checkpoint) bool {
	return p.Index == o.Index && p.Hash == o.Hash && p.StateRoot == o.StateRoot
}

// compareCertified quarantines this node if a quorum computed another state than this node, or has
// another history (H2).
func (c *Core) compareCertified(k *juno.CheckpointCertificate) {
	theirs := k.Pos()
	if theirs.Index <= c.commit.Index && theirs.Index >= c.log.lowest() && c.log.differs(theirs) {
		c.leaveContradicted(theirs, nil, nil)
		return
	}
	for _, p := range c.checkpoints.mine {
		if p.Index == k.Index && p.StateRoot != k.StateRoot {
			c.quarantineForState(p, k.StateRoot)
			return
		}
	}
}

// compareStates quarantines this node, or has its state rebuilt (H4), if enough voters have signed
// one state that differs from this node's (H2). Enough is f+1, but at least two if there are two
// voters or more. If two states have that many voters each, correct nodes disagree, so execution is
// not deterministic. No state can then be trusted, and the node halts.
func (c *Core) compareStates() {
	needed := statecheck.Needed(c.epoch.config)
	for _, mine := range c.checkpoints.mine {
		for _, o := range c.checkpoints.votes {
			if o.Index != mine.Index || o.StateRoot == mine.StateRoot {
				continue
			}
			switch overruled := c.countStates(o) >= needed; {
			case overruled && c.countStates(mine) >= needed:
				c.alarm("Y4: two states at %d, %s and %s, with more than %d nodes each: execution "+
					"is not deterministic", o.Index, o.StateRoot.Short(), mine.StateRoot.Short(),
					c.epoch.faulty)
				// Halt, and keep the number of the last mode change, so that the next resume ends
				// the halt.
				c.setMode(true, c.hard.ModeNonce)
				return
			case overruled:
				c.quarantineForState(mine, o.StateRoot)
				return
			case c.epoch.faulty == 0 && o.Node != c.id && o.Index > c.checkpoints.disputed:
				// The voters are too few to overrule either state, and may stay so: with f = 0
				// there may be no third voter to decide. So the alarm is raised at once.
				c.checkpoints.disputed = o.Index
				c.alarm("Y4: the state at %d is %s here and %s on %s: run juno verify on both "+
					"directories", o.Index, mine.StateRoot.Short(), o.StateRoot.Short(), o.Node)
			}
		}
	}
}

// countStates returns how many voters have signed the same checkpoint as p.
func (c *Core) countStates(p *Checkpoint) int {
	n := 0
	for _, o := range c.checkpoints.votes {
		if o.agrees(p) {
			n++
		}
	}
	return n
}

// quarantineForState handles a state that other voters contradict. theirs is their state root. If
// the host can rebuild its state (H4), the node keeps voting, because votes depend only on the log.
// Otherwise it is quarantined.
func (c *Core) quarantineForState(mine *Checkpoint, theirs juno.Hash) {
	pos := juno.Pos{Index: mine.Index, Hash: mine.Hash}
	if c.rebuild != nil && c.rebuild(pos, mine.StateRoot, theirs) {
		c.checkpoints.mine = nil
		return
	}
	c.alarm("H2: the state at %d is %s here and %s elsewhere", mine.Index, mine.StateRoot.Short(),
		theirs.Short())
	c.quarantine(&Leave{
		Node: c.id, Epoch: c.epoch.config.Epoch, Reason: LeaveState, Mine: pos, Theirs: pos,
	})
}
