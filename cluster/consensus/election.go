package consensus

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"juno"
)

// NewTerm is the message that a node sends to the leader of a term that it has just entered. It
// names the node's HighQC, which is usually a prepare certificate. After sending it, the node signs
// nothing for older terms (R4). It corresponds to NEW-VIEW in HotStuff, and to VIEW-CHANGE in PBFT.
//
// Signed bytes: version (1), term (8), node (4), candidate (4), term of the certificate (8), its
// position (40).
type NewTerm struct {
	Term      juno.Term
	Node      juno.NodeID
	Candidate juno.NodeID // the leader of Term
	Rank      juno.Rank   // the rank of the sender's highest certificate
	Pos       juno.Pos    // that certificate's position; Rank.Index equals Pos.Index
	signed
	// Certificate proves Rank and Pos. It is nil if Pos is the base of the epoch.
	Certificate *juno.QuorumCertificate
}

const newTermVersion = 1

// Kind implements Message.
func (*NewTerm) Kind() MessageKind { return KindNewTerm }

// Sender implements Message.
func (r *NewTerm) Sender() juno.NodeID { return r.Node }

func (r *NewTerm) body() []byte {
	b := juno.AppendU64(append(make([]byte, 0, 72), newTermVersion), uint64(r.Term))
	b = juno.AppendU32(juno.AppendU32(b, uint32(r.Node)), uint32(r.Candidate))
	return juno.AppendPos(juno.AppendU64(b, uint64(r.Rank.Term)), r.Pos)
}

// own appends the signed statement of the message itself, without the votes in its certificate. In
// the names of this file, "own" always means a new-term message without its certificate.
func (r *NewTerm) own(all []Statement) []Statement {
	return append(all, Statement{
		Epoch: r.Term.Epoch(), Node: r.Node,
		Envelope: r.envelope(juno.KindNewTerm, r.body()),
	})
}

func (r *NewTerm) statements(all []Statement) []Statement {
	return certificateStatements(r.own(all), r.Certificate)
}

func (r *NewTerm) signBy(s Signer) { r.sign(s, juno.KindNewTerm, r.body()) }

// appendOwn appends the message without its certificate.
func (r *NewTerm) appendOwn(b []byte) []byte { return r.signed.appendTo(append(b, r.body()...)) }

func (r *NewTerm) appendTo(b []byte) []byte {
	return appendOptionalCertificate(r.appendOwn(b), r.Certificate)
}

func decodeNewTermOwn(d *juno.Decoder) *NewTerm {
	d.Version(newTermVersion, "new-term message")
	r := &NewTerm{
		Term: juno.Term(d.U64()), Node: juno.NodeID(d.U32()),
		Candidate: juno.NodeID(d.U32()),
	}
	r.Rank.Term, r.Pos = juno.Term(d.U64()), d.Pos()
	r.Rank.Index = r.Pos.Index
	if d.Err() == nil && (r.Node == 0 || r.Candidate == 0) {
		d.Fail("new-term of %s to %s", r.Node, r.Candidate)
	}
	r.decode(d)
	return r
}

func decodeNewTerm(d *juno.Decoder) Message {
	r := decodeNewTermOwn(d)
	r.Certificate = decodeOptionalCertificate(d)
	return r
}

// appendOptionalCertificate appends whether there is a certificate, and the certificate.
func appendOptionalCertificate(b []byte, c *juno.QuorumCertificate) []byte {
	b = juno.AppendBool(b, c != nil)
	if c != nil {
		b = juno.AppendCertificate(b, c)
	}
	return b
}

func decodeOptionalCertificate(d *juno.Decoder) *juno.QuorumCertificate {
	if !d.Bool() || d.Err() != nil {
		return nil
	}
	return d.Certificate()
}

// ElectionCertificate proves that the leader of a term may lead, and where the term's chain begins.
// It holds a quorum of new-term messages, and the certificate that the highest-ranked of them
// names. The position of that certificate is the base of the term.
//
// Canonical bytes: term (8), new-term messages (count, then each without its certificate),
// certificate of the base (flag, then the certificate).
type ElectionCertificate struct {
	Term     juno.Term
	NewTerms []*NewTerm // q, by distinct voters, in the order of their ids, without certificates
	// Base is the certificate that the highest message names. It is nil if that message names the
	// base of the epoch.
	Base *juno.QuorumCertificate
}

