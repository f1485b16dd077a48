package consensus

import (
	"fmt"

	"juno"
)

// SyncRequest asks a peer for missing entries (SYNCREQ).
//
// Signed bytes: version (1), node (4), nonce (8), term (8), commit (40), first index (8), wanted
// position (flag, then 40), bytes (uvarint).
type SyncRequest struct {
	Node   juno.NodeID
	Nonce  uint64 // the answer repeats it
	Term   juno.Term
	Commit juno.Pos   // of the requester, which has everything up to it
	From   juno.Index // first entry that is needed
	// Want, if not nil, asks for the chain that leads to this position, final or not. In an
	// inherited epoch it asks for its Links.
	Want     *juno.Pos
	BytesMax int // 0 asks for no entries, but for the newest vote of the requester (H3)
	signed
}

const syncRequestVersion = 1

// Kind implements Message.
func (*SyncRequest) Kind() MessageKind { return KindSyncRequest }

// Sender implements Message.
func (s *SyncRequest) Sender() juno.NodeID { return s.Node }

func (s *SyncRequest) body() []byte {
	b := juno.AppendU32(append(make([]byte, 0, 128), syncRequestVersion), uint32(s.Node))
	b = juno.AppendU64(juno.AppendU64(b, s.Nonce), uint64(s.Term))
	b = juno.AppendU64(juno.AppendPos(b, s.Commit), uint64(s.From))
	b = juno.AppendBool(b, s.Want != nil)
	if s.Want != nil {
		b = juno.AppendPos(b, *s.Want)
	}
	return juno.AppendUvarint(b, uint64(s.BytesMax))
}

func (s *SyncRequest) statements(all []Statement) []Statement {
	return append(all, Statement{
		Epoch: s.Term.Epoch(), Node: s.Node, Anywhere: true,
		Envelope: s.envelope(juno.KindSync, s.body()),
	})
}

func (s *SyncRequest) signBy(by Signer) { s.sign(by, juno.KindSync, s.body()) }

func (s *SyncRequest) appendTo(b []byte) []byte { return s.signed.appendTo(append(b, s.body()...)) }

func decodeSyncRequest(d *juno.Decoder) Message {
	d.Version(syncRequestVersion, "sync request")
	s := &SyncRequest{Node: juno.NodeID(d.U32()), Nonce: d.U64(), Term: juno.Term(d.U64())}
	s.Commit, s.From = d.Pos(), juno.Index(d.U64())
	if d.Bool() {
		p := d.Pos()
		s.Want = &p
	}
	s.BytesMax = d.Count(syncBytesMax)
	if d.Err() == nil && (s.Node == 0 || s.From <= s.Commit.Index) {
		d.Fail("sync request of %s for entries from %d after %s", s.Node, s.From, s.Commit)
	}
	s.decode(d)
	return s
}

// syncBytesMax bounds the size of a request, and so what a reply can make a node allocate.
const syncBytesMax = 16 << 20

// SyncReply answers a SyncRequest (SYNCRESP). Its sender does not sign it: the contents prove
// themselves, and the nonce ties it to the request. With nonce 0 it is a hint that was not
// requested: a commit certificate, usually the one that ended the receiver's epoch. A hint in
// the receiver's own name also has the entries up to it, which its host has read from an archive.
//
// Canonical bytes: version (1), node (4), nonce (8), entries (count, then each), proof (flag, then
// the certificate), election (flag, then the election), headers (count, then each with its
// signature), commit (40), snapshot offer (flag, then the offer); in version 2 also the signed
// vote, and in version 3 the links.
type SyncReply struct {
	Node    juno.NodeID
	Nonce   uint64
	Entries []juno.Entry            // without gap, from SyncRequest.From on
	Proof   *juno.QuorumCertificate // commit certificate of a position in or beyond the entries
	// Election and Headers are of the sender's term: the signed headers of entries that are not
	// final yet. Headers without an election are of round 0.
	Election *ElectionCertificate
	Headers  []AppendHeader
	Commit   juno.Pos // of the sender
	// Snapshot is there instead of the entries if the sender no longer has them.
	Snapshot *SnapshotOffer
	// Signed answers a request for nothing (BytesMax 0): the newest vote of the requester that the
	// sender holds, if there is one (H3). Only such an answer has version 2.
	Signed *juno.SignedVote
	// Links are there instead of the entries if a node in an inherited epoch wants a position (D1).
	// Only such an answer has version 3.
	Links *Links
}

