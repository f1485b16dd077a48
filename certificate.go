package juno

import (
	"cmp"
	"fmt"
)

// Of the n voters of an epoch, f = floor((n-1)/3) may be Byzantine. q = ceil((n+f+1)/2) voters are
// a quorum; any two quorums share a correct voter. A term belongs to an epoch and has one leader,
// which is a function of the term.
//
// A node reports its progress in a [Vote]. A [QuorumCertificate] holds the votes of a quorum in one
// term. A certificate of kind [Prepare] proves that no conflicting position can be committed in
// that term. A certificate of kind [Commit] proves that its position, and everything before it, is
// committed and can never change.

// CertificateKind says what a quorum attests.
type CertificateKind uint8

// The kinds of certificates, and what each proves of its position. The numbers are part of the
// format.
const (
	Prepare CertificateKind = 1 // a quorum accepted it: nothing conflicting can commit in the term
	Commit  CertificateKind = 2 // a quorum prepared it: it is committed
)

// String returns "prepare" or "commit".
func (k CertificateKind) String() string {
	switch k {
	case Prepare:
		return "prepare"
	case Commit:
		return "commit"
	}
	return fmt.Sprintf("certificate(%d)", uint8(k))
}

// certificateHeadersMax limits how far a vote may be ahead of the certificate's position. It equals
// the size of a leader's window of entries in flight, although an atomic batch can be longer
// (docs/internals/SPECIFICATION.md, N1 and N13).
const certificateHeadersMax = 65536

// QuorumCertificate (a QC) proves that a quorum of voters supported a position in one term. With
// it, anyone who knows the epoch's members can check offline that the position, and everything
// before it, was accepted (Prepare) or is committed (Commit).
//
// A vote may be for a later position on the same chain. A verifier that holds the log checks this
// against the log. For any other verifier, a detached certificate carries the entry headers that
// lead from the certificate's position to the votes.
type QuorumCertificate struct {
	Term  Term
	Pos   Pos
	Kind  CertificateKind
	Votes []SignedVote
	// Detached is set if the certificate carries the three fields below, so that it can be checked
	// without a log. PrevHash is the chain hash before Pos. Head is the header of the entry at Pos,
	// which shows that entry's term. Headers are the headers of the entries from Pos.Index+1 up to
	// the furthest vote.
	Detached bool
	PrevHash Hash
	Head     EntryHeader
	Headers  []EntryHeader
}

// Rank orders certificates (F2 of docs/internals/SPECIFICATION.md): by term, and by index within a
// term, never by index alone. A certificate of a later term can have a lower index, if that term
// abandoned the tail of the log.
type Rank struct {
	Term  Term
	Index Index
}

// Less reports whether r ranks below other.
func (r Rank) Less(other Rank) bool { return r.Compare(other) < 0 }

// Compare returns -1, 0 or +1, as r ranks below, with or above other.
func (r Rank) Compare(other Rank) int {
	return cmp.Or(cmp.Compare(r.Term, other.Term), cmp.Compare(r.Index, other.Index))
}

// Rank returns the rank of the certificate.
func (c *QuorumCertificate) Rank() Rank { return Rank{Term: c.Term, Index: c.Pos.Index} }

// History is the part of a log that a verifier knows: its own log, or the headers that a Detached
// certificate carries.
type History interface {
	// HashAt returns the chain hash at index, and whether the history includes that index.
	HashAt(index Index) (Hash, bool)
	// HeaderAt returns the entry at index without its payload, and whether it is known.
	HeaderAt(index Index) (EntryHeader, bool)
}

// detachedHistory is the range of the log that a detached certificate carries.
type detachedHistory struct {
	first   Index // the index of hashes[0] and headers[0]
	hashes  []Hash
	headers []EntryHeader
}

func (h *detachedHistory) HashAt(i Index) (Hash, bool) {
	if i < h.first || i-h.first >= Index(len(h.hashes)) {
		return Hash{}, false
	}
	return h.hashes[i-h.first], true
}

