package consensus

import (
	"bytes"
	"fmt"
	"slices"

	"juno"
)

// Vote states the positions that a node has accepted and prepared in a term, and its committed
// position. It corresponds to Raft's AppendEntries response. Every node is sent every vote, and so
// computes the commit index for itself.
type Vote struct {
	juno.SignedVote
}

// Kind implements Message.
func (*Vote) Kind() MessageKind { return KindVote }

// Sender implements Message.
func (v *Vote) Sender() juno.NodeID { return v.Node }

func (v *Vote) statements(all []Statement) []Statement {
	return append(all, voteStatement(&v.SignedVote))
}

func (v *Vote) signBy(s Signer) {
	v.Key, v.Signature = s.Sign(juno.KindVote, v.Body())
}

func (v *Vote) appendTo(b []byte) []byte { return juno.AppendSignedVote(b, &v.SignedVote) }

func decodeVote(d *juno.Decoder) Message { return &Vote{d.SignedVote()} }

// raise replaces HighQC. If the certificate is of the current term, and the node has accepted in
// this term and is not muted, its position becomes prepared. The certificate is on disk before that
// vote is sent (R3).
func (c *Core) raise(h HighQC) {
	c.highQC = h
	c.out.dirtyHighQC = true
	if h.Rank.Term == c.hard.Term && c.hasAccepted() && !c.mayNotAccept() {
		p := h.Pos
		c.prepared = &p
		c.out.dirtyVote = true
	}
}

// vote adds the node's vote to the next Ready, if the node may vote and dirtyVote says that the
// vote has changed or is due to be repeated (N7). The node counts its own vote only when the host
// passes it to Step, which is after the sync.
func (c *Core) vote() {
	if !c.out.dirtyVote {
		return
	}
	c.out.dirtyVote = false
	if !c.mayVote() || c.mayNotSign() || c.abstains() {
		return
	}
	v := &Vote{}
	v.Term, v.Node, v.Committed = c.hard.Term, c.id, c.commit
	if c.hasAccepted() && !c.mayNotAccept() {
		p := c.accepted.Pos
		v.Accepted = &p
		if c.prepared != nil {
			p := *c.prepared
			v.Prepared = &p
		}
	}
	c.voteSchedule.noteVote(&v.Vote, c.voteSchedule.timeout(&c.limits))
	c.sendAfter(c.epoch.peers, v, true)
}

// voteSchedule decides when the node repeats its newest vote. A vote must be repeated because it
// may be lost. But the intervals grow: in an idle cluster the n² repetitions are most of the
// traffic, and in a busy cluster a missing answer is more often late than lost.
type voteSchedule struct {
	body    []byte // the signed bytes of the newest vote
	beats   int    // the number of heartbeats since the vote changed
	next    int    // the value of beats at which the vote is repeated next
	latency uint64 // the longest recent time from accept to commit, in ticks
}

// The interval between the repetitions of a vote doubles until it reaches a limit. These are the
// limits, in heartbeats.
const (
	repeatIdle        = 20 // when something is accepted in the term, and all of it is committed
	repeatUncommitted = 2  // otherwise; voteSchedule.timeout raises it if commits are slow
)

// noteVote records a vote that is being sent. If it differs from the previous one, its first
// repetition is due after first heartbeats.
func (s *voteSchedule) noteVote(vote *juno.Vote, first int) {
	if body := vote.Body(); !bytes.Equal(body, s.body) {
		s.body, s.beats, s.next = body, 0, first
	}
}

// noteDecision notes the time from accept to commit.
func (s *voteSchedule) noteDecision(ticks uint64) { s.latency = max(ticks, s.latency-s.latency/4) }

// timeout returns the number of heartbeats after which a vote is repeated while a commit may depend
// on it. That is twice the recent commit time, but at most Te/2 and at least repeatUncommitted.
func (s *voteSchedule) timeout(l *Limits) int {
	usual := min(2*s.latency, l.ElectionTicks/2)
	return max(repeatUncommitted, int(usual/max(1, l.HeartbeatTicks)))
}

// due counts a heartbeat, and reports whether the vote must be repeated now. most limits the
// interval to the next repetition.
func (s *voteSchedule) due(most int) bool {
	s.beats++
	if s.beats < s.next {
		return false
	}
	s.next = s.beats + min(s.beats, most)
	return true
}

// dueWithin makes a vote due after at most that many heartbeats.
func (s *voteSchedule) dueWithin(beats int) { s.next = min(s.next, s.beats+beats) }

// repeatSoon makes the vote due at the next heartbeat, unless it has changed very recently. It is
// called when a peer's vote has a lower commit index than this node, so that the peer may have
// missed this node's vote.
func (s *voteSchedule) repeatSoon() {
	if s.beats >= repeatUncommitted {
		s.dueWithin(1)
	}
}

// repeatVote is the part of a heartbeat (N7) that repeats the vote.
func (c *Core) repeatVote() {
	most := c.voteSchedule.timeout(&c.limits)
	if c.hasAccepted() && !c.stalled() {
		most = repeatIdle
	}
	if c.voteSchedule.due(most) {
		c.out.dirtyVote = true
	}
}

