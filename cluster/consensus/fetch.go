package consensus

import (
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/headers"
)

// Catching up has these terms:
//
//   - A sync request asks a peer for missing entries, and has nothing to do with syncing a disk. It
//     has a nonce, usually a random number, which the sync reply repeats. A hint is a sync reply
//     that nobody requested, and has the nonce 0.
//   - The source is the one peer that a node asks while it is far behind.
//   - A fragment is a run of entries that were fetched from one peer, and that no certificate has
//     proven yet. It is kept in memory, outside the log.
//   - A checkpoint is a log index at which the voters sign the hash of their state, the state root.
//     It is certified once a quorum has signed the same hash. A peer that no longer has the
//     requested entries offers that state, a snapshot, instead. If no other peer supplies the
//     entries (Y6), the host fetches and installs the snapshot, and the log then begins anew after
//     it.

// syncing is the state of catching up (Y1 to Y3, N10).
type syncing struct {
	peers     []peerRequest // one element for each of epoch.peers
	fragments []*fragment   // at most one for each peer, oldest first
	// lagging is the peer to which this node, while it lags, sends its sync requests. It is 0 if
	// there is none. A source, if there is one, takes precedence.
	lagging juno.NodeID
	source  source
	search  search
	// hinted says that since the last heartbeat a message has suggested that a peer is ahead,
	// although its votes do not show that.
	hinted bool
	stuck  int // heartbeats in a row at which others were ahead and this node did not move
	// needless counts the consecutive replies that came too late to be of use. See lagLimit.
	needless int
	tip      juno.Index     // the end of the log at the previous heartbeat
	commit   juno.Index     // the commit index at the previous heartbeat
	restsAt  juno.Index     // the commit index at the last call of askProof
	offered  *SnapshotOffer // the offer whose state the host is fetching, or nil
	// offeredAt is the tick since which the host has been fetching a state.
	offeredAt uint64
	// replyBytes is how many bytes of entries the next new request asks for. It is 0 until a reply
	// has set it; see requestBytes.
	replyBytes int
	// appendDue is the tick until which a long message of the leader is assumed to be still
	// arriving; see Core.Arriving.
	appendDue    uint64
	othersCommit juno.Index // the other voters' commit index when gap was last set
	handover     handover
	// served holds, for each peer, the nonce of the newest large reply that was sent to it; see
	// answerRepetition. It is never iterated, because the order of a map would break determinism.
	served map[juno.NodeID]uint64
	// incomplete says that the log was restarted after a snapshot, and does not yet reach the
	// position of HighQC.
	incomplete bool
	// paused says that the host is behind with execution, and wants no more entries fetched.
	paused      bool
	rest        uint64     // the tick before which tickSync sends no request
	gap         juno.Index // committed entries missing after the last reply that left any missing
	answered    throttle   // limits the answers to a node's sync requests
	epochHinted throttle   // limits sending a node the end of its epoch, or the permanent halt
	leaveNoted  throttle   // limits the alarms that a node has left
	reminded    throttle   // limits sending a node its own newest vote
}

// throttle limits how often an action is taken for each node. It holds the tick of the last action.
type throttle map[juno.NodeID]uint64

// due reports whether at least ticks have passed since the last action for a node. If so, it
// records a new action at the tick now.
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

// throttleMax bounds the number of nodes in a throttle. A full throttle is emptied.
const throttleMax = 4096

// peerRequest is the state of this node's newest sync request to one peer. The function ask has
// only one request to a peer outstanding at a time (F15).
type peerRequest struct {
	// nonce identifies the outstanding request, and is 0 once that is answered. A repetition keeps
	// the nonce, so that a reply counts however late it comes.
	nonce uint64
	first uint64 // the tick at which the request was first sent
	tick  uint64 // the tick at which it was last sent
	ever  bool   // a request has been sent to this peer, so tick is valid
	// short says that the request is a repetition to the source, and asks for only one entry.
	short bool
	at    reach // how far this node had come when it last sent the request
	// began and heard are the first and the last tick at which bytes of the reply were arriving;
	// see Core.Arriving. They are 0 if none were.
	began, heard uint64
	// quiet is the tick before which ask sends the peer no request, because the peer can only offer
	// a snapshot.
	quiet uint64
	// lacks is the index of the entry that the peer was asked for when it last offered a snapshot
	// instead. The peer no longer has that entry (Y6).
	lacks juno.Index
	// took is the moving average of the peer's reply time, in ticks. It is 0 before the first
	// reply.
	took uint64
	// claim is used only in an inherited epoch. It is a certificate from the peer that is not yet
	// known to belong to the inherited history, or nil. See inherit.go.
	claim *claim
}

