package consensus_test

import (
	"slices"

	"juno"
	"juno/cluster/consensus"
)

// spoil takes an earlier message of any node, changes some of its bytes, and sends it in the
// Byzantine node's own name. The result is validly signed, and almost correct.
func (a *adversary) spoil() {
	w := a.c.w
	if len(w.sent) == 0 {
		return
	}
	p := w.sent[len(w.sent)-1-a.c.below(min(len(w.sent), 250))]
	b := consensus.Encode(p.message)
	for range a.c.below(3) {
		b[a.c.below(len(b))] ^= byte(1 << a.c.below(8))
	}
	m, err := consensus.Decode(slices.Clone(b))
	if err != nil {
		return
	}
	a.rename(m, p.to)
	a.say(m)
}

// rename makes the Byzantine node the sender of a message. A reply is made to answer a request that
// this node has received.
func (a *adversary) rename(m consensus.Message, to int) {
	me := juno.NodeID(a.id)
	switch m := m.(type) {
	case *consensus.Vote:
		m.Node = me
	case *consensus.TermChange:
		m.Node = me
	case *consensus.NewTerm:
		m.Node = me
	case *consensus.Append:
		m.Leader = me
	case *consensus.SyncRequest:
		m.Node = me
	case *consensus.Checkpoint:
		m.Node = me
	case *consensus.Leave:
		m.Node = me
	case *consensus.SyncReply:
		m.Node = me
		if asked := a.c.w.asked[[2]int{to, a.id}]; asked != nil {
			m.Nonce = asked.Nonce
		}
	}
}
