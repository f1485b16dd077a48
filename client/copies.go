package client

import (
	"slices"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/command/outcome"
	"juno/internal/write/verdict"
)

// copies counts the copies of one signed submission that were sent to nodes, collects the nodes'
// verdicts on them, and decides whether the submission is refused.
//
// A halt does not make a command invalid: a copy that a node still has after the resume is
// executed. So if a quorum reports a halt, the submission is refused only once every copy has been
// rejected by a node that has not passed it on. Otherwise the outcome is unknown.
type copies struct {
	unanswered []juno.NodeID // one element for each copy without a verdict
	// escaped says that there may be a copy that no verdict will account for, such as one that a
	// node has passed on.
	escaped bool
	// refusals has the voters that gave each verdict code.
	refusals map[rpc.Code]*voterSet
	// refusal is the verdict that enough voters have given (see members.final), or nil. refused is
	// when they had. No further copy is sent while refusal is set.
	refusal *rpc.Verdict
	refused time.Time
}

// sentTo notes a copy for each of some nodes.
func (s *copies) sentTo(links ...*link) {
	for _, l := range links {
		s.unanswered = append(s.unanswered, l.node.ID)
	}
}

// answered notes that one copy that was sent to a node no longer awaits a verdict.
func (s *copies) answered(l *link) {
	if i := slices.Index(s.unanswered, l.node.ID); i >= 0 {
		s.unanswered = slices.Delete(s.unanswered, i, i+1)
	}
}

// hear takes in a voter's verdict on one copy.
func (s *copies) hear(m *members, l *link, v *rpc.Verdict) {
	code := verdict.Code(v)
	s.answered(l)
	// A node reports an unknown outcome for a copy that it may have passed on.
	s.escaped = s.escaped || code == rpc.CodeUnknown
	if s.refusals == nil {
		s.refusals = make(map[rpc.Code]*voterSet)
	}
	if s.refusals[code] == nil {
		s.refusals[code] = &voterSet{}
	}
	s.refusals[code].add(m.place(l.node.ID))
	if s.refusal == nil && m.final(code, s.refusals[code].count()) {
		s.refusal, s.refused = v, time.Now()
	}
}

// failure returns the error that the submission ends with, or nil if it should go on waiting. After
// a quorum has reported a halt, it waits at most timeout for the verdicts on the remaining copies,
// because a node may never answer.
func (s *copies) failure(timeout time.Duration) error {
	switch {
	case s.refusal == nil:
		return nil
	// Any refusal but a halt counts at once. A halt counts if no node can still have a copy.
	case s.refusal.Code != rpc.CodeHalted, len(s.unanswered) == 0 && !s.escaped:
		return verdict.Refusal(s.refusal)
	case len(s.unanswered) > 0 && time.Since(s.refused) < timeout:
		return nil
	}
	return outcome.InDoubt(&rpc.Error{Code: rpc.CodeHalted, Offset: -1, Text: haltedUnknownText})
}

const haltedUnknownText = "the ledger is halted, and a node may execute its copy after the resume"

// final reports whether refusals with this code from this many voters prove that the command is not
// in the log.
func (m *members) final(code rpc.Code, voters int) bool {
	switch code {
	// A used or too old request number stays so for ever, so one correct voter is enough.
	case rpc.CodeReused, rpc.CodeTooOld:
		return m.Correct(voters)
	case rpc.CodeRefused, rpc.CodeHalted:
		// A correct voter may not have heard yet of the resume, or of the entry that makes a key
		// valid, so f+1 refusals prove nothing. A command that a quorum neither has nor accepts is
		// not committed, and cannot be while that lasts.
		return m.Quorum(voters)
	}
	return false
}

// reachable leaves out the nodes without a connection. A transport would keep their copies, and
// deliver them at any later time. The caller holds the client's mu.
func reachable(now time.Time, links ...*link) (up []*link) {
	// This loop avoids package slices: instantiating a generic function with *link would make the
	// linker keep all of Client in every program that imports this package.
	for _, l := range links {
		if !l.unreachable(now) {
			up = append(up, l)
		}
	}
	return up
}

// address returns the nodes that get a copy of some units, and notes the copies. The caller holds
// the client's mu.
func address(units []*unit, now time.Time, to ...*link) []*link {
	to = reachable(now, to...)
	for _, u := range units {
		u.copies.sentTo(to...)
	}
	return to
}

// endRefused ends a unit if the verdicts on it show that it is refused, or that a halt leaves its
// outcome unknown. It reports whether it has. The caller holds mu.
func (c *Client) endRefused(u *unit) bool {
	if u.left == 0 || u.copies.refusal == nil {
		return false
	}
	timeout := hedgeMax
	if u.large != nil {
		timeout += c.outcomeTimeout(u)
	}
	err := u.copies.failure(timeout)
	if err != nil {
		c.refuse(u, err)
	}
	return err != nil
}
