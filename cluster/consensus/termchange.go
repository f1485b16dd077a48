package consensus

import (
	"fmt"
	"slices"

	"juno"
)

// Cause is the reason why a node asks for a later term.
type Cause uint8

// The causes of term changes. The numbers are part of the format.
const (
	CauseTimeout    Cause = 1 // one of the timers P1 to P4
	CauseEvidence   Cause = 2 // the leader contradicted itself, or proposed what is not valid
	CauseRevolution Cause = 3 // administrators asked for it
	CauseResign     Cause = 4 // the leader has restarted (F8), or its turn is over (E7)
	CauseJoin       Cause = 5 // f+1 other voters ask for the term, or the leader does with CauseEnd
	CauseHalt       Cause = 6 // the ledger is halted, and the leader proposes commands
	CauseEnd        Cause = 7 // the leader's host called Resign, or the candidate is far behind
)

var causeNames = [...]string{
	CauseTimeout: "timeout", CauseEvidence: "evidence",
	CauseRevolution: "revolution", CauseResign: "resign", CauseJoin: "join", CauseHalt: "halt",
	CauseEnd: "end",
}

// String returns the cause in lower case.
func (c Cause) String() string {
	if int(c) < len(causeNames) && causeNames[c] != "" {
		return causeNames[c]
	}
	return fmt.Sprintf("cause(%d)", uint8(c))
}

// TermChange asks for a later term. Its sender keeps working in the current term until a quorum
// asks too (E1), so a single node cannot disturb a term. It corresponds to the timeout message of
// DiemBFT, but has no certificate, which NewTerm carries instead.
//
// Signed bytes: version (1), term (8), node (4), cause (1).
type TermChange struct {
	Term  juno.Term
	Node  juno.NodeID
	Cause Cause
	signed
}

const termChangeVersion = 1

// Kind implements Message.
func (*TermChange) Kind() MessageKind { return KindTermChange }

// Sender implements Message.
func (w *TermChange) Sender() juno.NodeID { return w.Node }

func (w *TermChange) body() []byte {
	b := juno.AppendU64(append(make([]byte, 0, 16), termChangeVersion), uint64(w.Term))
	return append(juno.AppendU32(b, uint32(w.Node)), byte(w.Cause))
}

func (w *TermChange) statements(all []Statement) []Statement {
	return append(all, Statement{
		Epoch: w.Term.Epoch(), Node: w.Node,
		Envelope: w.envelope(juno.KindTermChange, w.body()),
	})
}

func (w *TermChange) signBy(s Signer) { w.sign(s, juno.KindTermChange, w.body()) }

func (w *TermChange) appendTo(b []byte) []byte { return w.signed.appendTo(append(b, w.body()...)) }

func decodeTermChange(d *juno.Decoder) Message {
	d.Version(termChangeVersion, "term change")
	w := &TermChange{Term: juno.Term(d.U64()), Node: juno.NodeID(d.U32()), Cause: Cause(d.U8())}
	if d.Err() == nil && (w.Node == 0 || w.Cause < CauseTimeout || w.Cause > CauseEnd) {
		d.Fail("term-change of %s with cause %d", w.Node, w.Cause)
	}
	w.decode(d)
	return w
}

// requestTerm asks for the term w, for one of the causes of E5. The node keeps working in the
// current term until a quorum asks too (E1).
func (c *Core) requestTerm(w juno.Term, cause Cause) {
	if !c.mayVote() || w <= c.requestedTerms[c.epoch.me] || w <= c.hard.Term {
		return
	}
	c.requestedTerms[c.epoch.me] = w
	c.timers.cause = cause
	c.timers.noteCause(cause)
	c.sendTermChange()
	c.checkTermChanges()
}

// sendTermChange sends the node's term change. Each heartbeat repeats it until the term is entered.
func (c *Core) sendTermChange() {
	if len(c.epoch.peers) > 0 {
		w := &TermChange{Term: c.requestedTerms[c.epoch.me], Node: c.id, Cause: c.timers.cause}
		c.send(c.epoch.peers, w)
	}
}

// mayVote reports whether the node's role allows it to vote. See also mayNotSign and abstains.
func (c *Core) mayVote() bool { return c.role != Observer && c.role != Quarantined }

// stepTermChange processes a term change (E2).
func (c *Core) stepTermChange(w *TermChange) error {
	if err := c.ofEpoch(w.Term, w.Node); err != nil {
		return err
	}
	voter := c.epoch.voter(w.Node)
	switch {
	case voter < 0:
		return fmt.Errorf("term-change of %s: not a voter", w.Node)
	case w.Node == c.id:
		return fmt.Errorf("term-change of this node itself for term %s: a peer relays it", w.Term)
	}
	if w.Term > c.hard.Term {
		c.timers.noteCause(w.Cause)
	}
	c.noteTermChange(voter, w.Term)
	if w.Cause == CauseResign && c.rotationDue() {
		c.requestTerm(c.hard.Term+1, CauseResign) // the leader's turn is over here too (E7)
	}
	if c.leaderResigns(w) {
		c.requestTerm(w.Term, CauseJoin)
	}
	return nil
}

