package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/directory/recovery"
	"juno/verify"
)

// This file simulates the loss of a quorum (D1). At some moment all nodes stop. The administrators
// choose a head from the remaining disks and from backups, and found a successor, which is a
// separate World. The nodes that were presumed lost then return, and run until they receive the
// permanent halt.

// Disaster is the loss of a quorum, and what follows it.
type Disaster struct {
	At Micros
	// All says that every disk is lost. Otherwise at least so many are lost that the rest is no
	// quorum.
	All bool
	// Halted says that an earlier attempt to recover put a permanent halt into the log.
	Halted bool
	// Unnoticed is how long the old nodes run again before one of them is sent the halt.
	Unnoticed Micros
	Successor *Plan
}

const (
	// disasterEvery is the share of the seeds that have a disaster. It is prime, so that clusters
	// of every size have some.
	disasterEvery = 7
	// haltWithin is the time in which the permanent halt must reach every correct node.
	haltWithin = 5 * second
)

// fillDisaster draws a disaster, and the plan of the successor. If again is set, the successor may
// have a disaster too. It has its own random generator, so that it does not change the rest of the
// plan of a seed.
func (p *Plan) fillDisaster(again bool) {
	rng := rand.New(rand.NewPCG(p.Seed, 0x64697361))
	next := Plan{Seed: rng.Uint64(), Limit: p.Limit}.fill(rng, []int{4, 4, 4, 1, 5, 7}[rng.IntN(6)])
	next.Clients, next.Contracts, next.Real = p.Clients, p.Contracts, p.Real
	next.CheckpointEvery = p.CheckpointEvery
	next.Chaos, next.Faults.Late = next.Chaos/3, next.Faults.Late/3
	if again && rng.IntN(4) == 0 {
		next.fillDisaster(false)
	}
	p.Disaster = &Disaster{
		At: between(rng, 1, p.Chaos*2/3), All: rng.IntN(3) == 0, Halted: rng.IntN(8) == 0,
		Unnoticed: between(rng, 0, second/2), Successor: &next,
	}
}

// backUp takes the backup of a node that a recovery may use, in place of an earlier one. It does
// nothing in a run without a disaster, or after the disaster.
func (n *node) backUp() {
	if n.w.plan.Disaster != nil && !n.w.struck {
		n.backup, _ = n.source()
	}
}

// planDisaster plans the backups and the disaster.
func (w *World) planDisaster() {
	d := w.plan.Disaster
	for _, n := range w.nodes {
		w.queue.plan(between(w.rng, 0, d.At), n.backUp)
	}
	if d.Halted {
		w.queue.plan(d.At*4/5, func() {
			halt := &juno.ModeChange{Halted: true, Nonce: juno.FinalNonce}
			for i := range uint32(w.genesis.Config.AdminThreshold) {
				halt.Approve(secretKeyOf(holderAdmin+i, 0).private, w.book.cluster)
			}
			w.fenced = true
			w.submit(newRequest(juno.Entry{Type: juno.EntryMode, Payload: halt.Payload()}))
		})
	}
	w.queue.plan(d.At+1, func() { w.struck = true })
}

// recover stops all nodes, and returns the successor, in which nothing has happened yet. The old
// nodes run on here until they are halted.
func (w *World) recover() *World {
	w.count(recoveries)
	for _, n := range w.nodes {
		n.crash(w.rng.IntN(2) == 0)
	}
	heads, current := w.salvage()
	head, err := recovery.Choose(heads)
	if err != nil {
		w.oracle.fail("D1", "%v", err)
	}
	w.note(nil, "recover", "%s of %s, committed %s", head.Pos, head.Source, head.Committed)
	// The id 0 says that no node has named the position.
	chain := w.oracle.must(0, head.Pos, "is recovered at")
	w.oracle.kept(chain, heads, current)
	next := w.found(w.draft(head), chain)
	halt := next.genesis.Recoveries[len(w.genesis.Recoveries)].Halt()
	w.supersede(halt)
	next.adversary.inherit(w, halt)
	return next
}

