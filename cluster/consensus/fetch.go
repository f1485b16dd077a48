package consensus

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/storage/headers"
)

// syncing is the state of catching up (Y1 to Y3, N10).
type syncing struct {
	peers     []peerRequest // parallel to epoch.peers
	fragments []*fragment
	// lagging is the peer that requests go to, as long as its answers help; 0 for none.
	lagging juno.NodeID
	source  source
	search  search
	// hinted says that since the last heartbeat a peer seemed to be ahead in a way that its votes
	// do not show.
	hinted bool
	stuck  int // heartbeats in a row with others ahead and no progress here
	// needless counts requests in a row whose answer came too late to be of use.
	needless int
	tip      juno.Index
	commit   juno.Index // both at the heartbeat before
	restsAt  juno.Index // the commit index at the last call of askProof
	offered  *SnapshotOffer
	// offeredAt is the tick since which the host has been fetching a state.
	offeredAt uint64
	// replyBytes is the size of the next request; 0 before the first answer.
	replyBytes int
	// appendDue is the tick up to which a message of the leader is taken to be arriving.
	appendDue    uint64
	othersCommit juno.Index // at the answer before
	lending      lending
	// served holds the nonce of the newest large reply to a node. It is never iterated.
	served map[juno.NodeID]uint64
	// incomplete says that the log, installed from a snapshot, does not yet reach the highest known
	// certificate.
	incomplete bool
	// paused says that the host has enough to do with what is final already.
	paused      bool
	rest        uint64     // tick up to which nothing is asked for
	gap         juno.Index // entries that were missing after the answer before
	answered    throttle   // ticks at which requests of a node were answered
	epochHinted throttle   // ticks at which a node was sent the end of its epoch
	leaveNoted  throttle   // ticks at which the leaving of a node was reported
	reminded    throttle   // ticks at which a node was sent its own newest vote
}

// throttle remembers when something was last done for a node. It is never iterated.
type throttle map[juno.NodeID]uint64

// due reports whether something may be done for a node now, and then notes it: not if it was done
// less than the given number of ticks ago.
func (o throttle) due(id juno.NodeID, now, ticks uint64) bool {
	if last, ok := o[id]; ok && now-last < ticks {
		return false
	}
	if len(o) >= throttleMax {
		clear(o)
	}
	o[id] = now
	return true
}

// throttleMax bounds the number of nodes in a throttle.
const throttleMax = 4096

// peerRequest is the newest request to a peer (F15: one at a time, some ticks apart).
type peerRequest struct {
	// nonce is 0 once the request was answered. Until then repetitions have the same one, so that
	// an answer counts however late it is.
	nonce uint64
	first uint64 // tick at which it was first sent
	tick  uint64 // tick at which it was last sent
	ever  bool
	short bool  // it was repeated, for one entry
	at    reach // position of this node when it asked
	// began and heard are the first and the newest tick at which the answer was arriving; 0: none.
	began, heard uint64
	// quiet is the tick up to which the peer is not asked, because it has only an offer.
	quiet uint64
	// lacks is the entry in place of which the peer has last offered a state.
	lacks juno.Index
	// took is how many ticks the peer's answers take, smoothed; 0 before there was one.
	took uint64
	// claim waits for the peer's links, in an inherited epoch.
	claim *claim
}

// syncTimeoutTicks is the least age at which a request is repeated, or another peer is asked.
const syncTimeoutTicks = 25

// lost reports whether a request that was sent at a tick counts as lost: not before twice the time
// that the peer's answers take, or every one would be asked for again on a busy machine. There is a
// limit to that, most, so that a peer that takes its time is not waited for as long as it likes.
func (a *peerRequest) lost(sent, now, most uint64) bool {
	return now-sent >= min(max(2*a.took, syncTimeoutTicks), max(most, syncTimeoutTicks))
}

// answered notes an answer.
func (a *peerRequest) answered(now uint64) {
	if took := now - a.first; a.took == 0 {
		a.took = took
	} else {
		a.took = (3*a.took + took + 3) / 4
	}
	a.nonce = 0
}

// fragment is a stretch of a chain that is not on the log: it begins after a position that is, and
// no certificate proves it yet.
type fragment struct {
	peer    juno.NodeID
	start   juno.Pos
	entries []juno.Entry
	hashes  []juno.Hash
	bytes   int
	// ahead is a valid commit certificate that the entries had not reached when it came.
	ahead *juno.QuorumCertificate
	// lender is the peer whose fragment this one began as; 0 if all of it came from peer.
	lender juno.NodeID
}

// fragmentWindows bounds the size of unproven entries, in windows (W of N1). A peer can have one
// window of entries that are not final; the second leaves room beside what a Byzantine peer sent.
const fragmentWindows = 2

