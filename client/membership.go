package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/datadir"
)

// A change of the membership has four steps. It is drafted from the present membership
// (juno.EpochConfig.Draft, with Client.Members). The holder of each new key proves possession of it
// (datadir.Directory.Possess). Administrators approve it (juno.ConfigChange.Approve). Then
// ChangeMembers submits it.

// PrepareNode prepares the directory of a node that is to join the cluster, or to replace a node
// whose disk was lost. It returns the directory, and the new member without an address. It creates
// the directory if there is none, and reuses one from an earlier call whose change never came into
// force. It refuses a directory whose key is in the present membership.
func PrepareNode(
	path string, genesis *juno.Genesis, id juno.NodeID, present *juno.EpochConfig,
) (*datadir.Directory, juno.Member, error) {
	dir, err := datadir.Open(path)
	if errors.Is(err, datadir.ErrNoLedger) {
		dir, err = datadir.PrepareNode(path, genesis, id)
	}
	if err != nil {
		return nil, juno.Member{}, err
	}
	if dir.Genesis.ID() != genesis.ID() {
		return nil, juno.Member{}, fmt.Errorf("%s is of ledger %s, want %s", path,
			dir.Genesis.ID().Short(), genesis.ID().Short())
	}
	public, err := dir.NodePublic()
	if err != nil {
		return nil, juno.Member{}, err
	}
	for _, m := range slices.Concat(present.Voters, present.Observers) {
		if m.Public == public {
			return nil, juno.Member{}, fmt.Errorf("%s is the directory that %s has now: start it "+
				"with: juno server %s --listen %s; or, for a new disk and key, name one that does "+
				"not exist yet", path, m.ID, path, m.Address)
		}
	}
	return dir, juno.Member{ID: id, Public: public}, dir.Renumber(id)
}

// DrawNode generates the next key of the node in the directory at path, and returns the member with
// that key. The node may be running. If a key was generated before and is not in force yet, that
// key is returned again.
func DrawNode(path string, genesis *juno.Genesis, present *juno.EpochConfig) (
	*datadir.Directory, juno.Member, error,
) {
	dir, err := datadir.Open(path)
	if err != nil {
		return nil, juno.Member{}, err
	}
	if dir.Genesis.ID() != genesis.ID() {
		return nil, juno.Member{}, fmt.Errorf("%s is of ledger %s, want %s", path,
			dir.Genesis.ID().Short(), genesis.ID().Short())
	}
	id, err := dir.NodeID()
	if err != nil {
		return nil, juno.Member{}, err
	}
	m, _, ok := present.Member(id)
	if !ok {
		return nil, juno.Member{}, fmt.Errorf("%s is no member", id)
	}
	public, err := dir.DrawNodeKey()
	if err == nil && public == m.Public {
		err = fmt.Errorf("the key that was drawn before for %s is in force, and its node has not "+
			"put it in its place yet: start it, or try again in a moment", id)
	}
	m.Public = public
	return dir, m, err
}

// FreeNode returns a number that no member has, and that no earlier member is likely to have had.
func FreeNode(c *juno.EpochConfig) juno.NodeID {
	highest := juno.NodeID(0)
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		highest = max(highest, m.ID)
	}
	return highest + 1
}

// LagMax is how many entries CaughtUp allows a node to be behind before it becomes a voter.
const LagMax = 10_000

// CaughtUp returns nil if a node responds, and has executed all but LagMax of the entries that the
// others have committed. Check it before a promotion: a voter that is far behind raises the quorum,
// but cannot vote.
func (c *Client) CaughtUp(ctx context.Context, id juno.NodeID) error {
	var highest, executed juno.Index
	found := false
	for _, s := range c.Status(ctx) {
		highest = max(highest, s.Report.Committed)
		if s.Node.ID != id {
			continue
		}
		if s.Err != nil {
			return fmt.Errorf("%s does not answer: %w", id, s.Err)
		}
		found, executed = true, s.Report.Executed
	}
	switch {
	case !found:
		return fmt.Errorf("%s is no member", id)
	case highest > executed+LagMax:
		return fmt.Errorf("%s has executed %d of %d entries", id, executed, highest)
	}
	return nil
}

// ErrOvertaken means that another change of the membership or of the mode came first, or has since
// set another mode, and that nothing of this change is in force.
var ErrOvertaken = errors.New("another change came first")

// heardWithin is how long the client keeps waiting after voters have refused a change that
// administrators have signed. Voters also refuse a change that is in force already, and in this
// time the client can learn that it is.
const heardWithin = 10 * time.Second

// ChangeMembers submits a change of the membership that enough administrators have approved, and
// waits until the nodes prove that it is in force. ErrOvertaken says that the epoch began with
// another change. If ctx ends before that is known, the change may still come into force. The error
// is then juno.ErrUnknown if f+1 voters had accepted the change, and otherwise the error of Admin.
// A change that is in force already is a success.
func (c *Client) ChangeMembers(ctx context.Context, change *juno.ConfigChange) error {
	if done, err := c.decided(change); done {
		return err
	}
	// handed is the error of the submission. It is returned only if the change's epoch is not
	// proven to have begun.
	handed := c.Admin(ctx, juno.KindConfig, change.Payload())
	within := ctx
	if handed != nil { // perhaps because the next epoch has begun
		c.helloAll()
		var cancel context.CancelFunc
		within, cancel = context.WithTimeout(ctx, heardWithin)
		defer cancel()
	}
	err := c.awaitEpoch(within, change.Next.Epoch)
	if done, decided := c.decided(change); done {
		return decided
	}
	if handed != nil {
		return handed
	}
	return &submitted{fmt.Sprintf("epoch %d has not begun", change.Next.Epoch), err}
}

