package sim

import (
	"fmt"

	"juno"
)

// Operation is an operation of a client, with the times of its call and its return. The operations
// of a run are the input of the linearizability check. Code and Value are the result that the
// client accepted. A hold is an amount that a contract reserves for a later payment; see
// contracts.go.
type Operation struct {
	Client  int
	Verb    Verb
	Account int
	To      int   // the account that receives a transfer or a hold
	Amount  int64 // the amount of an adjustment, a transfer or a hold, or the edition of a Deploy
	Hold    int   // number in the name of a hold
	Call    Micros
	Return  Micros // 0 if the answer had not come when the run ended
	Code    juno.Code
	Value   string
	at      juno.Pos // the position of its entry, once it is answered, unless Plan.Credulous is set
}

// Verb is what an operation does.
type Verb string

// The operations of clients; contracts.go has more.
const (
	Create   Verb = "create"   // create Account
	Observe  Verb = "observe"  // read the balance of Account
	Adjust   Verb = "adjust"   // add Amount to the balance of Account
	Transfer Verb = "transfer" // move Amount from Account to To, creating them if missing
	Rotate   Verb = "rotate"   // replace the client's own key
	atomic   Verb = "atomic"   // an atomic batch, which is not in the history: see wholeOrNothing
)

// client sends one command or batch at a time, and accepts a result once enough nodes agree on it.
type client struct {
	w      *World
	number int
	seal   *secretKey // its current key
	keys   uint32     // how often it has rotated its key
	// next is the request id of its newest command.
	next juno.RequestID
	op   *Operation // the operation in progress; nil between operations
	// request is the operation in progress as it was sent, and command identifies its last entry.
	request *request
	command juno.Hash
	// heard holds the answers to it, one for each node.
	heard []answerFrom
	asked int // how often it was sent again
}

// answerFrom is the answer of one node: the index of the command, and the hash of its result.
type answerFrom struct {
	node   juno.NodeID
	at     juno.Index
	result juno.Hash
}

const (
	clientTimeout = 150 * millisecond // after this time a client sends its request to all nodes
	clientRepeat  = 400 * millisecond // the interval of the further retries
	// Accounts is how many accounts the clients use, apart from the ones that only fill batches.
	// There are few, so that their operations conflict.
	Accounts = 3
)

// AccountName returns the name of an account that clients use.
func AccountName(i int) string { return fmt.Sprintf("account%d", i) }

// makeClients creates the clients, and schedules their first operations.
func (w *World) makeClients() {
	for i := range w.plan.Clients {
		c := &client{w: w, number: i, seal: secretKeyOf(holderClient+uint32(i), 0)}
		w.clients = append(w.clients, c)
		w.queue.plan(between(w.rng, 1, 100*millisecond), c.act)
	}
}

// act begins the client's next operation.
func (c *client) act() {
	c.next++
	// Atomic batches need the rules version that comes with Contracts. The first request is always
	// an operation on contracts there; see draw.
	if p := &c.w.plan; p.Contracts && p.atomic && c.next > 1 && c.w.rng.IntN(atomicEvery) == 0 {
		all := c.atomicBatch()
		c.op = &Operation{Client: c.number, Verb: atomic, Call: c.w.now}
		c.next += juno.RequestID(len(all) - 1)
		c.submit(c.sign(c.next-juno.RequestID(len(all)-1), all))
		return
	}
	op := c.draw()
	c.op = &op
	c.submit(c.entries(&op))
}

// submit sends the entries of the operation to one random node, and schedules the retry.
func (c *client) submit(entries []juno.Entry) {
	w := c.w
	c.request = newRequest(entries...)
	c.command = juno.CommandID(entries[len(entries)-1].Payload)
	c.heard, c.asked = c.heard[:0], 0
	w.requestFrom(juno.NodeID(1+w.rng.IntN(len(w.parties))), c.request)
	c.retry(clientTimeout)
}

// draw decides what to do next.
func (c *client) draw() Operation {
	rng := c.w.rng
	op := Operation{Client: c.number, Account: rng.IntN(Accounts), Call: c.w.now}
	if c.w.plan.Contracts && (c.next == 1 || rng.IntN(2) == 0) {
		c.drawContract(&op)
		return op
	}
	switch draw := rng.IntN(24); {
	case draw == 0:
		op.Verb = Rotate
	case draw < 3:
		op.Verb = Create
	case draw < 10:
		op.Verb = Observe
	case draw < 17:
		op.Verb, op.Amount = Adjust, int64(1+rng.IntN(9))
	default:
		op.Verb, op.Amount = Transfer, int64(1+rng.IntN(9))
		op.To = (op.Account + 1 + rng.IntN(Accounts-1)) % Accounts
	}
	return op
}