// last returns the end of the fragment.
func (f *fragment) last() juno.Pos {
	n := len(f.entries)
	if n == 0 {
		return f.start
	}
	return juno.Pos{Index: f.start.Index + juno.Index(n), Hash: f.hashes[n-1]}
}

// has reports whether a position lies in the fragment.
func (f *fragment) has(p juno.Pos) bool {
	if p.Index <= f.start.Index || p.Index > f.last().Index {
		return p == f.start
	}
	return f.hashes[p.Index-f.start.Index-1] == p.Hash
}

// add appends entries that continue the fragment.
func (f *fragment) add(entries []juno.Entry) error {
	last := f.last()
	for i, header := range headers.Of(entries) {
		e := &entries[i]
		if e.Index != last.Index+1 {
			return fmt.Errorf("entry %d after %s", e.Index, last)
		}
		last = juno.Pos{Index: e.Index, Hash: header.Chain(last.Hash, e.Index)}
		f.entries, f.hashes = append(f.entries, *e), append(f.hashes, last.Hash)
		f.bytes += juno.EntryBytes(e)
	}
	return nil
}

// trim drops the entries up to a position, if the fragment has it.
func (f *fragment) trim(p juno.Pos) {
	if !f.has(p) {
		return
	}
	n := p.Index - f.start.Index
	for i := range f.entries[:n] {
		f.bytes -= juno.EntryBytes(&f.entries[i])
	}
	f.start, f.entries, f.hashes = p, f.entries[n:], f.hashes[n:]
}

// continuedBy reports whether entries begin in the fragment or right after it.
func (f *fragment) continuedBy(entries []juno.Entry) bool {
	return len(entries) == 0 ||
		(entries[0].Index > f.start.Index && entries[0].Index <= f.last().Index+1)
}

// followedBy returns the entries of the fragment up to index, followed by the given ones.
func (f *fragment) followedBy(index juno.Index, entries []juno.Entry, hashes []juno.Hash,
) ([]juno.Entry, []juno.Hash) {
	n := index - f.start.Index
	return append(f.entries[:n:n], entries...), append(f.hashes[:n:n], hashes...)
}

// fragmentTo returns the fragment that leads to p from a position on the log, or nil.
func (c *Core) fragmentTo(p juno.Pos) *fragment {
	for _, f := range c.sync.fragments {
		if p.Index > f.start.Index && f.has(p) && c.log.has(f.start) {
			return f
		}
	}
	return nil
}

// holds reports whether the chain that leads to p is here.
func (c *Core) holds(p juno.Pos) bool { return c.log.has(p) || c.fragmentTo(p) != nil }

// requestFrom sends a sync request to a peer at the next tick.
func (c *Core) requestFrom(peer juno.NodeID) {
	if c.sync.lagging == 0 {
		c.sync.lagging = peer
	}
	c.sync.hinted = true
}

// Behind notes that a peer speaks in an epoch whose members are not known (ErrUnknownEpoch). The
// peer's answer to a sync request will show whether the epoch exists.
func (c *Core) Behind(peer juno.NodeID) { c.requestFrom(peer) }

// ask sends a SyncRequest, unless one to the same peer is unanswered or was sent just now (F15).
// want is nil, or the position whose chain is needed.
func (c *Core) ask(peer juno.NodeID, want *juno.Pos) {
	i := c.peer(peer)
	if i < 0 || (c.recall.asking && !c.recall.over) || c.ticks < c.sync.peers[i].quiet {
		return
	}
	a := &c.sync.peers[i]
	waits := a.nonce != 0 && !a.lost(a.tick, c.ticks, c.limits.ElectionTicks) || c.arriving(a)
	if a.ever && (c.ticks-a.tick < c.limits.SyncTicks || waits) {
		return
	}
	repeated := a.nonce != 0
	if !repeated {
		a.nonce, a.first, a.began, a.heard = c.rand.Uint64()|1, c.ticks, 0, 0
	}
	if want == nil && a.claim == nil {
		c.lendFragment(peer)
	}
	from := c.commit.Index + 1
	if f := c.fragmentOf(peer); f != nil && f.mayLeadTo(want) && c.log.has(f.start) &&
		f.last().Index >= c.commit.Index {
		from = f.last().Index + 1
	} else {
		c.dropFragment(peer)
	}
	a.tick, a.ever, a.at = c.ticks, true, c.reach()
	a.short = repeated && peer == c.sync.source.peer
	m := &SyncRequest{
		Node: c.id, Nonce: a.nonce, Term: c.hard.Term, Commit: c.commit, From: from, Want: want,
		BytesMax: c.requestBytes(a, repeated),
	}
	c.askLinks(a, m)
	c.send([]juno.NodeID{peer}, m)
}

