package cometbft

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/cometbft/cometbft/p2p"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/internal/node"
	"juno/verify"
)

// notary makes Juno's certificates for a log whose order CometBFT decides. Every voter signs the
// end of the log after each block that adds entries, and sends that vote to the others. A quorum of
// such votes is a certificate, under the same rules as in package cluster.
//
// Votes are for the newest position only, because its certificate proves everything before it. The
// exception is the last entry of an epoch, which needs a certificate of its own, and is voted for
// until it has one.
type notary struct {
	options *node.EngineOptions
	keys    *nodeKeys
	// writing is held while the log is written: entries and records come from two goroutines.
	writing *sync.Mutex
	failed  func(error)
	// in queues the frames of other members for run.
	in       chan heard
	progress *progress
	exports  *exports
	// introduced, if not nil, is called with a member's introduction as a peer of CometBFT.
	introduced func(from juno.NodeID, peer p2p.ID, text string)
	// asked is called when a member requests a bootstrap, and heard when a member responds to such
	// a request. Both may be nil. They are called with mu held, and must return soon.
	asked func(from juno.NodeID, height int64)
	heard func(from juno.NodeID, height int64, bootstrap []byte)

	mu        sync.Mutex // guards the rest
	transport cluster.Transport
	self      heartbeat
	members   *verify.Memberships // as far as they are proven
	ends      []juno.EpochChange  // of epochs, from the first one on
	config    *juno.EpochConfig   // in force after the newest entry
	own       []juno.SignedVote   // for positions that are to be proven, oldest first
	// votes has the newest votesKept votes of each other member. Their signatures are not verified
	// yet.
	votes   map[juno.NodeID][]juno.SignedVote
	proof   *juno.QuorumCertificate // the newest, which is in the log; nil if there is none
	states  checkpoints
	replies []reply
	closed  bool
	removed bool          // see noteMembers
	news    chan struct{} // closed when there is another proof
}

// heard is a frame from another member.
type heard struct {
	from  juno.NodeID
	frame []byte
}

const (
	// heardMax is how many frames may wait. Dropped frames are sent again, or later ones make up
	// for them, except for the frames of an export, which then times out.
	heardMax = 1024
	// helpEvery is the distance, in entries, between the certificates that a node gets after it was
	// away. A receipt has the headers between its entry and the next certificate, and at most
	// 131,072 of them.
	helpEvery = 8 << 10
	// votesKept is how many of a member's newest votes are kept: it may be some blocks ahead.
	votesKept = 16
	// provenWithin limits the wait for a certificate, which never comes if too few voters are up.
	provenWithin = 3 * time.Second
)

// The kinds of frames between notaries: version (1), kind (1), and what the kind says.
const frameVersion = 1

const (
	frameVote        = 1  // juno.AppendSignedVote
	frameMissing     = 2  // newest epoch (4) and entry (8) that the sender has a proof of
	frameCertificate = 3  // juno.AppendCertificate, detached
	frameEpoch       = 4  // juno.AppendEpochChange
	frameCheckpoint  = 5  // juno.Checkpoint.Body, key id (8), signature (64)
	frameCertified   = 6  // juno.AppendCheckpointCertificate
	frameWanted      = 7  // height (8) of a bootstrap, 0 for the newest
	frameBootstrap   = 8  // the height that was asked for (8), bootstrap.bytes or nothing
	frameIntroduce   = 9  // the ID of a peer of CometBFT, and the text of its introduction
	frameHeartbeat   = 10 // heartbeat.bytes
	frameExport      = 11 // stream (8), the entry before the first (8), the last entry (8)
	frameChunk       = 12 // stream (8), status (1), data (length-prefixed)
	frameProbe       = 13 // nothing: the receiver is to send its heartbeat at once
)

