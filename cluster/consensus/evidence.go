package consensus

import (
	"errors"
	"fmt"

	"juno"
)

// EvidenceKind is a kind of misbehaviour.
type EvidenceKind uint8

// The kinds of evidence. The numbers are part of the format.
const (
	// EvidenceTwoChains: a leader signed two chains in one term.
	EvidenceTwoChains EvidenceKind = 1
	// EvidenceInvalid: a leader signed entries that are not valid. Every receiver validates them
	// itself, as if the leader had sent them.
	EvidenceInvalid EvidenceKind = 2
	// EvidenceTwoVotes: a voter signed two chains in one term.
	EvidenceTwoVotes EvidenceKind = 3
)

// String returns the kind in words.
func (k EvidenceKind) String() string {
	switch k {
	case EvidenceTwoChains:
		return "two chains of one leader in one term"
	case EvidenceInvalid:
		return "invalid entries"
	case EvidenceTwoVotes:
		return "votes for two chains in one term"
	}
	return fmt.Sprintf("evidence(%d)", uint8(k))
}

// Evidence is proof that a node has signed something that no correct node signs: two statements
// that contradict each other, or one that breaks the rules. Anyone who knows the node's public key
// can check a contradiction. Checking invalid entries also needs the log before them.
//
// Canonical bytes: version (1), kind (1), then by kind: two append headers, each with its
// signature, and the entry headers of the second (count, then 49 each); or an append header and its
// entries; or two signed votes.
type Evidence struct {
	What         EvidenceKind
	Headers      []AppendHeader     // two for EvidenceTwoChains, one for EvidenceInvalid
	EntryHeaders []juno.EntryHeader // EvidenceTwoChains: the entries of Headers[1], if needed
	Entries      []juno.Entry       // EvidenceInvalid: the entries of Headers[0]
	Votes        []juno.SignedVote  // two for EvidenceTwoVotes
}

const evidenceVersion = 1

// Kind implements Message.
func (*Evidence) Kind() MessageKind { return KindEvidence }

// Sender implements Message. It does not matter which node found the evidence.
func (*Evidence) Sender() juno.NodeID { return 0 }

// Accused returns the node that the evidence is against, and the term of its misbehaviour.
func (e *Evidence) Accused() (juno.NodeID, juno.Term) {
	if len(e.Votes) > 0 {
		return e.Votes[0].Node, e.Votes[0].Term
	}
	return e.Headers[0].Leader, e.Headers[0].Term
}

// Statements returns the canonical bytes of the two statements that contradict each other, with
// their signatures. For EvidenceInvalid, a is the signed header and b is the entries that it
// covers.
func (e *Evidence) Statements() (a, b []byte) {
	switch e.What {
	case EvidenceTwoVotes:
		return juno.AppendSignedVote(nil, &e.Votes[0]), juno.AppendSignedVote(nil, &e.Votes[1])
	case EvidenceTwoChains:
		return e.Headers[0].appendTo(nil), e.Headers[1].appendTo(nil)
	}
	for i := range e.Entries {
		b = juno.AppendEntry(b, &e.Entries[i])
	}
	return e.Headers[0].appendTo(nil), b
}

func (e *Evidence) statements(all []Statement) []Statement {
	for i := range e.Headers {
		all = append(all, e.Headers[i].statement())
	}
	for i := range e.Votes {
		all = append(all, voteStatement(&e.Votes[i]))
	}
	return all
}

func (*Evidence) signBy(Signer) {}

// evidenceEntriesBytesMax bounds the entries in evidence. A larger batch is not relayed: every node
// that received it from the leader finds it by itself.
const evidenceEntriesBytesMax = 1 << 20

func (e *Evidence) appendTo(b []byte) []byte {
	b = append(b, evidenceVersion, byte(e.What))
	for i := range e.Headers {
		b = e.Headers[i].appendTo(b)
	}
	for i := range e.Votes {
		b = juno.AppendSignedVote(b, &e.Votes[i])
	}
	for i := range e.Entries {
		b = juno.AppendEntry(b, &e.Entries[i])
	}
	if e.What == EvidenceTwoChains {
		b = juno.AppendUvarint(b, uint64(len(e.EntryHeaders)))
		for i := range e.EntryHeaders {
			b = juno.AppendEntryHeader(b, e.EntryHeaders[i])
		}
	}
	return b
}

func decodeEvidence(d *juno.Decoder) Message {
	d.Version(evidenceVersion, "evidence")
	e := &Evidence{What: EvidenceKind(d.U8())}
	switch e.What {
	case EvidenceTwoChains:
		e.Headers = []AppendHeader{decodeAppendHeader(d), decodeAppendHeader(d)}
		for range d.Count(appendEntriesMax) {
			if d.Err() != nil {
				return e
			}
			e.EntryHeaders = append(e.EntryHeaders, d.EntryHeader())
		}
	case EvidenceInvalid:
		e.Headers = []AppendHeader{decodeAppendHeader(d)}
		e.Entries = decodeEntries(d, e.Headers[0].Count)
	case EvidenceTwoVotes:
		e.Votes = []juno.SignedVote{d.SignedVote(), d.SignedVote()}
	default:
		d.Fail("evidence of kind %d", e.What)
	}
	return e
}