func (h *detachedHistory) HeaderAt(i Index) (EntryHeader, bool) {
	if i < h.first || i-h.first >= Index(len(h.headers)) {
		return EntryHeader{}, false
	}
	return h.headers[i-h.first], true
}

// history computes the chain hashes of the entry headers that a detached certificate carries.
func (c *QuorumCertificate) history() History {
	h := &detachedHistory{first: c.Pos.Index}
	prev := c.PrevHash
	for i, l := range append([]EntryHeader{c.Head}, c.Headers...) {
		prev = l.Chain(prev, c.Pos.Index+Index(i))
		h.hashes = append(h.hashes, prev)
		h.headers = append(h.headers, l)
	}
	return h
}

// Detach returns the certificate with the entry headers that its votes need, so that it can be
// checked without a log. log must be the log that the certificate was made from.
func (c *QuorumCertificate) Detach(log History) (*QuorumCertificate, error) {
	if c.Detached {
		return c, nil
	}
	furthest := c.Pos.Index
	for i := range c.Votes {
		furthest = max(furthest, c.support(&c.Votes[i]).Index)
	}
	if furthest-c.Pos.Index > certificateHeadersMax {
		return nil, fmt.Errorf("%s certificate at %s: a vote is for index %d, more than %d further",
			c.Kind, c.Pos, furthest, certificateHeadersMax)
	}
	d := &QuorumCertificate{Term: c.Term, Pos: c.Pos, Kind: c.Kind, Votes: c.Votes, Detached: true}
	// held turns false at the first hash or header that log lacks.
	var held bool
	if d.PrevHash, held = log.HashAt(c.Pos.Index - 1); held {
		d.Head, held = log.HeaderAt(c.Pos.Index)
	}
	for i := c.Pos.Index + 1; held && i <= furthest; i++ {
		var l EntryHeader
		if l, held = log.HeaderAt(i); held {
			d.Headers = append(d.Headers, l)
		}
	}
	if !held {
		return nil, fmt.Errorf("%s certificate at %s: the log does not hold all of [%d,%d)",
			c.Kind, c.Pos, c.Pos.Index-1, furthest+1)
	}
	return d, nil
}

// support returns the lowest position in the vote that can support the certificate, because that
// position needs the fewest headers. It returns the zero Pos if there is none.
func (c *QuorumCertificate) support(v *SignedVote) Pos {
	var found Pos
	for _, p := range []*Pos{v.Prepared, v.Accepted} {
		// A prepared position supports either kind of certificate. An accepted position supports
		// only a prepare certificate.
		counts := p != nil && p.Index >= c.Pos.Index && (p == v.Prepared || c.Kind == Prepare)
		if counts && (found.Index == 0 || p.Index < found.Index) {
			found = *p
		}
	}
	return found
}

// Check verifies everything but the signatures. The votes must come from a quorum of distinct
// voters of cfg. Each must be of the certificate's term, and for its position or a later one on the
// same chain. The entry at the position must satisfy [TermMatch] (docs/internals/SPECIFICATION.md
// §3.3). log may be nil if the certificate is Detached.
func (c *QuorumCertificate) Check(cfg *EpochConfig, log History) error {
	if c.Detached {
		log = c.history()
	}
	if err := c.checkPosition(cfg, log); err != nil {
		return err
	}
	seen := make(map[NodeID]bool, len(c.Votes))
	for i := range c.Votes {
		v := &c.Votes[i]
		if _, ok := cfg.Voter(v.Node); !ok || seen[v.Node] || v.Term != c.Term {
			return fmt.Errorf("%s certificate at %s: vote %d, of %s in term %s, does not count",
				c.Kind, c.Pos, i, v.Node, v.Term)
		}
		seen[v.Node] = true
		if !c.covers(v, log) {
			return fmt.Errorf("%s certificate at %s: the vote of %s is for another chain",
				c.Kind, c.Pos, v.Node)
		}
	}
	if len(seen) < cfg.Quorum() {
		return fmt.Errorf("%s certificate at %s: %d votes, want %d",
			c.Kind, c.Pos, len(seen), cfg.Quorum())
	}
	return nil
}