// syncTimeoutTicks is the least age at which a request is repeated, or another peer is asked.
const syncTimeoutTicks = 25

// lost reports whether a request that was sent at the tick sent counts as lost. The timeout is
// twice the peer's usual reply time, so that requests are not all repeated on a busy machine. The
// parameter most limits it, so that a slow peer cannot make the node wait for as long as it likes.
// In any case the timeout is at least syncTimeoutTicks.
func (a *peerRequest) lost(sent, now, most uint64) bool {
	return now-sent >= min(max(2*a.took, syncTimeoutTicks), max(most, syncTimeoutTicks))
}

// answered marks the request as answered, and updates the average reply time.
func (a *peerRequest) answered(now uint64) {
	if took := now - a.first; a.took == 0 {
		a.took = took
	} else {
		// The new time has a weight of one quarter, and the result is rounded up.
		a.took = (3*a.took + took + 3) / 4
	}
	a.nonce = 0
}

// fragment is a run of entries that were fetched from one peer and are not in the log, because
// nothing proves them yet (Y2). It starts after a position that was in the log when the fragment
// was created.
type fragment struct {
	peer    juno.NodeID
	start   juno.Pos // the position before entries[0]
	entries []juno.Entry
	hashes  []juno.Hash // the chain hash at each of entries
	bytes   int         // the total size of entries
	// ahead is a valid commit certificate that the entries had not reached when it arrived, or that
	// a damaged tail has delayed (X4). It is nil if there is none.
	ahead *juno.QuorumCertificate
	// copiedFrom is the peer whose fragment was copied to begin this one. It is 0 if all entries
	// came from peer.
	copiedFrom juno.NodeID
}

// fragmentWindows bounds the total size of all fragments, in windows (N1). A correct peer can have
// one window of uncommitted entries. The second window leaves space for those beside the entries
// that a Byzantine peer has sent.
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

// followedBy returns the entries of the fragment up to index, followed by the given ones, and
// likewise their chain hashes. It does not change the fragment.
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

// holds reports whether the log or a fragment has the chain that leads to p.
func (c *Core) holds(p juno.Pos) bool { return c.log.has(p) || c.fragmentTo(p) != nil }

// requestFrom notes that a peer seems to be ahead. It becomes the peer in syncing.lagging, unless
// there is one already.
func (c *Core) requestFrom(peer juno.NodeID) {
	if c.sync.lagging == 0 {
		c.sync.lagging = peer
	}
	c.sync.hinted = true
}

// Behind reports that a peer has sent a message of an epoch whose members are unknown
// (ErrUnknownEpoch). The peer's reply to a sync request will show whether that epoch exists.
func (c *Core) Behind(peer juno.NodeID) { c.requestFrom(peer) }

// ask sends a sync request to a peer. It does nothing if the previous request is too recent, or is
// unanswered and not yet lost (F15). Nor does it ask during a recall of the current epoch, or
// before the tick peerRequest.quiet. want is nil, or the position whose chain is needed.
func (c *Core) ask(peer juno.NodeID, want *juno.Pos) {
	i := c.peer(peer)
	if i < 0 || (c.recall.asking && !c.recall.over) || c.ticks < c.sync.peers[i].quiet {
		return
	}
	a := &c.sync.peers[i]
	outstanding := a.nonce != 0 && !a.lost(a.tick, c.ticks, c.limits.ElectionTicks)
	waits := outstanding || c.arriving(a)
	if a.ever && (c.ticks-a.tick < c.limits.SyncTicks || waits) {
		return
	}
	repeated := a.nonce != 0
	if !repeated {
		// The nonce is odd, so that it is neither 0 nor proofNonce.
		a.nonce, a.first, a.began, a.heard = c.rand.Uint64()|1, c.ticks, 0, 0
	}
	// In an ordinary request, let the peer continue where the last source stopped; see handover.
	if want == nil && a.claim == nil {
		c.copyFragment(peer)
	}
	// Continue the peer's fragment if it can still be of use. Otherwise start again after the
	// commit index.
	from := c.commit.Index + 1
	if f := c.fragmentOf(peer); f != nil && f.mayLeadTo(want) && c.log.has(f.start) &&
		f.last().Index >= c.commit.Index {
		from = f.last().Index + 1
	} else {
		c.dropFragment(peer)
	}
	a.tick, a.ever, a.at = c.ticks, true, c.reach()
	// A repetition to the source asks for one entry only; see requestBytes.
	a.short = repeated && peer == c.sync.source.peer
	m := &SyncRequest{
		Node: c.id, Nonce: a.nonce, Term: c.hard.Term, Commit: c.commit, From: from, Want: want,
		BytesMax: c.requestBytes(a, repeated),
	}
	// In an inherited epoch, the request may have to ask for entry headers instead.
	c.askLinks(a, m)
	c.send([]juno.NodeID{peer}, m)
}