// text returns the command of an operation.
func (o *Operation) text() string {
	account := AccountName(o.Account)
	switch o.Verb {
	case Create:
		return "CreateAccount " + account
	case Adjust:
		return fmt.Sprintf("AdjustAccount %s %d%%1", account, o.Amount)
	case Transfer:
		return fmt.Sprintf("transfer(%s->%s, %d%%1)", account, AccountName(o.To), o.Amount)
	case Observe:
		return "ObserveAccount " + account
	}
	return o.program()
}

// rotation returns the entry that replaces the client's key by its next one.
func (c *client) rotation() juno.Entry {
	next := c.nextKey()
	o := juno.KeyOp{
		Action: juno.KeyRotate, Request: c.next, Subject: clientName(c.number),
		Role: juno.RoleClient, Public: next.public, Ends: c.seal.id,
	}
	o.Sign(c.seal.private, &next.private, c.w.book.cluster)
	return juno.Entry{Type: juno.EntryKeyOp, Payload: o.Payload()}
}

func (c *client) nextKey() *secretKey {
	return secretKeyOf(holderClient+uint32(c.number), c.keys+1)
}

func clientName(number int) string { return fmt.Sprintf("client%d", number) }

// entries returns the signed entries of an operation. One command in eight becomes the last of a
// client batch. The other commands of that batch use accounts that no operation observes.
func (c *client) entries(op *Operation) []juno.Entry {
	if op.Verb == Rotate {
		return []juno.Entry{c.rotation()}
	}
	w, text := c.w, op.text()
	command := juno.Command{Language: juno.DetectLanguage(text), Text: text}
	if op.Verb == Observe || op.Verb == Adjust {
		command.Text = w.pad(text)
	}
	if op.Verb == Exhaust {
		command.Gas = exhaustGas
	}
	if w.rng.IntN(8) != 0 || command.Gas != 0 { // a command in a batch cannot have a gas limit
		return c.sign(c.next, []juno.Command{command})
	}
	w.count(Batches)
	more := 1 + w.rng.IntN(3)
	all := make([]juno.Command, 0, more+1)
	for range more {
		transfer := fmt.Sprintf("transfer(left%d->right, %d%%1)", c.number, 1+w.rng.IntN(9))
		all = append(all, juno.Command{Language: juno.DetectLanguage(transfer), Text: transfer})
	}
	c.next += juno.RequestID(more)
	return c.sign(c.next-juno.RequestID(more), append(all, command))
}

// sign returns the entries of one command, or of a batch of several. first is the first request id.
// A single command is signed only if the plan has real signatures, because nodes check them only
// then.
func (c *client) sign(first juno.RequestID, all []juno.Command) []juno.Entry {
	key, cluster := c.seal.private, c.w.book.cluster
	if command := all[0]; len(all) == 1 {
		if command.Key, command.Request = c.seal.id, first; c.w.plan.Real {
			command.Sign(key, cluster)
		}
		return []juno.Entry{{Type: juno.EntryCommand, Payload: command.Payload()}}
	}
	sign := juno.SignBatch
	if c.op != nil && c.op.Verb == atomic {
		sign = juno.SignAtomicBatch
	}
	head, payloads := sign(key, cluster, first, all)
	entries := []juno.Entry{{Type: juno.EntryBatchHead, Payload: head.Payload()}}
	for _, p := range payloads {
		entries = append(entries, juno.Entry{Type: juno.EntryCommand, Payload: p})
	}
	return entries
}

// retry sends the request to all nodes after a while, and then again and again, until the operation
// has ended.
func (c *client) retry(after Micros) {
	op := c.op
	c.w.queue.plan(c.w.now+after, func() {
		if c.op != op {
			return
		}
		c.asked++
		for _, p := range c.w.parties {
			c.w.requestFrom(p.id, c.request)
		}
		c.retry(clientRepeat)
	})
}

