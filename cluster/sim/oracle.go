package sim

import (
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"juno"
	"juno/cluster/consensus"
)

// The oracle checks the invariants I1 to I21 of docs/internals/SPECIFICATION.md §4.1. It checks
// most of them after each step of a correct node, against the messages that the node signs and the
// entries that it commits and executes. Others are checked when a client accepts a result, at a
// recovery, or at the end of the run. The simulator also checks these:
//
//	alarm no correct node raises an alarm that the injected faults do not explain
//	D1    a disaster recovery succeeds with the sources that have survived
//	disk  the real log detects a flipped bit, and loses its end only by an injected fault
//	E2    a node enters a term only if a quorum can have asked for it
//	H1    a node whose whole log is committed has obeyed the newest mode change in it
//	H2    a node whose state a certified checkpoint contradicts is quarantined
//	H4    false state hashes quarantine no correct node
//	live  after healing, every correct node commits more, and every earlier command is answered
//	panic no correct core panics
//
// The check live exempts a node that computes wrong states. It also exempts a run in which damage
// has left a node without an entry that it can neither fetch nor forget; see World.beyondRepair.

// Violation is an invariant that a run broke.
type Violation struct {
	At   Micros
	Rule string // I1, I2, …, see docs/internals/SPECIFICATION.md §4.1
	Text string
}

// Error implements error.
func (v *Violation) Error() string { return fmt.Sprintf("%s at %s: %s", v.Rule, v.At, v.Text) }

// oracle checks the invariants. It observes the messages that correct nodes sign and the entries
// that they commit and execute, and never how they decide.
type oracle struct {
	w    *World
	tree *tree
	// golden is the committed history, by index: every entry that any correct node has committed.
	golden  []*block
	traces  []juno.Hash // the state's trace after each entry; zero if no node executed it
	results []juno.Hash // the hash of each entry's result, by index
	// requests holds the index of each committed request.
	requests  map[requestName]juno.Index
	configs   []*juno.EpochConfig // by epoch
	bases     []juno.Pos          // by epoch
	termVotes map[juno.Term]*termVotes
	terms     []juno.Term              // keys of termVotes, ascending
	promises  []promises               // by node
	roots     map[juno.Index]juno.Hash // states that a quorum signed
	// loose says that votes count at entries of older terms, because the plan's mutant breaks term
	// match.
	loose bool
}

// requestName identifies a command.
type requestName struct {
	key     juno.KeyID
	request juno.RequestID
}

// requestOf returns the name of an entry's command.
func requestOf(e *juno.Entry) (requestName, error) {
	switch e.Type {
	case juno.EntryCommand:
		c, err := juno.ParseCommand(e.Payload)
		return requestName{c.Key, c.Request}, err
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(e.Payload)
		return requestName{o.Key, o.Request}, err
	}
	return requestName{}, fmt.Errorf("%s is no request of a client", e.Type)
}

func newOracle(w *World, tree *tree) *oracle {
	o := &oracle{
		w: w, tree: tree, requests: make(map[requestName]juno.Index),
		configs: []*juno.EpochConfig{&w.genesis.Config},
		bases:   []juno.Pos{tree.root.pos},
		roots: make(
			map[juno.Index]juno.Hash,
		), termVotes: make(map[juno.Term]*termVotes), promises: make([]promises, len(w.parties)),
		traces: make([]juno.Hash, 1), results: make([]juno.Hash, 1),
	}
	o.golden = []*block{o.tree.root}
	for i := range o.promises {
		o.promises[i].in = make(map[juno.Term]*word)
	}
	o.loose = w.plan.Mutant.breaksTermMatch()
	return o
}

// fail ends the run.
func (o *oracle) fail(rule, format string, args ...any) {
	panic(&Violation{o.w.now, rule, fmt.Sprintf(format, args...)})
}

// must returns the block at a position that a correct node names, and fails the run if there is
// none. what is the verb for the error message, as in "node2 committed 7/3f09c2a1".
func (o *oracle) must(id juno.NodeID, p juno.Pos, what string) *block {
	b := o.tree.at(p)
	if b == nil {
		o.fail("I1", "%s %s %s, which is no history of any entries", id, what, p)
	}
	return b
}

// quorum returns q of an epoch, as the nodes count it.
func (o *oracle) quorum(c *juno.EpochConfig) int {
	if o.w.plan.Mutant.breaksQuorum() {
		return 2*c.Faulty() + 1
	}
	return c.Quorum()
}

// config returns the membership of a term, nil if it is not known yet.
func (o *oracle) config(t juno.Term) *juno.EpochConfig {
	if int(t.Epoch()) < len(o.configs) {
		return o.configs[t.Epoch()]
	}
	return nil
}

