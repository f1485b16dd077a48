package consensus

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/cluster/loss"
)

// A node fetches the entries and records that its log has lost from the other members (X2). The log
// lists them as gaps. It verifies fetched entries against its own chain hashes, so the core only
// collects them and offers them to the log. Once a damaged file lacks no entry, the log can rewrite
// it, and then gives up the records that are still lost.
//
// Each peer is asked for all gaps in turn, which is called a pass. The passes of the peers are
// independent, so that no peer can delay another.

// Damage has these terms:
//
//   - A gap is a range of entries, or of records of one kind, that damage has made unreadable in
//     the log on disk. A repair fetches them from the peers (X2), except for checkpoints and
//     evidence.
//   - A damaged tail is the end of a log from an unreadable, uncommitted entry on (X4). A lost tail
//     is worse: the end of the log is gone, and the node does not know what it has promised (X5).

// repairing is the state of a repair. All of it is volatile.
type repairing struct {
	port    RepairPort // nil if the log cannot be repaired
	only    bool       // see Config.RepairOnly
	genesis *juno.EpochConfig
	entered uint32 // the newest epoch that the log had entered; see enteredEpoch

	gaps    []loss.Gap   // sorted by kind, then by index
	changed uint64       // the tick at which gaps last changed
	passes  []repairPass // one element for each of epoch.peers
	// renew is the tick at which offerMemory runs next. rewrite is the tick from which the log may
	// next be asked to rewrite its damaged files.
	renew, rewrite uint64
	reported       bool     // the alarm that no peer has the entries was raised
	gained         bool     // the log has recovered some lost data
	answered       throttle // limits the answers to a peer's repair requests
}

// repairPass is the progress of one peer through the gaps.
type repairPass struct {
	// kind and next are the kind of gap and the first index that the peer has not answered yet. The
	// kind is 0 for lost entries, and otherwise the kind of the lost records.
	kind juno.RecordKind
	next juno.Index
	// nonce identifies the outstanding request, which is for the gap asked, and is 0 once that is
	// answered. A repetition keeps the nonce, so that a reply counts however late it comes.
	nonce uint64
	asked loss.Gap
	due   uint64 // the tick before which no request is sent
	late  int    // how often the timeout was doubled, and the requested size halved
	ended int    // the number of passes completed since the gaps changed
	stale bool   // the gaps changed during this pass, so the next one starts at once
}

const (
	// repairBackoffMax is how often the pause between two passes doubles, starting from Te. It also
	// limits repairPass.late.
	repairBackoffMax = 3
	// repairCertificatesMax bounds the certificates that one pass fetches for a gap. Each needs its
	// own request, and any later certificate proves the same entries.
	repairCertificatesMax = 64
)

// errRepairing refuses everything but sync requests and the replies to repair requests in a core
// that only repairs. In an inherited epoch it also refuses ordinary sync requests.
var errRepairing = errors.New("this node waits for the repair of its log")

// stepRepair processes the requests and answers of repairs; done is false for other messages.
func (c *Core) stepRepair(in Message) (done bool, err error) {
	switch m := in.(type) {
	case *SyncRequest:
		if isRepairRequest(m) {
			return true, c.serveRepair(m)
		}
		// Outside an inherited epoch, a core that only repairs still serves ordinary sync requests,
		// because its peers may be waiting for a repair too (X3).
		if c.repair.only && c.epoch.end == nil {
			return true, c.stepSyncRequest(m)
		}
	case *SyncReply:
		if i := c.peer(m.Node); m.Nonce != 0 && i >= 0 && i < len(c.repair.passes) &&
			c.repair.passes[i].nonce == m.Nonce {
			return true, c.stepRepairReply(m, &c.repair.passes[i])
		}
	}
	if c.repair.only {
		return true, errRepairing
	}
	return false, nil
}

// tickRepair sends the requests that are due.
func (c *Core) tickRepair() {
	r := &c.repair
	if r.port == nil {
		return
	}
	if c.ticks%c.limits.HeartbeatTicks == 0 {
		c.noteGaps()
		c.readTail()
	}
	if len(r.gaps) == 0 {
		return
	}
	if len(r.passes) != len(c.epoch.peers) {
		c.beginPasses()
	}
	if c.ticks >= r.renew {
		r.renew = c.ticks + c.limits.ElectionTicks<<repairBackoffMax
		c.offerMemory()
	}
	for i := range r.passes {
		// No request is sent while the gate is closed, where it would only wait; see outbox.gate.
		if c.ticks >= r.passes[i].due && c.out.persisted >= c.out.gate {
			c.askRepair(c.epoch.peers[i], &r.passes[i])
		}
	}
	if c.ticks >= r.rewrite && c.recordsTried() {
		r.rewrite = c.ticks + c.limits.ElectionTicks<<repairBackoffMax
		r.port.RequestRepair(c.recordsInMemory())
	}
	c.reportLoss()
}