// checkPosition checks that the certificate belongs to cfg's epoch, and that log has its position,
// with an entry that satisfies TermMatch.
func (c *QuorumCertificate) checkPosition(cfg *EpochConfig, log History) error {
	if c.Term.Epoch() != cfg.Epoch || (c.Kind != Prepare && c.Kind != Commit) {
		return fmt.Errorf("%s certificate of term %s, want one of epoch %d",
			c.Kind, c.Term, cfg.Epoch)
	}
	if c.Pos.Index == 0 {
		return fmt.Errorf("%s certificate at index 0: the first entry has index 1", c.Kind)
	}
	if log == nil {
		return fmt.Errorf("%s certificate at %s: no log to check it against", c.Kind, c.Pos)
	}
	if h, ok := log.HashAt(c.Pos.Index); !ok || h != c.Pos.Hash {
		return fmt.Errorf("%s certificate at %s: the log has hash %s there",
			c.Kind, c.Pos, h.Short())
	}
	head, ok := log.HeaderAt(c.Pos.Index)
	if !ok || !TermMatch(head, c.Term) {
		return fmt.Errorf("%s certificate of term %s at %s: the entry is of term %s",
			c.Kind, c.Term, c.Pos, head.Term)
	}
	return nil
}

// TermMatch reports whether a vote or certificate of term t may count at the entry with the header
// head. It counts only at an entry of that very term, or at the entry that ends the term's epoch.
// The safety of the protocol rests on this rule (docs/internals/SPECIFICATION.md, F1).
func TermMatch(head EntryHeader, t Term) bool {
	return head.Term == t || (head.Type == EntryConfig && head.Term.Epoch() == t.Epoch())
}

// covers reports whether a vote is for c.Pos or for a later position on the same chain. As in
// support, an accepted position counts only for a prepare certificate.
func (c *QuorumCertificate) covers(v *SignedVote, log History) bool {
	on := func(p *Pos) bool {
		if p == nil || p.Index < c.Pos.Index {
			return false
		}
		h, ok := log.HashAt(p.Index)
		return ok && h == p.Hash
	}
	return on(v.Prepared) || (c.Kind == Prepare && on(v.Accepted))
}

// Verify does Check, and also verifies the signatures. ring must hold the keys of cfg.
func (c *QuorumCertificate) Verify(cfg *EpochConfig, ring *Keyring, log History) error {
	if err := c.Check(cfg, log); err != nil {
		return err
	}
	envelopes := make([]Envelope, len(c.Votes))
	for i := range c.Votes {
		envelopes[i] = c.Votes[i].Envelope()
	}
	for i, o := range ring.OpenAll(envelopes, 0) {
		if err := o.By(c.Votes[i].Node); err != nil {
			return fmt.Errorf("%s certificate at %s: vote of %s: %w", c.Kind, c.Pos,
				c.Votes[i].Node, err)
		}
	}
	return nil
}

// These are the version byte of an encoded certificate, and its only flag.
const (
	certificateVersion  = 1
	certificateDetached = 1
)

