package consensus

import (
	"fmt"

	"juno"
	"juno/internal/sys/transit"
)

// While a leader validates a large batch, or sends any batch over a slow link, its heartbeats are
// delayed and nothing commits. To the followers it looks like a failed leader. So the leader sends
// a notice that a batch is coming. The notice travels on the connection of the votes, where it does
// not wait behind entries. The followers then grant the leader a grace period, during which the
// timers P1 to P3 are paused (N13).
//
// Nobody can check a notice before the batch arrives. Each term therefore has a budget for grace
// periods, which refills very slowly unless entries are actually committed.

// These durations are in units of Te.
const (
	// noticeTimeouts is the length of the grace period after one notice. It must be long, because
	// the leader sends no notices while it validates.
	noticeTimeouts = 3
	// graceTimeoutsMax is a term's budget for grace periods. It doubles if earlier terms have
	// timed out during a slow batch; see timers.overruns.
	graceTimeoutsMax = 48
)

// graceRefillTicks is the number of ticks after which one tick returns to the budget. The refill
// is needed because a correct leader also spends some of the budget on batches that turn out to be
// invalid.
const graceRefillTicks = 64

// kindNotice is the kind of a notice.
const kindNotice MessageKind = 12

// notice announces that a batch of the leader, the next one or one in flight, will take long.
//
// Signed bytes, with their sizes: version (1), term (8), leader (4), index before the batch (8).
// They are signed as a statement of kind juno.KindAppend, like an AppendHeader. The version tells
// the two apart: it is 2 here, and 1 in an AppendHeader.
type notice struct {
	term   juno.Term
	leader juno.NodeID
	after  juno.Index // the index of the entry before the slow batch
	signed
}

const noticeVersion = appendHeaderVersion + 1

// Kind implements Message.
func (*notice) Kind() MessageKind { return kindNotice }

// Sender implements Message.
func (n *notice) Sender() juno.NodeID { return n.leader }

func (n *notice) body() []byte {
	b := juno.AppendU64(append(make([]byte, 0, 24), noticeVersion), uint64(n.term))
	return juno.AppendU64(juno.AppendU32(b, uint32(n.leader)), uint64(n.after))
}

func (n *notice) statements(all []Statement) []Statement {
	return append(all, Statement{
		Epoch: n.term.Epoch(), Node: n.leader, Envelope: n.envelope(juno.KindAppend, n.body()),
	})
}

func (n *notice) signBy(s Signer) { n.sign(s, juno.KindAppend, n.body()) }

func (n *notice) appendTo(b []byte) []byte { return n.signed.appendTo(append(b, n.body()...)) }

func decodeNotice(d *juno.Decoder) Message {
	d.Version(noticeVersion, "notice")
	n := &notice{term: juno.Term(d.U64()), leader: juno.NodeID(d.U32()), after: juno.Index(d.U64())}
	if d.Err() == nil && n.leader == 0 {
		d.Fail("notice of %s", n.leader)
	}
	n.decode(d)
	return n
}

// gracePeriod is the state of the grace period that this node grants the leader of the current
// term.
type gracePeriod struct {
	after  juno.Index // the grace period ends when the commit index passes this index
	until  uint64     // or at this tick
	spent  uint64     // the ticks of the term's budget that are used up
	waited uint64     // the ticks of grace that do not count towards the age of requests (P3)
}

// stepNotice processes a notice (N13).
func (c *Core) stepNotice(n *notice) error {
	if n.term != c.hard.Term || !c.term.known || n.leader != c.epoch.config.Leader(n.term) {
		return fmt.Errorf("notice of %s in term %s: this node is in term %s", n.leader, n.term,
			c.hard.Term)
	}
	c.grantGrace(n.after, noticeTimeouts*c.limits.ElectionTicks)
	return nil
}