// noteGaps reads the list of gaps from the log. If it has changed, every peer is worth asking
// again.
func (c *Core) noteGaps() {
	r := &c.repair
	gaps := c.splitGaps(r.port.Gaps())
	slices.SortStableFunc(gaps, func(a, b loss.Gap) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.First, b.First))
	})
	if slices.Equal(gaps, r.gaps) {
		return
	}
	// A gap that has vanished or changed counts as progress.
	r.gained = r.gained || slices.ContainsFunc(r.gaps, func(g loss.Gap) bool {
		return !slices.Contains(gaps, g)
	})
	// If there were no gaps before, tickRepair must begin new passes.
	if len(r.gaps) == 0 {
		r.passes = nil
	}
	r.gaps, r.changed, r.renew, r.rewrite, r.reported = gaps, c.ticks, 0, 0, false
	// Peers that are pausing between two passes start again soon. A pass that is under way may have
	// skipped a new gap, and is marked as stale.
	for i := range r.passes {
		p := &r.passes[i]
		if p.ended > 0 && p.nonce == 0 {
			p.due = min(p.due, c.ticks+c.limits.SyncTicks)
		}
		p.ended, p.stale = 0, p.next > 0 || p.nonce != 0
	}
}

// knownPositions returns the positions of the log whose hashes the core knows from its records. A
// gap may end in entries that no other node has. These positions then still prove the part of the
// gap that matters.
func (c *Core) knownPositions() []juno.Pos {
	if c.tailLost { // the entries may be newer than the HighQC record that survived
		return []juno.Pos{c.commit}
	}
	return []juno.Pos{c.commit, c.highQC.Pos}
}

// splitGaps returns a copy of gaps that is split at the known positions. The Proof of a gap is a
// position at or after its end, against whose hash the log verifies the fetched entries. The part
// up to a known position gets that position as its Proof.
func (c *Core) splitGaps(gaps []loss.Gap) []loss.Gap {
	gaps = slices.Clone(gaps)
	for i := 0; i < len(gaps); i++ {
		for _, p := range c.knownPositions() {
			if g := gaps[i]; g.HasEntries() && g.First <= p.Index && p.Index < g.Proof.Index {
				// The known position is inside the gap, or between the gap and its Proof.
				gaps[i].Last, gaps[i].Proof = min(g.Last, p.Index), p
				if p.Index < g.Last {
					g.First = p.Index + 1
					gaps = append(gaps, g)
				}
			}
		}
	}
	return gaps
}

// beginPasses schedules the first passes of the peers Te/2 apart, beginning with a random peer. One
// peer's answers are usually enough.
func (c *Core) beginPasses() {
	n := uint64(len(c.epoch.peers))
	c.repair.passes = make([]repairPass, n)
	first := c.rand.Uint64()
	for i := range n {
		c.repair.passes[(first%n+i)%n].due = c.ticks + i*c.limits.ElectionTicks/2
	}
}

// offerMemory offers the log the lost entries and the records that the core still has in memory.
func (c *Core) offerMemory() {
	own := loss.Patch{From: c.id, Known: c.knownPositions(), Records: c.recordsInMemory()}
	for _, g := range c.repair.gaps {
		lo, hi := max(g.First, c.log.first), min(g.Last, c.out.durable)+1
		if g.HasEntries() && lo < hi {
			own.Entries = append(own.Entries, c.log.slice(lo, hi)...)
		}
	}
	c.repair.port.RequestOffer(own)
}

// recordsInMemory returns the records of the newest commit certificate, the newest checkpoint and
// all epochs. It includes them whether or not they are in a gap, because the log may have found
// more damage by the time that it receives them.
func (c *Core) recordsInMemory() (all []juno.Record) {
	if c.newestProof != nil {
		all = append(all, c.newestProof.Record())
	}
	if c.checkpoints.newest != nil {
		all = append(all, c.checkpoints.newest.Record())
	}
	for _, r := range c.past {
		all = append(all, r.Record())
	}
	return all
}

// lacksEpoch reports whether the record that ended the present epoch is lost.
func (c *Core) lacksEpoch() bool { return c.repair.entered > c.epoch.config.Epoch }

// enteredEpoch returns the newest epoch that the node is known to have entered, given the last
// index of its log. The hard state shows it, even if epoch records are lost. A seeded log has no
// hard state, but there the genesis says at which index each inherited epoch ends.
func (c *Core) enteredEpoch(last juno.Index) uint32 {
	entered := max(c.hard.Term.Epoch(), c.accepted.Term.Epoch())
	lost := func(g loss.Gap) bool { return g.Kind == juno.RecordEpoch }
	if c.repair.port != nil && slices.ContainsFunc(c.repair.port.Gaps(), lost) {
		for end := c.heritage.end(entered); end != nil && end.Entry.Index <= last; {
			entered++
			end = c.heritage.end(entered)
		}
	}
	return entered
}