const (
	syncReplyVersion       = 1
	syncReplySignedVersion = 2
	syncReplyLinksVersion  = 3
)

// Kind implements Message.
func (*SyncReply) Kind() MessageKind { return KindSyncReply }

// Sender implements Message.
func (s *SyncReply) Sender() juno.NodeID { return s.Node }

func (s *SyncReply) statements(all []Statement) []Statement {
	all = certificateStatements(all, s.Proof)
	all = s.Election.statements(all)
	for i := range s.Headers {
		all = append(all, s.Headers[i].statement())
	}
	if s.Signed != nil {
		all = append(all, voteStatement(s.Signed))
	}
	return s.Snapshot.statements(all)
}

func (*SyncReply) signBy(Signer) {}

func (s *SyncReply) appendTo(b []byte) []byte {
	version := byte(syncReplyVersion)
	if s.Signed != nil {
		version = syncReplySignedVersion
	} else if s.Links != nil {
		version = syncReplyLinksVersion
	}
	b = juno.AppendU32(append(b, version), uint32(s.Node))
	b = juno.AppendUvarint(juno.AppendU64(b, s.Nonce), uint64(len(s.Entries)))
	for i := range s.Entries {
		b = juno.AppendEntry(b, &s.Entries[i])
	}
	b = appendOptionalElection(appendOptionalCertificate(b, s.Proof), s.Election)
	b = juno.AppendUvarint(b, uint64(len(s.Headers)))
	for i := range s.Headers {
		b = s.Headers[i].appendTo(b)
	}
	b = appendOptionalOffer(juno.AppendPos(b, s.Commit), s.Snapshot)
	if s.Signed != nil {
		b = juno.AppendSignedVote(b, s.Signed)
	} else if s.Links != nil {
		b = s.Links.appendTo(b)
	}
	return b
}

// syncEntriesMax bounds the entries of one reply.
const syncEntriesMax = 1 << 17

func decodeSyncReply(d *juno.Decoder) Message {
	version := d.U8()
	if version < syncReplyVersion || version > syncReplyLinksVersion {
		d.Fail("sync reply of version %d, this program knows %d to %d", version, syncReplyVersion,
			syncReplyLinksVersion)
	}
	s := &SyncReply{Node: juno.NodeID(d.U32()), Nonce: d.U64()}
	s.Entries = decodeEntries(d, d.Count(syncEntriesMax))
	s.Proof, s.Election = decodeOptionalCertificate(d), decodeOptionalElection(d)
	for range d.Count(headersMax) {
		if d.Err() != nil {
			return s
		}
		s.Headers = append(s.Headers, decodeAppendHeader(d))
	}
	s.Commit, s.Snapshot = d.Pos(), decodeOptionalOffer(d)
	if version == syncReplySignedVersion {
		v := d.SignedVote()
		s.Signed = &v
	} else if version == syncReplyLinksVersion {
		s.Links = decodeLinks(d)
	}
	return s
}

// stepSyncRequest answers a peer that misses entries (Y1): at most one request per peer and tick,
// and no more bytes than this node would request itself.
func (c *Core) stepSyncRequest(m *SyncRequest) error {
	if m.Node == c.id {
		return fmt.Errorf("sync request of this node itself")
	}
	if !c.sync.answered.due(m.Node, c.ticks, 1) {
		return fmt.Errorf("sync request of %s: one was answered in this tick", m.Node)
	}
	c.noteRequest(m)
	c.reportHalt(m.Node) // a node that starts or returns must know it before it takes commands
	if m.BytesMax == 0 {
		c.answerRecall(m)
		return nil
	}
	r := &SyncReply{Node: c.id, Nonce: m.Nonce, Commit: c.commit}
	budget := min(m.BytesMax, c.limits.SyncBytesMax)
	if m.Want != nil && c.heritage.end(m.Term.Epoch()) != nil {
		r.Links = c.links(m.From, *m.Want, budget)
		c.send([]juno.NodeID{m.Node}, r)
		return nil
	}
	if m.From < c.log.lowest() {
		r.Snapshot = c.offer(m)
		c.send([]juno.NodeID{m.Node}, r)
		return nil
	}
	if c.answerRepetition(m, r) {
		return nil
	}
	// What is final comes first, with its proof, also on the way to a wanted position: so every
	// answer brings the node further, and it never holds much that nothing proves.
	r.Entries, r.Proof = c.provenRun(m.From, c.lastFor(m.Term.Epoch()), budget)
	switch {
	case m.Want == nil && m.Term.Epoch() == c.epoch.config.Epoch:
		c.addTermState(r, m, budget)
	case m.Want != nil && r.Proof == nil && c.log.has(*m.Want):
		r.Entries = c.log.read(m.From, m.Want.Index+1, budget)
	}
	c.noteServed(m.Node, r)
	c.send([]juno.NodeID{m.Node}, r)
	return nil
}