func newNotary(
	o *node.EngineOptions, g *juno.Genesis, keys *nodeKeys, writing *sync.Mutex,
	failed func(error),
) (*notary, error) {
	n := &notary{
		options: o, keys: keys, writing: writing, failed: failed, in: make(chan heard, heardMax),
		config: o.Prefix.Config(), votes: make(map[juno.NodeID][]juno.SignedVote),
		news:     make(chan struct{}),
		progress: newProgress(o.ID, o.Prefix.Config()),
	}
	n.states.votes = make(map[juno.NodeID]*signedCheckpoint)
	var err error
	if n.members, err = verify.FromGenesis(g, o.Cluster); err != nil {
		return nil, err
	}
	for _, r := range o.Stored.Records {
		switch r.Kind {
		case juno.RecordEpoch:
			e, err := juno.ParseEpochRecord(r.Bytes)
			if err != nil {
				return nil, err
			}
			n.ends = append(n.ends, e.Change())
		case juno.RecordProof:
			if n.proof, err = juno.ParseProof(r.Bytes); err != nil {
				return nil, err
			}
		case juno.RecordCheckpoint:
			if n.states.certified, err = juno.ParseCheckpointCertificate(r.Bytes); err != nil {
				return nil, err
			}
		}
	}
	return n, n.members.ExtendAll(n.ends)
}

// sealed is called after every executed block; changed says whether it has added entries. If so, a
// voter signs the new end of the log.
func (n *notary) sealed(tip juno.Pos, changed bool, config *juno.EpochConfig) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if config.Epoch != n.config.Epoch && n.transport != nil {
		defer func() { n.transport.SetMembers(n.others()) }()
	}
	n.config, n.self.executed = config, tip.Index
	n.progress.hear(n.options.ID, n.self, config)
	if !changed {
		return nil
	}
	n.repeat()
	if err := n.sign(tip); err != nil {
		return err
	}
	return n.count()
}

// repeat asks for what is not proven yet, and sends the votes for it again.
func (n *notary) repeat() {
	n.ask()
	n.sendCheckpoint()
	for i := range n.own {
		n.sendVote(&n.own[i])
	}
}

// ask sends the others the newest epoch and entry that this node has proofs of, so that they send
// what it lacks.
func (n *notary) ask() {
	missing := juno.AppendU32(nil, n.members.Newest().Config().Epoch)
	n.send(frameMissing, juno.AppendU64(missing, uint64(n.proven())))
}

// begin signs again what was not proven when the node stopped.
func (n *notary) begin(tip juno.Pos) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.self.executed = tip.Index
	for epoch := n.members.Newest().Config().Epoch; epoch < n.config.Epoch; epoch++ {
		end := endOf(n.options, epoch, tip.Index)
		hash, ok := n.options.Log.HashAt(end)
		if !ok {
			return fmt.Errorf("the log does not hold entry %d, which ended epoch %d", end, epoch)
		}
		if err := n.sign(juno.Pos{Index: end, Hash: hash}); err != nil {
			return err
		}
	}
	if tip.Index > n.proven() {
		return n.sign(tip)
	}
	return nil
}

// sign signs a committed position, and sends the vote to the others. A node that is no voter at
// that position keeps its vote unsigned, to count the votes of the others.
func (n *notary) sign(at juno.Pos) error {
	e, err := n.options.Log.Entry(at.Index)
	if err != nil {
		return err
	}
	config := n.options.MembershipAt(at.Index - 1)
	key := n.keys.of(n.options.ID, config)
	// CometBFT has decided the entry, so the vote names it as accepted, prepared and committed.
	v := juno.SignedVote{Vote: juno.Vote{
		Term: e.Term, Node: n.options.ID, Accepted: &at, Prepared: &at, Committed: at,
	}}
	if m, votes := config.Voter(n.options.ID); votes && m.Public == key.Public() {
		v = juno.SignVote(key, n.options.Cluster, v.Vote)
	}
	// A vote replaces the older vote of the same epoch. The vote for the end of an earlier epoch
	// stays.
	n.own = slices.DeleteFunc(n.own, func(o juno.SignedVote) bool {
		return o.Term.Epoch() == e.Term.Epoch()
	})
	n.own = append(n.own, v)
	n.sendVote(&v)
	return nil
}

