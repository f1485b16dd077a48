package cluster

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/command/cost"
)

// This file shares execution time fairly between clients. Entries are executed in log order, so the
// sharing must happen before they enter the log. Each client has a lane, which holds its next
// proposal back while that proposal and the client's earlier unexecuted ones could together cost
// more than cost.Budget. Every node applies the same rule to its own pool, so that a follower
// neither forwards nor waits for more proposals than a leader would take. The leader alone may
// exceed the budget a little; see lane.hasSpaceFor.
//
// These lanes are unrelated to the type Lane, which is the priority of a frame.

const (
	// overQuotaBytesPerTick is the rate, 4 KiB/s, at which a client that has used up its storage
	// quota still gets commands into the log, where they are refused.
	overQuotaBytesPerTick = 41
	// rotationKeysPerTick limits the rate of key changes by a client that is not an operator. Each
	// change copies the keyring and makes it longer. So after a change, the client must wait one
	// tick for every rotationKeysPerTick keys in the keyring.
	rotationKeysPerTick = 64
	// lagBytesMin is the amount of executed but unstored writes at which the disk counts as
	// lagging. The cost of a program then stays in its lane until its writes are stored. Otherwise
	// one client could, on a slow disk, delay the execution for all clients.
	lagBytesMin = 1 << 20
	// overdraftMax is how far the leader lets commands of a fixed cost exceed the budget of a lane.
	// The estimate of every large batch includes this much for guards, which payments rarely have.
	// Without the overdraft, the third batch of a call would wait for the execution of the first,
	// and then need a sync of its own.
	overdraftMax = cost.Budget / 4
)

// lane is one client's share of the execution.
type lane struct {
	client   string
	operator bool
	held     []spot // the proposals in stageHeld, oldest first
	cost     int64  // the total cost of the released proposals that are not refunded yet
	blocked  bool   // the lane is listed in lanes.blocked

	// quotaPause is the tick before which a client that is over its quota gets no further command
	// released. rotationPause is the same for key changes.
	quotaPause, rotationPause uint64

	// ageFrom is the earliest tick from which the ages of the client's requests count (P3). served
	// is the cost of the client's committed commands that restartAgesIfServed has counted since it
	// last moved ageFrom.
	ageFrom uint64
	served  int64
}

// lanes is the part of the pool that shares the execution.
type lanes struct {
	byClient  map[string]*lane
	blocked   []*lane  // the lanes that have held proposals
	executing []refund // for committed proposals that are not executed, by index
	storing   []refund // for executed programs whose writes may not be stored, by index
}

// refund is a cost to subtract from a lane once the entry at index is executed.
type refund struct {
	lane  *lane
	cost  int64
	index juno.Index
	large bool // the proposal has a variable cost, so its writes may be large
}

// estimate returns the estimated execution cost of the commands of one proposal.
func estimate(commands []juno.Entry) (e cost.Estimate) {
	for i := range commands {
		if c, err := juno.ParseCommand(commands[i].Payload); err == nil {
			e.Add(&c)
		}
	}
	return e
}

// hold adds a new proposal to the pool, in the lane of its client. The pool must hold no proposal
// with any of its request numbers.
func (p *pool) hold(q *Proposal, signer *juno.KeyRecord) {
	l := p.byClient[signer.Subject]
	if l == nil {
		if p.byClient == nil {
			p.byClient = make(map[string]*lane)
		}
		l = &lane{client: signer.Subject, operator: signer.Role == juno.RoleOperator}
		p.byClient[l.client] = l
	}
	p.enter(q)
	q.lane, l.held = l, append(l.held, p.move(q, stageHeld))
	if !l.blocked {
		l.blocked, p.blocked = true, append(p.blocked, l)
	}
}

// refund subtracts the cost of a proposal from its lane once the entry at the index at is executed.
// If at is 0, it subtracts the cost at once. It does nothing for a proposal whose cost was never
// added, because the lane has not released it.
func (p *pool) refund(q *Proposal, at juno.Index) {
	switch {
	case !q.charged:
	case at == 0:
		q.lane.cost -= q.cost
	default:
		p.executing = append(p.executing, refund{q.lane, q.cost, at, q.variable})
	}
	q.charged = false
}

// wakeLanes tells the loop that more was executed, if it waits for that. Any goroutine may call it.
func (n *Node) wakeLanes() {
	if n.holding.Load() || n.due.awaited.Load() {
		select {
		case n.executedMore <- struct{}{}:
		default:
		}
	}
}

// releaseAll moves held proposals to the waiting stage, as far as the budgets of their lanes allow.
func (n *Node) releaseAll() {
	p := n.pool
	if len(p.blocked) == 0 {
		return
	}
	// Set the flag before settleRefunds reads n.applied. Otherwise the applier could advance in
	// between without waking the loop.
	n.holding.Store(true)
	n.settleRefunds()
	now := n.core.Status()
	p.blocked = slices.DeleteFunc(p.blocked, func(l *lane) bool {
		// Release the proposals in order, until one has to wait. A stale spot is simply discarded.
		for len(l.held) > 0 && (!l.held[0].in(stageHeld) || n.release(l.held[0].proposal, &now)) {
			l.held[0] = spot{}
			l.held = l.held[1:]
		}
		l.blocked = len(l.held) > 0
		return !l.blocked
	})
	n.holding.Store(len(p.blocked) > 0)
}