// noteTermChange records that a voter asks for the term w. Only its highest request counts (E2).
func (c *Core) noteTermChange(voter int, w juno.Term) {
	if w > c.requestedTerms[voter] {
		c.requestedTerms[voter] = w
		c.checkTermChanges()
	}
}

// checkTermChanges acts on the terms that the voters ask for (E2). If f+1 voters ask for a term, at
// least one of them is correct, so this node asks for it too. If a quorum asks for a term, the node
// enters it.
func (c *Core) checkTermChanges() {
	if !c.mayVote() {
		return
	}
	own := max(c.requestedTerms[c.epoch.me], c.hard.Term)
	if w := c.nthRequestedTerm(c.epoch.faulty + 1); w > own {
		c.requestTerm(w, CauseJoin)
		return // requestTerm has called checkTermChanges again
	}
	if w := c.nthRequestedTerm(c.epoch.quorum); w > c.hard.Term {
		c.leaveFor(w)
	}
}

// nthRequestedTerm returns the n-th highest term that voters ask for.
func (c *Core) nthRequestedTerm(n int) juno.Term {
	sorted := slices.Sorted(slices.Values(c.requestedTerms))
	return sorted[len(sorted)-n]
}

// leaveFor enters term t because a quorum asks for it.
func (c *Core) leaveFor(t juno.Term) {
	if c.epoch.alone() && c.hasAccepted() && c.commit.Index < c.accepted.Pos.Index {
		return // commit the accepted entries first; commitTo then checks the term changes again
	}
	c.enterTerm(t)
	// The new leader's log will end at the base of the term. So measureOffset may take its first
	// append as fresh, if that arrives soon.
	c.term.clock = termClock{following: true, shownAt: c.ticks}
	c.wantNewTerm()
}

// enterTerm leaves the current term for t (E3). From now on the node signs nothing for older terms.
// The new term is on disk before any vote or new-term message for it is sent.
func (c *Core) enterTerm(t juno.Term) {
	if t <= c.hard.Term {
		panic(fmt.Sprintf("enter term %s from term %s", t, c.hard.Term))
	}
	c.hard.Term = t
	c.out.dirtyHard, c.out.dirtyVote = true, true
	c.prepared = nil
	c.timers.enter(c)
	c.term, c.leading = termState{}, leading{}
	c.takeRole()
}

// Resign asks for the next term because the node is about to stop or should hand over the lead, so
// that the other nodes need not wait for a timeout. It does nothing if the node does not lead, or
// no other node could.
func (c *Core) Resign() {
	if c.role == Leader && !c.epoch.alone() {
		c.requestTerm(c.hard.Term+1, CauseEnd)
	}
}

// leaderResigns reports whether a term change comes from the current leader, and says with CauseEnd
// that it gives up its term. A node joins such a term change without waiting for f+1 of them. That
// gives the leader no new power, since it could end its term by being silent.
func (c *Core) leaderResigns(w *TermChange) bool {
	return w.Cause == CauseEnd && w.Node == c.epoch.config.Leader(c.hard.Term) &&
		w.Term == c.hard.Term+1
}

// timers holds the timers that cause term changes (E5). All times are tick counts.
type timers struct {
	// leaderHeard is when the leader was last heard, or when the base of the term became known
	// (P1).
	leaderHeard uint64
	// entered is when the term was entered (P4).
	entered uint64
	// commit is when the commit index last advanced, or when the node began to wait for that (P2).
	commit uint64
	// backoff is how many times the timeouts are doubled. Each new term adds one, up to
	// Limits.BackoffMax.
	backoff int
	// kept is the part of backoff that a commit does not reset. It counts the terms that ended by a
	// timeout. For example, after two terms that timed out and one whose leader resigned, backoff
	// is 3 and kept is 2. The next commit lowers backoff to 2.
	kept int
	// needed is the last tick at which the backoff was needed to keep a timer from firing.
	needed uint64
	// overruns is the part of kept that counts terms which timed out while their leader was sending
	// a slow batch. Each doubles the grace budget and the transit times (N13).
	overruns int
	// jitter is the random part of this term's timeouts, so that the nodes do not all time out at
	// once.
	jitter uint64
	// cause is the cause of this node's newest term change.
	cause Cause
	// root is the cause of the newest term change of any node, apart from CauseJoin.
	root Cause
}

// noteCause remembers for the status why the term is about to change.
func (t *timers) noteCause(cause Cause) {
	if cause != CauseJoin {
		t.root = cause
	}
}

// enter increases the backoff and restarts the timers for a new term. It must be called while
// c.term still describes the old term.
func (t *timers) enter(c *Core) {
	t.backoff = min(t.backoff+1, c.limits.BackoffMax)
	// Any voter can overwrite root by claiming another cause. So check cause too, which only this
	// node's own term changes set.
	if t.root == CauseTimeout || t.cause == CauseTimeout {
		t.kept = min(t.kept+1, t.backoff)
		// A term counts as an overrun if it has spent more grace than a single notice grants.
		if c.term.grace.spent > noticeTimeouts*c.limits.ElectionTicks {
			t.overruns = min(t.overruns+1, t.kept)
		}
	}
	t.start(c)
}

