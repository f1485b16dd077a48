package consensus

import (
	"fmt"
	"math"
	"slices"

	"juno"
	"juno/internal/command/headers"
)

// Entries and batches have these terms:
//
//   - A term-start is the first entry of a term. A config entry changes the membership, and is the
//     last entry of its epoch. A term whose base is such an entry can append nothing. Its leader
//     sends a seal instead: an empty append that asks for votes for the base (N6).
//   - The mode of a ledger says whether it is halted. A halted ledger accepts no commands. A mode
//     entry halts or resumes it. A halt can also arrive outside the log, as a signed order. The
//     administrators number their mode changes, and the code calls that number a nonce.
//   - A noop is an entry that only advances the ledger's time, so that deadlines take effect.
//   - A client batch is a batch head and the commands that its signature covers. It is atomic if
//     its commands must all succeed or all fail, and may then be much longer. A group is one client
//     batch or one other entry, and is never split between appends.
//   - A leader's batch is the groups that it proposes in one append. The batch is in flight until
//     it is committed. Its transit time is how long the slowest supported link needs for it.
//   - The pool holds the entries that wait to be proposed. The window limits how far a leader's log
//     may run ahead of the commit index.
//   - A record is state that is stored in the log beside the entries, such as a certificate or the
//     HardState. An epoch record holds the config entry and the certificate that ended an epoch.

// propose takes batches from the pool and proposes them, for as long as rule N1 allows it. A batch
// is proposed if nothing is in flight, or if mayOverlap allows another one. After a commit it may
// wait a little (see commitDelay). Batches therefore grow with the load.
func (c *Core) propose() {
	for c.mayPropose() {
		if len(c.leading.batches) == 0 &&
			c.leading.delay.holds(c.pool.Len(), c.ticks, &c.limits) {
			return
		}
		// A batch takes at most half of the bytes that may be in flight (see flight.go), unless its
		// first entry or client batch alone is larger.
		bytesMax := min(c.limits.BatchBytesMax, c.leading.capacity.flightBytes()/2)
		entries := c.pool.Next(c.limits.BatchEntriesMax, bytesMax)
		if len(entries) == 0 {
			return
		}
		c.proposeNext(entries)
	}
}

// mayPropose reports whether this node leads, has entries to propose, and is within the limits of
// rule N1. It returns false if a config entry ends the epoch, or if a large batch forbids proposing
// (see holdsBack).
func (c *Core) mayPropose() bool {
	if c.role != Leader || c.leading.draining || c.term.endsEpoch || c.holdsBack() {
		return false
	}
	switch {
	case c.pool.Len() == 0, len(c.leading.batches) > 0 && !c.mayOverlap(),
		c.log.tip().Index-c.commit.Index >= juno.Index(c.limits.WindowEntriesMax),
		c.log.uncommittedBytes >= c.limits.WindowBytesMax:
		return false
	}
	return true
}

// proposeBatch appends the valid groups of entries to the log and sends them as one batch. It
// rejects the invalid groups. Entries that follow a config entry return to the pool, because a
// config entry ends the epoch.
func (c *Core) proposeBatch(entries []juno.Entry) {
	before := c.log.tip()
	for len(entries) > 0 && !c.leading.draining {
		group := entries[:groupLen(entries)]
		entries = entries[len(group):]
		if err := c.proposeGroup(group); err != nil {
			c.pool.Reject(group, err)
		}
	}
	if len(entries) > 0 {
		c.pool.Requeue(entries)
	}
	if c.log.tip() != before {
		c.proposed(before)
	}
}

// proposeGroup appends a single entry or a whole client batch to the log. After an error the log
// and the validator are unchanged.
func (c *Core) proposeGroup(group []juno.Entry) error {
	kind := group[0].Type
	if c.hard.Halted && stoppedByHalt(kind) {
		return juno.ErrHalted
	}
	if kind == juno.EntryTermStart || !kind.Valid() {
		return fmt.Errorf("entries of type %s cannot be proposed", kind)
	}
	if err := checkGroups(group); err != nil {
		return err
	}
	before := c.log.tip().Index
	c.log.reserve(len(group))
	for i, header := range headers.Of(group) {
		if err := c.proposeEntry(header.Type, group[i].Payload, header.PayloadHash); err != nil {
			for c.log.tip().Index > before {
				c.log.retract()
			}
			c.validator.TruncateTo(before)
			return err
		}
	}
	return nil
}

