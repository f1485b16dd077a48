package state

import (
	"cmp"
	"fmt"

	"juno"
)

// keyOp judges a change of keys and makes it. Its signatures are checked here: such changes are
// rare, and what they allow depends on the keyring right before them.
func (p *Prefix) keyOp(e *juno.Entry, u *undo) error {
	o, err := juno.ParseKeyOp(e.Payload)
	if err != nil {
		return err
	}
	policy := juno.KeyPolicy{ProtectClients: p.mode.Protected}
	if p.rules >= juno.RulesJournal {
		policy.Members = p.config
	}
	v, err := o.VerifyUnder(policy, p.ring, e.Index)
	if err != nil {
		return err
	}
	r, err := p.fits(v.Signer().Subject, o.Request)
	if err != nil {
		return err
	}
	if err := o.Apply(p.ring, e.Index); err != nil {
		p.ring.TruncateTo(e.Index - 1) // a rotation may have ended the old key already
		return err
	}
	p.use(r, o.Request, e.Index, u)
	return nil
}

func (p *Prefix) configChange(e *juno.Entry, u *undo) error {
	c, err := juno.ParseConfigChange(e.Payload)
	if err != nil {
		return err
	}
	if err := c.Verify(p.config, p.ring.Cluster()); err != nil {
		return err
	}
	u.config, p.config = p.config, &c.Next
	return nil
}

var errProtectRules = fmt.Errorf("client protection needs rules version %d: an administrator "+
	"raises the ledger to it with juno upgrade", juno.RulesJournal)

// ProtectNonce returns the nonce that a change of client protection must exceed, or an error if
// the rules of the state have no such change.
func ProtectNonce(view View) (uint64, error) {
	if rules, err := Rules(view); err != nil || rules < juno.RulesJournal {
		return 0, cmp.Or(err, errProtectRules)
	}
	value, err := view.Get(keyMode)
	if err != nil {
		return 0, err
	}
	mode, err := ParseMode(value)
	return mode.ProtectNonce, err
}

func (p *Prefix) modeChange(e *juno.Entry, u *undo) error {
	c, err := juno.ParseModeChange(e.Payload)
	if err != nil {
		return err
	}
	newest := p.mode.Nonce
	if c.ProtectClients != nil {
		if p.rules < juno.RulesJournal { // rule: protect-rules
			return errProtectRules
		}
		newest = p.mode.ProtectNonce
	}
	if err := c.Verify(p.config, p.ring.Cluster(), newest); err != nil { // rule: mode-approved
		return err
	}
	if err := p.checkResume(c); err != nil {
		return err
	}
	before := p.mode
	u.mode, p.mode = &before, before.after(c, e.Index)
	if c.Rules > p.rules {
		u.rules, p.rules = new(p.rules), c.Rules
	}
	return nil
}

// HaltedBy halts the ledger by an order of administrators that the log does not hold, unless it
// holds a newer one. The caller has checked the order, and says the same on all nodes.
func (p *Prefix) HaltedBy(nonce uint64) {
	if nonce > p.mode.Nonce {
		p.mode = p.mode.after(&juno.ModeChange{Halted: true, Nonce: nonce}, p.last)
	}
}

// TruncateTo takes back every entry above index. It panics below what Committed was told: that
// can never be taken back.
func (p *Prefix) TruncateTo(index juno.Index) {
	if index < p.committed {
		panic(fmt.Sprintf("prefix: truncate to entry %d, committed is %d", index, p.committed))
	}
	for p.last > index {
		n := len(p.journal) - 1
		p.takeBack(&p.journal[n])
		p.journal = p.journal[:n]
		p.last--
	}
	p.ring.TruncateTo(index)
}

func (p *Prefix) takeBack(u *undo) {
	if r := u.requests; r != nil {
		r.window = u.window
		r.set(u.request, u.index)
	}
	p.batch = u.batch
	if p.batch != nil {
		p.batch.leaves.Truncate(u.leaves)
	}
	if u.ring != nil {
		p.ring = u.ring
	}
	if u.config != nil {
		p.config = u.config
	}
	if u.mode != nil {
		p.mode = *u.mode
	}
	if u.rules != nil {
		p.rules = *u.rules
	}
}

// Committed allows to forget what taking back entries up to index would need.
func (p *Prefix) Committed(index juno.Index) {
	if index = min(index, p.last); index <= p.committed {
		return
	}
	p.forget(int(index - p.committed))
	p.committed = index
	p.ring.Forget(index)
}

// forget drops the oldest n undos. Where that is most of them the rest moves to the front, so that
// the journal does not have to grow into new memory for ever.
func (p *Prefix) forget(n int) {
	rest := p.journal[n:]
	if len(rest) > n {
		p.journal = rest
		return
	}
	kept := copy(p.journal, rest)
	clear(p.journal[kept:])
	p.journal = p.journal[:kept]
}

// Lookup returns the entry that a client's request stands in. Index 0 with used true says that the
// id was used in an entry that this Prefix has not seen, or is too old to be used.
func (p *Prefix) Lookup(client string, request juno.RequestID) (index juno.Index, used bool) {
	r := p.clients[client]
	if r == nil || r.window.Fits(request) {
		return 0, request == 0
	}
	if r.window.Old(request) {
		return 0, true
	}
	return r.at(request), true
}
