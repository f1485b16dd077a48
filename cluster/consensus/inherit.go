package consensus

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// After a disaster recovery, the new ledger (the successor) inherits the epochs of the old one (its
// predecessor) up to an entry called the head (D1). A node whose log ends in an inherited epoch
// only fetches, and does so from the members of the successor.
//
// The certificates of such an epoch prove too little. The predecessor may have continued after the
// head, it may have abandoned a head that was only prepared, and its keys are on lost disks and may
// be stolen. So a position counts only if the hash chain leads from it to the end of its epoch,
// which the genesis names. The node follows that chain backwards through the headers of the
// entries, called links, and then commits the entries forwards.

// The predecessor is superseded once it is halted permanently. Core.epoch.end is not nil in an
// inherited epoch. A seeded log is a copy of the inherited history, which an operator has given to
// a new node.

// heritage is the node's knowledge of the chain that its ledger inherits.
type heritage struct {
	ends    []juno.EpochChange // the end of each inherited epoch, indexed by epoch
	members *juno.EpochConfig  // the membership of the ledger's first own epoch
	// anchors are positions that are known to be on the inherited chain, in ascending order. They
	// are the ends of the epochs, and a sample of the positions that links have led to.
	anchors []juno.Pos
}

// newHeritage returns what a genesis inherits; g may be nil.
func newHeritage(g *juno.Genesis) (h heritage) {
	if g == nil || len(g.Recoveries) == 0 {
		return h
	}
	h.ends, h.members = g.Epochs(nil), &g.Recoveries[len(g.Recoveries)-1].Change.Next
	for i := range h.ends {
		h.anchors = append(h.anchors, h.ends[i].Certificate.Pos)
	}
	return h
}

// end returns the end of an inherited epoch, and nil for an epoch of the ledger's own.
func (h *heritage) end(epoch uint32) *juno.EpochChange {
	if int64(epoch) >= int64(len(h.ends)) {
		return nil
	}
	return &h.ends[epoch]
}

// above returns the index in anchors of the lowest anchor at or above a log index, or len(anchors)
// if there is none.
func (h *heritage) above(index juno.Index) int {
	at, _ := slices.BinarySearchFunc(h.anchors, index, func(p juno.Pos, i juno.Index) int {
		return cmp.Compare(p.Index, i)
	})
	return at
}

// anchor adds a position of the inherited chain to the anchors, unless an anchor is less than gap
// entries away. The position must be at or below the last anchor.
func (h *heritage) anchor(p juno.Pos, gap juno.Index) {
	at := h.above(p.Index)
	if h.anchors[at].Index-p.Index >= gap && (at == 0 || p.Index-h.anchors[at-1].Index >= gap) {
		h.anchors = slices.Insert(h.anchors, at, p)
	}
}

// anchorBytes sets the distance between anchors to Limits.SyncBytesMax/anchorBytes entries, which
// is 1,024 by default. The links between two anchors then usually fit into one reply.
const anchorBytes = 1024

// Links are the headers of consecutive entries, which prove their chain without the payloads. They
// answer a SyncRequest that wants a position in an inherited epoch, and end at that position.
//
// Canonical bytes: the position before the first entry (40), headers (count, then 49 each).
type Links struct {
	Prev    juno.Pos
	Headers []juno.EntryHeader
}

func (l *Links) appendTo(b []byte) []byte {
	b = juno.AppendUvarint(juno.AppendPos(b, l.Prev), uint64(len(l.Headers)))
	for i := range l.Headers {
		b = juno.AppendEntryHeader(b, l.Headers[i])
	}
	return b
}

func decodeLinks(d *juno.Decoder) *Links {
	l := &Links{Prev: d.Pos()}
	for range d.Count(syncEntriesMax) {
		if d.Err() != nil {
			break
		}
		l.Headers = append(l.Headers, d.EntryHeader())
	}
	return l
}

// last returns the position that the links lead to.
func (l *Links) last() juno.Pos {
	at := l.Prev
	for i := range l.Headers {
		at = juno.Pos{Index: at.Index + 1, Hash: l.Headers[i].Chain(at.Hash, at.Index+1)}
	}
	return at
}

// linksPerRead is how many entries are read at a time for their headers.
const linksPerRead = 64