// sendVote sends a vote to the others, unless it is the unsigned vote of a node that is no voter.
func (n *notary) sendVote(v *juno.SignedVote) {
	if v.Key != (juno.KeyID{}) {
		n.send(frameVote, juno.AppendSignedVote(nil, v))
	}
}

// proven returns the newest entry that is proven. The entry after which the log begins counts as
// proven.
func (n *notary) proven() juno.Index {
	if n.proof == nil {
		return n.options.Log.First() - 1
	}
	return n.proof.Pos.Index
}

// connect gives the notary its transport.
func (n *notary) connect(t cluster.Transport) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.transport = t
	t.SetMembers(n.others())
}

// others returns the members to stay connected to: the newest membership, and the voters that are
// leaving it.
func (n *notary) others() *juno.EpochConfig {
	newest, leaving := newestOf(n.options, n.config), n.leaving()
	if len(leaving) == 0 {
		return newest
	}
	all := *newest
	all.Observers = slices.Concat(newest.Observers, leaving)
	return &all
}

// newestOf returns the membership of the log, or a newer one that the directory has proof of.
func newestOf(o *node.EngineOptions, logged *juno.EpochConfig) *juno.EpochConfig {
	if o.Known != nil && o.Known.Epoch > logged.Epoch {
		return o.Known
	}
	return logged
}

// close ends the waiting replies, and closes the transport.
func (n *notary) close() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.closed = true
	n.release()
	if n.transport == nil {
		return nil
	}
	return n.transport.Close()
}

// send sends a frame to all other members.
func (n *notary) send(kind byte, body []byte) {
	if n.transport == nil {
		return
	}
	frame, to := append([]byte{frameVersion, kind}, body...), n.others()
	for _, m := range slices.Concat(to.Voters, to.Observers) {
		if m.ID != n.options.ID {
			n.transport.Send(m.ID, cluster.LaneVotes, frame)
		}
	}
}

// introduce says to the others who this node is as a peer of CometBFT.
func (n *notary) introduce(peer p2p.ID, text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.send(frameIntroduce, juno.AppendText(juno.AppendText(nil, string(peer)), text))
}

// sendTo sends a frame to one member.
func (n *notary) sendTo(to juno.NodeID, lane cluster.Lane, kind byte, body []byte) {
	if n.transport != nil {
		n.transport.Send(to, lane, append([]byte{frameVersion, kind}, body...))
	}
}

// deliver takes a frame from another member. It returns at once.
func (n *notary) deliver(from juno.NodeID, frame []byte) {
	// Every read sends a heartbeat and a probe. While the notary waits for the disk, they must not
	// displace the votes.
	ofRead := len(frame) > 1 && (frame[1] == frameHeartbeat || frame[1] == frameProbe)
	if ofRead && len(n.in) > heardMax/2 {
		return
	}
	select {
	case n.in <- heard{from, frame}:
	default:
	}
}

// run handles the frames of other members until ctx ends.
func (n *notary) run(ctx context.Context) {
	for {
		select {
		case h := <-n.in:
			n.mu.Lock()
			n.failIf(n.take(h.from, h.frame))
			n.mu.Unlock()
		case <-ctx.Done():
			return
		}
	}
}

func (n *notary) failIf(err error) {
	if err != nil {
		n.failed(fmt.Errorf("write a certificate: %w", err))
	}
}