// enough returns how many correct voters make a quorum together with the whole adversary.
func (o *oracle) enough(c *juno.EpochConfig) int {
	return o.quorum(c) - o.w.byzantineIn(c)
}

// committed checks I1: correct nodes commit one history. It extends that history up to b.
func (o *oracle) committed(id juno.NodeID, b *block) {
	i := int(b.pos.Index)
	if i < len(o.golden) {
		if o.golden[i] != b {
			o.fail("I1", "%s committed %s, another node %s", id, b.pos, o.golden[i].pos)
		}
		return
	}
	tip := o.golden[len(o.golden)-1]
	if !b.holds(tip) {
		o.fail("I1", "%s committed %s, which does not hold %s", id, b.pos, tip.pos)
	}
	o.covered(id, b)
	for _, e := range b.entriesAfter(tip) {
		tip = o.tree.grow(tip, &e)
		o.golden = append(o.golden, tip)
		o.traces, o.results = append(o.traces, juno.Hash{}), append(o.results, juno.Hash{})
		o.extended(tip)
	}
}

// covered checks that a quorum, including the adversary, can have prepared a block that a node has
// committed.
func (o *oracle) covered(id juno.NodeID, b *block) {
	for i := len(o.terms) - 1; i >= 0; i-- {
		if tip := o.termVotes[o.terms[i]].final; tip != nil {
			if tip.holds(b) {
				return
			}
			break // the newest one holds all others
		}
	}
	o.fail("I7", "%s committed %s, and no quorum prepared it", id, b.pos)
}

// extended checks a newly committed entry against I8 and I15, and records a new membership.
func (o *oracle) extended(b *block) {
	o.timed(&b.entry)
	switch e := &b.entry; e.Type {
	case juno.EntryCommand, juno.EntryKeyOp:
		name, err := requestOf(e)
		if err != nil {
			o.fail("I8", "entry %d is final: %v", e.Index, err)
		}
		if at := o.requests[name]; at != 0 {
			o.fail("I8", "request %d of %s is at %d and at %d", name.request, name.key, at, e.Index)
		}
		o.requests[name] = e.Index
	case juno.EntryConfig:
		change, err := juno.ParseConfigChange(e.Payload)
		if err != nil || int(change.Next.Epoch) != len(o.configs) {
			o.fail("I10", "entry %d is final and begins no epoch %d: %v", e.Index, len(o.configs),
				err)
		}
		o.configs = append(o.configs, &change.Next)
		o.bases = append(o.bases, b.pos)
	}
}

// entered checks I10: all correct nodes begin an epoch with the membership that the history gives
// it.
func (o *oracle) entered(id juno.NodeID, config *juno.EpochConfig, base juno.Pos) {
	e := int(config.Epoch)
	if e >= len(o.configs) || o.configs[e].Hash() != config.Hash() {
		o.fail("I10", "%s entered epoch %d at %s, which no final entry began", id, e, base)
	}
}

// executed checks I9: the state after an entry is the same on all correct nodes.
func (o *oracle) executed(id juno.NodeID, at juno.Index, trace, result juno.Hash) {
	if o.traces[at] == (juno.Hash{}) {
		o.traces[at], o.results[at] = trace, result
	}
	if o.traces[at] != trace {
		o.fail("I9", "the state of %s at %d is %s, elsewhere %s", id, at, trace.Short(),
			o.traces[at].Short())
	}
}

// count returns the size of a set of nodes.
func count(set uint64) int { return bits.OnesCount64(set) }

// status checks the changes of a correct node's status: I2 and I4.
func (o *oracle) status(n *node, before, now *consensus.Status) {
	o.enteredTerm(n, now)
	o.stopped(n, before, now)
	if now.Committed.Index < before.Committed.Index {
		o.fail("I2", "%s committed %s and then %s", n.id, before.Committed, now.Committed)
	}
	if now.Committed != before.Committed {
		o.committed(n.id, o.must(n.id, now.Committed, "committed"))
	}
	if now.Last == before.Last && now.HighPos == before.HighPos &&
		now.Committed == before.Committed {
		return
	}
	tip := o.must(n.id, now.Last, "has")
	if !tip.holds(o.must(n.id, now.Committed, "committed")) {
		o.fail("I2", "%s has %s and committed %s", n.id, now.Last, now.Committed)
	}
	// The log must hold the position of HighQC (I4). The exceptions are a node that has installed a
	// snapshot and is still fetching up to there, and a node with a damaged tail.
	high := o.must(n.id, now.HighPos, "is sure of")
	fetching := (n.installed || now.Unread != 0) && now.HighPos.Index > now.Last.Index
	if !tip.holds(high) && !fetching {
		o.fail("I4", "%s has %s, its highest certificate is at %s", n.id, now.Last, now.HighPos)
	}
}

