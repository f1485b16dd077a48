package sim

import (
	"fmt"

	"juno"
	"juno/db/state"
)

// atomicEvery makes one in that many requests of a client an atomic batch, in plans with both
// Contracts and atomic. The commands of such a batch must all be applied, or none.
const atomicEvery = 6

// atomicBatch returns the commands of an atomic batch, which may exceed the plan's limits for an
// append. One batch in three has a command that is refused. The commands move money between
// accounts that no other operation observes.
func (c *client) atomicBatch() []juno.Command {
	rng := c.w.rng
	all := make([]juno.Command, 2+rng.IntN(20))
	for i := range all {
		text := fmt.Sprintf("transfer(left%d->right, %d%%1)", c.number, 1+rng.IntN(9))
		all[i] = juno.Command{Language: juno.DetectLanguage(text), Text: text}
	}
	if rng.IntN(3) == 0 {
		text := "ObserveAccount nobody"
		all[rng.IntN(len(all))] = juno.Command{Language: juno.DetectLanguage(text), Text: text}
	}
	return all
}

// decide prepares the execution of entries[0], if that is the head of an atomic batch. The state
// machine then tries out the whole batch, to learn whether it applies. decide also notes the
// balances before it, for wholeOrNothing.
func (a *app) decide(entries []juno.Entry) {
	head, ok := atomicHead(&entries[0])
	if !ok {
		return
	}
	err := a.machine.Decide(a.view, func(yield func(*juno.Entry) bool) {
		for i := 0; i < len(entries) && yield(&entries[i]); i++ {
		}
	})
	if err != nil {
		panic(fmt.Sprintf("decide entry %d: %v", entries[0].Index, err))
	}
	a.atomic = execution{first: entries[0].Index + 1, count: head.Count, before: a.money()}
}

// atomicHead parses an entry as the head of an atomic batch, and reports whether it is one.
func atomicHead(e *juno.Entry) (juno.BatchHead, bool) {
	head, err := juno.ParseBatchHead(e.Payload)
	return head, e.Type == juno.EntryBatchHead && err == nil && head.Atomic
}

// execution is the newest atomic batch of an app. It has count commands from the index first on.
type execution struct {
	first  juno.Index
	count  int
	before juno.Hash // the result of app.money before the batch
}

// money returns a hash of all balances.
func (a *app) money() juno.Hash {
	var h state.SetHash
	_ = a.view.Scan([]byte{byte(state.KindBalance)}, nil, func(key, value []byte) bool {
		h.Add(key, value)
		return true
	}) // scanning a map cannot fail
	return h.Hash()
}

// wholeOrNothing checks I19 after the last command of an atomic batch. Either all commands are
// applied, or one is refused, the others are aborted, and no balance has changed.
func (o *oracle) wholeOrNothing(n *node) {
	b := &n.app.atomic
	if b.count == 0 || n.app.index != b.first+juno.Index(b.count)-1 {
		return
	}
	applied, aborted := 0, 0
	for i := range juno.Index(b.count) {
		switch r := n.app.results[b.first+i]; {
		case r.Status == juno.StatusOK:
			applied++
		case r.Code == juno.CodeAtomic:
			aborted++
		}
	}
	moved := n.app.money() != b.before
	switch {
	case applied == b.count && moved:
		o.w.count(atomicApplied)
	case applied == 0 && aborted == b.count-1 && !moved:
		o.w.count(atomicRefused)
	default:
		o.fail("I19", "%s applied %d and aborted %d of the %d commands from %d; money moved: %v",
			n.id, applied, aborted, b.count, b.first, moved)
	}
}