// links returns the headers of the entries that end at the position to. It goes back towards the
// index from until the entries that it has read exceed budget bytes. It returns nil if the log does
// not hold them.
func (c *Core) links(from juno.Index, to juno.Pos, budget int) *Links {
	from = max(from, c.log.lowest())
	if from > to.Index || !c.log.has(to) {
		return nil
	}
	l, lo := &Links{}, to.Index+1
	// Each step reads linksPerRead entries. Stopping at half of syncEntriesMax keeps the result
	// well within the limit that decodeLinks enforces.
	for size := 0; lo > from && size < budget && len(l.Headers) < syncEntriesMax/2; {
		hi := lo
		lo -= min(linksPerRead, hi-from)
		entries := c.log.read(lo, hi, int(^uint(0)>>1))
		if len(entries) != int(hi-lo) {
			return nil
		}
		for i := len(entries) - 1; i >= 0; i-- {
			l.Headers = append(l.Headers, entries[i].Header())
			size += juno.EntryBytes(&entries[i])
		}
	}
	slices.Reverse(l.Headers)
	l.Prev, _ = c.posAt(lo - 1)
	return l
}

// claim is a position in an inherited epoch for which a peer has sent a certificate, and that is
// not yet known to be on the inherited chain. The field at begins at the end of the epoch. Each
// reply with links moves it down, until it has the index of pos and the two hashes can be compared.
//
// For example, an epoch ends at entry 900, and a peer sends a certificate for entry 500. The node
// asks for the headers of the entries 501 to 900. If they lead from the certified hash to the known
// hash at 900, the claim holds.
type claim struct {
	pos   juno.Pos
	reply *SyncReply // holds the certificate or the offer to act on, and no entries
	at    juno.Pos   // the lowest position at or above pos that is known to be on the chain
}

// errInherited refuses everything but fetching in an inherited epoch.
var errInherited = errors.New("this node still fetches the history of the ledger's predecessor")

// stepInherited processes a message while the log ends in an inherited epoch. Only replies to this
// node's sync requests count. Any other message merely shows a peer that can be asked.
func (c *Core) stepInherited(in Message) error {
	m, ok := in.(*SyncReply)
	if !ok || m.Nonce == 0 {
		if c.peer(in.Sender()) >= 0 {
			c.requestFrom(in.Sender())
		}
		return errInherited
	}
	a, err := c.answeredBy(m)
	if err != nil {
		return err
	}
	before, epoch := c.commit.Index, c.epoch
	// The reply either advances the peer's claim, or makes a new one.
	switch {
	case m.Links != nil:
		err = c.followLinks(a.claim, m.Links)
	case m.Snapshot != nil:
		a.claim, err = c.claimOffer(m)
	default:
		a.claim, err = c.claimEntries(m)
	}
	if err == nil && a.claim != nil {
		err = c.settle(a)
	}
	if err != nil {
		a.claim = nil
		c.dropFragment(m.Node)
	}
	c.pruneFragments()
	linked := m.Links != nil && c.epoch == epoch // the links may have ended the epoch
	// A peer whose reply was of use, and that has more, may become the source.
	c.noteSource(m.Node, err == nil && (linked || c.hasMore(m, before)), before)
	return err
}

// followLinks checks that links lead to k.at, and moves k.at down to their beginning.
func (c *Core) followLinks(k *claim, l *Links) error {
	if k == nil || l.Prev.Index < k.pos.Index || l.Prev.Index >= k.at.Index || l.last() != k.at {
		return fmt.Errorf("links after %s: they do not lead to the position asked for", l.Prev)
	}
	k.at = l.Prev
	c.heritage.anchor(k.at, juno.Index(max(c.limits.SyncBytesMax/anchorBytes, 1)))
	return nil
}

// claimEntries keeps the entries of a reply, and returns a claim once they reach a certificate.
func (c *Core) claimEntries(m *SyncReply) (*claim, error) {
	if m.Proof == nil {
		return nil, fmt.Errorf("sync reply of %s: it has no certificate of epoch %d", m.Node,
			c.epoch.config.Epoch)
	}
	if err := c.checkCommit(m.Proof); err != nil {
		return nil, err
	}
	f, err := c.receive(m)
	if err != nil || f.last().Index < m.Proof.Pos.Index || m.Proof.Pos.Index <= c.commit.Index {
		return nil, err
	}
	return &claim{
		pos: m.Proof.Pos, reply: &SyncReply{Node: m.Node, Proof: m.Proof},
		at: c.epoch.end.Certificate.Pos,
	}, nil
}