// mayLeadTo reports whether the fragment can still become the chain to a position. If it turns out
// to be another chain it is dropped then.
func (f *fragment) mayLeadTo(p *juno.Pos) bool { return p == nil || p.Index > f.last().Index }

func (c *Core) fragmentOf(peer juno.NodeID) *fragment {
	for _, f := range c.sync.fragments {
		if f.peer == peer {
			return f
		}
	}
	return nil
}

func (c *Core) dropFragment(peer juno.NodeID) {
	if f := c.fragmentOf(peer); f != nil && f.lender != 0 {
		c.sync.lending.resumes = c.commit.Index + 1
	}
	c.sync.fragments = slices.DeleteFunc(c.sync.fragments, func(f *fragment) bool {
		return f.peer == peer
	})
}

// receive adds the entries of a reply to the fragment of its sender. The reply may answer an older
// request than the newest: what has arrived since is left out.
func (c *Core) receive(m *SyncReply) (*fragment, error) {
	entries := m.Entries
	f := c.fragmentOf(m.Node)
	if f == nil || f.last().Index < c.commit.Index || !f.continuedBy(entries) {
		c.dropFragment(m.Node)
		f = &fragment{peer: m.Node, start: c.commit}
		c.sync.fragments = append(c.sync.fragments, f)
	}
	for len(entries) > 0 && entries[0].Index <= f.last().Index {
		entries = entries[1:]
	}
	if err := f.add(entries); err != nil {
		c.dropFragment(m.Node)
		return nil, fmt.Errorf("sync reply of %s: %w", m.Node, err)
	}
	c.boundFragments()
	return f, nil
}

// boundFragments drops the oldest fragments while all together are too large, even the last one: a
// peer that proves nothing within two windows proves nothing at all.
func (c *Core) boundFragments() {
	size := 0
	for _, f := range c.sync.fragments {
		size += f.bytes
	}
	for size > fragmentWindows*c.limits.WindowBytesMax {
		size -= c.sync.fragments[0].bytes
		c.sync.fragments = c.sync.fragments[1:]
	}
}

// pruneFragments drops what has become part of the log, or lies before it.
func (c *Core) pruneFragments() {
	for _, f := range c.sync.fragments {
		f.trim(c.commit)
	}
	c.sync.fragments = slices.DeleteFunc(c.sync.fragments, func(f *fragment) bool {
		return f.last().Index <= c.commit.Index || !c.log.has(f.start)
	})
}

// Pause stops asking for missing entries, or goes on with it. A host calls it while it has more
// final entries than it can execute soon, which would pile up in its memory.
func (c *Core) Pause(paused bool) { c.sync.paused = paused }

// tickSync sends the next sync request, if one is needed.
func (c *Core) tickSync() {
	switch {
	case len(c.epoch.peers) == 0 || c.sync.paused || c.ticks < c.sync.rest || c.receivesAnswer():
	case c.sync.source.peer != 0:
		c.ask(c.sync.source.peer, nil)
	case c.missesBase() && (c.sync.lagging == 0 || c.rand.Uint64()%2 == 0):
		base := c.term.base
		c.ask(c.holderOf(base), &base)
	case c.sync.lagging != 0:
		c.ask(c.sync.lagging, nil)
	}
}

// missesBase reports whether the base of the term is known and its chain is not here. The voters
// that named the base may all be Byzantine, and another peer that is ahead may hold more by now, so
// both are asked equally often.
func (c *Core) missesBase() bool {
	return c.term.known && !c.hasAccepted() && c.role != Leader && !c.holds(c.term.base) &&
		c.term.base.Index > c.commit.Index
}

// holderOf returns a node that should hold the chain to the base of the term: a sender of a
// new-term message that names it, chosen at random, or the leader.
func (c *Core) holderOf(base juno.Pos) juno.NodeID {
	holders := []juno.NodeID{c.epoch.config.Leader(c.hard.Term)}
	if e := c.term.election; e != nil {
		for _, r := range e.NewTerms {
			if r.Pos == base && r.Node != c.id {
				holders = append(holders, r.Node)
			}
		}
	}
	return holders[c.rand.Uint64()%uint64(len(holders))]
}

// lagHeartbeats is the number of heartbeats for which others may be ahead before a request is sent
// (N10); it grows up to lagHeartbeatsMax while requests are needless.
const (
	lagHeartbeats    = 2
	lagHeartbeatsMax = 32
)