const electionTag = "juno1/election"

// Hash identifies the election: SHA-256 of "juno1/election" and the canonical bytes. The TermStart
// entry of the term holds it.
func (e *ElectionCertificate) Hash() juno.Hash {
	return sha256.Sum256(appendElection([]byte(electionTag), e))
}

// top returns the highest of the new-term messages: the term begins at its position.
func (e *ElectionCertificate) top() *NewTerm {
	top := e.NewTerms[0]
	for _, r := range e.NewTerms[1:] {
		if top.Rank.Less(r.Rank) {
			top = r
		}
	}
	return top
}

func (e *ElectionCertificate) statements(all []Statement) []Statement {
	if e == nil {
		return all
	}
	for _, r := range e.NewTerms {
		all = r.own(all)
	}
	return certificateStatements(all, e.Base)
}

func appendElection(b []byte, e *ElectionCertificate) []byte {
	b = juno.AppendU64(b, uint64(e.Term))
	b = juno.AppendUvarint(b, uint64(len(e.NewTerms)))
	for _, r := range e.NewTerms {
		b = r.appendOwn(b)
	}
	return appendOptionalCertificate(b, e.Base)
}

func appendOptionalElection(b []byte, e *ElectionCertificate) []byte {
	b = juno.AppendBool(b, e != nil)
	if e != nil {
		b = appendElection(b, e)
	}
	return b
}

func decodeOptionalElection(d *juno.Decoder) *ElectionCertificate {
	if !d.Bool() || d.Err() != nil {
		return nil
	}
	e := &ElectionCertificate{Term: juno.Term(d.U64())}
	for i := range d.Count(juno.VotersMax) {
		if d.Err() != nil {
			return e
		}
		r := decodeNewTermOwn(d)
		if d.Err() == nil && i > 0 && e.NewTerms[i-1].Node >= r.Node {
			d.Fail("election with the new-term messages of %s and %s in this order",
				e.NewTerms[i-1].Node, r.Node)
		}
		e.NewTerms = append(e.NewTerms, r)
	}
	e.Base = decodeOptionalCertificate(d)
	return e
}

// wantNewTerm asks for a new-term message in the next Ready. sendNewTerm decides whether one is
// still needed.
func (c *Core) wantNewTerm() {
	c.out.dirtyNewTerm = true
}

// sendNewTerm sends the node's HighQC to the leader of the current term, unless the base of the
// term is already known, the node has accepted something in the term, or it may not vote or sign.
// Like a vote, the message is built only when the host takes a Ready, so that it agrees with the
// records that are written before it is sent.
func (c *Core) sendNewTerm() {
	if !c.out.dirtyNewTerm {
		return
	}
	c.out.dirtyNewTerm = false
	if !c.mayVote() || c.term.known || c.hasAccepted() || c.mayNotSign() {
		return
	}
	leader := c.epoch.config.Leader(c.hard.Term)
	r := &NewTerm{
		Term: c.hard.Term, Node: c.id, Candidate: leader, Rank: c.highQC.Rank,
		Pos: c.highQC.Pos, Certificate: c.highQC.Certificate,
	}
	// The base of the epoch needs no certificate; see checkProven.
	if c.highQC.Pos == c.epoch.base {
		r.Certificate = nil
	}
	// The designated leader counts its own message like any other, after the sync.
	if leader == c.id {
		c.sendAfter(nil, r, true)
		return
	}
	c.sendAfter([]juno.NodeID{leader}, r, false)
}