// proposeEntry validates a new entry of the current term and appends it to the log. Its time is
// never below the time of the previous entry, even if the clock has gone back.
func (c *Core) proposeEntry(kind juno.EntryType, payload []byte, payloadHash juno.Hash) error {
	e := juno.Entry{
		Index: c.log.tip().Index + 1, Term: c.hard.Term,
		Time: max(c.now, c.leading.lastTime), Type: kind, Payload: payload,
	}
	c.log.append(e, payloadHash)
	if err := c.validate(c.log.newest()); err != nil {
		c.log.retract()
		return err
	}
	c.leading.lastTime = e.Time
	c.leading.draining = kind == juno.EntryConfig
	return nil
}

// proposed finishes a batch, which is the entries after the position before. It records the batch
// as in flight, accepts it, and sends it to the peers.
func (c *Core) proposed(before juno.Pos) {
	tip := c.log.tip()
	c.leading.batches = append(c.leading.batches,
		flight{tip.Index, c.ticks, c.log.uncommittedBytes})
	// A leader has no append to measure, so it takes the clock offset for the status from its own
	// entry.
	c.offset = offset{c.leading.lastTime - c.now, c.ticks}
	c.setAccepted(tip)
	c.broadcast(before)
}

// lead makes this node the leader of the current term, and proposes the term's first entry, or
// sends the seal if the base ends the epoch. The log must end at the base of the term. No further
// message is sent until the disk records that the node has led the term, so that it never leads the
// term again after a restart (F8).
func (c *Core) lead() {
	c.become(Leader)
	c.hard.Led, c.hard.EverLed = c.hard.Term, true
	c.out.dirtyHard = true
	c.closeGate()
	c.leading = leading{}
	c.startProgress()
	base := c.log.tip()
	if e, ok := c.log.entry(base.Index); ok {
		c.leading.lastTime = e.Time
		c.term.endsEpoch = c.isEpochEnd(&e)
	}
	if c.term.endsEpoch {
		c.confirmEpochEnd(base)
		return
	}
	// The term-start holds the hash of the election. Round 0 has no election, so its hash is zero.
	payload := juno.Hash{}
	if c.term.election != nil {
		payload = c.term.election.Hash()
	}
	start := juno.Entry{Type: juno.EntryTermStart, Payload: payload[:]}
	if err := c.proposeEntry(start.Type, start.Payload, start.Header().PayloadHash); err != nil {
		panic(fmt.Sprintf("the start of term %s was refused: %v", c.hard.Term, err))
	}
	c.proposed(base)
	c.propose()
}

// confirmEpochEnd opens a term whose base is the config entry that ends the epoch. No entry may
// follow that one (F12), not even a term-start. So the leader sends an empty append, the seal, to
// collect votes of this term for the base itself (N6).
func (c *Core) confirmEpochEnd(base juno.Pos) {
	c.setAccepted(base)
	c.sendEntries(c.epoch.peers, base, base.Index, c.term.election)
	c.evaluate()
}

// leading is the leader's state of its term.
type leading struct {
	batches  []flight // the batches in flight, oldest first
	capacity capacity
	draining bool // a config entry was proposed, and nothing may follow it (M2)
	delay    commitDelay
	large    large
	slow     slowBatch
	lastTime juno.Millis // the time of the newest entry
	peers    []progress  // one element for each of epoch.peers
}

// progress is the leader's view of one peer's log, like Progress in Raft.
type progress struct {
	next      juno.Index // the next entry to send to the peer
	accepted  juno.Index // the highest index of this log that it accepted in this term, or 0
	commit    juno.Index // the highest index of this log that it has committed
	knowsTerm bool       // it has voted in this term, or the term has no election certificate
	unacked   int        // appends sent since the last vote that advanced accepted
	sent      uint64     // the tick at which entries were last sent, or left for the peer to fetch
	// The next fields decide when entries count as lost. A busy peer answers late, so a missing
	// answer alone does not show a loss.
	since   uint64 // the tick since which an answer is due
	latency uint64 // the longest recent time to an answer, in ticks
	resent  int    // how often entries were sent again since the last answer
	transit appendsInTransit
	// fetches says that the peer is catching up by sync requests (N10), so the leader sends it no
	// committed entries.
	fetches  bool
	advanced uint64 // the tick of the newest vote that showed more entries
}

