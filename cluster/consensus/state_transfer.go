package consensus

import (
	"cmp"
	"fmt"

	"juno"
)

// SnapshotOffer is the reply to a node that needs entries which the sender's log no longer has (Y1,
// Y5). It names a certified checkpoint from which that node can continue, with the proofs that lead
// there, epoch by epoch, from the receiver's epoch.
//
// Canonical bytes: epochs (count, then each juno.EpochRecord), checkpoint certificate, proof (flag,
// then the certificate).
type SnapshotOffer struct {
	// Epochs holds the records of the epochs that ended at or below the checkpoint, in order,
	// beginning with the receiver's epoch.
	Epochs     []*juno.EpochRecord
	Checkpoint *juno.CheckpointCertificate
	// Proof is a commit certificate at or beyond the checkpoint. It becomes the receiver's HighQC,
	// and the receiver does not vote until its log reaches that position. Proof is nil if the
	// checkpoint is the end of an epoch, because that epoch's record has such a certificate.
	Proof *juno.QuorumCertificate
}

// SnapshotRequest asks the host to fetch the state of a certified checkpoint, by any means. The
// host must check the state against StateRoot, install it, and call Core.Installed. If it fails, it
// must call Core.NotInstalled.
type SnapshotRequest struct {
	From       juno.NodeID // the sender of the offer; other nodes may have the state too
	Checkpoint *juno.CheckpointCertificate
	// Epochs are the ends of the epochs that the offer bridges, in order.
	Epochs []*juno.EpochRecord
	// Config is the membership in force after the checkpoint.
	Config *juno.EpochConfig
}

// statements appends the signatures in an offer. The signatures of each epoch must be made with the
// keys that the previous epoch's record names. checkOffer later checks that the first epoch is the
// receiver's own, and that the epochs are consecutive.
func (o *SnapshotOffer) statements(all []Statement) []Statement {
	if o == nil {
		return all
	}
	members := make(map[uint32]*juno.EpochConfig, len(o.Epochs))
	for _, r := range o.Epochs {
		all = memberStatements(all, r.Certificate, members)
		members[r.Next.Epoch] = r.Next
	}
	for i := range o.Checkpoint.Votes {
		v := &o.Checkpoint.Votes[i]
		p := o.Checkpoint.Checkpoint(v)
		s := checkpointStatement(&p, p.Envelope(v.Key, v.Signature))
		s.Members = members[s.Epoch]
		all = append(all, s)
	}
	return memberStatements(all, o.Proof, members)
}

// memberStatements appends the votes of a certificate. If members has their epoch, they are to be
// verified with that membership.
func memberStatements(
	all []Statement, c *juno.QuorumCertificate, members map[uint32]*juno.EpochConfig,
) []Statement {
	from := len(all)
	all = certificateStatements(all, c)
	for i := range all[from:] {
		all[from+i].Members = members[all[from+i].Epoch]
	}
	return all
}

// epochsPerOffer bounds the epochs that one offer can bridge. A node that is further behind needs
// an older checkpoint first, or an export from its operator.
const epochsPerOffer = 1024

func appendOptionalOffer(b []byte, o *SnapshotOffer) []byte {
	b = juno.AppendBool(b, o != nil)
	if o == nil {
		return b
	}
	b = juno.AppendUvarint(b, uint64(len(o.Epochs)))
	for _, r := range o.Epochs {
		b = juno.AppendEpochRecord(b, r)
	}
	return appendOptionalCertificate(juno.AppendCheckpointCertificate(b, o.Checkpoint), o.Proof)
}

func decodeOptionalOffer(d *juno.Decoder) *SnapshotOffer {
	if !d.Bool() || d.Err() != nil {
		return nil
	}
	o := &SnapshotOffer{}
	for range d.Count(epochsPerOffer) {
		if d.Err() != nil {
			return o
		}
		o.Epochs = append(o.Epochs, d.EpochRecord())
	}
	o.Checkpoint, o.Proof = d.CheckpointCertificate(), decodeOptionalCertificate(d)
	return o
}