// stepNewTerm collects new-term messages as the designated leader of the term (E4).
func (c *Core) stepNewTerm(r *NewTerm) error {
	if err := c.ofEpoch(r.Term, r.Node); err != nil {
		return err
	}
	if voter := c.epoch.voter(r.Node); voter >= 0 {
		c.noteTermChange(voter, r.Term) // a new-term message counts as a term change
	}
	if r.Term != c.hard.Term || c.role != Candidate {
		return fmt.Errorf("new-term of %s in term %s: this node is %s in term %s",
			r.Node, r.Term, c.role, c.hard.Term)
	}
	if err := c.checkNewTerm(r, r.Term); err != nil {
		return err
	}
	if err := c.checkProven(r.Rank, r.Pos, r.Certificate); err != nil {
		return fmt.Errorf("new-term of %s: %w", r.Node, err)
	}
	c.term.newTerms = insertNewTerm(c.term.newTerms, r)
	c.tryLead()
	return nil
}

// insertNewTerm adds a message to a list that is sorted by node. It replaces an earlier message of
// the same node.
func insertNewTerm(all []*NewTerm, r *NewTerm) []*NewTerm {
	i, found := slices.BinarySearchFunc(all, r.Node, func(o *NewTerm, n juno.NodeID) int {
		return int(int64(o.Node) - int64(n))
	})
	if found {
		all[i] = r
		return all
	}
	return slices.Insert(all, i, r)
}

// checkNewTerm checks a new-term message by itself, without its certificate.
func (c *Core) checkNewTerm(r *NewTerm, t juno.Term) error {
	switch leader := c.epoch.config.Leader(t); {
	case c.epoch.voter(r.Node) < 0:
		return fmt.Errorf("new-term of %s: not a voter", r.Node)
	case r.Term != t || r.Candidate != leader:
		return fmt.Errorf("new-term of %s to %s in term %s: term %s is led by %s",
			r.Node, r.Candidate, r.Term, t, leader)
	case r.Rank.Term >= t:
		// An election may rest only on certificates of earlier terms.
		return fmt.Errorf("new-term of %s in term %s with a certificate of term %s",
			r.Node, t, r.Rank.Term)
	}
	return nil
}

// checkProven checks that a certificate proves a rank and a position.
func (c *Core) checkProven(rank juno.Rank, pos juno.Pos, cert *juno.QuorumCertificate) error {
	if pos == c.epoch.base && rank == c.epoch.baseRank {
		return nil // the certificate that ended the previous epoch proves it
	}
	if c.epoch.alone() && pos == c.highQC.Pos && rank == c.highQC.Rank {
		return nil // the only voter's own disk proves it; damage may have taken the certificate
	}
	if cert == nil {
		return fmt.Errorf("certificate of term %s at %s: it is missing", rank.Term, pos)
	}
	if cert.Term != rank.Term || cert.Pos != pos {
		return fmt.Errorf("certificate of term %s at %s: it is of term %s at %s",
			rank.Term, pos, cert.Term, cert.Pos)
	}
	return c.checkCertificate(cert)
}

// checkCertificate checks a received certificate against the current membership. The certificate
// must be detached, which means that it carries its own entry headers, because this node's log may
// not reach its position.
func (c *Core) checkCertificate(cert *juno.QuorumCertificate) error {
	if !cert.Detached {
		return fmt.Errorf("certificate of term %s at %s: it holds no head", cert.Term, cert.Pos)
	}
	return cert.Check(c.epoch.config, nil)
}

// checkElection checks an election certificate of term t (docs/internals/SPECIFICATION.md §3.3).
// Its signatures are already verified.
func (c *Core) checkElection(e *ElectionCertificate, t juno.Term) error {
	if e.Term != t || len(e.NewTerms) < c.epoch.quorum {
		return fmt.Errorf("election of term %s with %d new-term messages: want %d of term %s",
			e.Term, len(e.NewTerms), c.epoch.quorum, t)
	}
	for i, r := range e.NewTerms {
		if i > 0 && e.NewTerms[i-1].Node >= r.Node {
			return fmt.Errorf("election of term %s: the new-term messages of %s and %s in this "+
				"order", t, e.NewTerms[i-1].Node, r.Node)
		}
		if err := c.checkNewTerm(r, t); err != nil {
			return fmt.Errorf("election of term %s: %w", t, err)
		}
	}
	top := e.top()
	if err := c.checkProven(top.Rank, top.Pos, e.Base); err != nil {
		return fmt.Errorf("election of term %s: %w", t, err)
	}
	return nil
}