// startProgress initializes the progress of all peers, on the assumption that they have the base.
func (c *Core) startProgress() {
	c.leading.peers = make([]progress, len(c.epoch.peers))
	for i := range c.leading.peers {
		c.leading.peers[i] = progress{
			next: c.term.base.Index + 1, sent: c.ticks,
			knowsTerm: c.term.election == nil,
		}
	}
}

// broadcast sends the entries after the position before to the peers that have been sent all
// entries up to there, and that have not too many appends unanswered. The other peers get the
// entries from feed when they have caught up.
func (c *Core) broadcast(before juno.Pos) {
	// The peers in knowing need no election certificate. The peers in others get it attached.
	var knowing, others []juno.NodeID
	tip, opening := c.log.tip().Index, before == c.term.base
	for i, id := range c.epoch.peers {
		p := &c.leading.peers[i]
		if p.next != before.Index+1 || p.unacked >= 2*c.limits.InFlightMax {
			continue
		}
		p.sending(c.ticks)
		p.next = tip + 1
		// An observer sends no votes, so none are awaited. It fetches the entries that it misses,
		// and is sent the election certificate only with the term's first append.
		observes := c.epoch.voter(id) < 0
		if !observes {
			p.unacked++
		}
		if p.knowsTerm || (observes && !opening) {
			knowing = append(knowing, id)
		} else {
			others = append(others, id)
		}
	}
	c.sendEntries(knowing, before, tip, nil)
	c.sendEntries(others, before, tip, c.term.election)
}

// sendEntries sends the entries (prev, last] to some peers, with the election certificate e
// attached if that is not nil.
func (c *Core) sendEntries(
	to []juno.NodeID, prev juno.Pos, last juno.Index, e *ElectionCertificate,
) {
	if len(to) == 0 {
		return
	}
	end, ok := c.posAt(last)
	ae := &Append{
		AppendHeader: AppendHeader{
			Term: c.hard.Term, Leader: c.id, Prev: prev, Last: end,
			Count: int(last - prev.Index),
		},
		Election: e,
	}
	if last > prev.Index {
		ae.Entries = c.log.read(prev.Index+1, last+1, math.MaxInt)
	}
	if !ok || len(ae.Entries) != ae.Count {
		return // the log is damaged here, so the peers must fetch the entries from others
	}
	c.noteInTransit(to, ae)
	c.send(to, ae)
}

// feed sends the peer at index i of epoch.peers the next entries that it lacks, as one append that
// splits no client batch.
func (c *Core) feed(i int) {
	p := &c.leading.peers[i]
	tip := c.log.tip().Index
	prev, ok := c.posAt(p.next - 1)
	if !ok || p.next > tip || c.fetchesItself(p) {
		return
	}
	hi := min(tip+1, p.next+juno.Index(c.limits.BatchEntriesMax))
	entries := c.log.read(p.next, hi, c.limits.BatchBytesMax)
	n := uncut(entries)
	if n == 0 && len(entries) > 0 { // the first client batch exceeds the limits, so send it whole
		n = groupSize(&entries[0])
	}
	if n == 0 || c.log.tip().Index < prev.Index+juno.Index(n) {
		return // the entries cannot be read here, so the peer must send a sync request
	}
	var e *ElectionCertificate
	if !p.knowsTerm {
		e = c.term.election
	}
	c.sendEntries([]juno.NodeID{c.epoch.peers[i]}, prev, prev.Index+juno.Index(n), e)
	p.sending(c.ticks)
	p.next += juno.Index(n)
	p.unacked++
}