// awaitEpoch waits until an epoch is proven. It asks often: if the change has replaced the key of
// this connection, the nodes soon stop answering.
func (c *Client) awaitEpoch(ctx context.Context, epoch uint32) error {
	for {
		step, done := context.WithTimeout(ctx, modeLook)
		err := c.await(step, func() bool { return c.epoch() >= epoch })
		done()
		if ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		c.helloAll()
	}
}

// submitted is the error of a change that was handed in and is not in force yet. It may still come
// into force: to errors.Is it is juno.ErrUnknown.
type submitted struct {
	state string
	cause error
}

// Error implements error.
func (e *submitted) Error() string {
	return fmt.Sprintf("the change was submitted, and may still come into force: %s (%v)", e.state,
		e.cause)
}

// Unwrap returns what the error is to errors.Is.
func (e *submitted) Unwrap() []error { return []error{juno.ErrUnknown, e.cause} }

// decided reports whether the epoch that a change begins is proven to have begun, and returns
// ErrOvertaken if that was with another membership.
func (c *Client) decided(change *juno.ConfigChange) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	epoch := change.Next.Epoch
	if c.epoch() < epoch || epoch == 0 {
		return false, nil
	}
	before, began := c.members.all.Of(epoch-1).Config(), c.members.all.Of(epoch).Config()
	if began.Hash() == change.Next.Hash() {
		return true, nil
	}
	return true, fmt.Errorf("%w: epoch %d began with %q; nothing of this change is in force",
		ErrOvertaken, epoch, before.Differences(began))
}

// modeLook is how often nodes are asked whether a change is in force.
const modeLook = 100 * time.Millisecond

// ChangeMode submits a change of the mode, such as a halt or a resume, that enough administrators
// have approved. It waits until a quorum of voters says that the change is in force; voters is how
// many do. ErrOvertaken says that another change, with the same or a higher nonce, has set another
// mode. If ctx ends before that is known, the change may still come into force; the error is
// juno.ErrUnknown.
//
// A change of client protection is confirmed by a Quorum query of the log instead, which a limited
// client may be unable to make. voters is then the number of voters that have signed its result.
func (c *Client) ChangeMode(ctx context.Context, change *juno.ModeChange) (voters int, err error) {
	handed := c.Admin(ctx, juno.KindMode, change.Payload())
	if change.ProtectClients != nil && !change.Halted && change.Rules == 0 {
		return c.awaitProtection(ctx, change, handed)
	}
	asked := time.Now()
	for try := statusTry; ; try = min(2*try, heardWithin) {
		said := c.countModes(ctx, change, try)
		if ctx.Err() == nil {
			voters = said.inForce // otherwise nobody had the time to answer
		}
		c.mu.Lock()
		m := c.members
		c.mu.Unlock()
		// handed is the error of Admin. Voters also refuse a change that was committed before their
		// copy arrived. So that error is returned at once only if a quorum has responded, and fewer
		// than f+1 of them have the change.
		uncommitted := m.Quorum(said.voters) && !m.Correct(said.inForce+said.unexecuted)
		switch {
		case m.Quorum(voters):
			return voters, nil
		case m.Correct(said.overtaken):
			return voters, fmt.Errorf("%w: change %d of the mode is in force, this one was %d",
				ErrOvertaken, said.newest, change.Nonce)
		case handed != nil && (uncommitted || time.Since(asked) > heardWithin):
			return voters, handed
		}
		pause := time.NewTimer(modeLook)
		select {
		case <-pause.C:
			continue
		case <-ctx.Done():
			err = ctx.Err()
		case <-c.stop.Done():
			err = errClosed
		}
		pause.Stop()
		return voters, &submitted{fmt.Sprintf("%d of %d voters have obeyed, too few for certainty",
			voters, len(m.Config().Voters)), err}
	}
}

// modes counts the voters by what their status reports about a change of the mode.
type modes struct {
	// voters counts those that have responded. Each of them is in at most one of the other counts:
	//
	//   - inForce: it is in the requested mode, by this change or by a later one.
	//   - unexecuted: it has committed the change, but not executed it.
	//   - overtaken: it is in another mode, by another change with the same or a higher nonce.
	voters, inForce, unexecuted, overtaken int
	newest                                 uint64 // the highest nonce of such a later change
}

// countModes asks the voters for their mode, and counts the responses that arrive within the
// timeout.
func (c *Client) countModes(
	ctx context.Context, change *juno.ModeChange, timeout time.Duration,
) (m modes) {
	within, done := context.WithTimeout(ctx, timeout)
	defer done()
	for _, s := range c.Status(within) {
		if !s.Voter || s.Err != nil {
			continue
		}
		m.voters++
		r := &s.Report
		// A resume also says whether the deadlines of pending entries are held. A voter that runs
		// with the other setting is not in the requested mode.
		resumes := !change.Halted && change.Rules == 0
		otherHold := resumes && r.DeadlinesHeld != change.HoldDeadlines
		switch {
		case r.ModeChange < change.Nonce: // the voter has not obeyed the change yet
		case r.Halted == change.Halted && !otherHold:
			m.inForce++
		case r.Halted == change.Halted && r.ModeChange == change.Nonce:
			m.unexecuted++
		default:
			m.overtaken++
			m.newest = max(m.newest, r.ModeChange)
		}
	}
	return m
}