// AppendCertificate appends the canonical bytes: version (1), kind (1), flags (1: bit 0 detached),
// term (8), position (40), votes (count, then signed votes). A detached certificate continues with
// PrevHash (32), Head (49) and Headers (count, then 49 each).
func AppendCertificate(b []byte, c *QuorumCertificate) []byte {
	flags := byte(0)
	if c.Detached {
		flags = certificateDetached
	}
	b = append(b, certificateVersion, byte(c.Kind), flags)
	b = AppendPos(AppendU64(b, uint64(c.Term)), c.Pos)
	b = AppendUvarint(b, uint64(len(c.Votes)))
	for i := range c.Votes {
		b = AppendSignedVote(b, &c.Votes[i])
	}
	if !c.Detached {
		return b
	}
	b = AppendEntryHeader(append(b, c.PrevHash[:]...), c.Head)
	b = AppendUvarint(b, uint64(len(c.Headers)))
	for _, l := range c.Headers {
		b = AppendEntryHeader(b, l)
	}
	return b
}

// Certificate reads what AppendCertificate wrote. It checks the form only.
func (d *Decoder) Certificate() *QuorumCertificate {
	d.Version(certificateVersion, "certificate")
	c := &QuorumCertificate{Kind: CertificateKind(d.U8())}
	flags := d.U8()
	if d.err == nil && ((c.Kind != Prepare && c.Kind != Commit) || flags > certificateDetached) {
		d.fail("%s certificate with flags %d", c.Kind, flags)
	}
	c.Term, c.Pos = Term(d.U64()), d.Pos()
	for range d.Count(VotersMax) {
		if d.err != nil {
			return c
		}
		c.Votes = append(c.Votes, d.SignedVote())
	}
	if c.Detached = flags&certificateDetached != 0; !c.Detached {
		return c
	}
	c.PrevHash, c.Head = d.Hash(), d.EntryHeader()
	for range d.Count(certificateHeadersMax) {
		if d.err != nil {
			return c
		}
		c.Headers = append(c.Headers, d.EntryHeader())
	}
	return c
}

// Vote is a node's report of its log in one term, which it sends to all other nodes. Votes are
// cumulative: a node that accepted a position accepted everything before it.
//
// Canonical bytes: version (1), term (8), node (4), flags (1: bit 0 Accepted is there, bit 1
// Prepared is there), Accepted (40, if there), Prepared (40, if there), Committed (40).
type Vote struct {
	Term Term
	Node NodeID
	// Accepted is the end of the chain that the node received from the leader of Term and has on
	// disk. It is nil if the node has accepted nothing in that term, or may accept no more in it
	// (docs/internals/SPECIFICATION.md, F10).
	Accepted *Pos
	// Prepared is a position of Term for which the node has a prepare certificate on disk. It is
	// nil if there is none, or if Accepted is nil.
	Prepared *Pos
	// Committed is the newest position that the node knows to be committed.
	Committed Pos
}

// These are the version byte of an encoded vote, and its two flags.
const (
	voteVersion  = 1
	voteAccepted = 1
	votePrepared = 2
)

// Body returns the canonical bytes, which are what the node signs.
func (c *Vote) Body() []byte {
	flags := byte(0)
	if c.Accepted != nil {
		flags |= voteAccepted
	}
	if c.Prepared != nil {
		flags |= votePrepared
	}
	b := append(make([]byte, 0, 144), voteVersion)
	b = AppendU32(AppendU64(b, uint64(c.Term)), uint32(c.Node))
	b = append(b, flags)
	if c.Accepted != nil {
		b = AppendPos(b, *c.Accepted)
	}
	if c.Prepared != nil {
		b = AppendPos(b, *c.Prepared)
	}
	return AppendPos(b, c.Committed)
}

// vote reads what Vote.Body wrote.
func (d *Decoder) vote() (c Vote) {
	d.Version(voteVersion, "vote")
	c.Term, c.Node = Term(d.U64()), NodeID(d.U32())
	flags := d.U8()
	if flags > voteAccepted|votePrepared || (d.err == nil && c.Node == 0) {
		d.fail("vote of %s with flags %d", c.Node, flags)
	}
	if flags&voteAccepted != 0 {
		p := d.Pos()
		c.Accepted = &p
	}
	if flags&votePrepared != 0 {
		p := d.Pos()
		c.Prepared = &p
	}
	c.Committed = d.Pos()
	return c
}