// salvage returns the heads of the sources that are left. A source is a disk or a backup, and its
// head is the highest position that it proves. current is the set of correct nodes whose own,
// complete disks are among the sources, except any with a lostKey. The adversary's nodes offer old
// backups, or any certificate that it has.
func (w *World) salvage() (heads []*recovery.Head, current uint64) {
	config := w.oracle.configs[len(w.oracle.configs)-1]
	// left is how many voters may keep their disks, which is always less than a quorum. Observers
	// keep theirs, unless all disks are lost.
	left := config.Quorum() - 1 - w.rng.IntN(2)*w.rng.IntN(config.Quorum())
	for _, i := range w.rng.Perm(len(w.nodes)) {
		n := w.nodes[i]
		s, survives := n.backup, false
		if _, votes := config.Voter(n.id); !w.plan.Disaster.All && (left > 0 || !votes) {
			if survives = true; votes {
				left--
			}
		}
		switch {
		case survives && n.party.byzantine:
			s = &recovery.Source{Name: s.Name, Epochs: s.Epochs, Certificates: s.Certificates}
			if c, ok := pick(w.rng, w.adversary.certs); ok && w.rng.IntN(2) == 0 {
				s.Certificates = []*juno.QuorumCertificate{c}
			}
		case survives:
			var complete bool
			// A node that has lost its disk before may have forgotten its votes, so it does not
			// count.
			if s, complete = n.source(); complete && n.lostKey == (juno.PublicKey{}) {
				current |= 1 << (n.id - 1)
			}
		case len(heads) > 0 && w.rng.IntN(2) == 0:
			continue // no backup either
		}
		h, err := recovery.Prove(w.genesis, w.notarizeSource(s))
		if err != nil && !n.party.byzantine {
			w.oracle.fail("D1", "a correct source proves nothing: %v", err)
		}
		if err == nil {
			heads = append(heads, h)
		}
	}
	// The genesis alone is a source too, so that there is always a head.
	empty, err := recovery.Prove(w.genesis, &recovery.Source{Name: "the genesis"})
	if err != nil {
		w.oracle.fail("D1", "%v", err)
	}
	return append(heads, empty), current
}

// kept checks I16 for the chain that a recovery has chosen. heads and current are the results of
// salvage.
//
// The chain must hold everything that any source proves to be committed. It must also hold every
// command of an epoch of which more than n-q correct voters have survived with their disks. A voter
// that is a quorum by itself is exempt: it answers before it has written a certificate, and needs
// no recovery.
func (o *oracle) kept(chain *block, heads []*recovery.Head, current uint64) {
	for _, h := range heads {
		if !chain.holds(o.must(0, h.Committed, "is proven at")) {
			o.fail("I16", "%s proves %s, and the head is %s", h.Source, h.Committed, chain.pos)
		}
	}
	// Look at each committed entry that the recovery has lost, newest first.
	for i := len(o.golden) - 1; !chain.holds(o.golden[i]); i-- {
		b := o.golden[i]
		config, survivors := o.config(b.entry.Term), 0
		for _, id := range voters(config) {
			survivors += int(current >> (id - 1) & 1)
		}
		q := config.Quorum()
		if b.entry.Type != juno.EntryConfig && q > 1 && survivors > len(config.Voters)-q {
			o.fail("I16", "%s is committed, %d voters survive, and the head is %s", b.pos,
				survivors, chain.pos)
		}
		o.w.count(entriesLost)
	}
}

// draft returns the approved genesis of the successor.
func (w *World) draft(head *recovery.Head) *juno.Genesis {
	p := w.plan.Disaster.Successor
	var members []juno.Member
	for id := range juno.NodeID(p.Voters + p.Spares) {
		key := w.book.add(nodeKeyOf(id+1, len(w.genesis.Recoveries)+1, 0))
		members = append(members, juno.Member{ID: id + 1, Public: key.public})
	}
	g, err := recovery.Draft(w.genesis, head, members[:p.Voters], w.clock())
	if err != nil {
		w.oracle.fail("D1", "draft: %v", err)
	}
	r := &g.Recoveries[len(g.Recoveries)-1]
	if p.Spares > 0 { // as if they had been added later
		r.Change.Next.Observers = members[p.Voters:]
	}
	for i := range uint32(head.Members.AdminThreshold) {
		r.Approve(secretKeyOf(holderAdmin+i, 0).private)
	}
	return g
}

