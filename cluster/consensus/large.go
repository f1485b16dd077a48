package consensus

import (
	"fmt"

	"juno"
)

// An atomic batch cannot be cut, and may be twenty times the size of an append. While the leader
// validates and sends it, its heartbeats wait behind it and nothing commits, which is what a failed
// leader looks like. So the leader says that one is coming, on the connection of the votes, and the
// timers P1 to P3 stand still meanwhile (N13). Nobody can check that claim before the batch is
// there, so each term has a budget of such time, which only committed batches refill in earnest.

// Times of a large batch, in units of Te.
const (
	// noticeTimeouts is how long a notice holds: the leader sends none while it validates.
	noticeTimeouts = 3
	// excusedTimeoutsMax is the budget of a term: more than the largest batch is given for three
	// peers.
	excusedTimeoutsMax = 48
)

// excusedRefillTicks is after how many ticks one returns to the budget: a correct leader also
// spends some on batches that turn out to be invalid.
const excusedRefillTicks = 64

// kindNotice is sent only on ledgers with atomic batches, which earlier releases do not follow.
const kindNotice MessageKind = 12

// notice says that the next append of a leader is a large batch.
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
	c.excuseLeader(n.after)
	return nil
}

func (c *Core) excuseLeader(after juno.Index) {
	if e := &c.term.excuse; c.commit.Index <= after {
		e.after, e.until = after, c.ticks+noticeTimeouts*c.limits.ElectionTicks
	}
}

// excused reports whether a notice holds, and the budget is not used up.
func (c *Core) excused() bool {
	e, budget := &c.term.excuse, excusedTimeoutsMax*c.limits.ElectionTicks
	return c.ticks < e.until && c.commit.Index <= e.after && e.spent < budget
}

// tickExcuse keeps the present tick from counting for P1 to P3, if it is excused.
func (c *Core) tickExcuse() {
	e, budget := &c.term.excuse, excusedTimeoutsMax*c.limits.ElectionTicks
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

// refillExcuse returns to the budget the time of the large batches among the entries (after, last].
func (c *Core) refillExcuse(after, last juno.Index) {
	e := &c.term.excuse
	if e.spent == 0 {
		return
	}
	entries := c.log.slice(max(after+1, c.log.first), last+1)
	for n := 0; len(entries) > 0; entries = entries[n:] {
		n = groupLen(entries)
		e.spent -= min(e.spent, c.largeTicks(entries[:n]))
	}
}

// isAtomic reports whether entries are exactly one atomic batch.
func isAtomic(entries []juno.Entry) bool {
	if len(entries) == 0 || entries[0].Type != juno.EntryBatchHead {
		return false
	}
	head, err := juno.ParseBatchHead(entries[0].Payload)
	return err == nil && head.Atomic && 1+head.Count == len(entries)
}

// largeTicks returns 0 unless entries are a large batch: an atomic one that exceeds the limits of
// an append. Then it is the time that all peers get for it, at two full appends in Te.
func (c *Core) largeTicks(entries []juno.Entry) uint64 {
	if len(c.epoch.peers) == 0 || !isAtomic(entries) {
		return 0
	}
	l, size := &c.limits, 0
	for i := range entries {
		size += len(entries[i].Payload)
	}
	if len(entries) <= l.BatchEntriesMax && size <= l.BatchBytesMax {
		return 0
	}
	timeouts := noticeTimeouts + size*len(c.epoch.peers)/(2*l.BatchBytesMax)
	return uint64(min(timeouts, excusedTimeoutsMax)) * l.ElectionTicks
}

// large is the leader's newest large batch. It is in flight alone: the certificate for a position
// before it would otherwise need the headers of all its entries.
type large struct {
	announced bool       // and not proposed yet
	after     juno.Index // the entry before it
	last      juno.Index // 0 until it is proposed
	since     uint64     // tick of the announcement
}

// holdsBack reports whether nothing may be proposed because of a large batch. The first notice has
// a tick to leave before the leader is busy.
func (c *Core) holdsBack() bool {
	b := &c.leading.large
	return c.commit.Index < b.last ||
		b.announced && (len(c.leading.batches) > 0 || c.ticks == b.since)
}

// proposeNext proposes what the pool has given. A large batch goes back to it the first time.
func (c *Core) proposeNext(entries []juno.Entry) {
	b, before := &c.leading.large, c.log.tip().Index
	isLarge := c.largeTicks(entries) > 0
	if isLarge && !b.announced {
		*b = large{announced: true, after: before, since: c.ticks}
		c.pool.Requeue(entries)
		c.sendNotices()
		return
	}
	b.announced = false
	c.proposeBatch(entries)
	if tip := c.log.tip().Index; isLarge && tip > before && c.role == Leader {
		b.last = tip
	}
}

// sendNotices tells the nodes that have not committed the large batch, as long as they may be
// receiving it. What an observer has is not known.
func (c *Core) sendNotices() {
	b := &c.leading.large
	if !b.announced && b.last == 0 ||
		c.ticks-b.since > excusedTimeoutsMax*c.limits.ElectionTicks {
		return
	}
	c.excuseLeader(b.after)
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