// proven checks that the certificate of committed entries is valid for anyone who knows the
// members. It does not verify the signatures.
func (o *oracle) proven(id juno.NodeID, c *consensus.Committed) {
	cert := c.Certificate
	if cert == nil {
		return
	}
	config := o.config(cert.Term)
	if config == nil || cert.Kind != juno.Commit || cert.Pos != c.Pos {
		o.fail("I7", "%s proves %s by a %s certificate of %s", id, c.Pos, cert.Kind, cert.Pos)
	}
	// The certificate of a recovery has no votes, and counts because the genesis contains it (D1).
	recovers := slices.ContainsFunc(o.w.genesis.Recoveries, func(r juno.Recovery) bool {
		return len(cert.Votes) == 0 && r.Pos() == cert.Pos
	})
	if err := cert.Check(config, nil); err != nil && !recovers {
		o.fail("I7", "%s proves %s by: %v", id, c.Pos, err)
	}
}

// certified checks I9 for checkpoints: only one state is certified at each index.
func (o *oracle) certified(k *juno.CheckpointCertificate) {
	if known, ok := o.roots[k.Index]; ok && known != k.StateRoot {
		o.fail("I9", "two states are certified at %d: %s and %s", k.Index, known.Short(),
			k.StateRoot.Short())
	}
	o.roots[k.Index] = k.StateRoot
}

// damaged checks H2: a correct node whose state a quorum contradicts must be quarantined. It checks
// only a node that has had a second, after the healing, to receive the quorum's checkpoints.
func (o *oracle) damaged(n *node) {
	_, known := o.roots[n.wrongAt]
	if n.corrupt == 0 || n.wrongAt == 0 || !known || o.w.now < n.wrongSince+second {
		return
	}
	if st := n.core.Status(); st.Role != consensus.Quarantined {
		o.fail("H2", "the state of %s at %d is wrong, and it goes on as %s", n.id, n.wrongAt,
			st.Role)
	}
}

// accused checks I11: evidence convicts only the adversary's nodes. It also checks I14: a node
// keeps one piece of evidence of a kind against a node in an epoch, however often it is shown one.
func (o *oracle) accused(n *node, e *consensus.Evidence) {
	o.w.count(Convictions)
	node, term := e.Accused()
	if !o.w.isByzantine(node) {
		o.fail("I11", "%s accuses %s, which is correct: %s in term %s", n.id, node, e.What, term)
	}
	kept := 0
	for _, r := range n.disk.stored(&o.w.genesis.Config).Records {
		if r.Kind != juno.RecordEvidence {
			continue
		}
		old, err := consensus.ParseEvidence(r.Bytes)
		n.check(err)
		if id, t := old.Accused(); id == node && t.Epoch() == term.Epoch() && old.What == e.What {
			kept++
		}
	}
	if kept > 1 {
		o.fail("I14", "%s keeps %d proofs of %s in epoch %d: %s", n.id, kept, node, term.Epoch(),
			e.What)
	}
}

// alarmed fails the run for an alarm of a correct node, unless an injected fault or the adversary
// explains the alarm.
func (o *oracle) alarmed(id juno.NodeID, a consensus.Alarm) {
	// The adversary may send leave messages, and a permanent halt raises an alarm everywhere.
	if o.w.adversary.left(a.Text) || o.w.fenced && strings.HasPrefix(a.Text, "D1: ") {
		return
	}
	// Damaged entries may be unavailable for a while, and the doomed node reports its lost tail.
	if o.w.plan.rots() && strings.HasPrefix(a.Text, "X2: entries") || // a partition hides the copy
		o.w.doomed != nil && o.w.doomed.id == id && strings.HasPrefix(a.Text, "X5: ") {
		return
	}
	// A node with a copied disk or a wrong state reports that itself, and the others report it too.
	for _, n := range o.w.honest {
		left := strings.HasPrefix(a.Text, fmt.Sprintf("H2: %s left", n.id))
		if n.copied && (left || (n.id == id && strings.HasPrefix(a.Text, "H3: the key"))) {
			return
		}
		if n.corrupt > 0 && (left || (n.id == id && strings.HasPrefix(a.Text, "H2: the state"))) {
			return
		}
		involved := n.id == id || strings.Contains(a.Text, fmt.Sprintf(" on %s:", n.id))
		if n.corrupt > 0 && involved && strings.HasPrefix(a.Text, "Y4: the state") {
			return
		}
	}
	o.fail("alarm", "%s: %s", id, a.Text)
}
