package cluster

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/command/cost"
	"juno/internal/sys/optional"
)

// Entries are executed in log order, so execution is shared when they get their place: the
// proposals of one client are held back while those before them, in the pool or in the log and not
// yet executed, could cost more than cost.Budget. Every node does so with its own pool, so that
// followers neither forward nor wait for more than a leader would take.

const (
	// overQuotaBytesPerTick is the rate, 4 KiB/s, at which a client whose quota is exhausted still
	// gets commands into the log, where they are refused.
	overQuotaBytesPerTick = 41
	// rotationKeysPerTick spaces the key changes of a client that is no operator. Each copies the
	// keyring and makes it longer, so the pause after one is a tick for so many keys.
	rotationKeysPerTick = 64
	// lagBytesMin is from how many unstored bytes on the cost of programs stays in their lane until
	// their writes are stored. Otherwise a slow disk would hold up the execution of all clients.
	lagBytesMin = 1 << 20
)

// lane is one client's share of the execution.
type lane struct {
	client   string
	operator bool
	held     []spot // oldest first
	cost     int64  // of the released proposals that are not executed
	blocked  bool   // it is in lanes.blocked

	quotaPause, rotationPause uint64 // ticks at which they end

	// The age of its requests counts from the tick excused at the earliest (P3). served is the cost
	// of what was committed for the client since then.
	excused uint64
	served  int64
}

// lanes is the part of the pool that shares the execution.
type lanes struct {
	byClient  map[string]*lane
	blocked   []*lane  // those with held proposals
	executing []refund // by index
	storing   []refund // by index: of programs that are executed
}

// refund is a cost that leaves its lane when an entry is executed.
type refund struct {
	lane  *lane
	cost  int64
	index juno.Index
	large bool // its writes may be
}

// estimate returns the most that commands under one signature can cost.
func estimate(commands []juno.Entry) (e cost.Estimate) {
	for i := range commands {
		if c, err := juno.ParseCommand(commands[i].Payload); err == nil {
			e.Add(&c)
		}
	}
	return e
}

// hold adds a proposal to the lane of its client. None of its requests may be known.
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

// refund takes the cost of a proposal out of its lane: once the entry at an index is executed, or
// at once if that is 0.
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

// releaseAll lets those held proposals wait for the log that fit into their lanes.
func (n *Node) releaseAll() {
	p := n.pool
	if len(p.blocked) == 0 {
		return
	}
	n.holding.Store(true) // before applied is read, or an execution could go unnoticed
	n.settleRefunds()
	now := n.core.Status()
	p.blocked = slices.DeleteFunc(p.blocked, func(l *lane) bool {
		for len(l.held) > 0 && (!l.held[0].in(stageHeld) || n.release(l.held[0].proposal, &now)) {
			l.held[0] = spot{}
			l.held = l.held[1:]
		}
		l.blocked = len(l.held) > 0
		return !l.blocked
	})
	n.holding.Store(len(p.blocked) > 0)
}

// settleRefunds takes what is done out of the lanes.
func (n *Node) settleRefunds() {
	p, done := n.pool, n.applied.Load().Index
	for ; len(p.executing) > 0 && p.executing[0].index <= done; p.executing = p.executing[1:] {
		if r := p.executing[0]; r.large {
			p.storing = append(p.storing, r)
		} else {
			r.lane.cost -= r.cost
		}
	}
	if m, ok := n.cfg.Machine.(optional.BoundedMachine); ok && len(p.storing) > 0 {
		if stored, bytes := m.Lag(); bytes >= lagBytesMin {
			done = stored
		}
	}
	for ; len(p.storing) > 0 && p.storing[0].index <= done; p.storing = p.storing[1:] {
		p.storing[0].lane.cost -= p.storing[0].cost
	}
}

// release moves the first proposal of a lane on, and reports whether it could.
func (n *Node) release(q *Proposal, now *consensus.Status) bool {
	l := q.lane
	if now.Halted && q.isCommand() {
		n.pool.drop(q)
		q.giveUp(juno.ErrHalted)
		return true
	}
	if l.cost > 0 && l.cost+q.cost > cost.Budget {
		return false
	}
	switch {
	case !q.isCommand() && !l.operator:
		if n.ticks < l.rotationPause {
			return false
		}
		l.rotationPause = n.ticks + uint64(len(n.validator.Keyring().Records())/rotationKeysPerTick)
	case q.isCommand() && n.overQuota(l.client):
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

func (n *Node) overQuota(client string) bool {
	m, ok := n.cfg.Machine.(optional.BoundedMachine)
	return ok && m.OverQuota(client)
}

// aging reports whether a request has waited so long that its age may come to matter.
func (n *Node) aging() bool {
	return len(n.pool.admitted) > 0 &&
		n.ticks-n.pool.admitted[0].tick >= n.cfg.Limits.ForwardTicks
}

// excuseServed restarts the age of a client's requests when half a budget of its other commands has
// been committed. The leader may have them in another order than this node, and then holds the
// oldest one here back for a good reason.
func (n *Node) excuseServed(committed []juno.Entry) {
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
			l.excused, l.served = n.ticks, 0
		}
	}
}

// excuseOverQuota restarts the age of the requests that a leader holds back for a quota.
func (n *Node) excuseOverQuota() {
	if !n.aging() {
		return
	}
	for _, l := range n.pool.byClient {
		if l.cost > 0 && n.overQuota(l.client) {
			l.excused = n.ticks
		}
	}
}
