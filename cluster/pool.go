package cluster

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"juno"
	"juno/internal/sys/transit"
)

// requestKey identifies a proposal by the client key that signed it and its first request number. A
// proposal of the administrators has the zero key, and its number comes from changeNumber.
type requestKey struct {
	key     juno.KeyID
	request juno.RequestID
}

// stage says how far a proposal has come on its way into the log.
type stage uint8

const (
	stageNone    stage = iota // not in the pool: new, committed or dropped
	stageHeld                 // held back in the lane of its client; see Node.release
	stageWaiting              // waiting for a leader to propose it
	stageTaken                // taken by this node's core, which leads, but not yet appended
	stagePlaced               // in the log, but not committed
)

// spot is an element of the list of one stage. A proposal that leaves a stage is not removed from
// the middle of the list. Its spot becomes stale instead, and is discarded later, from an end of
// the list. See spot.in.
type spot struct {
	proposal *Proposal
	move     uint64 // the value of proposal.move when the spot was created
}

// pool holds the proposals that this node has admitted, until they are committed or dropped. It
// implements consensus.Pool. Only the loop uses it.
//
// A client's proposal passes through the stages held (lane.go), waiting, taken and placed. On a
// follower it goes directly from held or waiting to placed, when the leader's append arrives.
type pool struct {
	now      func() uint64              // ticks since the node started
	waiting  []spot                     // the proposals in stageWaiting, oldest first
	taken    []spot                     // the proposals in stageTaken, oldest first
	placed   []spot                     // the proposals in stagePlaced, by log index
	known    map[requestKey]*Proposal   // all proposals in the pool
	batches  map[juno.KeyID][]*Proposal // the batches in known, sorted by request number
	singles  int                        // how many proposals in known are not batches
	counts   [stagePlaced + 1]int       // the number of proposals in each stage but stageNone
	entries  int                        // the number of entries of the waiting proposals
	moves    uint64                     // counts all changes of stage; see spot
	admitted []age                      // when each proposal began to wait, oldest first
	// refused ends a proposal that the core has rejected; see Reject.
	refused func(p *Proposal, reason error)
	lanes

	// steps is the number of noops for deadlines that wait to be proposed, and stepsAdded is the
	// tick at which they were added. On a follower, stepsMissed is the tick since which the leader
	// should have proposed such a noop, or 0. See due.go.
	steps                   int
	stepsAdded, stepsMissed uint64
}

// age records the tick at which a proposal began to wait, for OldestTicks.
type age struct {
	proposal *Proposal
	tick     uint64
}

func newPool(now func() uint64) *pool {
	return &pool{
		now: now, known: make(map[requestKey]*Proposal),
		batches: make(map[juno.KeyID][]*Proposal),
		refused: func(p *Proposal, reason error) { p.ticket.finish(nil, reason) },
	}
}

// add adds a proposal directly to the waiting stage. The pool must hold no proposal with any of its
// request numbers.
func (p *pool) add(proposal *Proposal) {
	p.enter(proposal)
	p.admit(proposal)
}

// admit moves a proposal that is already in the pool to the waiting stage, and starts its age.
func (p *pool) admit(proposal *Proposal) {
	p.admitted = append(p.admitted, age{proposal, p.now()})
	proposal.admitted = p.now()
	p.waiting = append(p.waiting, p.move(proposal, stageWaiting))
}

// move puts a proposal into a stage, and returns its spot there.
func (p *pool) move(q *Proposal, to stage) spot {
	if q.stage == stageWaiting {
		p.entries -= len(q.entries)
	}
	if to == stageWaiting {
		p.entries += len(q.entries)
	}
	p.counts[q.stage]--
	p.counts[to]++
	p.moves++
	q.stage, q.move = to, p.moves
	return spot{q, p.moves}
}

// in reports whether the spot is current: its proposal is in the stage at, and has not moved since
// the spot was created.
func (s spot) in(at stage) bool { return s.proposal.stage == at && s.proposal.move == s.move }

// Len implements consensus.Pool. It returns the number of entries that wait to be proposed.
func (p *pool) Len() int { return p.entries + p.steps }