// grantGrace starts or extends the grace period. It lasts for the given ticks, or until an entry
// above the index after is committed.
func (c *Core) grantGrace(after juno.Index, ticks uint64) {
	e := &c.term.grace
	// The batch of the previous grace period is committed, so its remaining time lapses.
	if c.commit.Index > e.after {
		e.until = 0
	}
	// A notice of a batch that is already committed grants nothing.
	if c.commit.Index <= after {
		e.after, e.until = max(e.after, after), max(e.until, c.ticks+ticks)
	}
}

// graceBudget returns the term's budget for grace periods, in ticks. It doubles for each recent
// term that timed out during a slow batch, which timers.overruns counts.
func (c *Core) graceBudget() uint64 {
	return graceTimeoutsMax * c.limits.ElectionTicks << c.timers.overruns
}

// transitTicks returns how long the leader of this term may take to send so many bytes.
func (c *Core) transitTicks(bytes int) uint64 { return transit.Ticks(bytes, c.timers.overruns) }

// inGrace reports whether a grace period is running, and the budget is not used up.
func (c *Core) inGrace() bool {
	e := &c.term.grace
	return c.ticks < e.until && c.commit.Index <= e.after && e.spent < c.graceBudget()
}

// tickGrace runs at every tick, unless the node is quarantined, is halted permanently, or only
// repairs. During a grace period it charges the tick to the budget, and keeps it from counting for
// the timers P1 to P3. Otherwise it slowly refills the budget.
func (c *Core) tickGrace() {
	e, budget := &c.term.grace, c.graceBudget()
	// waited is subtracted from the age of the oldest request. Once no old request is left, new
	// requests must not profit from past grace periods.
	if e.waited > 0 {
		if age, _ := c.pool.OldestTicks(); age <= c.limits.ForwardTicks {
			e.waited = 0
		}
	}
	if !c.inGrace() {
		if e.spent > 0 && c.ticks%graceRefillTicks == 0 {
			e.spent--
		}
		return
	}
	e.spent, e.waited = e.spent+1, min(e.waited+1, budget)
	// A timer is the tick at which it started, so moving that tick forward pauses it.
	t := &c.timers
	t.leaderHeard, t.commit = min(t.leaderHeard+1, c.ticks), min(t.commit+1, c.ticks)
}

// refillGrace returns to the budget the transit time of the entries (after, last], which were just
// committed.
func (c *Core) refillGrace(after, last juno.Index) {
	if e := &c.term.grace; e.spent > 0 {
		entries := c.log.slice(max(after+1, c.log.first), last+1)
		e.spent -= min(e.spent, c.transitTicks(entriesBytes(entries)))
	}
}

// slowBatch is the newest batch for which the leader sends notices.
type slowBatch struct {
	after juno.Index // the index of the entry before the batch
	until uint64     // the tick from which no more notices are sent for it
}

// sendNotices sends a notice to the peers that have not committed the slow batch, for as long as
// they may still be receiving it. Observers do not report their progress, so the leader's own
// commit index stands in for theirs.
func (c *Core) sendNotices() {
	b, l := &c.leading.slow, &c.limits
	// A batch that has been in flight for Te/2 is slow until its transit time is over.
	if all := c.leading.batches; len(all) > 0 && c.ticks-all[0].since > l.ElectionTicks/2 {
		if c.commit.Index > b.after {
			*b = slowBatch{after: c.commit.Index}
		}
		// all[0] is the oldest batch in flight. Its size explains a delay up to its transit time.
		b.until = max(b.until, all[0].since+c.transitTicks(all[0].bytes))
	}
	if c.ticks >= b.until {
		return
	}
	c.grantGrace(b.after, noticeTimeouts*l.ElectionTicks) // the leader's own timers pause too
	var to []juno.NodeID
	for i, id := range c.epoch.peers {
		committed := c.leading.peers[i].commit
		if c.epoch.voter(id) < 0 {
			committed = c.commit.Index
		}
		if committed <= b.after {
			to = append(to, id)
		}
	}
	if len(to) > 0 {
		c.send(to, &notice{term: c.hard.Term, leader: c.id, after: b.after})
	}
}