// fetches reports whether peers are asked for the contents of a gap. Checkpoints and evidence are
// not fetched: the next checkpoint replaces a lost one, and the node can continue without evidence.
func (c *Core) fetches(g loss.Gap) bool {
	return g.HasEntries() || g.Kind == juno.RecordProof ||
		(g.Kind == juno.RecordEpoch && c.lacksEpoch())
}

// askRepair asks a peer for the next part of the gaps, or ends its pass.
func (c *Core) askRepair(peer juno.NodeID, p *repairPass) {
	// Find the first gap that lies at or after the pass's position, p.kind and p.next.
	at := slices.IndexFunc(c.repair.gaps, func(g loss.Gap) bool {
		remains := g.Kind > p.kind || (g.Kind == p.kind && g.Last >= p.next)
		return c.fetches(g) && remains
	})
	if at < 0 {
		c.endPass(p)
		return
	}
	g := c.repair.gaps[at]
	if g.Kind != p.kind || p.next < g.First {
		p.kind, p.next = g.Kind, g.First
	}
	// An unanswered request is being repeated. Wait longer, and ask for less.
	if p.nonce != 0 {
		p.late = min(p.late+1, repairBackoffMax)
	}
	if p.nonce == 0 || p.asked != g {
		// The nonce is odd, so that it is neither 0 nor proofNonce.
		p.nonce, p.asked = c.rand.Uint64()|1, g
	}
	p.due = c.ticks + c.limits.ElectionTicks<<p.late
	// The zero Commit marks a repair request; see repair_serve.go. It asks for entries if Want is
	// set, for the end of the epoch if From is endOfEpoch, and otherwise for a commit certificate.
	m := &SyncRequest{
		Node: c.id, Nonce: p.nonce, Term: c.epoch.firstTerm(), From: max(p.next, 1), BytesMax: 1,
	}
	if g.HasEntries() {
		m.BytesMax = max(c.limits.SyncBytesMax>>p.late, 1)
		m.Want = &g.Proof
	} else if g.Kind == juno.RecordEpoch {
		m.From = endOfEpoch
	}
	c.send([]juno.NodeID{peer}, m)
}

// endPass ends a peer's pass, and schedules its next one after a pause that doubles each time, up
// to a limit. There is no pause if the gaps changed during the pass. It also brings forward the
// first pass of one peer that has not begun.
func (c *Core) endPass(p *repairPass) {
	if p.stale {
		*p = repairPass{due: c.ticks + 1}
	} else {
		pause := c.limits.ElectionTicks << min(p.ended, repairBackoffMax)
		*p = repairPass{due: c.ticks + pause, ended: p.ended + 1}
	}
	for i := range c.repair.passes {
		if o := &c.repair.passes[i]; o != p && o.ended == 0 && o.nonce == 0 && o.next == 0 {
			o.due = min(o.due, c.ticks+c.limits.HeartbeatTicks)
			return
		}
	}
}

// stepRepairReply offers the contents of a reply to the log, and advances the peer's pass.
func (c *Core) stepRepairReply(m *SyncReply, p *repairPass) error {
	g, from := p.asked, p.next
	if p.late > 0 && c.ticks+c.limits.ElectionTicks<<(p.late-1) < p.due {
		p.late-- // the reply came within half the timeout, so a larger one will be in time
	}
	p.nonce, p.due = 0, c.ticks+c.limits.SyncTicks
	p.next = g.Last + 1 // skip the rest of the gap, unless the reply shows that the peer has more
	// The reply has entries, the end of an epoch or a commit certificate, as the gap requires. A
	// certificate that is missing, or lies outside the rest of the gap, is ignored.
	switch {
	case g.HasEntries():
		if last := c.offerEntries(m, from, g.Last); last != 0 {
			p.next = last + 1
		}
		return nil
	case m.Proof == nil:
		return nil
	case g.Kind == juno.RecordEpoch:
		return c.offerEpoch(m)
	case m.Proof.Pos.Index < from || m.Proof.Pos.Index > g.Last:
		return nil
	}
	// Skip ahead, so that the gap takes about repairCertificatesMax requests at most.
	p.next = m.Proof.Pos.Index + 1 + (g.Last-g.First)/repairCertificatesMax
	if err := c.checkOwnProof(m.Proof); err != nil {
		return fmt.Errorf("repair by %s: %w", m.Node, err)
	}
	c.repair.port.RequestOffer(loss.Patch{
		From: m.Node, Records: []juno.Record{m.Proof.Record()},
	})
	return nil
}