// offer builds the offer for a peer whose next entry is no longer in the log. It returns nil if
// this node has no newer checkpoint that it can prove to the peer.
func (c *Core) offer(m *SyncRequest) *SnapshotOffer {
	k := c.checkpoints.newest
	if k == nil || k.Index <= m.Commit.Index {
		return nil
	}
	o := &SnapshotOffer{Checkpoint: k}
	// epoch becomes the epoch in which the peer will be after the checkpoint.
	epoch := m.Term.Epoch()
	for _, r := range c.past {
		if r.Next.Epoch > m.Term.Epoch() && r.Certificate.Pos.Index <= k.Index {
			o.Epochs, epoch = append(o.Epochs, r), r.Next.Epoch
		}
	}
	if n := len(o.Epochs); n > epochsPerOffer {
		return nil
	} else if n > 0 && o.Epochs[n-1].Certificate.Pos.Index == k.Index {
		// The checkpoint is the end of an epoch, so the record of that epoch has its certificate.
		return o
	}
	if o.Proof = c.proofFrom(k.Index, c.lastFor(epoch)); o.Proof == nil {
		return nil
	}
	return o
}

// offerTimeouts is how long, in units of Te, the fetch of a state can be replaced by the offer of a
// newer one. The time counts from the first offer, and offers after that time are ignored.
// Otherwise a transfer that takes longer than the interval between checkpoints would never end.
const offerTimeouts = 2

// stepOffer checks an offer and asks the host for the state (Y5).
func (c *Core) stepOffer(m *SyncReply) error {
	o := m.Snapshot
	config, err := c.checkOffer(o)
	if err != nil {
		return fmt.Errorf("snapshot offer of %s: %w", m.Node, err)
	}
	// old is the offer whose state the host is already fetching, if there is one.
	switch old, timeout := c.sync.offered, c.limits.ElectionTicks; {
	case old == nil:
		c.sync.offeredAt = c.ticks
	case c.ticks-c.sync.offeredAt >= offerTimeouts*timeout:
		// Ask this peer less often, because its offers use the link that the transfer needs.
		c.sync.peers[c.peer(m.Node)].quiet = c.ticks + timeout
		return nil
	case old.Checkpoint.Index >= o.Checkpoint.Index:
		return nil // the host fetches that state already
	}
	if o.Checkpoint.Index < c.tail.end.Index {
		return nil // the damaged tail may hold the position of HighQC beyond the checkpoint (X4)
	}
	// Other peers may still have the entries, which are better than a snapshot (Y6).
	if c.sync.offered == nil && c.searchEntries(m.Node, o.Checkpoint.Index) {
		return nil
	}
	c.sync.offered = o
	c.out.ready.Snapshot = &SnapshotRequest{
		From: m.Node, Checkpoint: o.Checkpoint, Epochs: o.Epochs, Config: config,
	}
	return nil
}

// commitOffered commits up to the offered checkpoint if the log already holds it, and also holds
// the position of HighQC beyond it. The host then does not install the state. An installation would
// drop that certificate, and so break the promise of this node's vote, on which others may have
// committed (R5). Every Ready checks this, because HighQC may rise while the state is fetched.
func (c *Core) commitOffered() {
	if c.sync.offered == nil || c.role == Quarantined || c.superseded() {
		return
	}
	k, high := c.sync.offered.Checkpoint.Pos(), c.highQC.Pos
	if k.Index > c.commit.Index && high.Index > k.Index && c.log.has(high) && c.log.has(k) {
		c.commitTo(k, nil)
	}
}

// checkOffer verifies the chain of epochs from the current one to an offered checkpoint, and then
// the certificates of the offer. It returns the membership that is in force after the checkpoint.
func (c *Core) checkOffer(o *SnapshotOffer) (*juno.EpochConfig, error) {
	// After each record, config is the membership that it began, before is the membership that it
	// ended, and at is the position of its config entry.
	config, before := c.epoch.config, c.epoch.config
	at := c.commit
	for _, r := range o.Epochs {
		if r.Next.Epoch != config.Epoch+1 || r.Certificate.Pos.Index <= at.Index {
			return nil, fmt.Errorf("epoch %d at %s follows epoch %d at %s", r.Next.Epoch,
				r.Certificate.Pos, config.Epoch, at)
		}
		if err := c.checkOffered(r.Certificate, config); err != nil {
			return nil, err
		}
		before, config, at = config, r.Next, r.Certificate.Pos
	}
	k := o.Checkpoint
	if k.Index <= c.commit.Index || k.Index < at.Index {
		return nil, fmt.Errorf("checkpoint at %s: %s is final here", k.Pos(), c.commit)
	}
	voters := config
	if k.Pos() == at {
		voters = before // the entry that ends an epoch still belongs to it
	}
	if err := k.Check(voters); err != nil {
		return nil, err
	}
	// Only a checkpoint at the end of an epoch needs no Proof; see SnapshotOffer.
	if o.Proof == nil {
		if len(o.Epochs) == 0 || k.Pos() != at {
			return nil, fmt.Errorf("checkpoint at %s: no commit certificate beyond it", k.Pos())
		}
		return config, nil
	}
	if p := o.Proof; p.Kind != juno.Commit || p.Pos.Index < k.Index || !p.Detached ||
		(p.Pos.Index == k.Index && p.Pos != k.Pos()) {
		return nil, fmt.Errorf("checkpoint at %s with the certificate of %s", k.Pos(), p.Pos)
	}
	return config, c.checkOffered(o.Proof, config)
}