// SignedVote is a vote with its node's signature, not checked yet.
type SignedVote struct {
	Vote
	Key       KeyID
	Signature Signature
}

// SignVote signs a vote with the node's key.
func SignVote(key PrivateKey, cluster ClusterID, c Vote) SignedVote {
	e := Seal(key, cluster, KindVote, c.Body())
	return SignedVote{Vote: c, Key: e.Key, Signature: e.Signature}
}

// Envelope returns the vote as a statement to be opened by a Keyring.
func (c *SignedVote) Envelope() Envelope {
	return Envelope{Kind: KindVote, Key: c.Key, Body: c.Body(), Signature: c.Signature}
}

// AppendSignedVote appends the canonical bytes: the vote, the key id (8), the signature (64).
func AppendSignedVote(b []byte, c *SignedVote) []byte {
	b = append(b, c.Body()...)
	b = append(b, c.Key[:]...)
	return append(b, c.Signature[:]...)
}

// SignedVote reads what AppendSignedVote wrote.
func (d *Decoder) SignedVote() SignedVote {
	c := SignedVote{Vote: d.vote()}
	copy(c.Key[:], d.Fixed(KeyIDBytes))
	copy(c.Signature[:], d.Fixed(SignatureBytes))
	return c
}

// Checkpoint is what a voter signs after executing an entry at which all nodes take a snapshot (a
// checkpoint message of PBFT §4.3).
//
// Signed bytes: version (1), epoch (4), index (8), chain hash (32), state root (32), node (4).
type Checkpoint struct {
	Epoch     uint32 // the epoch of the entry's term
	Index     Index
	Hash      Hash // chain hash at Index
	StateRoot Hash // the hash of the state after executing entry Index
	Node      NodeID
}

const checkpointVersion = 1

// Body returns the canonical bytes, which are what the node signs.
func (p *Checkpoint) Body() []byte {
	b := AppendU32(append(make([]byte, 0, 96), checkpointVersion), p.Epoch)
	b = append(AppendU64(b, uint64(p.Index)), p.Hash[:]...)
	return AppendU32(append(b, p.StateRoot[:]...), uint32(p.Node))
}

// Envelope returns the checkpoint as a statement to be opened by a Keyring.
func (p *Checkpoint) Envelope(key KeyID, signature Signature) Envelope {
	return Envelope{Kind: KindSnapshot, Key: key, Body: p.Body(), Signature: signature}
}

// Checkpoint reads what Checkpoint.Body wrote.
func (d *Decoder) Checkpoint() Checkpoint {
	d.Version(checkpointVersion, "checkpoint")
	p := Checkpoint{Epoch: d.U32(), Index: Index(d.U64()), Hash: d.Hash()}
	p.StateRoot, p.Node = d.Hash(), NodeID(d.U32())
	if d.Err() == nil && (p.Node == 0 || p.Index == 0) {
		d.Fail("checkpoint of %s at %d", p.Node, p.Index)
	}
	return p
}

// CheckpointCertificate proves that a quorum of an epoch's voters computed the same state. It
// authenticates the cluster's snapshot at its index. Its first four fields are as in [Checkpoint].
//
// Canonical bytes: version (1), epoch (4), index (8), chain hash (32), state root (32), votes
// (count, then node (4), key id (8), signature (64) each, ascending by node).
type CheckpointCertificate struct {
	Epoch     uint32
	Index     Index
	Hash      Hash
	StateRoot Hash
	Votes     []CheckpointVote
}

// CheckpointVote is one node's signature under a checkpoint.
type CheckpointVote struct {
	Node      NodeID
	Key       KeyID
	Signature Signature
}

// Pos returns the position of the last entry that the state includes.
func (k *CheckpointCertificate) Pos() Pos { return Pos{Index: k.Index, Hash: k.Hash} }