// offerEntries offers the log the leading entries of a reply that are consecutive and within [lo,
// hi]. It returns the index of the last of them, or 0 if there is none.
func (c *Core) offerEntries(m *SyncReply, lo, hi juno.Index) juno.Index {
	n := 0
	for n < len(m.Entries) && m.Entries[n].Index >= lo && m.Entries[n].Index <= hi &&
		m.Entries[n].Index == m.Entries[0].Index+juno.Index(n) {
		n++
	}
	if n == 0 {
		return 0
	}
	// Mark the entries that both nodes have committed. If those turn out to be wrong, the sender is
	// at fault. Uncommitted entries may differ between correct nodes.
	committed := 0
	for committed < n && m.Entries[committed].Index <= min(c.commit.Index, m.Commit.Index) {
		committed++
	}
	for _, p := range []loss.Patch{
		{From: m.Node, Entries: m.Entries[:committed], Committed: true},
		{From: m.Node, Entries: m.Entries[committed:n]},
	} {
		if len(p.Entries) > 0 {
			c.repair.port.RequestOffer(p)
		}
	}
	return m.Entries[n-1].Index
}

// checkOwnProof checks that proof is a valid commit certificate for a committed position of this
// log. It may be of an earlier epoch.
func (c *Core) checkOwnProof(proof *juno.QuorumCertificate) error {
	if proof.Kind != juno.Commit || !proof.Detached || proof.Pos.Index > c.commit.Index ||
		!c.log.has(proof.Pos) {
		return fmt.Errorf("certificate at %s: it commits nothing that is final here", proof.Pos)
	}
	config := c.repair.genesis
	// The members of an epoch are named by the record that ended the epoch before it. Epoch 0 has
	// no such record.
	if r := c.recordEnding(proof.Term.Epoch() - 1); r != nil {
		config = r.Next
	}
	return c.checkOffered(proof, config)
}

// offerEpoch rebuilds the record that ended the current epoch from the config entry and the
// certificate in a reply, checks it, and offers it to the log.
func (c *Core) offerEpoch(m *SyncReply) error {
	if len(m.Entries) != 1 {
		return fmt.Errorf("repair by %s: %d entries end the epoch", m.Node, len(m.Entries))
	}
	made := juno.EpochRecord{Payload: m.Entries[0].Payload, Certificate: m.Proof}
	record := made.Record()
	_, err := juno.ParseEpochRecord(record.Bytes)
	if err := cmp.Or(err, c.checkCommit(m.Proof)); err != nil {
		return fmt.Errorf("repair by %s: %w", m.Node, err)
	}
	c.repair.port.RequestOffer(loss.Patch{From: m.Node, Records: []juno.Record{record}})
	c.repair.gained = true
	return nil
}

// peersTried returns how many peers have completed at least that many passes, or have not answered
// even at the longest timeout.
func (c *Core) peersTried(passes int) (n int) {
	for _, p := range c.repair.passes {
		silent := p.late == repairBackoffMax && p.nonce != 0
		if p.ended >= passes || silent {
			n++
		}
	}
	return n
}

// recordsTried reports whether the log may give up the records that are still lost. Lost commit
// certificates are given up once f+1 peers, and so at least one correct peer, have been tried, or
// all peers if there are fewer. The record that ended an epoch is not given up while the node lacks
// that epoch.
func (c *Core) recordsTried() bool {
	proofs := slices.ContainsFunc(c.repair.gaps, func(g loss.Gap) bool {
		return g.Kind == juno.RecordProof
	})
	return !c.lacksEpoch() &&
		(!proofs || c.peersTried(1) >= min(c.epoch.faulty+1, len(c.epoch.peers)))
}

// reportLoss tells the operator of entries that no peer has supplied. It does so again only after
// the gaps have changed.
func (c *Core) reportLoss() {
	r := &c.repair
	if r.reported || c.ticks-r.changed < c.limits.ElectionTicks || c.peersTried(2) < len(r.passes) {
		return
	}
	r.reported = true
	for _, g := range r.gaps {
		if g.HasEntries() {
			c.alarm("X2: entries %d to %d of the log are damaged, and no node that answers has "+
				"an intact copy; supply one with: juno scrub DIR --from SOURCE", g.First, g.Last)
		}
	}
}

// repaired returns Status.Repaired. While entries are still missing, it waits until the gaps have
// been unchanged for Te. More entries may be about to arrive, and a start before that would only
// fail again.
func (c *Core) repaired() bool {
	r := &c.repair
	return r.only && r.gained && (c.ticks-r.changed >= c.limits.ElectionTicks ||
		!slices.ContainsFunc(r.gaps, loss.Gap.HasEntries))
}