// tryLead opens the term if this candidate has the new-term messages of a quorum, and holds the
// chains that they name (E4). It asks the senders for the chains that it lacks, or gives up the
// term if it is far behind.
func (c *Core) tryLead() {
	if c.role != Candidate || c.mayNotSign() || c.hasLed(c.hard.Term) {
		return
	}
	// held collects the messages that can be part of the election. A message that names a position
	// inside a client batch is left out, because that position could become the base.
	var held []*NewTerm
	for _, r := range c.term.newTerms {
		switch {
		// The log or a fragment has the chain, or the chain is not needed; see archived.
		case c.holds(r.Pos) || c.archived(r.Pos):
			if c.isWhole(r.Pos, c.fragmentTo(r.Pos)) {
				held = append(held, r)
			}
		case c.isFarBehind(r.Pos.Index):
			c.requestTerm(c.hard.Term+1, CauseEnd)
			return
		// Fetch the missing chain from the sender.
		case r.Node != c.id:
			c.ask(r.Node, &r.Pos)
		}
	}
	if len(held) < c.epoch.quorum {
		return
	}
	// Any quorum of messages is valid. Choose the highest-ranked ones, which drop the fewest
	// entries.
	slices.SortStableFunc(held, func(a, b *NewTerm) int {
		switch {
		case b.Rank.Less(a.Rank):
			return -1
		case a.Rank.Less(b.Rank):
			return 1
		}
		return 0
	})
	// held[0] ranks highest, so its position becomes the base. The election carries only its
	// certificate (F7).
	e := &ElectionCertificate{Term: c.hard.Term, Base: held[0].Certificate}
	for _, r := range held[:c.epoch.quorum] {
		own := *r
		own.Certificate = nil
		e.NewTerms = insertNewTerm(e.NewTerms, &own)
	}
	if held[0].Pos == c.epoch.base {
		e.Base = nil
	}
	c.openTerm(e)
}

// isFarBehind reports whether the log lacks more entries up to index than a leader may have in
// flight. Such a candidate gives up its term, because all others would wait while it fetched them
// (E8). At least f+1 correct voters hold any position that has a certificate, so one of them soon
// becomes the leader.
func (c *Core) isFarBehind(index juno.Index) bool {
	inFlight := c.limits.InFlightMax * c.limits.BatchEntriesMax
	return index > c.log.tip().Index+juno.Index(inFlight)
}

// archived reports whether a position lies before the log or in a damaged part of it, where its
// hash cannot be compared. All entries there are committed, so the chain to such a position need
// not be fetched.
func (c *Core) archived(p juno.Pos) bool {
	return p.Index+1 < c.log.lowest() || c.log.unreadable(p.Index)
}

// openTerm adopts the base of an election, and leads from there.
func (c *Core) openTerm(e *ElectionCertificate) {
	base := e.top().Pos
	if err := c.checkFits(base, c.hard.Term); err != nil {
		return
	}
	if err := c.adoptBase(base); err != nil {
		c.alarm("E4: the base of term %s cannot be taken: %v", c.hard.Term, err)
		return
	}
	c.setBase(base, e)
	// If the truncation has removed the position of HighQC, the certificate of the base replaces
	// HighQC. The log of a voting node must hold that position (F4).
	if !c.log.has(c.highQC.Pos) {
		c.raise(c.baseCertificate())
	}
	c.lead()
}

// adoptBase makes the log end at the base of the term. The log or a fragment must hold the base.
func (c *Core) adoptBase(base juno.Pos) error {
	if c.log.has(base) {
		return c.replace(base.Index, nil, nil)
	}
	f := c.fragmentTo(base)
	entries, hashes := f.followedBy(base.Index, nil, nil)
	return c.replace(f.start.Index, entries, hashes)
}

// hasLed reports whether the node has led the term, perhaps before a restart (F8).
func (c *Core) hasLed(t juno.Term) bool {
	return c.hard.EverLed && c.hard.Led >= t
}