// take handles one frame. It ignores an invalid frame, which is the sender's fault. An error
// therefore means a failure of this node, such as a failed write to its log.
func (n *notary) take(from juno.NodeID, frame []byte) error {
	d := juno.NewDecoder(frame)
	d.Version(frameVersion, "frame")
	switch d.U8() {
	case frameHeartbeat:
		if h := decodeHeartbeat(d); d.Done() == nil {
			n.progress.hear(from, h, n.config)
			n.release()
		}
	case frameProbe:
		n.beatTo(from)
	case frameMissing:
		epoch, index := d.U32(), juno.Index(d.U64())
		if d.Done() == nil {
			n.help(from, epoch, index)
		}
	case frameVote:
		v := d.SignedVote()
		if d.Done() != nil || v.Node != from || v.Prepared == nil {
			return nil
		}
		n.votes[from] = append(n.votes[from], v)
		if extra := len(n.votes[from]) - votesKept; extra > 0 {
			n.votes[from] = slices.Delete(n.votes[from], 0, extra)
		}
		return n.count()
	case frameCertificate:
		c, before := d.Certificate(), n.proven()
		if d.Done() != nil {
			return nil
		}
		err := n.acceptCertificate(c)
		if n.proven() > before {
			n.ask() // there may be a next one
		}
		return err
	case frameIntroduce:
		peer, text := d.Text(2*p2p.IDByteLength), d.Text(introductionBytesMax)
		if d.Done() == nil && n.introduced != nil {
			n.introduced(from, p2p.ID(peer), text)
		}
	case frameEpoch:
		if e := d.EpochChange(); d.Done() == nil && n.missesEnd() && n.holds(&e) {
			before := len(n.ends)
			if err := n.end(&e); err != nil || len(n.ends) == before {
				return err
			}
			n.ask() // the certificates come only after the ends of all epochs
		}
	case frameCheckpoint:
		return n.takeCheckpoint(from, d)
	case frameCertified:
		if k := d.CheckpointCertificate(); d.Done() == nil {
			return n.acceptState(k)
		}
	case frameExport:
		n.exports.serve(from, d)
	case frameChunk:
		n.exports.receive(d)
	case frameWanted:
		if height := int64(d.U64()); d.Done() == nil && n.asked != nil {
			n.asked(from, height)
		}
	case frameBootstrap:
		if height := int64(d.U64()); d.Err() == nil && n.heard != nil {
			n.heard(from, height, d.Fixed(d.Rest()))
		}
	}
	return nil
}

// help answers a frameMissing, in which a node has named its newest proven epoch and entry. It
// sends the proof of that epoch's end if there is one, and otherwise a newer certificate. A node
// that is far behind gets older certificates first, so that it can make receipts for old entries
// too; see helpEvery.
func (n *notary) help(node juno.NodeID, epoch uint32, proven juno.Index) {
	kind, body := byte(frameEpoch), []byte(nil)
	switch {
	case int64(epoch) < int64(len(n.ends)):
		body = juno.AppendEpochChange(nil, &n.ends[epoch])
	// A node that has installed a state is ahead, but has no certificate until it stores its first.
	case n.proof != nil && n.proven() > proven:
		c := n.proof
		if c.Pos.Index-proven > helpEvery {
			if older, err := n.options.ProofFrom(proven + helpEvery); err == nil && older != nil {
				c = older
			}
		}
		kind, body = frameCertificate, juno.AppendCertificate(nil, c)
	default:
		return
	}
	n.sendTo(node, cluster.LaneVotes, kind, body)
}

// count makes a certificate if a quorum has voted for this node's own position in the newest proven
// epoch. The signatures are verified only then.
func (n *notary) count() error {
	epoch := n.members.Newest().Config()
	i := slices.IndexFunc(n.own, func(v juno.SignedVote) bool {
		return v.Term.Epoch() == epoch.Epoch
	})
	if i < 0 {
		return nil
	}
	mine := n.own[i]
	ring, err := epoch.Keyring(n.options.Cluster)
	if err != nil {
		return err
	}
	c := &juno.QuorumCertificate{
		Term: mine.Term, Pos: *mine.Prepared, Kind: juno.Commit, Votes: []juno.SignedVote{mine},
	}
	for _, m := range epoch.Voters {
		j := slices.IndexFunc(n.votes[m.ID], func(v juno.SignedVote) bool {
			return v.Term == mine.Term && *v.Prepared == *mine.Prepared
		})
		if j >= 0 && m.ID != mine.Node {
			c.Votes = append(c.Votes, n.votes[m.ID][j])
		}
	}
	if len(c.Votes) < epoch.Quorum() {
		return nil
	}
	// Drop the votes without a valid signature, including this node's own if it is no voter.
	// acceptCertificate then checks that a quorum remains.
	c.Votes = slices.DeleteFunc(c.Votes, func(v juno.SignedVote) bool {
		o := ring.OpenAll([]juno.Envelope{v.Envelope()}, 0)
		return o[0].By(v.Node) != nil
	})
	return n.acceptCertificate(c)
}