// ParseEvidence reads the bytes of a juno.RecordEvidence.
func ParseEvidence(b []byte) (*Evidence, error) {
	d := juno.NewDecoder(b)
	m := decodeEvidence(d)
	if err := d.Done(); err != nil {
		return nil, fmt.Errorf("evidence: %w", err)
	}
	return m.(*Evidence), nil
}

// Check returns an error if evidence of two chains or two votes shows no contradiction. It does not
// verify the signatures. It returns nil for EvidenceInvalid, because validating entries needs the
// log before them.
func (e *Evidence) Check() error {
	switch e.What {
	case EvidenceTwoChains:
		return e.checkChains()
	case EvidenceTwoVotes:
		a, b := &e.Votes[0], &e.Votes[1]
		if a.Node != b.Node || a.Term != b.Term || !votesConflict(a, b) {
			return fmt.Errorf("%s: the votes of %s and %s agree", e.What, a.Node, b.Node)
		}
		return nil
	}
	return nil
}

// checkChains returns nil if the two append headers prove two chains. It looks for an index at
// which one end of the first append has another hash than the second append has there. The entry
// headers supply the hashes inside the second append.
func (e *Evidence) checkChains() error {
	a, b := &e.Headers[0], &e.Headers[1]
	if a.Leader != b.Leader || a.Term != b.Term {
		return fmt.Errorf("%s: headers of %s in term %s and of %s in term %s",
			e.What, a.Leader, a.Term, b.Leader, b.Term)
	}
	// points collects the known positions of the second append's chain.
	points := []juno.Pos{b.Prev, b.Last}
	if len(e.EntryHeaders) > 0 {
		at := b.Prev
		for i := range e.EntryHeaders {
			at = juno.Pos{Index: at.Index + 1, Hash: e.EntryHeaders[i].Chain(at.Hash, at.Index+1)}
			points = append(points, at)
		}
		if at != b.Last {
			return fmt.Errorf("%s: the links lead to %s, not to %s", e.What, at, b.Last)
		}
	}
	for _, p := range points {
		if differs(a.Prev, p) || differs(a.Last, p) {
			return nil
		}
	}
	return fmt.Errorf("%s: the headers of %s agree", e.What, a.Leader)
}

// differs reports whether two positions have the same index and different hashes, and so belong to
// different chains.
func differs(a, b juno.Pos) bool { return a.Index == b.Index && a.Hash != b.Hash }

// votesConflict reports whether two votes of one voter in one term name two different chains. It
// compares accepted and prepared positions with each other, and committed positions with each
// other, but never across. A correct node that is muted has committed another chain than it
// accepted (F10).
func votesConflict(a, b *juno.SignedVote) bool {
	for _, p := range [2]*juno.Pos{a.Accepted, a.Prepared} {
		for _, q := range [2]*juno.Pos{b.Accepted, b.Prepared} {
			if p != nil && q != nil && differs(*p, *q) {
				return true
			}
		}
	}
	return differs(a.Committed, b.Committed)
}

// accusation is one kind of misbehaviour of one node. Only the first evidence for each accusation
// is kept in an epoch, since it already convicts the node (F16). The term is not part of the key,
// because a node could fill the disk by contradicting itself in billions of terms.
type accusation struct {
	node juno.NodeID
	what EvidenceKind
}

// refuseConflict refuses an append that contradicts the chain accepted in the term (N5). The node
// keeps its chain, sends the header as evidence if one that it has kept proves the conflict, and
// asks for the next term.
func (c *Core) refuseConflict(ae *Append) error {
	for i := range c.term.headers {
		e := &Evidence{
			What: EvidenceTwoChains, Headers: []AppendHeader{c.term.headers[i], ae.AppendHeader},
		}
		// The entry headers of a long atomic batch might not fit into a record. For such a batch
		// the evidence works only if the ends of the appends contradict each other.
		for j := 0; j < ae.Count && ae.Count <= appendEntriesMax; j++ {
			e.EntryHeaders = append(e.EntryHeaders, ae.Entries[j].Header())
		}
		if e.checkChains() == nil {
			c.accuse(e)
			break
		}
	}
	if ae.Leader == c.epoch.config.Leader(c.hard.Term) {
		c.requestTerm(c.hard.Term+1, CauseEvidence)
	}
	return fmt.Errorf("append of %s from %s to %s contradicts the accepted position %s",
		ae.Leader, ae.Prev, ae.Last, c.accepted.Pos)
}

