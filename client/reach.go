package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/cluster/wire"
)

// Times of reaching the cluster.
const (
	// awaitStep is how often Await checks the state of the connections.
	awaitStep = 100 * time.Millisecond
	// refusedWithin is how long f+1 voters may refuse the client's key, present unexpected keys, or
	// use another transport, before Await gives up. Await waits that long because the voters or the
	// client may merely be behind.
	refusedWithin = 5 * time.Second
)

// ReachError explains why too few nodes respond. It matches ErrNoQuorum with errors.Is. It also
// matches ErrNotAdmitted if KeyRefused is set and MembersChanged is not.
type ReachError struct {
	Members *juno.EpochConfig // the newest proven membership
	Key     juno.KeyID        // the client's key
	// Problems has one element for each of Members.Voters: the reason why there is no connection,
	// or nil.
	Problems []error
	// KeyRefused is set if f+1 voters, and so at least one correct voter, do not admit the key.
	KeyRefused bool
	// MembersChanged is set if f+1 voters, and so at least one correct voter, have other keys than
	// in Members. The client has then missed a change of the membership, or reaches something else
	// at their addresses.
	MembersChanged bool
	// KeyPending is set if a new key was generated for the client, which may be in force by now.
	// Keys.Rotate completes that change.
	KeyPending bool
	// OtherTransport is set if f+1 voters use another transport, which their elements of Problems
	// name.
	OtherTransport bool
}

// Error returns a line for each voter that cannot be spoken to, and what their problems mean
// together.
func (e *ReachError) Error() string {
	lines := []string{ErrNoQuorum.Error()}
	for i, v := range e.Members.Voters {
		if p := e.Problems[i]; p != nil {
			lines = append(lines, fmt.Sprintf("  %s at %s: %s", v.ID, juno.Clean(v.Address),
				juno.Clean(p.Error())))
		}
	}
	switch {
	case e.MembersChanged:
		lines = append(lines, fmt.Sprintf("the nodes seem to have other keys than in epoch %d, "+
			"the newest that is known here: copy the file epochs of any node's directory into "+
			"the client's, or if the ledger was recovered, run juno recover adopt with its new "+
			"genesis", e.Members.Epoch))
	case e.KeyRefused && e.KeyPending:
		lines = append(lines, fmt.Sprintf("key %s is %v, and was being changed", e.Key,
			ErrNotAdmitted))
	case e.KeyRefused:
		lines = append(lines, fmt.Sprintf("key %s is %v: it has ended, is not in the log yet, or "+
			"is of another ledger", e.Key, ErrNotAdmitted))
	}
	return strings.Join(lines, "\n")
}

// Unwrap returns what the error is to errors.Is.
func (e *ReachError) Unwrap() []error {
	switch {
	case e.MembersChanged:
		return []error{ErrNoQuorum, wire.ErrWrongKey}
	case e.KeyRefused:
		return []error{ErrNoQuorum, ErrNotAdmitted}
	}
	return []error{ErrNoQuorum}
}

// Await waits until a quorum of voters has responded, so that commands can be numbered and query
// results verified. An earlier response counts, even if the voter has gone down since. Await also
// returns at once if the caller has chosen a request number, as with SubmitAt. The error is a
// *ReachError if the deadline of ctx passes first, or if so many voters refuse the connection that
// waiting does not help. If ctx is canceled, the client is closed, or its external signer fails,
// Await returns that error.
func (c *Client) Await(ctx context.Context) error {
	return c.reach(ctx, func(step context.Context) error {
		_, err := c.Next(step)
		return err
	})
}

// LimitQuorumWait makes a call fail with ErrNoQuorum once it has waited that long for a quorum to
// tell the end of the log, or the used request numbers. It limits neither the running time of a
// query nor the wait for an outcome. It is for Juno's own servers, whose requests have no deadline.
func (c *Client) LimitQuorumWait(limit time.Duration) { c.quorumWait.Store(int64(limit)) }

// withQuorumWait returns ctx with the deadline of LimitQuorumWait, if there is one.
func (c *Client) withQuorumWait(ctx context.Context) (context.Context, context.CancelFunc) {
	if limit := time.Duration(c.quorumWait.Load()); limit > 0 {
		return context.WithTimeout(ctx, limit)
	}
	return ctx, func() {}
}

// AwaitOne waits until one node has responded, which is enough for Local queries and Status. Admin
// does not need Await either. It returns the same errors as Await.
func (c *Client) AwaitOne(ctx context.Context) error {
	return c.reach(ctx, func(step context.Context) error {
		return c.await(step, func() bool {
			for _, l := range c.links {
				if l.info != nil {
					return true
				}
			}
			return false
		})
	})
}