// answered processes the answer of one node. The operation ends once more nodes agree than can be
// faulty, and the client then schedules its next one.
func (c *client) answered(from juno.NodeID, command juno.Hash, at juno.Index, r juno.Result) {
	if c.op == nil || command != c.command {
		return
	}
	for _, h := range c.heard {
		if h.node == from {
			return
		}
	}
	said := answerFrom{from, at, r.Hash()}
	c.heard = append(c.heard, said)
	agree := 0
	for _, h := range c.heard {
		if h.at == said.at && h.result == said.result {
			agree++
		}
	}
	switch {
	// A credulous client accepts the first answer, so that the linearizability check has something
	// to find.
	case c.w.plan.Credulous:
	case agree <= c.w.faulty():
		return
	default:
		c.w.oracle.resultAccepted(c, said)
		c.op.at = c.w.oracle.golden[at].pos
	}
	c.op.Return, c.op.Code, c.op.Value = c.w.now, r.Code, r.Value
	if c.op.Verb != atomic {
		c.w.history = append(c.w.history, *c.op)
	}
	c.w.count(Answers)
	c.w.countContract(c.op)
	if c.op.Verb == Rotate && r.Status == juno.StatusOK {
		c.seal, c.keys = c.nextKey(), c.keys+1
		c.w.count(KeyOps)
	}
	c.op = nil
	c.w.queue.plan(c.w.now+between(c.w.rng, millisecond, 20*millisecond), c.act)
}

// resultAccepted checks I13: a result that a client accepts agrees with the committed history.
func (o *oracle) resultAccepted(c *client, said answerFrom) {
	if int(said.at) >= len(o.golden) {
		o.fail("I13", "client %d believes that its command is at %d, the history ends at %d",
			c.number, said.at, len(o.golden)-1)
	}
	// After a recovery the request has another signature than the entry, so the bytes cannot be
	// compared.
	e, sent := &o.golden[said.at].entry, &c.request.entries[len(c.request.entries)-1]
	name, _ := requestOf(sent)
	if o.requests[name] != said.at || e.Type == juno.EntryCommand && !juno.SameRequest(e, sent) ||
		o.results[said.at] != said.result {
		o.fail("I13", "client %d believes %s at %d, the history says %s", c.number,
			said.result.Short(), said.at, o.results[said.at].Short())
	}
}

// requestFrom delivers a request from outside of the cluster to a node.
func (w *World) requestFrom(to juno.NodeID, r *request) { w.request(0, to, r) }

// request delivers a request to the processes of a party, with the delays and losses of the
// network. from is the node that forwards it, or 0.
func (w *World) request(from, to juno.NodeID, r *request) {
	after, ok := w.delay(from, to)
	if !ok {
		return
	}
	w.queue.plan(w.now+after, func() {
		p := w.parties[to-1]
		if p.byzantine {
			w.adversary.asked(p.id, r)
		}
		for _, n := range p.hosts {
			if n.up {
				n.awake(func() { n.guard(func() { n.admit(r) }) })
			}
		}
	})
}

// answer sends a client the result of its command.
func (w *World) answer(n *node, e *juno.Entry, r juno.Result) {
	if e.Type != juno.EntryCommand && e.Type != juno.EntryKeyOp {
		return
	}
	if n.party.byzantine {
		r, e = w.adversary.answers(r, e)
	}
	command, at := juno.CommandID(e.Payload), e.Index
	for _, c := range w.clients {
		if c.op == nil || c.command != command {
			continue
		}
		if after, ok := w.delay(n.id, 0); ok {
			w.queue.plan(w.now+after, func() { c.answered(n.id, command, at, r) })
		}
	}
}

// replay reports whether a request is already in the node's log. If the node has executed it,
// replay also sends the client the result again.
func (w *World) replay(n *node, r *request) bool {
	last := &r.entries[len(r.entries)-1]
	name, err := requestOf(last)
	if err != nil {
		return false
	}
	// The validator remembers only a client's recent requests. For an older one, the oracle stands
	// in for the node's database.
	at, used := juno.Index(0), false
	if signer, known := n.prefix.Keyring().Lookup(name.key); known {
		at, used = n.prefix.Lookup(signer.Subject, name.request)
	}
	if known := w.oracle.requests[name]; at == 0 && known <= n.executed {
		at, used = known, used || known > 0 // as db finds it in its store
	}
	if !used {
		return false
	}
	if result, ok := n.results[at]; ok && at <= n.executed {
		e := *last
		e.Index = at
		w.answer(n, &e, result)
	}
	return true
}