// settleRefunds subtracts the cost of executed proposals from their lanes. While the disk lags, the
// cost of a program is subtracted only when its writes are stored.
func (n *Node) settleRefunds() {
	p, done := n.pool, n.applied.Load().Index
	for ; len(p.executing) > 0 && p.executing[0].index <= done; p.executing = p.executing[1:] {
		if r := p.executing[0]; r.large {
			p.storing = append(p.storing, r)
		} else {
			r.lane.cost -= r.cost
		}
	}
	if len(p.storing) > 0 {
		if stored, bytes := n.cfg.Machine.Lag(); bytes >= lagBytesMin {
			done = stored
		}
	}
	for ; len(p.storing) > 0 && p.storing[0].index <= done; p.storing = p.storing[1:] {
		p.storing[0].lane.cost -= p.storing[0].cost
	}
}

// release tries to move the oldest held proposal of a lane to the waiting stage. It reports whether
// the proposal has left the lane, which it also does if a halt ends it.
func (n *Node) release(q *Proposal, now *consensus.Status) bool {
	l := q.lane
	if now.Halted && q.isCommand() {
		n.pool.drop(q)
		q.giveUp(juno.ErrHalted)
		return true
	}
	if !l.hasSpaceFor(q, now.Role == consensus.Leader) {
		return false
	}
	switch {
	// A client's proposal that is not a command is a key change; see rotationKeysPerTick.
	case !q.isCommand() && !l.operator:
		if n.ticks < l.rotationPause {
			return false
		}
		l.rotationPause = n.ticks + uint64(len(n.validator.Keyring().Records())/rotationKeysPerTick)
	// The client has used up its storage quota; see overQuotaBytesPerTick.
	case q.isCommand() && n.cfg.Machine.OverQuota(l.client):
		if n.ticks < l.quotaPause {
			return false
		}
		l.quotaPause = n.ticks + 1 + uint64(q.bytes()/overQuotaBytesPerTick)
	}
	l.cost, q.charged = l.cost+q.cost, true
	n.pool.admit(q)
	n.forwardSoon(q, now)
	return true
}

// hasSpaceFor reports whether the budget of a lane allows the release of a proposal.
func (l *lane) hasSpaceFor(q *Proposal, leads bool) bool {
	total := l.cost + q.cost
	// An empty lane releases a proposal of any cost, or an expensive one would never run.
	if l.cost == 0 || total <= cost.Budget {
		return true
	}
	// A follower never overdraws. It counts the wait of each proposal that it has released, and
	// could ask to replace a leader that rightly holds the proposal back (P3).
	if !leads {
		return false
	}
	// Estimates are capped at the budget, so a proposal that reaches it may cost far more. Such a
	// proposal runs alone.
	runsAlone := max(l.cost, q.cost) >= cost.Budget
	return q.isCommand() && !q.variable && !runsAlone && total <= cost.Budget+overdraftMax
}

// aging reports whether the oldest request has waited for Limits.ForwardTicks, so that its age may
// come to matter. The ages of younger requests need no restart.
func (n *Node) aging() bool {
	return len(n.pool.admitted) > 0 &&
		n.ticks-n.pool.admitted[0].tick >= n.cfg.Limits.ForwardTicks
}

// restartAgesIfServed restarts the ages of a client's requests each time half a budget of the
// client's commands has been committed while aging reports true. The leader may have received the
// requests in another order than this node. It then rightly holds back the request that is oldest
// here, and must not be replaced for that (P3).
func (n *Node) restartAgesIfServed(committed []juno.Entry) {
	if !n.aging() {
		return
	}
	ring := n.validator.Keyring()
	for i := range committed {
		if committed[i].Type != juno.EntryCommand {
			continue
		}
		c, err := juno.ParseCommand(committed[i].Payload)
		signer, _ := ring.Lookup(c.Key)
		l := n.pool.byClient[signer.Subject]
		if err != nil || l == nil {
			continue
		}
		var e cost.Estimate
		e.Add(&c)
		if l.served += e.Total(); l.served >= cost.Budget/2 {
			l.ageFrom, l.served = n.ticks, 0
		}
	}
}

// restartAgesOverQuota restarts the ages of the requests of clients that are over their quota,
// because a correct leader holds those requests back.
func (n *Node) restartAgesOverQuota() {
	if !n.aging() {
		return
	}
	for _, l := range n.pool.byClient {
		if l.cost > 0 && n.cfg.Machine.OverQuota(l.client) {
			l.ageFrom = n.ticks
		}
	}
}