// start restarts all timers.
func (t *timers) start(c *Core) {
	t.leaderHeard, t.entered, t.commit, t.needed = c.ticks, c.ticks, c.ticks, c.ticks
	t.jitter = c.rand.Uint64() % (c.limits.ElectionTicks/4 + 1)
}

// committed restarts the timer P2 after a commit. inTerm says that the committed entry is of the
// current term. Such a commit also resets the backoff, except for the part that timeouts have
// caused. The commit does not show that the timeouts are long enough: a new leader proposes its
// term-start alone, so that it can commit before the batch on which the previous leader timed out.
func (t *timers) committed(c *Core, inTerm bool) {
	t.commit = c.ticks
	if inTerm {
		t.backoff = t.kept
	}
}

// termTimeout returns the timeout of the timers P1 and P4: Te, doubled by the backoff, plus the
// jitter.
func (c *Core) termTimeout() uint64 {
	return c.limits.ElectionTicks<<c.timers.backoff + c.timers.jitter
}

// tickTimers asks for the next term if one of the timers P1 to P4 has fired. It also ends a backoff
// that has not been needed for a long time.
func (c *Core) tickTimers() {
	if !c.mayVote() || c.recall.asking || c.epoch.alone() {
		return // in a cluster of one no other node can lead
	}
	t := &c.timers
	switch {
	case c.timedOut(t.backoff):
		t.needed = c.ticks
		c.requestTerm(c.hard.Term+1, CauseTimeout)
	case t.backoff == 0:
		// There is no backoff to end.
	case c.timedOut(0) || c.inGrace():
		// Without the backoff a timer would have fired, or a grace period hides whether it would.
		t.needed = c.ticks
	case c.ticks-t.needed > backoffTimeouts*c.termTimeout():
		t.backoff, t.kept, t.overruns = 0, 0, 0
	}
}

// backoffTimeouts is for how many timeouts a backoff is kept after it was last needed. That time
// grows with the backoff, because a client may take long to send its batch to the next leader.
const backoffTimeouts = 8

// timedOut reports whether one of the timers P1 to P4 has expired, if the timeouts are doubled
// backoff times.
func (c *Core) timedOut(backoff int) bool {
	t := &c.timers
	timeout := c.limits.ElectionTicks<<backoff + t.jitter
	noElection := !c.term.known && c.ticks-t.entered > timeout                          // P4
	leaderSilent := c.term.known && c.role != Leader && c.ticks-t.leaderHeard > timeout // P1
	noCommit := c.ticks-t.commit > 2*timeout && (c.stalled() || c.timeDisputed())       // P2
	return noElection || leaderSilent || noCommit || c.requestOverdue(backoff)          // P3
}

// stalled reports whether something was accepted that is not committed (P2).
func (c *Core) stalled() bool {
	return c.hasAccepted() && c.accepted.Pos.Index > c.commit.Index
}

// requestOverdue is the timer P3. It reports whether a request has waited too long for its commit,
// and never fires during a halt. The age counts from the beginning of the term at the earliest, so
// every leader gets the full time. Otherwise a request that can never be committed would depose
// leaders in quick succession.
func (c *Core) requestOverdue(backoff int) bool {
	age, ok := c.pool.OldestTicks()
	age = min(age, c.ticks-c.timers.entered)
	age -= min(age, c.term.grace.waited) // grace periods do not count (N13)
	return ok && !c.hard.Halted && age > c.limits.ComplainTicks<<backoff
}

// forward asks the host to forward old requests to the leader (P3), once per heartbeat.
func (c *Core) forward() {
	if c.role == Leader || !c.term.known {
		return
	}
	if age, ok := c.pool.OldestTicks(); ok && age > c.limits.ForwardTicks {
		c.out.ready.Forward = c.epoch.config.Leader(c.hard.Term)
	}
}

// heartbeat runs once in Limits.HeartbeatTicks, unless the node is quarantined, is halted
// permanently, or only repairs. It repeats messages that may have been lost (N7, N11, E1, E2), and
// checks whether the node is behind.
func (c *Core) heartbeat() {
	if c.mayVote() && len(c.epoch.peers) > 0 {
		c.repeatVote()
		if c.requestedTerms[c.epoch.me] > c.hard.Term {
			c.sendTermChange()
		}
		c.wantNewTerm()
	}
	c.forward()
	c.askRecall()
	switch c.role {
	case Leader:
		c.retransmit()
		if c.rotationDue() {
			c.requestTerm(c.hard.Term+1, CauseResign)
		}
	case Candidate:
		c.tryLead()
	}
	c.repeatCheckpoint()
	c.checkLag()
}

// rotationDue reports whether the leader of the term has committed its share of entries (E7).
func (c *Core) rotationDue() bool {
	return c.limits.RotateEvery > 0 && c.term.commits >= c.limits.RotateEvery
}