// found builds the World of the successor, whose genesis is g. It continues chain. One correct node
// is always seeded, and each other node with a chance of one in three.
func (w *World) found(g *juno.Genesis, chain *block) *World {
	p := *w.plan.Disaster.Successor
	p.Mutant, p.Credulous, p.Real = w.plan.Mutant, w.plan.Credulous, w.plan.Real
	next := newEmptyWorld(p)
	next.book, next.initial, next.archive = w.book.of(g), w.initial, w.archive
	next.genesis, next.before, next.founded = g, w, len(g.Epochs(nil))
	next.began, next.latest, next.logging = w.clock(), max(w.latest, w.clock()), w.logging
	next.holds, next.payees, next.admin.nonce = w.holds, w.payees, w.admin.nonce
	next.oracle = newOracle(next, w.oracle.tree)
	entry := g.Recoveries[len(g.Recoveries)-1].Entry()
	next.oracle.inherit(w.oracle, w.oracle.tree.grow(chain, &entry))
	next.populate()
	next.keeper = next.honest[next.rng.IntN(len(next.honest))]
	for _, n := range next.nodes {
		if n == next.keeper || next.rng.IntN(3) == 0 {
			next.seed(n)
		} else {
			next.count(joiners)
		}
	}
	next.takeClients(w)
	return next
}

// inherit makes the chain up to a recovery the committed history, and copies the results of its
// execution from the predecessor's oracle.
func (o *oracle) inherit(before *oracle, recovered *block) {
	for _, e := range recovered.entriesAfter(o.tree.root) {
		b := o.tree.grow(o.golden[len(o.golden)-1], &e)
		var trace, result juno.Hash
		if before.onChain(b.pos) {
			trace, result = before.traces[e.Index], before.results[e.Index]
		}
		o.golden = append(o.golden, b)
		o.traces, o.results = append(o.traces, trace), append(o.results, result)
		o.extended(b)
	}
}

// takeClients moves the clients of the predecessor here. They forget operations that the recovery
// lost, and send the one that has no answer again, signed for the successor.
func (w *World) takeClients(old *World) {
	// The successor's virtual time starts at 0 again, so the old operations get negative times. A
	// Return of 0 means unanswered, and stays so.
	earlier := func(op Operation) Operation {
		if op.Call -= old.now + 1; op.Return != 0 {
			op.Return -= old.now + 1
		}
		return op
	}
	for _, before := range old.clients {
		c := *before
		c.w, c.heard, c.keys = w, nil, 0
		w.clients = append(w.clients, &c)
	}
	// The recovery may have lost key rotations too, so count the kept ones to find each client's
	// key.
	for _, op := range old.history {
		if !w.oracle.onChain(op.at) {
			continue
		}
		if w.history = append(w.history, earlier(op)); op.Verb == Rotate && op.Code == "" {
			w.clients[op.Client].keys++
		}
	}
	for _, c := range w.clients {
		c.seal = secretKeyOf(holderClient+uint32(c.number), c.keys)
		if c.op == nil {
			w.queue.plan(between(w.rng, 1, 100*millisecond), c.act)
			continue
		}
		c.op = new(earlier(*c.op))
		c.submit(c.signAgain())
		w.count(retries)
	}
}

// signAgain returns the entries of the client's request, signed with its present key for the
// present ledger.
func (c *client) signAgain() []juno.Entry {
	if c.op.Verb == Rotate {
		return []juno.Entry{c.rotation()}
	}
	var all []juno.Command
	for _, e := range c.request.entries {
		if e.Type == juno.EntryCommand {
			command, err := juno.ParseCommand(e.Payload)
			if err != nil {
				panic(fmt.Sprintf("client %d: %v", c.number, err))
			}
			all = append(all, command)
		}
	}
	return c.sign(all[0].Request, all)
}

// supersede lets the predecessor's nodes return, and later sends the permanent halt to a correct
// one. It runs until the correct nodes have passed the halt on. It then restarts them, so that the
// oracle can check that they stay halted.
func (w *World) supersede(halt *juno.ModeChange) {
	for _, n := range w.nodes {
		n.guard(n.start)
	}
	w.runUntil(w.now+w.plan.Disaster.Unnoticed, func() bool { return false })
	w.fenced = true
	w.heal()
	receiver := w.honest[w.rng.IntN(len(w.honest))]
	w.note(receiver, "button", "the permanent halt")
	w.queue.plan(w.now, func() { w.sendHalt(receiver, halt) })
	// runs reports whether a node has yet to pass the halt on. A node with a wrong state may be
	// quarantined, and one in an inherited epoch takes no halt. A single node has nobody to tell.
	runs := func(n *node) bool {
		return !n.spread && n.corrupt == 0 && !n.seen.Inherited && len(w.parties) > 1
	}
	if !w.runUntil(w.now+haltWithin, func() bool { return !slices.ContainsFunc(w.honest, runs) }) {
		w.oracle.fail("I17", "%s after the permanent halt: %s", haltWithin, w.stragglers())
	}
	for _, n := range w.honest {
		n.crash(true)
		n.start()
	}
	w.runUntil(w.now+5*tickEvery, func() bool { return false })
}