// stepVote processes a vote (N8).
func (c *Core) stepVote(v *Vote) error {
	if err := c.ofEpoch(v.Term, v.Node); err != nil {
		return err
	}
	voter := c.epoch.voter(v.Node)
	if voter < 0 {
		return fmt.Errorf("vote of %s in term %s: not a voter", v.Node, v.Term)
	}
	if v.Prepared != nil && (v.Accepted == nil || v.Prepared.Index > v.Accepted.Index) {
		return fmt.Errorf("vote of %s in term %s: prepared more than accepted", v.Node, v.Term)
	}
	c.remind(v)
	c.checkDoubleVote(voter, &v.SignedVote)
	c.votes[voter].add(v.SignedVote, c.limits.RingVotes, c.limits.RingTerms)
	c.acknowledged(v)
	if v.Committed.Index < c.commit.Index {
		c.voteSchedule.repeatSoon()
	}
	c.evaluate()
	if c.role != Quarantined {
		c.checkContradiction(v)
	}
	return nil
}

// voterVotes holds the recent votes of one voter. The newest vote alone would not do: it may be
// ahead of this node's log and so cannot be counted yet, while an older vote can (F11).
type voterVotes struct {
	rings []ring // one for each recent term, ascending
}

// ring is a ring buffer with the newest votes of one voter in one term.
type ring struct {
	term  juno.Term
	votes []juno.SignedVote
	tops  []juno.Index // the highest index that each of votes names
	top   juno.Index   // an upper bound of tops, which lets searches skip most rings
	next  int          // the slot to overwrite next, once the ring is full
}

// add stores a vote. It keeps at most votesMax votes for each of termsMax terms, and drops the
// oldest.
func (v *voterVotes) add(vote juno.SignedVote, votesMax, termsMax int) {
	i, found := v.search(vote.Term)
	if !found {
		if len(v.rings) == termsMax {
			if i == 0 {
				return // older than all kept terms
			}
			v.rings = slices.Delete(v.rings, 0, 1)
			i--
		}
		v.rings = slices.Insert(v.rings, i, ring{term: vote.Term})
	}
	v.rings[i].add(vote, votesMax)
}

// search returns where the ring of a term is, or would be.
func (v *voterVotes) search(t juno.Term) (at int, found bool) {
	for at < len(v.rings) && v.rings[at].term < t {
		at++
	}
	return at, at < len(v.rings) && v.rings[at].term == t
}

// add stores a vote. Once the ring has votesMax votes, the new one overwrites the oldest, unless
// that subsumes it.
func (r *ring) add(vote juno.SignedVote, votesMax int) {
	top := topOf(&vote)
	r.top = max(r.top, top)
	if len(r.votes) < votesMax {
		r.votes, r.tops = append(r.votes, vote), append(r.tops, top)
		return
	}
	if subsumes(&r.votes[r.next], &vote) {
		return // anyone can replay an old vote, which must not displace a newer one (H3)
	}
	r.votes[r.next], r.tops[r.next] = vote, top
	r.next = (r.next + 1) % votesMax
}

// subsumes reports whether vote a reaches at least as far as vote b in its accepted, prepared and
// committed indices. Both must be of the same term.
func subsumes(a, b *juno.SignedVote) bool {
	accepted, prepared := promised(a)
	otherAccepted, otherPrepared := promised(b)
	return accepted >= otherAccepted && prepared >= otherPrepared &&
		a.Committed.Index >= b.Committed.Index
}

// topOf returns the highest index that a vote names.
func topOf(c *juno.SignedVote) juno.Index {
	top := c.Committed.Index
	for _, p := range [2]*juno.Pos{c.Accepted, c.Prepared} {
		if p != nil {
			top = max(top, p.Index)
		}
	}
	return top
}

// inTerm returns the votes of a term, in no particular order.
func (v *voterVotes) inTerm(t juno.Term) ring {
	if at, found := v.search(t); found {
		return v.rings[at]
	}
	return ring{}
}

// newest returns the newest vote of the voter, or nil.
func (v *voterVotes) newest() *juno.SignedVote {
	if len(v.rings) == 0 {
		return nil
	}
	// The slot before r.next was written last.
	r := &v.rings[len(v.rings)-1]
	return &r.votes[(r.next+len(r.votes)-1)%len(r.votes)]
}

// most returns the vote that promises the most; see promisesMore. The ring must not be empty.
func (r *ring) most() *juno.SignedVote {
	// Start with the newest vote, which is nearly always the result.
	at := (r.next + len(r.votes) - 1) % len(r.votes)
	accepted, _ := promised(&r.votes[at])
	for i, top := range r.tops {
		if top >= accepted && promisesMore(&r.votes[i], &r.votes[at]) {
			at = i
			accepted, _ = promised(&r.votes[at])
		}
	}
	return &r.votes[at]
}

// reach returns the log end and the commit index of the voter's newest vote.
func (v *voterVotes) reach() (tip, committed juno.Index) {
	vote := v.newest()
	if vote == nil {
		return 0, 0
	}
	tip, committed = vote.Committed.Index, vote.Committed.Index
	if vote.Accepted != nil {
		tip = max(tip, vote.Accepted.Index)
	}
	return tip, committed
}
