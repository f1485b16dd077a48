package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
)

// Admin sends a request that administrators have signed to all voters: a change of the membership
// or of the mode, or a demand for another leader. It returns when f+1 voters have accepted it. Use
// Members or Status to learn whether it has come into force.
//
// Admin fails if ctx ends, if so many voters refuse that f+1 cannot accept, or if f+1 voters refuse
// and the others stay silent.
func (c *Client) Admin(ctx context.Context, kind juno.Kind, payload []byte) error {
	c.mu.Lock()
	m, voters := c.members, c.voters()
	c.mu.Unlock()
	request := &rpc.Admin{Kind: kind, Payload: payload}
	results := make(chan error, len(voters))
	// The context wanted ends the repeated sending, but not the requests under way, which use ctx:
	// the other voters should get the change, too.
	wanted, enough := context.WithCancel(ctx)
	defer enough()
	for _, l := range voters {
		c.spawn(func() { results <- c.handIn(ctx, wanted, l, request) })
	}
	// took counts the voters that have accepted, and refused those that have not. last is the
	// newest of their errors.
	took, refused, last := 0, 0, error(nil)
	// Continue while the voters that have not responded yet could still bring the count to f+1.
	for left := len(voters); took+left >= m.CorrectMin() && left > 0; left-- {
		switch err := <-results; {
		case err == nil:
			if took++; took >= m.CorrectMin() {
				return nil
			}
		// The voter has refused, or ctx has ended. The end of wanted alone is no refusal, and must
		// not replace the last error.
		case wanted.Err() == nil || ctx.Err() != nil:
			// Voters refuse a change that is in force already, and the others may be down for good.
			// So after f+1 refusals, wait only heardWithin for the rest.
			if last, refused = err, refused+1; refused == m.CorrectMin() {
				defer time.AfterFunc(heardWithin, enough).Stop()
			}
		}
	}
	// If the last error is no node's refusal, voters were unreachable, which is ErrNoQuorum.
	var answer *rpc.Error
	if errors.As(last, &answer) {
		return fmt.Errorf("%d voters have taken it, want %d: %w", took, m.CorrectMin(), last)
	}
	return fmt.Errorf("%w: %d voters have taken it, want %d (%w)", ErrNoQuorum, took,
		m.CorrectMin(), last)
}

// handIn sends a request to one voter, and repeats it until the voter responds or the context
// wanted ends, because a transport drops the frames queued for a node that is restarting. The first
// response counts, since a node that is merely slow refuses the second copy of a change that it has
// accepted.
func (c *Client) handIn(ctx, wanted context.Context, l *link, r *rpc.Admin) error {
	first := make(chan error, 1)
	send := func() {
		once, cancel := c.limit(ctx)
		defer cancel()
		a, err := c.ask(once, l, r)
		// A copy that has timed out is no response; a later copy may get one.
		if err != nil && once.Err() != nil {
			return
		}
		if _, ok := a.(*rpc.Done); err == nil && !ok {
			err = fmt.Errorf("%s: answers with %T", l.node.ID, a)
		}
		select {
		case first <- err:
		default:
		}
	}
	for pause := statusTry; ; pause = min(2*pause, heardWithin) {
		c.spawn(send)
		select {
		case err := <-first:
			return err
		case <-wanted.Done():
			return wanted.Err()
		case <-time.After(pause):
		}
	}
}
