package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"juno"
	"juno/cluster/consensus"
)

// Up to f nodes belong to one adversary. It immediately sees every message that a correct node
// sends, and never signs with the key of a correct node of this ledger. Each of its nodes has a
// style, such as silent, selective or twins; styles.go lists them.
//
// The adversary also makes moves (moves.go). It leads a term with several elections at a time,
// votes for every fork, and sends stale certificates or lower ones than it has. It makes up
// commits, states, evidence and leave messages, answers sync requests with the wrong chain,
// continues after the end of an epoch, replays messages, and sends noise. Cores with a broken rule
// exist only in the build of internal/test/mutate. In other builds those nodes run correct cores.
// The adversary of a successor also has everything that the predecessor certified, and the keys of
// all its nodes.

// adversary controls all nodes that are not correct. It sees every message that a correct node
// sends, at the moment when it is sent, and every entry that was ever made. It signs only with the
// keys of its own nodes and its own client, and with the keys of a predecessor (heir.go). It can
// delay or drop its own messages as it likes, but it cannot delay or drop the messages of others.
type adversary struct {
	w   *World
	rng *rand.Rand
	ids []juno.NodeID // its nodes, sorted

	votes     []juno.SignedVote    // the newest votes of correct nodes, at most votesSeen
	newTerms  []*consensus.NewTerm // the newest new-term messages, at most newTermsSeen
	certs     []*juno.QuorumCertificate
	elections []*consensus.ElectionCertificate
	packets   []*packet // sampled packets of correct nodes, and inherited ones, for replays
	requests  []*request
	forks     []*fork
	asks      []*ask
	client    *secretKey            // the key of the adversary's own client
	fresh     juno.RequestID        // that client's last request id
	newest    juno.Term             // the newest term of a correct node's vote or new-term message
	styles    map[juno.NodeID]style // the style of each of its nodes
	contacts  map[*node]uint64      // which parties each of its processes talks to
}

// ask is a sync request that a correct node has sent to one of the adversary's nodes.
type ask struct {
	to      juno.NodeID
	request *consensus.SyncRequest
}

// These constants say how many messages of each kind the adversary keeps. thingsSeen applies to all
// kinds but votes and new-term messages.
const (
	votesSeen    = 512
	newTermsSeen = 64
	thingsSeen   = 64
)

func newAdversary(w *World) *adversary {
	a := &adversary{
		w: w, rng: w.fresh(0x61647665), styles: make(map[juno.NodeID]style),
		contacts: make(map[*node]uint64),
		client:   secretKeyOf(holderClient+uint32(w.plan.Clients), 0),
	}
	for _, p := range w.parties {
		if p.byzantine {
			a.styles[p.id] = w.plan.Styles[len(a.ids)]
			a.ids = append(a.ids, p.id)
		}
	}
	return a
}

// unleash starts the moves of the plan. Healing does not end them.
func (a *adversary) unleash() {
	if len(a.ids) == 0 {
		return
	}
	for _, name := range a.w.plan.Moves {
		m := moves[slices.IndexFunc(moves, func(m move) bool { return m.name == name })]
		a.again(m)
	}
	a.reconnect()
}

// again schedules a move to be repeated for ever, at exponentially distributed intervals.
func (a *adversary) again(m move) {
	after := Micros(float64(m.every)*a.rng.ExpFloat64()) + 1
	a.w.queue.plan(a.w.now+min(after, 10*m.every), func() {
		m.make(a)
		a.again(m)
	})
}

// remember appends x to a list of at most most elements, and drops the oldest if it is full.
func remember[T any](all []T, x T, most int) []T {
	if len(all) == most {
		all = all[1:] // append copies the rest when the capacity is used up
	}
	return append(all, x)
}

// pick draws an element of a list, and favours the later ones. ok is false if the list is empty.
func pick[T any](rng *rand.Rand, all []T) (x T, ok bool) {
	if len(all) == 0 {
		return x, false
	}
	i := max(rng.IntN(len(all)), rng.IntN(len(all)))
	return all[i], true
}

// sees processes a message that a correct node sends. It keeps the parts that later moves can use,
// and a sample of the packets for replays. A vote or a new-term message may provoke a move at once.
func (a *adversary) sees(p *packet, m consensus.Message) {
	if len(a.ids) == 0 {
		return
	}
	if a.rng.IntN(16) == 0 {
		a.packets = remember(a.packets, p, thingsSeen)
	}
	switch m := m.(type) {
	case *consensus.Vote:
		a.newest = max(a.newest, m.Term)
		a.votes = remember(a.votes, m.SignedVote, votesSeen)
		a.react(m)
	case *consensus.NewTerm:
		a.newest = max(a.newest, m.Term)
		a.newTerms = remember(a.newTerms, m, newTermsSeen)
		a.certify(m.Certificate)
		a.usurp(m)
	case *consensus.Append:
		if m.Election != nil {
			a.elections = remember(a.elections, m.Election, thingsSeen)
			a.certify(m.Election.Base)
		}
	case *consensus.SyncReply:
		a.certify(m.Proof)
	}
}