// sendHalt sends the halt to a node. If the node has not passed it on after half a second, sendHalt
// tries again with a random correct node, because a node that is quarantined or in an inherited
// epoch ignores it.
func (w *World) sendHalt(n *node, halt *juno.ModeChange) {
	w.deliver(newPacket(0, &consensus.Halt{Change: halt}), n.id)
	w.queue.plan(w.now+second/2, func() {
		if !n.spread {
			w.sendHalt(w.honest[w.rng.IntN(len(w.honest))], halt)
		}
	})
}

// stopped checks the status of a node against I17. Once halted permanently, the node stays halted,
// and appends and commits no entry. It must not be so halted before the administrators have sent
// that halt, which World.fenced records. stopped also checks H1: a node whose log is all committed
// has obeyed the newest mode change in it.
func (o *oracle) stopped(n *node, before, now *consensus.Status) {
	moved := now.Committed != before.Committed || now.Last != before.Last
	if (before.Superseded || n.spread) && (!now.Superseded || moved) ||
		now.Superseded && !o.w.fenced {
		o.fail("I17", "%s is halted permanently: %v, before: %v; it has committed %s after %s",
			n.id, now.Superseded, before.Superseded, now.Committed, before.Committed)
	}
	if _, nonce := n.prefix.Halted(); now.Committed == now.Last && nonce > now.ModeNonce {
		o.fail("H1", "%s has obeyed mode change %d, its log has %d", n.id, now.ModeNonce, nonce)
	}
}

// silent checks a message against I17: a node takes no part in an inherited epoch, or in any epoch
// after it has passed on the permanent halt.
func (o *oracle) silent(n *node, m consensus.Message) {
	var t juno.Term
	switch m := m.(type) {
	case *consensus.Halt:
		n.spread = n.spread || m.Change.Nonce == juno.FinalNonce
		return
	case *consensus.Vote:
		t = m.Term
	case *consensus.Append:
		t = m.Term
	case *consensus.NewTerm:
		t = m.Term
	case *consensus.TermChange:
		t = m.Term
	default:
		return
	}
	if n.spread || int(t.Epoch()) < o.w.founded {
		o.fail("I17", "%s signs for a ledger that has a successor: %s", n.id, consensus.Describe(m))
	}
}

// pinsChecked limits the certificates of each kind that pinned checks, because they need real
// signatures, which are slow.
const pinsChecked = 3

// pinned checks I18. To pin an identity is to trust only the ledger that has it. No certificate of
// a successor verifies for a party that pins the predecessor. Of the predecessor's certificates,
// only those that the recovery kept verify for a party that pins the successor.
func (w *World) pinned() {
	o, old := w.oracle, w.before
	// mine verifies for a party that pins the successor, and theirs for one that pins the
	// predecessor.
	mine, err := verify.FromGenesis(w.genesis, w.book.cluster)
	theirs, oldErr := verify.FromGenesis(old.genesis, old.book.cluster)
	if err != nil || oldErr != nil {
		o.fail("I18", "the genesis: %v; that of the predecessor: %v", err, oldErr)
	}
	for _, n := range old.honest {
		s, _ := n.source()
		n.check(theirs.ExtendAll(old.notarizeSource(s).Epochs))
	}
	_, err = verify.FromGenesis(w.genesis, old.book.cluster)
	if err == nil || theirs.Clone().ExtendAll(w.genesis.Epochs(nil)) == nil {
		o.fail("I18", "the recovery verifies for those who pin the predecessor")
	}
	// There are three kinds of certificates, with a counter each: the predecessor's that the
	// recovery kept, those that it lost, and the successor's own. For each certificate, members is
	// the verifier, signer is the World that made it, and want says whether it must verify.
	var kept, lost, own int
	for i, c := range w.archive.proofs {
		members, signer, want, n := mine, old, o.onChain(c.Pos), &kept
		switch {
		case c.Pos.Index >= o.bases[w.founded].Index && want:
			members, signer, want, n = theirs, w, false, &own
		case i >= old.archived:
			continue // of a successor that was recovered in turn
		case !want:
			n = &lost
		}
		// The limit does not apply to lost certificates at or below the index of the recovery.
		if *n++; *n > pinsChecked && (want || c.Pos.Index > o.bases[w.founded].Index) {
			continue
		}
		if _, err := members.Position(signer.book.notarize(c), nil); (err == nil) != want {
			o.fail("I18", "certificate of %s at %s under the pin %s: %v", c.Term, c.Pos,
				members.Cluster().Short(), err)
		}
	}
}
