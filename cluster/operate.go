package cluster

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster/consensus"
)

// This file has the means to run a function in the loop, and the operators' actions that use them.
// It also has the loop's reactions when the node gains or loses its key, is halted permanently, or
// is quarantined.

// requestLater is like request, but never blocks, so the loop itself may call it. The function runs
// after the loop has finished its current work.
func (n *Node) requestLater(run func()) {
	select {
	case n.requests <- run:
	default:
		go n.request(run)
	}
}

// request queues a function for the loop to run. It blocks while the queue is full. If the loop
// ends first, the function never runs.
func (n *Node) request(run func()) {
	select {
	case n.requests <- run:
	case <-n.quit:
	}
}

// call makes the loop run a function and waits for it.
func (n *Node) call(run func() error) error {
	done := make(chan error, 1)
	n.request(func() { done <- run() })
	select {
	case err := <-done:
		return err
	case <-n.quit:
		return n.stopReason()
	}
}

// executed passes the state root of a checkpoint to the core. Any goroutine but the loop may call
// it.
func (n *Node) executed(index juno.Index, root juno.Hash) {
	n.request(func() { n.core.Executed(index, root) })
}

// Halt makes every node that the order reaches stop accepting commands, without a vote (H1). Enough
// administrators must have signed the order. An error says why it did not take effect on this node.
func (n *Node) Halt(change *juno.ModeChange) error {
	if !change.Halted {
		return fmt.Errorf("halt %d: it is a resume, which goes through the log", change.Nonce)
	}
	err := n.stepSigned(&consensus.Halt{Change: change})
	if errors.Is(err, consensus.ErrObeyed) { // the order has reached this node already
		return nil
	}
	return err
}

// Revolution delivers the administrators' signed demand for another leader (E6) to this node's
// core, and then sends it to all other members.
func (n *Node) Revolution(r *consensus.Revolution) error {
	if err := n.stepSigned(r); err != nil {
		return err
	}
	return n.call(func() error {
		if n.transport == nil {
			return nil
		}
		frame := messageFrame(r)
		for _, p := range n.peers.list(n.cfg.ID, n.config, n.ticks) {
			if !n.transport.Send(p.Node, LaneEvidence, frame) {
				n.peers.lost(p.Node)
			}
		}
		return nil
	})
}

// Resign ends the term of a node that leads, as a shutdown does (E5), and returns once another node
// leads. The node goes on as a follower. If it does not lead, nothing changes.
func (n *Node) Resign(ctx context.Context) error {
	if len(n.status.Load().Config.Voters) == 1 {
		return errors.New("the ledger has one voter, so no other node can lead")
	}
	err := n.call(func() error {
		// Without a quorum the term change would stay pending, and take effect at some later time.
		if !n.status.Load().Reachable {
			return fmt.Errorf("%w: %s hears too few voters for an election", juno.ErrNoQuorum,
				n.cfg.ID)
		}
		n.core.Resign()
		return nil
	})
	if err != nil {
		return err
	}
	err = n.Watch(ctx, func(s *Status) bool { return s.TermKnown && s.Leader != s.ID })
	if err != nil {
		return fmt.Errorf("no other leader is elected yet: %w", err)
	}
	return nil
}

// stepSigned passes a message that administrators have signed to the core, as if a peer had sent
// it.
func (n *Node) stepSigned(m consensus.Message) error {
	checked, err := consensus.Check(m, n.newVerifier())
	if err != nil {
		return err
	}
	return n.call(func() error { return n.stepCore(checked) })
}

// restartCore replaces the core by a new one that starts from the contents of the log. This is
// needed when the node gains or loses the right to vote, because it now has, or lacks, the key that
// the membership names. The new core keeps all promises of the old one, since they are in the log.
func (n *Node) restartCore() {
	if n.mustObserve(n.config) == n.observing {
		return
	}
	// Wait for the writer, so that the log holds every Ready of the old core.
	job := writeJob{flushed: make(chan struct{})}
	n.writes.put(job)
	select {
	case <-job.flushed:
	case <-n.failed:
		return
	}
	n.coreNumber++ // persisted ignores later reports about the old core's Readies
	n.unsynced = nil
	st, err := n.cfg.Log.Stored()
	if err == nil {
		// The new core shares the validator of the old one. If a damaged entry has stopped that
		// validator, the new core must be told its index (X4).
		st.Unread = n.core.Status().Unread
		err = n.makeCore(st)
	}
	if err == nil {
		err = n.deliverAgain()
	}
	if err != nil {
		n.fail(fmt.Errorf("begin anew as %s: %w", n.cfg.ID, err))
	}
}

// deliverAgain hands the applier the committed entries that the old core had not delivered, because
// they were not on disk yet. The new core will not deliver them: it takes everything that is
// committed at its start as delivered.
func (n *Node) deliverAgain() error {
	for committed := n.core.Status().Committed.Index; n.delivered < committed; {
		hi := min(n.delivered+1+catchUpEntries, committed+1)
		entries := n.cfg.Log.Entries(n.delivered+1, hi, catchUpBytes)
		if len(entries) == 0 {
			return fmt.Errorf("entry %d is final: the log does not hold it", n.delivered+1)
		}
		last := entries[len(entries)-1].Index
		hash, _ := n.cfg.Log.HashAt(last)
		n.commit(&consensus.Committed{Entries: entries, Pos: juno.Pos{Index: last, Hash: hash}})
	}
	return nil
}

// endSuperseded ends the uncommitted proposals of a node that is halted permanently (D1). A
// proposal that has reached a log may be in the successor's log, so its outcome is unknown.
func (n *Node) endSuperseded() {
	for _, p := range n.dropUnfinished() {
		p.giveUp(consensus.ErrSuperseded)
	}
}

// dropUnfinished removes the uncommitted proposals from the pool, and returns them. The caller must
// end their tickets.
func (n *Node) dropUnfinished() (all []*Proposal) {
	committed := n.core.Status().Committed.Index
	for _, p := range n.pool.all() {
		// pool.committed sets stageNone. A placed proposal can also be committed already, if the
		// core has not delivered its entries yet.
		if p.stage == stageNone || (p.stage == stagePlaced && p.last() <= committed) {
			continue // it is committed
		}
		n.pool.drop(p)
		all = append(all, p)
	}
	return all
}

// enterQuarantine reports to the operator, once, that the node is quarantined.
func (n *Node) enterQuarantine() {
	if n.quarantine != "" {
		return
	}
	n.quarantine = "the history or the state of this node is contradicted by others"
	// The core raises an alarm with the reason when it quarantines the node.
	if k := len(n.alarms.all); k > 0 {
		n.quarantine = n.alarms.all[k-1].Text
	}
	if n.cfg.Quarantine != nil {
		n.cfg.Quarantine(n.quarantine)
	}
}
