package cluster

import (
	"bytes"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/outcome"
)

// A client that has no answer for a command may send it again, and may group it differently: a
// command of a batch alone, or a batch of commands that it had sent one by one. If the commands are
// in the log, replay.go answers the retry. This file handles commands that are still in the pool.
// There each request number of a key belongs to only one proposal at a time, so that only one of
// two signatures for the same command can reach the log.

// end returns the request number that follows the proposal's last one.
func (p *Proposal) end() juno.RequestID {
	return p.request + juno.RequestID(len(p.commands()))
}

// isBatch reports whether the proposal begins with the head of a client's batch.
func (p *Proposal) isBatch() bool { return p.entries[0].Type == juno.EntryBatchHead }

// find returns a proposal in the pool that shares a request number with of, or nil. It costs one
// map lookup, and a binary search if the key has batches in the pool. If of is a batch and the pool
// holds single commands, it also costs one lookup for each command of the batch.
func (p *pool) find(of *Proposal) *Proposal {
	if q := p.known[requestKey{of.key, of.request}]; q != nil {
		return q
	}
	if batches := p.batches[of.key]; len(batches) > 0 {
		i, _ := slices.BinarySearchFunc(batches, of.request, compareEnd)
		if i < len(batches) && batches[i].request < of.end() {
			return batches[i]
		}
	}
	if p.singles == 0 {
		return nil
	}
	for r := of.request + 1; r < of.end(); r++ {
		if q := p.known[requestKey{of.key, r}]; q != nil {
			return q
		}
	}
	return nil
}

// compareEnd is the comparison function for a binary search among batches with disjoint request
// numbers. The search finds the first batch that holds request or a higher number.
func compareEnd(b *Proposal, request juno.RequestID) int {
	if b.end() <= request {
		return -1
	}
	return 1
}

// enter adds a proposal to the lookup tables that find uses. They must hold none of its request
// numbers.
func (p *pool) enter(q *Proposal) {
	p.known[requestKey{q.key, q.request}] = q
	if !q.isBatch() {
		p.singles++
		return
	}
	batches := p.batches[q.key]
	i, _ := slices.BinarySearchFunc(batches, q.request, compareEnd)
	p.batches[q.key] = slices.Insert(batches, i, q)
}

// leave removes a proposal from the tables of find.
func (p *pool) leave(q *Proposal) {
	delete(p.known, requestKey{q.key, q.request})
	if !q.isBatch() {
		p.singles--
		return
	}
	batches := p.batches[q.key]
	i, _ := slices.BinarySearchFunc(batches, q.request, compareEnd)
	if batches = slices.Delete(batches, i, i+1); len(batches) == 0 {
		delete(p.batches, q.key)
		return
	}
	p.batches[q.key] = batches
}

// follow handles a new proposal p that shares a request number with same, a proposal in the pool.
// If same contains all commands of p, the ticket of p ends together with it. If a shared number has
// another command, p fails with juno.ErrReused. If same has only some commands of the batch p, then
// p fails with juno.ErrUnknown: its signature covers all its commands, so the rest cannot be
// proposed alone.
func (n *Node) follow(p, same *Proposal) {
	commands := p.commands()
	within := same.request <= p.request && p.end() <= same.end()
	for i := range commands {
		q, request := same, p.request+juno.RequestID(i)
		if !within {
			q = n.pool.find(&Proposal{key: p.key, request: request, entries: commands[i : i+1]})
		}
		if q == nil {
			continue
		}
		if !repeats(&q.commands()[request-q.request], &commands[i]) {
			p.ticket.finish(nil, fmt.Errorf("%w: %s", juno.ErrReused, outcome.Queued))
			return
		}
	}
	if !within {
		p.ticket.finish(nil, fmt.Errorf("%w: a part of the batch is on its way without the rest, "+
			"so the batch is not taken", juno.ErrUnknown))
		return
	}
	if p.from == 0 {
		same.from = 0 // a client of this node now waits for it, so it must not be dropped
	}
	lo := int(p.request - same.request)
	same.ticket.follow(share{
		ticket: p.ticket, lo: lo, hi: lo + len(commands),
		alike: p.isBatch() == same.isBatch() && len(p.entries) == len(same.entries),
	})
}

// repeats reports whether two entries hold the same command.
func repeats(first, again *juno.Entry) bool {
	identical := first.Type == again.Type && bytes.Equal(first.Payload, again.Payload)
	return identical || juno.SameRequest(first, again)
}

// share is the ticket of a retry, which receives the outcomes [lo, hi) of the original proposal.
type share struct {
	ticket *Ticket
	lo, hi int
	alike  bool // both have the same commands, so an error of one applies to both
}

// finish ends the retry's ticket, given the outcomes or the error of the original proposal.
func (s *share) finish(outcomes []juno.Outcome, err error) {
	switch {
	case err == nil:
		s.ticket.finish(replayed(outcomes[s.lo:s.hi]), nil)
	case s.alike:
		s.ticket.finish(nil, err)
	default: // the error may have been caused by another command of the batch
		s.ticket.finish(nil, fmt.Errorf("%w: it was on its way in a batch (%w)", juno.ErrUnknown,
			err))
	}
}