// mayLeadTo reports whether further entries could extend the fragment to the position p, which may
// be nil. If the fragment turns out to be another chain, it is dropped later.
func (f *fragment) mayLeadTo(p *juno.Pos) bool { return p == nil || p.Index > f.last().Index }

// fragmentOf returns the fragment that was fetched from a peer, or nil.
func (c *Core) fragmentOf(peer juno.NodeID) *fragment {
	for _, f := range c.sync.fragments {
		if f.peer == peer {
			return f
		}
	}
	return nil
}

// dropFragment discards the fragment of a peer. If that began as a copy of another peer's fragment,
// the copied part may be wrong, so no more copies are made until the next commit.
func (c *Core) dropFragment(peer juno.NodeID) {
	if f := c.fragmentOf(peer); f != nil && f.copiedFrom != 0 {
		c.sync.handover.resumes = c.commit.Index + 1
	}
	c.sync.fragments = slices.DeleteFunc(c.sync.fragments, func(f *fragment) bool {
		return f.peer == peer
	})
}

// receive adds the entries of a reply to the fragment of its sender, and starts a new fragment if
// they do not continue the old one. It skips the entries that the node already has, because the
// reply may answer an older request.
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

// boundFragments drops the oldest fragments until their total size is within the limit. It drops
// even the last one, because a correct peer would have proven its entries within two windows.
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

// pruneFragments removes the committed entries from all fragments. It drops the fragments that have
// nothing left, or that no longer start in the log.
func (c *Core) pruneFragments() {
	for _, f := range c.sync.fragments {
		f.trim(c.commit)
	}
	c.sync.fragments = slices.DeleteFunc(c.sync.fragments, func(f *fragment) bool {
		return f.last().Index <= c.commit.Index || !c.log.has(f.start)
	})
}

// Pause stops or resumes the regular fetching of missing entries, which tickSync does. A host
// pauses while it has more committed entries than it can execute soon, which would otherwise pile
// up in its memory.
func (c *Core) Pause(paused bool) { c.sync.paused = paused }

// tickSync sends the next sync request, if one is needed.
func (c *Core) tickSync() {
	switch {
	case len(c.epoch.peers) == 0 || c.sync.paused || c.ticks < c.sync.rest || c.receivesAnswer():
		// There is nobody to ask, or the node must wait.
	case c.sync.source.peer != 0:
		c.ask(c.sync.source.peer, nil)
	case c.missesBase() && (c.sync.lagging == 0 || c.rand.Uint64()%2 == 0):
		// The voters that named the base may all be Byzantine, and a peer that is ahead may have
		// more by now. So the two are asked equally often.
		base := c.term.base
		c.ask(c.holderOf(base), &base)
	case c.sync.lagging != 0:
		c.ask(c.sync.lagging, nil)
	}
}

// missesBase reports whether the node knows the base of the term, but lacks the entries that lead
// to it.
func (c *Core) missesBase() bool {
	return c.term.known && !c.hasAccepted() && c.role != Leader && !c.holds(c.term.base) &&
		c.term.base.Index > c.commit.Index
}

// holderOf chooses at random a node that should hold the chain to the base of the term: the leader,
// or the sender of a new-term message that names the base.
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
// (N10). It grows up to lagHeartbeatsMax while replies turn out to be needless; see lagLimit.
const (
	lagHeartbeats    = 2
	lagHeartbeatsMax = 32
)