// lagLimit returns how many heartbeats to wait for entries that others have already. It grows with
// every answer whose entries had arrived by themselves: entries are larger than votes, so in a busy
// cluster every node seems to be behind all the time, and answers would make it busier. It is
// longest while an append may be arriving.
func (c *Core) lagLimit() int {
	if c.ticks < c.sync.appendDue {
		return int(sourceTimeoutsMax * c.limits.ElectionTicks / c.limits.HeartbeatTicks)
	}
	return min(lagHeartbeats<<c.sync.needless, lagHeartbeatsMax)
}

// noteAnswer records whether an answer was of use, given the positions before and after it.
func (s *syncing) noteAnswer(a *peerRequest, before, after reach) {
	switch {
	case after != before:
		s.needless = 0
	case a.at != before && lagHeartbeats<<s.needless < lagHeartbeatsMax:
		s.needless++
	}
}

// reach is how far a node has come.
type reach struct{ tip, commit juno.Index }

func (c *Core) reach() reach { return reach{c.log.tip().Index, c.commit.Index} }

// checkLag picks a random voter that is ahead, if f+1 are and this node makes no progress (N10).
// One of them is correct, and repeated random choices find it. If fewer voters seem to be ahead,
// these may all be Byzantine, and the others may be in an epoch whose votes cannot be verified yet:
// then any peer is picked.
func (c *Core) checkLag() {
	s := &c.sync
	moved := c.log.tip().Index != s.tip || c.commit.Index != s.commit
	s.tip, s.commit = c.log.tip().Index, c.commit.Index
	entries, commits := c.othersReach()
	entries = max(entries, c.term.clock.shown) // a heartbeat arrives after what was not lost
	behind := entries > s.tip || commits > s.commit || len(c.term.buffered) > 0 || c.logIncomplete()
	told := s.hinted
	s.hinted = false
	switch {
	case c.checkSource():
		s.stuck = 0
		return
	case c.epoch.end != nil: // there is always more, and no vote says who has it
		if !moved || s.lagging == 0 {
			s.lagging = c.randomPeer()
		}
		return
	case c.leaderSilent() || told && c.role == Leader:
		// No leader is heard, or messages of an unknown epoch arrive (a leader hears no other
		// leader): there may be a new membership.
		s.lagging = c.randomPeer()
		return
	case !behind:
		s.stuck, s.lagging = 0, 0
		return
	case moved:
		s.stuck = 0
		return
	}
	if s.stuck++; s.stuck < c.lagLimit() || c.awaitsAnswer(s.lagging) {
		return
	}
	if ahead := c.votersAhead(); len(ahead) > c.epoch.faulty {
		s.lagging = ahead[c.rand.Uint64()%uint64(len(ahead))]
	} else {
		s.lagging = c.randomPeer()
	}
}

// awaitsAnswer reports whether a peer may still answer a request in time. Until then nobody
// else is asked: each answer costs the peer and this node the same work.
func (c *Core) awaitsAnswer(peer juno.NodeID) bool {
	i := c.peer(peer)
	if i < 0 {
		return false
	}
	a := &c.sync.peers[i]
	return a.nonce != 0 && !a.lost(a.first, c.ticks, c.limits.ElectionTicks)
}

// leaderSilent reports that no leader was heard for longer than the election timeout.
func (c *Core) leaderSilent() bool {
	return c.role != Leader && c.ticks-c.timers.leaderHeard > c.limits.ElectionTicks
}

// randomPeer returns another member, or 0 if there is none.
func (c *Core) randomPeer() juno.NodeID {
	if n := len(c.epoch.peers); n > 0 {
		return c.epoch.peers[c.rand.Uint64()%uint64(n)]
	}
	return 0
}

// othersReach returns log end and commit index that f+1 other voters have reached by their votes,
// so that at least one correct node has.
func (c *Core) othersReach() (entries, commits juno.Index) {
	var tips, finals []juno.Index
	for i := range c.votes {
		if i == c.epoch.me {
			continue
		}
		tip, final := c.votes[i].reach()
		tips, finals = append(tips, tip), append(finals, final)
	}
	n := c.epoch.faulty + 1
	if len(tips) < n {
		return 0, 0
	}
	slices.Sort(tips)
	slices.Sort(finals)
	return tips[len(tips)-n], finals[len(finals)-n]
}

// votersAhead returns the voters whose votes are ahead of this node.
func (c *Core) votersAhead() []juno.NodeID {
	var ahead []juno.NodeID
	for i, id := range c.epoch.voters {
		tip, final := c.votes[i].reach()
		if id != c.id && (tip > c.log.tip().Index || final > c.commit.Index) {
			ahead = append(ahead, id)
		}
	}
	return ahead
}