// fetchesItself reports whether a peer is left to fetch its missing committed entries by sync
// requests. That is so if p.fetches is set, or if it lacks more of them than a leader ever has in
// flight to one peer. Such a peer sends sync requests anyway, because it needs the certificates
// (N10), and would receive every entry twice. Entries that are only on disk are counted but not
// measured, because reading them would delay the votes.
func (c *Core) fetchesItself(p *progress) bool {
	if p.next > c.commit.Index {
		return false
	}
	if p.fetches {
		return true
	}
	batches := 2 * c.limits.InFlightMax
	if c.commit.Index-p.next >= juno.Index(batches*c.limits.BatchEntriesMax) {
		return true
	}
	cached := c.log.slice(max(p.next, c.log.first), c.commit.Index+1)
	return cutAt(cached, batches*c.limits.BatchBytesMax) < len(cached)
}

// acknowledged updates a voter's progress from its vote, if this node leads the vote's term. If the
// voter has accepted more, it is sent its next entries.
func (c *Core) acknowledged(v *Vote) {
	i := c.peer(v.Node)
	if c.role != Leader || i < 0 || v.Term != c.hard.Term {
		return
	}
	p := &c.leading.peers[i]
	p.knowsTerm = true
	c.noteFetched(p, v)
	// A position counts only if it is on the leader's own chain.
	if v.Committed.Index > p.commit && c.log.has(v.Committed) {
		p.commit, p.resent = v.Committed.Index, 0
	}
	if v.Accepted == nil || !c.log.has(*v.Accepted) || v.Accepted.Index <= p.accepted {
		return
	}
	p.accepted = v.Accepted.Index
	p.unacked = 0
	p.answered(c.ticks)
	p.next = max(p.next, p.accepted+1)
	// Send the entries that broadcast has left out, in at most InFlightMax appends. Stop if feed
	// makes no progress.
	for p.unacked < c.limits.InFlightMax && p.next <= c.log.tip().Index {
		before := p.next
		if c.feed(i); p.next == before {
			return
		}
	}
}

// peer returns the index of a node in epoch.peers, or -1.
func (c *Core) peer(id juno.NodeID) int { return slices.Index(c.epoch.peers, id) }

// retransmit is the leader's part of a heartbeat (N11). It sends every peer an empty append, unless
// the leader is idle (see restsNow), and sends entries again to the voters that seem to have lost
// them. For a follower that has accepted nothing in this term, it starts after the follower's
// commit index, which is on every correct chain, or after the base if that is higher.
func (c *Core) retransmit() {
	c.sendNotices()
	tip := c.log.tip()
	// The peers in knowing need no election certificate. The peers in others get it attached.
	var knowing, others []juno.NodeID
	for i, id := range c.epoch.peers {
		p, observes := &c.leading.peers[i], c.epoch.voter(id) < 0
		if p.knowsTerm || observes {
			knowing = append(knowing, id)
		} else {
			others = append(others, id)
		}
		if observes || p.accepted >= tip.Index || !c.lost(p) {
			continue
		}
		// The unanswered entries count as lost, so go back to the first of them.
		p.next, p.unacked = p.accepted+1, 0
		p.resent++
		p.transit.forget(tip.Index)
		if p.accepted == 0 {
			p.next = max(p.commit, c.term.base.Index) + 1
		}
		if p.fetches = c.lacksMuch(p); p.fetches {
			p.sent = c.ticks // otherwise lacksMuch would read the log at every heartbeat
		}
		c.feed(i)
	}
	if len(others) == 0 && c.restsNow() {
		return
	}
	c.sendEntries(knowing, tip, tip.Index, nil)
	c.sendEntries(others, tip, tip.Index, c.term.election)
}

// restBeats is the highest factor by which an idle leader lengthens the interval of its heartbeats.
const restBeats = 4

// restsNow reports whether an idle leader may skip this heartbeat. It is idle if its whole log has
// been committed for longer than Te. Followers still hear from it at least four times in Te.
func (c *Core) restsNow() bool {
	l := &c.limits
	// With every = 4, the leader sends one heartbeat and skips the next three.
	every := min(restBeats, l.ElectionTicks/(4*l.HeartbeatTicks))
	return every > 1 && c.ticks/l.HeartbeatTicks%every != 0 && !c.stalled() &&
		c.log.tip() == c.commit && c.ticks-c.timers.commit > l.ElectionTicks
}