// accuseInvalid sends evidence of invalid entries that the leader signed (N3), unless they are too
// large, and asks for the next term.
func (c *Core) accuseInvalid(ae *Append, why error) error {
	size := 0
	for i := range ae.Entries {
		size += juno.EntryBytes(&ae.Entries[i])
	}
	if size <= evidenceEntriesBytesMax {
		c.accuse(&Evidence{
			What: EvidenceInvalid, Headers: []AppendHeader{ae.AppendHeader}, Entries: ae.Entries,
		})
	}
	c.requestTerm(c.hard.Term+1, CauseEvidence)
	return why
}

// checkDoubleVote sends evidence if a voter's votes contradict each other.
func (c *Core) checkDoubleVote(voter int, vote *juno.SignedVote) {
	// Two votes can conflict only at an index that both name. So skip the stored votes that lie
	// entirely below the lowest index of the new one.
	r, lowest := c.votes[voter].inTerm(vote.Term), vote.Committed.Index
	for _, p := range [2]*juno.Pos{vote.Accepted, vote.Prepared} {
		if p != nil {
			lowest = min(lowest, p.Index)
		}
	}
	for i, top := range r.tops {
		if top >= lowest && votesConflict(&r.votes[i], vote) {
			c.accuse(&Evidence{
				What: EvidenceTwoVotes, Votes: []juno.SignedVote{r.votes[i], *vote},
			})
			return
		}
	}
}

// accuse stores evidence and sends it to all peers, if it is the first of its kind against the node
// in this epoch. Evidence that ends the current term is sent once in each term even if it is not
// the first, because the others may need it to leave a leader that was convicted before. An
// observer sends no evidence.
func (c *Core) accuse(e *Evidence) {
	node, _ := e.Accused()
	a := accusation{node, e.What}
	// c.term.exposed says that this node has already sent evidence that ends this term.
	first, ends := !c.accused[a], c.endsTerm(e) && !c.term.exposed
	if !first && !ends {
		return
	}
	c.term.exposed = c.term.exposed || ends
	if first {
		c.accused[a] = true
		c.keepEvidence(e)
	}
	if len(c.epoch.peers) > 0 && c.role != Observer {
		c.send(c.epoch.peers, e)
	}
}

// endsTerm reports whether evidence shows that the leader of the current term has signed two chains
// or invalid entries in this term.
func (c *Core) endsTerm(e *Evidence) bool {
	node, term := e.Accused()
	return e.What != EvidenceTwoVotes && term == c.hard.Term &&
		node == c.epoch.config.Leader(term)
}

// keepEvidence adds evidence to the log.
func (c *Core) keepEvidence(e *Evidence) {
	// Write the commit index in the same group, so that after a restart it is not below the index
	// of this record. The indices of the records of one kind must never decrease.
	c.out.lazyHard = true
	c.writeLazily(juno.Record{
		Kind: juno.RecordEvidence, Index: min(c.commit.Index, c.out.durable),
		Bytes: e.appendTo(nil),
	})
	c.out.ready.Evidence = append(c.out.ready.Evidence, e)
}

// restoreEvidence marks the accusation of an evidence record as made, if it belongs to the current
// epoch.
func (c *Core) restoreEvidence(b []byte) error {
	e, err := ParseEvidence(b)
	if err != nil {
		return err
	}
	if node, term := e.Accused(); term.Epoch() == c.epoch.config.Epoch {
		c.accused[accusation{node, e.What}] = true
	}
	return nil
}

// stepEvidence processes evidence that another node found.
func (c *Core) stepEvidence(e *Evidence) error {
	node, term := e.Accused()
	if term.Epoch() != c.epoch.config.Epoch {
		return fmt.Errorf("evidence against %s of term %s: epoch %d", node, term,
			c.epoch.config.Epoch)
	}
	if e.What == EvidenceInvalid {
		if len(e.Headers) != 1 {
			return errors.New("evidence of invalid entries without their header")
		}
		// The node validates the entries itself, and makes its own accusation if they are invalid.
		return c.stepAppend(&Append{AppendHeader: e.Headers[0], Entries: e.Entries})
	}
	if err := e.Check(); err != nil {
		return err
	}
	if node == c.id && c.epoch.votes() {
		// This node signed no such thing as far as it knows, so its log is an older copy, or
		// another process has its key (H3).
		if e.What == EvidenceTwoVotes {
			c.stopVoting(term, reachOf(&e.Votes[1]), e.Votes)
		} else {
			c.stopVoting(term, e.Headers[1].Last, nil)
		}
		return nil
	}
	c.accuse(e)
	if c.endsTerm(e) {
		c.requestTerm(term+1, CauseEvidence)
	}
	return nil
}