// Checkpoint returns what the node of a vote has signed.
func (k *CheckpointCertificate) Checkpoint(v *CheckpointVote) Checkpoint {
	return Checkpoint{
		Epoch: k.Epoch, Index: k.Index, Hash: k.Hash, StateRoot: k.StateRoot, Node: v.Node,
	}
}

// Check verifies everything but the signatures: a quorum of distinct voters of cfg.
func (k *CheckpointCertificate) Check(cfg *EpochConfig) error {
	if k.Epoch != cfg.Epoch {
		return fmt.Errorf("checkpoint at %s of epoch %d: want epoch %d", k.Pos(), k.Epoch,
			cfg.Epoch)
	}
	for i, v := range k.Votes {
		if _, ok := cfg.Voter(v.Node); !ok || (i > 0 && k.Votes[i-1].Node >= v.Node) {
			return fmt.Errorf("checkpoint at %s: the vote of %s does not count", k.Pos(), v.Node)
		}
	}
	if len(k.Votes) < cfg.Quorum() {
		return fmt.Errorf("checkpoint at %s: %d votes, want %d", k.Pos(), len(k.Votes),
			cfg.Quorum())
	}
	return nil
}

// Verify does Check, and also verifies the signatures. ring must hold the keys of cfg.
func (k *CheckpointCertificate) Verify(cfg *EpochConfig, ring *Keyring) error {
	if err := k.Check(cfg); err != nil {
		return err
	}
	envelopes := make([]Envelope, len(k.Votes))
	for i := range k.Votes {
		v := &k.Votes[i]
		p := k.Checkpoint(v)
		envelopes[i] = p.Envelope(v.Key, v.Signature)
	}
	for i, o := range ring.OpenAll(envelopes, 0) {
		if err := o.By(k.Votes[i].Node); err != nil {
			return fmt.Errorf("checkpoint at %s: vote of %s: %w", k.Pos(), k.Votes[i].Node, err)
		}
	}
	return nil
}

// AppendCheckpointCertificate appends the canonical bytes of k.
func AppendCheckpointCertificate(b []byte, k *CheckpointCertificate) []byte {
	b = AppendU32(append(b, checkpointVersion), k.Epoch)
	b = append(AppendU64(b, uint64(k.Index)), k.Hash[:]...)
	b = AppendUvarint(append(b, k.StateRoot[:]...), uint64(len(k.Votes)))
	for i := range k.Votes {
		v := &k.Votes[i]
		b = append(AppendU32(b, uint32(v.Node)), v.Key[:]...)
		b = append(b, v.Signature[:]...)
	}
	return b
}

// CheckpointCertificate reads what AppendCheckpointCertificate wrote. It checks the form only.
func (d *Decoder) CheckpointCertificate() *CheckpointCertificate {
	d.Version(checkpointVersion, "checkpoint certificate")
	k := &CheckpointCertificate{Epoch: d.U32(), Index: Index(d.U64()), Hash: d.Hash()}
	k.StateRoot = d.Hash()
	for range d.Count(VotersMax) {
		if d.Err() != nil {
			return k
		}
		v := CheckpointVote{Node: NodeID(d.U32())}
		copy(v.Key[:], d.Fixed(KeyIDBytes))
		copy(v.Signature[:], d.Fixed(SignatureBytes))
		k.Votes = append(k.Votes, v)
	}
	return k
}

// Record returns the certificate as a record for the log to store.
func (k *CheckpointCertificate) Record() Record {
	return Record{
		Kind: RecordCheckpoint, Index: k.Index, Bytes: AppendCheckpointCertificate(nil, k),
	}
}

// ParseCheckpointCertificate reads the bytes of a RecordCheckpoint.
func ParseCheckpointCertificate(b []byte) (*CheckpointCertificate, error) {
	return parseWhole(b, "checkpoint certificate", (*Decoder).CheckpointCertificate)
}