// acceptCertificate stores a certificate if it proves a position of this node's log that is not
// proven yet. It is stored detached, which means with the entry headers that are needed to check it
// without a log. A certificate that is invalid or cannot be detached is ignored.
func (n *notary) acceptCertificate(c *juno.QuorumCertificate) error {
	log := history{n.options.Log}
	if c.Pos.Index <= n.proven() || c.Pos.Index > n.self.executed {
		return nil
	}
	if _, err := n.members.Position(c, log); err != nil {
		return nil
	}
	detached, err := c.Detach(log)
	if err != nil {
		return nil
	}
	// Backups, archives and recoveries end at the last certificate in the log.
	if err := n.record(detached.Record()); err != nil {
		return err
	}
	n.proof = detached
	n.own = slices.DeleteFunc(n.own, func(v juno.SignedVote) bool {
		return v.Prepared.Index <= c.Pos.Index
	})
	n.beat()
	close(n.news)
	n.news = make(chan struct{})
	// The certificate of a change of the membership also proves the end of an epoch.
	e, err := n.options.Log.Entry(c.Pos.Index)
	if err != nil || e.Type != juno.EntryConfig {
		return err
	}
	return n.end(&juno.EpochChange{Prev: detached.PrevHash, Entry: e, Certificate: detached})
}

// missesEnd reports whether the log knows of an epoch whose beginning is not proven.
func (n *notary) missesEnd() bool { return n.members.Newest().Config().Epoch < n.config.Epoch }

// holds reports whether this node's log has the entry that ended an epoch.
func (n *notary) holds(e *juno.EpochChange) bool {
	hash, ok := n.options.Log.HashAt(e.Entry.Index)
	return ok && hash == e.Entry.ChainHash(e.Prev)
}

// end records the end of the newest proven epoch, unless its proof is invalid. It then counts the
// votes of the next epoch, which could not be verified before.
func (n *notary) end(e *juno.EpochChange) error {
	leaving := n.leaving()
	if n.members.Extend(e) != nil {
		return nil
	}
	if n.transport != nil && !slices.Equal(leaving, n.leaving()) {
		n.transport.SetMembers(n.others())
	}
	n.ends = append(n.ends, *e)
	n.own = slices.DeleteFunc(n.own, func(v juno.SignedVote) bool {
		return v.Prepared.Index <= e.Entry.Index
	})
	r := juno.EpochRecord{Payload: e.Entry.Payload, Certificate: e.Certificate}
	if err := n.record(r.Record()); err != nil {
		return err
	}
	if n.options.Entered != nil {
		n.options.Entered()
	}
	return n.count()
}

// record appends a record, such as a certificate, to the log, and syncs it.
func (n *notary) record(r juno.Record) error {
	n.writing.Lock()
	defer n.writing.Unlock()
	if err := n.options.Log.Write(cluster.Group{Records: []juno.Record{r}}); err != nil {
		return err
	}
	return n.options.Log.Sync()
}

// flush waits until everything up to an entry is proven, and the proof is on the disk. If no quorum
// signs, it returns nil after provenWithin.
func (n *notary) flush(ctx context.Context, upto juno.Index) error {
	within, cancel := context.WithTimeout(ctx, provenWithin)
	defer cancel()
	for {
		n.mu.Lock()
		news, proven := n.news, n.proven()
		n.mu.Unlock()
		if proven >= upto || within.Err() != nil {
			return nil
		}
		select {
		case <-news:
		case <-within.Done():
			if ctx.Err() != nil {
				return ctx.Err()
			}
		}
	}
}

// history adapts this node's log to the checks of certificates.
type history struct{ consensus.Log }

var _ juno.History = history{}

// HeaderAt implements juno.History.
func (h history) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	all := h.Entries(index, index+1, 1)
	if len(all) == 0 {
		return juno.EntryHeader{}, false
	}
	return all[0].Header(), true
}