// claimOffer returns a claim for the offer of a checkpoint in an inherited epoch. Other offers need
// no claim and go to stepOffer at once: a checkpoint of the ledger's own epochs, or one that is no
// newer than the state being fetched.
func (c *Core) claimOffer(m *SyncReply) (*claim, error) {
	k := m.Snapshot.Checkpoint
	end := c.heritage.end(k.Epoch)
	fetchingAsNew := c.sync.offered != nil && c.sync.offered.Checkpoint.Index >= k.Index
	if end == nil || fetchingAsNew {
		return nil, c.stepOffer(m)
	}
	if _, err := c.checkOffer(m.Snapshot); err != nil {
		return nil, fmt.Errorf("snapshot offer of %s: %w", m.Node, err)
	}
	return &claim{
		pos: k.Pos(), reply: &SyncReply{Node: m.Node, Snapshot: m.Snapshot},
		at: end.Certificate.Pos,
	}, nil
}

// settle decides a peer's claim once the inherited chain is known down to its index. If the hashes
// agree, it adopts the certificate or the offer. Otherwise it returns an error.
func (c *Core) settle(a *peerRequest) error {
	k, h := a.claim, &c.heritage
	// An anchor that is closer to the claim saves fetching the links above it.
	if at := h.above(k.pos.Index); at < len(h.anchors) && h.anchors[at].Index < k.at.Index {
		k.at = h.anchors[at]
	}
	if k.at.Index > k.pos.Index {
		return nil // the next request is for links
	}
	a.claim = nil
	switch m := k.reply; {
	case k.at != k.pos:
		return fmt.Errorf("%s certifies %s: the chain of this ledger has %s", m.Node, k.pos, k.at)
	case m.Snapshot != nil:
		return c.stepOffer(m)
	default:
		return c.adoptProof(m.Proof, c.fragmentOf(m.Node))
	}
}

// askLinks turns m into a request for the links that the peer's claim needs, if there is a claim.
// It drops a claim that the commit index has passed.
func (c *Core) askLinks(a *peerRequest, m *SyncRequest) {
	if a.claim != nil && a.claim.pos.Index <= c.commit.Index {
		a.claim = nil
	}
	if k := a.claim; k != nil {
		m.From, m.Want = k.pos.Index+1, new(k.at)
	}
}

// names reports whether the genesis contains exactly this certificate as the end of an epoch. The
// certificate of a recovery has no votes, and can count in no other way.
func (h *heritage) names(cert *juno.QuorumCertificate) bool {
	end := h.end(cert.Term.Epoch())
	return end != nil && cert.Pos == end.Certificate.Pos &&
		bytes.Equal(juno.AppendCertificate(nil, cert), juno.AppendCertificate(nil, end.Certificate))
}

// checkEnd checks a certificate for a config entry in an inherited epoch, and accepts all other
// certificates. The entry must be the end of the epoch that the genesis names. If that end is a
// recovery, only the certificate in the genesis is valid.
func (h *heritage) checkEnd(cert *juno.QuorumCertificate) error {
	end := h.end(cert.Term.Epoch())
	if end == nil || cert.Head.Type != juno.EntryConfig || h.names(cert) {
		return nil
	}
	// An end whose certificate has no votes is a recovery.
	if cert.Pos != end.Certificate.Pos || len(end.Certificate.Votes) == 0 {
		return fmt.Errorf("certificate of term %s at %s: the genesis has another end of the "+
			"epoch, at %s", cert.Term, cert.Pos, end.Certificate.Pos)
	}
	return nil
}

// adoptMode takes the mode, halted or not, from the validator, which must be at the commit index.
// It is needed after entries that this node has not committed one by one, such as those covered by
// a snapshot.
//
// Normally the validator's mode counts only if its number is higher. overrule makes it count in any
// case. The caller sets it when the node was in an inherited epoch: the node has obeyed no halt
// from outside the log there, and a recovery ends its predecessor's permanent halt.
func (c *Core) adoptMode(overrule bool) {
	if halted, nonce := c.validator.Halted(); nonce > c.hard.ModeNonce || overrule {
		c.setMode(halted, nonce)
	}
	if c.superseded() {
		c.retire()
	}
}