// reach calls try, with a timeout of awaitStep each time, until it succeeds or it is clear that
// waiting does not help.
func (c *Client) reach(ctx context.Context, try func(step context.Context) error) error {
	// pending says that a key rotation is unfinished. admitted is the last time at which the voters
	// did not refuse the connection.
	pending := c.cfg.KeyPending != nil && c.cfg.KeyPending()
	admitted := time.Now()
	for {
		step, done := context.WithTimeout(ctx, awaitStep)
		err := try(step)
		done()
		if err == nil || errors.Is(err, errClosed) || errors.Is(err, juno.ErrSigner) ||
			errors.Is(ctx.Err(), context.Canceled) {
			return err
		}
		e := c.reachError(pending)
		if !e.KeyRefused && !e.MembersChanged && !e.OtherTransport {
			admitted = time.Now()
		}
		// Give up at the deadline, or once refusals have lasted for refusedWithin. During a
		// rotation a refused key has probably ended, so do not wait. If another key of the
		// directory is admitted, start again with that one.
		if ctx.Err() != nil || e.KeyRefused && pending || time.Since(admitted) > refusedWithin {
			if !e.KeyRefused || !c.replaceRefused(e.Key) {
				return e
			}
			pending, admitted = false, time.Now()
		}
	}
}

// reachError describes how the connections to the voters are at this moment.
func (c *Client) reachError(pending bool) *ReachError {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := &ReachError{Members: c.members.config, Key: c.KeyID(), KeyPending: pending}
	for _, v := range e.Members.Voters {
		e.Problems = append(e.Problems, c.problem(v.ID))
	}
	r := wire.CountRefusals(e.Members, c.problem)
	e.KeyRefused, e.MembersChanged = r.KeyRefused(), r.MembersChanged()
	e.OtherTransport = r.OtherTransport()
	return e
}

// problem returns why there is no connection to a node. The caller holds mu.
func (c *Client) problem(id juno.NodeID) error {
	if l := c.links[id]; l != nil {
		return l.problem
	}
	return nil
}

// signerProblem returns an error if the client cannot sign: its key has ended, or its external
// signer has failed for the connection to every node. The caller holds mu.
func (c *Client) signerProblem() (problem error) {
	if err := c.keyProblem(); err != nil {
		return err
	}
	for _, l := range c.links {
		if problem = l.problem; !errors.Is(problem, juno.ErrSigner) {
			return nil
		}
	}
	return problem
}

// NodeStatus is one node's response to Status.
type NodeStatus struct {
	Node   Node
	Voter  bool
	Err    error           // why there is no report
	Report juno.NodeReport // what the node says of itself; no other node vouches for it
	// ClockAhead is how far the node's clock is ahead of this machine's. ClockError is its
	// uncertainty: half the round trip of the request.
	ClockAhead, ClockError time.Duration
}

// statusTry is how long a node has to send its status before it is asked again. The request may
// have gone to a connection that was being replaced because the node's key changed. The time
// doubles with each try, as the node may merely be slow.
const statusTry = time.Second

// Status asks all members for their status. It returns the voters first and then the observers,
// each in the order of their ids. Err is set for a node that does not respond before ctx ends.
func (c *Client) Status(ctx context.Context) []NodeStatus {
	c.mu.Lock()
	config := c.members.config
	c.mu.Unlock()
	all := slices.Concat(config.Voters, config.Observers)
	found := make([]NodeStatus, len(all))
	done := make(chan struct{}, len(all))
	for i, m := range all {
		c.spawn(func() {
			found[i] = c.statusOf(ctx, m)
			_, found[i].Voter = config.Voter(m.ID)
			done <- struct{}{}
		})
	}
	for range all {
		<-done
	}
	return found
}

// statusOf asks one node, by whatever link there is to it, until it answers or ctx ends.
func (c *Client) statusOf(ctx context.Context, m juno.Member) NodeStatus {
	s := NodeStatus{Node: Node{ID: m.ID, Address: m.Address, Key: m.Public}}
	for try := statusTry; ; try *= 2 {
		once, cancel := context.WithTimeout(ctx, try)
		s.Err = c.askStatus(once, &s)
		if s.Err == nil {
			cancel()
			return s
		}
		select {
		case <-once.Done(): // it may have failed at once
		case <-c.stop.Done():
		}
		cancel()
		if ctx.Err() != nil || c.stop.Err() != nil {
			return s
		}
	}
}

// askStatus asks a node once. The error says what is wrong with the connection, if that is known.
func (c *Client) askStatus(ctx context.Context, s *NodeStatus) error {
	c.mu.Lock()
	l := c.links[s.Node.ID]
	c.mu.Unlock()
	if l == nil {
		return ErrNoQuorum
	}
	s.Node.Address = l.node.Address
	asked := time.Now()
	report, err := c.reportOf(ctx, l)
	if err == nil {
		s.Report, s.ClockError = *report, time.Since(asked)/2
		s.ClockAhead = report.Clock.Time().Sub(asked.Add(s.ClockError))
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if l.problem != nil {
		return l.problem
	}
	return err
}
