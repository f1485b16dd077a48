package consensus

import (
	"fmt"

	"juno"
	"juno/internal/sys/transit"
)

// While a leader validates a large batch, or sends any batch over a slow link, its heartbeats wait
// behind it and nothing commits, which is what a failed leader looks like. So the leader says that
// a batch is coming, on the connection of the votes, and the timers P1 to P3 stand still meanwhile
// (N13). Nobody can check that claim before the batch is there, so each term has a budget of such
// time, which only committed bytes refill in earnest.

// Times of a slow batch, in units of Te.
const (
	// noticeTimeouts is how long a notice holds: the leader sends none while it validates.
	noticeTimeouts = 3
	// excusedTimeoutsMax is the budget of a term, unless earlier terms have overrun theirs.
	excusedTimeoutsMax = 48
)

// excusedRefillTicks is after how many ticks one returns to the budget: a correct leader also
// spends some on batches that turn out to be invalid.
const excusedRefillTicks = 64

// kindNotice is unknown to releases before 0.3.0, which drop such a message.
const kindNotice MessageKind = 12

// notice says that the next append of a leader takes long.
//
// Signed bytes, as a statement of kind juno.KindAppend: 2 (1), term (8), leader (4), index before
// the batch (8). An append header begins with 1.
type notice struct {
	term   juno.Term
	leader juno.NodeID
	after  juno.Index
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

// excuse is how a node holds its timers for the leader of the present term.
type excuse struct {
	after  juno.Index // it ends when the commit index passes this one
	until  uint64     // or at this tick
	spent  uint64     // ticks of the budget
	waited uint64     // ticks for which requests that are old now have been excused
}

// stepNotice processes a notice (N13).
func (c *Core) stepNotice(n *notice) error {
	if n.term != c.hard.Term || !c.term.known || n.leader != c.epoch.config.Leader(n.term) {
		return fmt.Errorf("notice of %s in term %s: this node is in term %s", n.leader, n.term,
			c.hard.Term)
	}
	c.excuseLeader(n.after, noticeTimeouts*c.limits.ElectionTicks)
	return nil
}

// excuseLeader holds the timers for some ticks, or until an entry after an index is committed.
func (c *Core) excuseLeader(after juno.Index, ticks uint64) {
	e := &c.term.excuse
	if c.commit.Index > e.after {
		e.until = 0
	}
	if c.commit.Index <= after {
		e.after, e.until = max(e.after, after), max(e.until, c.ticks+ticks)
	}
}

func (c *Core) excuseBudget() uint64 {
	return excusedTimeoutsMax * c.limits.ElectionTicks << c.timers.overruns
}

// transitTicks returns how long the leader of this term may take to send so many bytes.
func (c *Core) transitTicks(bytes int) uint64 { return transit.Ticks(bytes, c.timers.overruns) }

// excused reports whether a notice holds, and the budget is not used up.
func (c *Core) excused() bool {
	e := &c.term.excuse
	return c.ticks < e.until && c.commit.Index <= e.after && e.spent < c.excuseBudget()
}

// tickExcuse keeps the present tick from counting for P1 to P3, if it is excused.
func (c *Core) tickExcuse() {
	e, budget := &c.term.excuse, c.excuseBudget()
	if e.waited > 0 {
		if age, _ := c.pool.OldestTicks(); age <= c.limits.ForwardTicks {
			e.waited = 0
		}
	}
	if !c.excused() {
		if e.spent > 0 && c.ticks%excusedRefillTicks == 0 {
			e.spent--
		}
		return
	}
	e.spent, e.waited = e.spent+1, min(e.waited+1, budget)
	t := &c.timers
	t.leaderHeard, t.commit = min(t.leaderHeard+1, c.ticks), min(t.commit+1, c.ticks)
}

// refillExcuse returns to the budget the time that the entries (after, last] may take.
func (c *Core) refillExcuse(after, last juno.Index) {
	if e := &c.term.excuse; e.spent > 0 {
		entries := c.log.slice(max(after+1, c.log.first), last+1)
		e.spent -= min(e.spent, c.transitTicks(entriesBytes(entries)))
	}
}

// slowBatch is the newest batch of which a leader gives notice.
type slowBatch struct {
	after juno.Index // the entry before it
	until uint64     // tick from which its size does not explain the delay
}

// sendNotices tells the nodes that have not committed a slow batch, as long as they may be
// receiving it. What an observer has is not known.
func (c *Core) sendNotices() {
	b, l := &c.leading.slow, &c.limits
	if all := c.leading.batches; len(all) > 0 && c.ticks-all[0].since > l.ElectionTicks/2 {
		if c.commit.Index > b.after {
			*b = slowBatch{after: c.commit.Index}
		}
		b.until = max(b.until, all[0].since+c.transitTicks(all[0].bytes))
	}
	if c.ticks >= b.until {
		return
	}
	c.excuseLeader(b.after, noticeTimeouts*l.ElectionTicks)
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