// Next implements consensus.Pool. It hands the core the entries of the oldest waiting proposals,
// and then noops for deadlines. n counts the elements of p.waiting that are used up.
func (p *pool) Next(entriesMax, bytesMax int) []juno.Entry {
	var out []juno.Entry
	size, n := 0, 0
	for _, s := range p.waiting {
		if !s.in(stageWaiting) {
			n++
			continue
		}
		q := s.proposal
		full := len(out)+len(q.entries) > entriesMax || size+q.bytes() > bytesMax
		// The first proposal is taken even if it exceeds the limits. Noops for deadlines keep their
		// place in the queue: proposals that were admitted in a later tick wait.
		afterSteps := p.steps > 0 && q.admitted > p.stepsAdded
		if (full && len(out) > 0) || afterSteps {
			break
		}
		out = append(out, q.entries...)
		size += q.bytes()
		p.taken = append(p.taken, p.move(q, stageTaken))
		n++
	}
	clear(p.waiting[:n])
	p.waiting = p.waiting[n:]
	if size > bytesMax {
		return out // a large batch goes alone
	}
	return p.appendSteps(out, entriesMax)
}

// Requeue implements consensus.Pool. The core returns all client entries that were truncated from
// its log, and entries that it has taken but does not propose yet. Entries that begin no proposal
// in this pool, such as commands that only other nodes have admitted, are ignored.
func (p *pool) Requeue(entries []juno.Entry) {
	var back []spot
	for i := range entries {
		q := p.owner(&entries[i])
		if q != nil && q.stage != stageWaiting {
			back = append(back, p.move(q, stageWaiting))
		}
	}
	if len(back) > 0 {
		p.waiting = append(back, p.waiting...)
	}
}

// owner returns the proposal in the pool whose first entry is e, or nil.
func (p *pool) owner(e *juno.Entry) *Proposal {
	if len(p.known) == 0 {
		return nil
	}
	k, ok := requestOf(e)
	q := p.known[k]
	if !ok || q == nil {
		return nil
	}
	if !samePayload(&q.entries[0], e) && !bytes.Equal(q.entries[0].Payload, e.Payload) {
		return nil
	}
	return q
}

// samePayload reports whether two entries share the memory of their payload. It is a cheap test for
// entries that the core took from this pool.
func samePayload(a, b *juno.Entry) bool {
	return len(a.Payload) == len(b.Payload) && len(a.Payload) > 0 && &a.Payload[0] == &b.Payload[0]
}

// Reject implements consensus.Pool. The core calls it with the entries of a proposal that it has
// taken, and that it cannot append, as during a halt or when the Validator refuses them.
func (p *pool) Reject(entries []juno.Entry, reason error) {
	if len(entries) == 0 {
		return
	}
	if q := p.owner(&entries[0]); q != nil && q.stage == stageTaken {
		p.drop(q)
		p.refused(q, reason)
	}
}

// drop removes an uncommitted proposal from the pool. The caller must end its ticket.
func (p *pool) drop(q *Proposal) {
	p.move(q, stageNone)
	p.forget(q)
	p.refund(q, 0)
}

// OldestTicks implements consensus.Pool. It returns the age of the oldest proposal or missing noop,
// and whether there is one. A held proposal does not count. The age decides when a follower asks
// for another leader (P3), so it leaves out two periods for which the leader is not to blame:
//
//   - The time that a client's proposal, and the proposals before it, may need to reach the
//     leader (N17).
//   - The time before the client's lane last restarted its ages; see lane.ageFrom.
func (p *pool) OldestTicks() (uint64, bool) {
	// oldest is the earliest tick from which any age counts. queued sums the bytes of the client
	// proposals so far, which travel to the leader before the later ones.
	oldest, queued := cmp.Or(p.stepsMissed, p.now()), 0
	for _, a := range p.admitted {
		if a.tick >= oldest {
			break
		}
		switch l := a.proposal.lane; {
		case !p.knows(a.proposal): // it has left the pool
		case l == nil: // it is a proposal of the administrators
			oldest = a.tick
		default:
			queued += a.proposal.size
			oldest = min(oldest, max(a.tick+transit.Ticks(queued, 0), l.ageFrom))
		}
	}
	return p.now() - oldest, len(p.admitted) > 0 || p.stepsMissed > 0
}

// forget removes a proposal from the lookup tables. It also discards the obsolete elements at the
// front of admitted, which would otherwise keep every proposal in memory.
func (p *pool) forget(proposal *Proposal) {
	if p.knows(proposal) {
		p.leave(proposal)
	}
	for len(p.admitted) > 0 && !p.knows(p.admitted[0].proposal) {
		p.admitted[0] = age{}
		p.admitted = p.admitted[1:]
	}
}

// dropAges discards all obsolete elements of admitted. forget cannot reach those that follow a
// proposal which waits for a long time.
func (p *pool) dropAges() {
	p.admitted = slices.DeleteFunc(p.admitted, func(a age) bool { return !p.knows(a.proposal) })
}

// knows reports whether this very proposal is in the pool.
func (p *pool) knows(proposal *Proposal) bool {
	return p.known[requestKey{proposal.key, proposal.request}] == proposal
}

