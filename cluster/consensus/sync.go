package consensus

import (
	"fmt"

	"juno"
)

// SyncRequest asks a peer for missing entries (Y1).
//
// Signed bytes: version (1), node (4), nonce (8), term (8), commit (40), first index (8), wanted
// position (flag, then 40), bytes (uvarint).
type SyncRequest struct {
	Node   juno.NodeID
	Nonce  uint64 // the reply repeats it
	Term   juno.Term
	Commit juno.Pos   // usually the requester's committed position; zero in a repair request (X2)
	From   juno.Index // the first entry that is needed
	// Want, if not nil, asks for the chain that leads to this position, committed or not. In an
	// inherited epoch it asks for the Links that lead there.
	Want     *juno.Pos
	BytesMax int // limits the entries; 0 asks for the requester's newest vote instead (H3)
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

// syncBytesMax bounds SyncRequest.BytesMax, and so the memory that a reply can make a node
// allocate.
const syncBytesMax = 16 << 20

// SyncReply answers a SyncRequest. Its sender does not sign it, because the contents carry their
// own proofs, and the nonce ties it to the request.
//
// A reply with nonce 0 is a hint that nobody requested. It holds a commit certificate, usually the
// one that ended the receiver's epoch, or a vote in Signed. A hint in the receiver's own name comes
// from its host, and also holds the entries up to the certificate, which the host has read from an
// archive.
//
// Canonical bytes: version (1), node (4), nonce (8), entries (count, then each), proof (flag, then
// the certificate), election (flag, then the election), headers (count, then each with its
// signature), commit (40), snapshot offer (flag, then the offer); in version 2 also the signed
// vote, and in version 3 the links.
type SyncReply struct {
	Node    juno.NodeID
	Nonce   uint64
	Entries []juno.Entry            // consecutive, usually from SyncRequest.From on
	Proof   *juno.QuorumCertificate // a commit certificate within or beyond Entries
	// Election and Headers belong to the sender's current term. Headers are the leader's signed
	// headers of uncommitted appends. In round 0 they come without an election.
	Election *ElectionCertificate
	Headers  []AppendHeader
	Commit   juno.Pos // the sender's committed position
	// Snapshot is sent instead of entries if the sender no longer has them.
	Snapshot *SnapshotOffer
	// Signed is the receiver's own most advanced vote that the sender holds, if there is one (H3).
	// It answers a request with BytesMax 0. Only a reply with Signed has version 2.
	Signed *juno.SignedVote
	// Links is sent instead of entries if a node in an inherited epoch wants a position (D1). Only
	// a reply with Links has version 3.
	Links *Links
}

// These are the versions of a SyncReply. A reply has the lowest version that can hold its fields.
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

// stepSyncRequest answers a peer that lacks entries (Y1). It answers at most one request of each
// peer in a tick, and limits the entries to about Limits.SyncBytesMax, whatever the peer asks for.
// A single entry may exceed that limit.
func (c *Core) stepSyncRequest(m *SyncRequest) error {
	if m.Node == c.id {
		return fmt.Errorf("sync request of this node itself")
	}
	if !c.sync.answered.due(m.Node, c.ticks, 1) {
		return fmt.Errorf("sync request of %s: one was answered in this tick", m.Node)
	}
	c.noteRequest(m)
	// A node that starts or returns must learn of a halt before it accepts commands.
	c.reportHalt(m.Node)
	if m.BytesMax == 0 {
		c.answerRecall(m)
		return nil
	}
	r := &SyncReply{Node: c.id, Nonce: m.Nonce, Commit: c.commit}
	budget := min(m.BytesMax, c.limits.SyncBytesMax)
	// In an inherited epoch, a wanted position asks for the headers that lead to it; see
	// inherit.go.
	if m.Want != nil && c.heritage.end(m.Term.Epoch()) != nil {
		r.Links = c.links(m.From, *m.Want, budget)
		c.send([]juno.NodeID{m.Node}, r)
		return nil
	}
	// The log no longer has the entries, so offer a snapshot.
	if m.From < c.log.lowest() {
		r.Snapshot = c.offer(m)
		c.send([]juno.NodeID{m.Node}, r)
		return nil
	}
	if c.answerRepetition(m, r) {
		return nil
	}
	// Send committed entries and their certificate first, even if the peer wants a later position.
	// The peer can then commit whenever its entries reach a certificate, and holds fewer unproven
	// entries.
	r.Entries, r.Proof = c.provenRun(m.From, c.lastFor(m.Term.Epoch()), budget)
	switch {
	// The peer is in this epoch, so it can also use the uncommitted appends.
	case m.Want == nil && m.Term.Epoch() == c.epoch.config.Epoch:
		c.addTermState(r, m, budget)
	case m.Want != nil && r.Proof == nil && c.log.has(*m.Want):
		// No certificate is ahead of the peer, so send the unproven chain to the position that it
		// wants.
		r.Entries = c.log.read(m.From, m.Want.Index+1, budget)
	}
	c.noteServed(m.Node, r)
	c.send([]juno.NodeID{m.Node}, r)
	return nil
}

// lastFor returns the highest committed index that a node in an epoch can use. That is the index of
// the entry that ended the epoch or, if the epoch has not ended, the commit index.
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

// provenRun returns committed entries that start at the index from, and a commit certificate at or
// below end. The entries stop at the last certificate that they reach within budget bytes, so that
// the requester can commit them all. If not even the entries up to the first certificate fit, it
// returns as many of those as fit, or the first one if none does, together with that certificate.
func (c *Core) provenRun(from, end juno.Index, budget int) ([]juno.Entry, *juno.QuorumCertificate) {
	var entries []juno.Entry
	var proven *juno.QuorumCertificate
	for next := from; budget > 0; next = proven.Pos.Index + 1 {
		proof := c.proofFrom(next, end)
		if proof == nil {
			break
		}
		// Half of syncEntriesMax leaves space in the reply for the entries that addTermState adds.
		more := c.log.read(next, min(proof.Pos.Index+1, from+syncEntriesMax/2), budget)
		more = more[:cutAt(more, budget)] // Log.Entries has counted only the payloads
		for i := range more {
			budget -= juno.EntryBytes(&more[i])
		}
		// The entries up to this certificate do not all fit, or cannot all be read.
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

// proofFrom returns the known commit certificate with the lowest position in [from, end], or nil.
// It also searches the epoch records, whose certificates a host never leaves out. A member that has
// missed the end of an epoch can continue only with that certificate.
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

// addTermState adds to a reply the election of the current term, and the leader's uncommitted
// appends as signed headers with their entries. With those the requester can accept and vote even
// if the leader sends it nothing (docs/internals/SPECIFICATION.md §2.3). An append is added whole
// or not at all.
func (c *Core) addTermState(r *SyncReply, m *SyncRequest, budget int) {
	if !c.term.known || m.Term > c.hard.Term {
		return
	}
	r.Election = c.term.election
	if !c.hasAccepted() || len(c.term.headers) == 0 {
		return
	}
	// next is the first entry that the reply does not have yet.
	next := m.From + juno.Index(len(r.Entries))
	if next <= c.commit.Index {
		return // the requester must get the committed entries first
	}
	size := entriesBytes(r.Entries)
	for i := range c.term.headers {
		h := &c.term.headers[i]
		// A header whose entries are all before next is added without entries.
		if h.Last.Index >= next {
			more := c.log.read(next, h.Last.Index+1, budget-size)
			if juno.Index(len(more)) != h.Last.Index+1-next {
				return
			}
			size += entriesBytes(more)
			// An append may exceed the budget only in a reply that would otherwise have no entries.
			if size > budget && len(r.Entries) > 0 {
				return
			}
			r.Entries = append(r.Entries[:len(r.Entries):len(r.Entries)], more...)
			next = h.Last.Index + 1
		}
		r.Headers = append(r.Headers, *h)
	}
}

// sendEpochEnd sends the certificate that ended an epoch to a node that is still in that epoch
// (M2). It sends nothing for an inherited epoch, in which no member of this ledger takes part.
func (c *Core) sendEpochEnd(peer juno.NodeID, epoch uint32) {
	r := c.recordEnding(epoch)
	if r == nil || peer == c.id || c.heritage.end(epoch) != nil ||
		!c.sync.epochHinted.due(peer, c.ticks, c.limits.HeartbeatTicks) {
		return
	}
	c.send([]juno.NodeID{peer}, &SyncReply{Node: c.id, Proof: r.Certificate, Commit: c.commit})
}