// lagLimit returns how many heartbeats to wait before fetching entries that others already have.
// Entries are larger than votes and arrive later, so in a busy cluster every node always seems to
// be behind, and sync replies would only add to the load. The limit therefore doubles with each
// reply whose entries had already arrived from the leader. It is longest while an append may be
// arriving.
func (c *Core) lagLimit() int {
	if c.ticks < c.sync.appendDue {
		// Wait for as long as a source may take for its reply, converted to heartbeats.
		return int(sourceTimeoutsMax * c.limits.ElectionTicks / c.limits.HeartbeatTicks)
	}
	return min(lagHeartbeats<<c.sync.needless, lagHeartbeatsMax)
}

// noteAnswer updates needless, given how far the node had come before and after it processed a
// reply. A reply was needless if it brought nothing, and the node has advanced without it since the
// request.
func (s *syncing) noteAnswer(a *peerRequest, before, after reach) {
	switch {
	case after != before:
		s.needless = 0
	case a.at != before && lagHeartbeats<<s.needless < lagHeartbeatsMax:
		s.needless++
	}
}

// reach is how far a node has come: the end of its log, and its commit index.
type reach struct{ tip, commit juno.Index }

func (c *Core) reach() reach { return reach{c.log.tip().Index, c.commit.Index} }

// checkLag runs at every heartbeat, and chooses the peer to fetch from if this node is behind and
// makes no progress (N10). If f+1 voters are ahead, it picks one of them at random. At least one is
// correct, and repeated choices will find it. If fewer seem to be ahead, those may all be
// Byzantine, while the others may be in an epoch whose votes this node cannot verify. It then picks
// any peer.
func (c *Core) checkLag() {
	s := &c.sync
	moved := c.log.tip().Index != s.tip || c.commit.Index != s.commit
	s.tip, s.commit = c.log.tip().Index, c.commit.Index
	// entries and commits are the log end and the commit index that f+1 other voters have reached.
	entries, commits := c.othersReach()
	// The leader's heartbeat arrives after all its appends that were not lost, so it also shows
	// missing entries.
	entries = max(entries, c.term.clock.shown)
	behind := entries > s.tip || commits > s.commit || len(c.term.buffered) > 0 || c.logIncomplete()
	hinted := s.hinted
	s.hinted = false
	switch {
	// The node has a source, so no other peer is chosen here.
	case c.checkSource():
		s.stuck = 0
		return
	// An inherited epoch always has more to fetch, and no votes show who has it.
	case c.epoch.end != nil:
		if !moved || s.lagging == 0 {
			s.lagging = c.randomPeer()
		}
		return
	case c.leaderSilent() || (hinted && c.role == Leader):
		// The others may have moved to a new membership. A follower suspects that when it hears no
		// leader. A leader never hears one, so it goes by hints, such as messages of an unknown
		// epoch.
		s.lagging = c.randomPeer()
		return
	case !behind:
		s.stuck, s.lagging = 0, 0
		return
	// The node is behind, but is making progress without help.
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

// awaitsAnswer reports whether a request to a peer is outstanding and not yet lost. Until then a
// lack of progress does not make the node choose another peer, because a second reply would cost
// both sides the same work again.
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

// othersReach returns the log end and the commit index that f+1 other voters have reached according
// to their votes, so that at least one correct node has reached each.
func (c *Core) othersReach() (entries, commits juno.Index) {
	var tips, committedIndexes []juno.Index
	for i := range c.votes {
		if i == c.epoch.me {
			continue
		}
		tip, committed := c.votes[i].reach()
		tips, committedIndexes = append(tips, tip), append(committedIndexes, committed)
	}
	n := c.epoch.faulty + 1
	if len(tips) < n {
		return 0, 0
	}
	slices.Sort(tips)
	slices.Sort(committedIndexes)
	return tips[len(tips)-n], committedIndexes[len(committedIndexes)-n]
}

// votersAhead returns the voters whose votes are ahead of this node.
func (c *Core) votersAhead() []juno.NodeID {
	var ahead []juno.NodeID
	for i, id := range c.epoch.voters {
		tip, committed := c.votes[i].reach()
		if id != c.id && (tip > c.log.tip().Index || committed > c.commit.Index) {
			ahead = append(ahead, id)
		}
	}
	return ahead
}