// appended is called with the entries that the core has appended to the log. It moves the proposals
// that they belong to into stagePlaced.
func (p *pool) appended(entries []juno.Entry) {
	defer p.trim()
	for i := 0; i < len(entries); i++ {
		e := &entries[i]
		q := p.appendedBy(e)
		if q == nil {
			continue
		}
		q.first, q.shared = e.Index, true
		p.placed = append(p.placed, p.move(q, stagePlaced))
		i += len(q.entries) - 1
	}
}

// trim discards the stale spots at the front of the waiting list. On a follower Next is not called,
// so nothing else would discard them.
func (p *pool) trim() {
	for len(p.waiting) > 0 && !p.waiting[0].in(stageWaiting) {
		p.waiting[0] = spot{}
		p.waiting = p.waiting[1:]
	}
}

// appendedBy returns the proposal whose first entry is e, or nil. On a leader that is usually the
// oldest proposal that the core has taken, which is found without parsing e.
func (p *pool) appendedBy(e *juno.Entry) *Proposal {
	for len(p.taken) > 0 && !p.taken[0].in(stageTaken) {
		p.taken = p.taken[1:]
	}
	if len(p.taken) > 0 && samePayload(&p.taken[0].proposal.entries[0], e) {
		q := p.taken[0].proposal
		p.taken[0] = spot{}
		p.taken = p.taken[1:]
		return q
	}
	return p.owner(e)
}

// requestOf returns the key of the proposal that begins with an entry. It returns false if no
// proposal can begin with it, as for a command inside a batch.
func requestOf(e *juno.Entry) (requestKey, bool) {
	switch e.Type {
	case juno.EntryCommand:
		c, err := juno.ParseCommand(e.Payload)
		return requestKey{c.Key, c.Request}, err == nil && !c.Batched
	case juno.EntryBatchHead:
		h, err := juno.ParseBatchHead(e.Payload)
		return requestKey{h.Key, h.FirstRequest}, err == nil
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(e.Payload)
		return requestKey{o.Key, o.Request}, err == nil
	case juno.EntryConfig, juno.EntryMode:
		return requestKey{request: changeNumber(e.Payload)}, true
	}
	return requestKey{}, false
}

// changeNumber derives a request number from the payload of a membership or mode change, which has
// no request number of its own. The result is never 0.
func changeNumber(payload []byte) juno.RequestID {
	h := sha256.Sum256(payload)
	return juno.RequestID(binary.BigEndian.Uint64(h[:]) | 1)
}

// truncated is called when the log has lost its entries above index. The proposals that were placed
// there, and that the core has not requeued itself, return to the front of the waiting list.
func (p *pool) truncated(index juno.Index) {
	var back []spot
	for n := len(p.placed); n > 0; n = len(p.placed) {
		s := p.placed[n-1]
		if s.in(stagePlaced) {
			if s.proposal.first <= index {
				break
			}
			back = append([]spot{p.move(s.proposal, stageWaiting)}, back...)
		}
		p.placed = p.placed[:n-1]
	}
	if len(back) > 0 {
		p.waiting = append(back, p.waiting...)
	}
}

// committed removes from the placed list, and returns, the proposals whose entries are all at or
// below index. They remain in the lookup tables until the caller calls forget.
func (p *pool) committed(index juno.Index) []*Proposal {
	var done []*Proposal
	n := 0
	for ; n < len(p.placed); n++ {
		s := p.placed[n]
		if !s.in(stagePlaced) {
			continue
		}
		if s.proposal.last() > index {
			break
		}
		p.move(s.proposal, stageNone)
		p.refund(s.proposal, s.proposal.last())
		done = append(done, s.proposal)
	}
	clear(p.placed[:n])
	p.placed = p.placed[n:]
	return done
}

// idle reports whether no proposal is taken by the core or uncommitted in the log.
func (p *pool) idle() bool { return p.counts[stageTaken] == 0 && p.counts[stagePlaced] == 0 }

// oldestWaiting returns the oldest waiting proposals, up to and including the one that reaches
// bytesMax bytes of payload.
func (p *pool) oldestWaiting(bytesMax int) []*Proposal {
	var all []*Proposal
	for _, s := range p.waiting {
		if !s.in(stageWaiting) {
			continue
		}
		if bytesMax <= 0 {
			break
		}
		bytesMax -= s.proposal.bytes()
		all = append(all, s.proposal)
	}
	return all
}

// all returns every proposal in the pool, in no particular order.
func (p *pool) all() []*Proposal {
	all := make([]*Proposal, 0, len(p.known))
	for _, q := range p.known {
		all = append(all, q)
	}
	return all
}