// lastFor returns the last index that a node of an epoch can use: that of the entry that ended the
// epoch, or the commit index.
func (c *Core) lastFor(epoch uint32) juno.Index {
	if r := c.recordEnding(epoch); r != nil {
		return r.Certificate.Pos.Index
	}
	return c.commit.Index
}

// recordEnding returns the record that ended an epoch, or nil if it is not known.
func (c *Core) recordEnding(epoch uint32) *juno.EpochRecord {
	for _, r := range c.past {
		if r.Next.Epoch == epoch+1 {
			return r
		}
	}
	return nil
}

// provenRun returns final entries from an index on, up to the last certificate that they reach
// within the budget, and that certificate; or, if not even the entries up to the first certificate
// fit, their beginning and that certificate. So the requester commits at every certificate.
func (c *Core) provenRun(from, end juno.Index, budget int) ([]juno.Entry, *juno.QuorumCertificate) {
	var entries []juno.Entry
	var proven *juno.QuorumCertificate
	for next := from; budget > 0; next = proven.Pos.Index + 1 {
		proof := c.proofFrom(next, end)
		if proof == nil {
			break
		}
		more := c.log.read(next, min(proof.Pos.Index+1, from+syncEntriesMax/2), budget)
		more = more[:cutAt(more, budget)] // Log counts only the payloads
		for i := range more {
			budget -= juno.EntryBytes(&more[i])
		}
		if budget < 0 || next+juno.Index(len(more)) <= proof.Pos.Index {
			if proven == nil {
				return more, proof
			}
			break
		}
		entries, proven = append(entries, more...), proof
	}
	return entries, proven
}

// proofFrom returns the commit certificate with the lowest position in [from, end] that is known
// here, or nil. The ends of epochs have theirs in their records, which are never left out: a member
// that missed one can go on only from there.
func (c *Core) proofFrom(from, end juno.Index) *juno.QuorumCertificate {
	var lowest *juno.QuorumCertificate
	consider := func(p *juno.QuorumCertificate) {
		if p != nil && p.Pos.Index >= from && p.Pos.Index <= end &&
			(lowest == nil || p.Pos.Index < lowest.Pos.Index) {
			lowest = p
		}
	}
	if proof, ok := c.log.store.Certificate(from); ok {
		consider(proof)
	}
	consider(c.newestProof) // it may not be written yet
	for _, r := range c.past {
		consider(r.Certificate)
	}
	return lowest
}

// addTermState adds the headers that the leader of the present term has signed beyond the commit
// index. With them the requester can accept and vote, even if the leader does not send to it
// (docs/SPECIFICATION.md §2.3).
func (c *Core) addTermState(r *SyncReply, m *SyncRequest, budget int) {
	if !c.term.known || m.Term > c.hard.Term {
		return
	}
	r.Election = c.term.election
	if !c.hasAccepted() || len(c.term.headers) == 0 {
		return
	}
	next := m.From + juno.Index(len(r.Entries))
	if next <= c.commit.Index {
		return // final entries come first
	}
	size := entriesBytes(r.Entries)
	for i := range c.term.headers {
		h := &c.term.headers[i]
		if h.Last.Index >= next {
			more := c.log.read(next, h.Last.Index+1, budget-size)
			if juno.Index(len(more)) != h.Last.Index+1-next {
				return
			}
			size += entriesBytes(more)
			if size > budget && len(r.Entries) > 0 {
				return
			}
			r.Entries = append(r.Entries[:len(r.Entries):len(r.Entries)], more...)
			next = h.Last.Index + 1
		}
		r.Headers = append(r.Headers, *h)
	}
}

// sendEpochEnd sends the end of its epoch to a node that does not know it yet (M2).
func (c *Core) sendEpochEnd(peer juno.NodeID, epoch uint32) {
	r := c.recordEnding(epoch)
	if r == nil || peer == c.id || c.heritage.end(epoch) != nil || // no member speaks in that one
		!c.sync.epochHinted.due(peer, c.ticks, c.limits.HeartbeatTicks) {
		return
	}
	c.send([]juno.NodeID{peer}, &SyncReply{Node: c.id, Proof: r.Certificate, Commit: c.commit})
}