// checkOffered checks a certificate in an offer against the membership of its epoch.
func (c *Core) checkOffered(cert *juno.QuorumCertificate, config *juno.EpochConfig) error {
	if cert.Term.Epoch() == config.Epoch && c.heritage.names(cert) {
		return nil
	}
	return cmp.Or(c.heritage.checkEnd(cert), cert.Check(config, nil))
}

// NotInstalled notes that the state of the newest SnapshotRequest could not be fetched.
func (c *Core) NotInstalled() { c.sync.offered = nil }

// Installed reports that the state of the newest SnapshotRequest is installed and durable, and that
// the Validator now reflects that state. The host must have taken all Readies before the call,
// because one of them could hold a newer request. The log restarts after the checkpoint, which the
// next Ready says in Reset.
func (c *Core) Installed() error {
	o := c.sync.offered
	c.sync.offered = nil
	if o == nil || o.Checkpoint.Index <= c.commit.Index {
		return fmt.Errorf("a snapshot was installed that is not needed: %s is final", c.commit)
	}
	pos := o.Checkpoint.Pos()
	c.restartLog(pos)
	if newest := c.checkpoints.newest; newest == nil || newest.Index < pos.Index {
		// The condition protects a newer checkpoint that was certified during the fetch.
		c.checkpoints.newest = o.Checkpoint
		c.writeSynced(o.Checkpoint.Record())
	}
	if c.hasAccepted() {
		// The restarted log cannot show whether a chain extends the position that the node accepted
		// in this term. So the node must accept nothing more in it (R1).
		c.hard.Muted, c.hard.EverMuted = c.hard.Term, true
		c.out.dirtyHard = true
	}
	entered, inherited := c.epoch.config.Epoch, c.epoch.end != nil
	for _, r := range o.Epochs {
		if r.Next.Epoch <= entered {
			continue // the node has entered this epoch during the fetch
		}
		c.past = append(c.past, r)
		c.writeSynced(r.Record())
		c.epoch = c.newEpoch(r.Next, r.Certificate.Pos, r)
		c.out.ready.Epochs = append(c.out.ready.Epochs, r.Next)
	}
	if c.epoch.config.Epoch > entered {
		c.startEpoch(c.epoch)
		c.closeGate()
	}
	// The offered certificate becomes HighQC. A certificate for the checkpoint itself also supplies
	// the header of the entry before the new log. Without Proof, the last epoch record has that
	// certificate; see SnapshotOffer.
	if o.Proof != nil {
		c.highQC = HighQC{Rank: o.Proof.Rank(), Pos: o.Proof.Pos, Certificate: o.Proof}
		c.out.dirtyHighQC = true
		if o.Proof.Term > c.hard.Term {
			c.sync.incomplete = true // so that enterTerm does not make the node lead
			c.enterTerm(o.Proof.Term)
		}
		if o.Proof.Pos == pos {
			c.log.anchored(o.Proof)
		}
	} else {
		c.log.anchored(o.Epochs[len(o.Epochs)-1].Certificate)
	}
	// The node does not vote until its log reaches the position of HighQC (Y5).
	c.sync.incomplete = c.highQC.Pos.Index > pos.Index
	c.sync.fragments = nil
	c.adoptMode(inherited)
	c.takeRole()
	return nil
}

// restartLog discards the log, and makes it begin after pos, in memory and in the next Ready.
func (c *Core) restartLog(pos juno.Pos) {
	store := c.log.store
	c.log = &chain{first: pos.Index + 1, prev: pos.Hash, store: store}
	c.commit, c.delivered, c.proofs = pos, pos.Index, nil
	c.newestProof, c.tail = nil, damagedTail{}
	o := &c.out
	o.truncate, o.written = nil, nil
	o.handed, o.durable = pos.Index, pos.Index
	o.ready.Reset = &pos
	o.dirtyHard, o.critical = true, true
	c.term.headers, c.term.buffered = nil, nil
}