// certify keeps a certificate for later moves, unless it is nil or already known.
func (a *adversary) certify(c *juno.QuorumCertificate) {
	if c == nil {
		return
	}
	for _, known := range a.certs {
		if known.Term == c.Term && known.Pos == c.Pos && known.Kind == c.Kind {
			return
		}
	}
	a.certs = remember(a.certs, c, thingsSeen)
}

// asked processes a request that a client sent to one of the adversary's nodes.
func (a *adversary) asked(_ juno.NodeID, r *request) {
	a.requests = remember(a.requests, r, thingsSeen)
}

// signer returns the key of one of the adversary's nodes in an epoch. The second result is false if
// the epoch has not begun, or the node is correct or no member.
func (a *adversary) signer(id juno.NodeID, epoch uint32) (signer, bool) {
	configs := a.w.oracle.configs
	if int(epoch) >= len(configs) || !a.w.isByzantine(id) {
		return signer{}, false
	}
	m, _, ok := configs[epoch].Member(id)
	return signer{a.w.book, a.w.book.byID[m.Public.ID()]}, ok
}

// say signs a message with the key of a node for an epoch and sends it to some parties.
func (a *adversary) say(id juno.NodeID, epoch uint32, m consensus.Message, to []juno.NodeID) {
	s, ok := a.signer(id, epoch)
	if !ok {
		return
	}
	consensus.Sign(m, s)
	a.launch(newPacket(id, m), to)
	if a.w.logging {
		a.w.note(nil, "lie", "of %d to %v: %s", id, plain(to), consensus.Describe(m))
	}
}

// launch sends a packet of the adversary to the correct parties in to, regardless of all
// partitions.
func (a *adversary) launch(p *packet, to []juno.NodeID) {
	a.w.count(Lies)
	for _, id := range to {
		if a.w.isByzantine(id) {
			continue
		}
		after := between(a.rng, 50, 5*millisecond)
		a.w.queue.plan(a.w.now+after, func() { a.w.deliver(p, id) })
	}
}

// some draws the recipients of a message: one party, a random subset, or all parties.
func (a *adversary) some() []juno.NodeID {
	switch a.rng.IntN(4) {
	case 0:
		return []juno.NodeID{juno.NodeID(1 + a.rng.IntN(len(a.w.parties)))}
	case 1:
		return a.members(a.rng.Uint64())
	}
	return a.members(^uint64(0))
}

// members returns the ids of the parties in a bit mask.
func (a *adversary) members(set uint64) []juno.NodeID {
	var all []juno.NodeID
	for _, p := range a.w.parties {
		if set>>(p.id-1)&1 == 1 {
			all = append(all, p.id)
		}
	}
	return all
}

// one draws one of the adversary's nodes.
func (a *adversary) one() juno.NodeID { return a.ids[a.rng.IntN(len(a.ids))] }

// answers returns the result and the entry with which one of the adversary's nodes answers a
// client. Half of the time they are the true ones. Otherwise the result is made up, and the index
// may be wrong.
func (a *adversary) answers(r juno.Result, e *juno.Entry) (juno.Result, *juno.Entry) {
	if a.rng.IntN(2) == 0 {
		return r, e
	}
	lie := *e
	lie.Index += juno.Index(a.rng.IntN(3))
	return juno.Result{Status: juno.StatusOK, Value: fmt.Sprint(a.rng.IntN(9))}, &lie
}

// forgeState returns the state that the adversary sends in place of the true state s. That is
// nothing, s itself, or a copy of s with one wrong value.
func (a *adversary) forgeState(s *snapshot) *snapshot {
	switch a.rng.IntN(3) {
	case 0:
		return nil
	case 1:
		return s
	}
	forged := *s
	forged.view = s.view.clone()
	key := forged.view.keys[a.rng.IntN(len(forged.view.keys))]
	forged.view.values[key] = append([]byte{1}, forged.view.values[key]...)
	return &forged
}

// left reports whether an alarm says that one of the adversary's nodes has sent a leave message,
// which announces that it stops voting (H2).
func (a *adversary) left(alarm string) bool {
	for _, id := range a.ids {
		if strings.HasPrefix(alarm, fmt.Sprintf("H2: %s left", id)) {
			return true
		}
	}
	return false
}
