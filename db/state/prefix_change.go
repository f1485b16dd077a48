package state

import (
	"cmp"
	"fmt"

	"juno"
)

// keyOp validates a change of keys and applies it to the keyring. Its signatures are checked here,
// because such changes are rare, and what they may do depends on the keyring right before them.
func (p *Prefix) keyOp(e *juno.Entry, u *undo) error {
	o, err := juno.ParseKeyOp(e.Payload)
	if err != nil {
		return err
	}
	if err := p.checkClientLimits(&o); err != nil {
		return err
	}
	policy := juno.KeyPolicy{ProtectClients: p.mode.Protected}
	if p.rules >= juno.RulesJournal {
		policy.Members = p.config
	}
	v, err := o.Verify(policy, p.ring, e.Index)
	if err != nil {
		return err
	}
	r, err := p.fits(v.Signer().Subject, o.Request)
	if err != nil {
		return err
	}
	if err := o.Apply(p.ring, e.Index); err != nil {
		// A failed rotation may already have ended the old key.
		p.ring.TruncateTo(e.Index - 1)
		return err
	}
	p.use(r, o.Request, e.Index, u)
	return nil
}

// configChange validates a change of the membership against the membership in force, and adopts it.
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

// ProtectNonce returns the nonce that a change of client protection must exceed. It returns an
// error if the state's rules version has no client protection.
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

// modeChange validates an order that halts, resumes or upgrades the ledger, or sets client
// protection, and applies it.
func (p *Prefix) modeChange(e *juno.Entry, u *undo) error {
	c, err := juno.ParseModeChange(e.Payload)
	if err != nil {
		return err
	}
	// Changes of client protection are numbered separately from halts, resumes and upgrades.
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

// HaltedBy halts the ledger by an order of the administrators that is not in the log, unless the
// last halt, resume or upgrade has the same or a higher nonce. The caller must have verified the
// order, and must make the same call on all nodes.
func (p *Prefix) HaltedBy(nonce uint64) {
	if nonce > p.mode.Nonce {
		p.mode = p.mode.after(&juno.ModeChange{Halted: true, Nonce: nonce}, p.last)
	}
}

// TruncateTo rolls back every entry above index. It panics if that includes an entry that was
// passed to Committed, or that is in the state which LoadPrefix has read.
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

// takeBack rolls back the last entry, except for its changes within the keyring.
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

// Committed tells the prefix that the entries up to index will never be rolled back, so that it can
// free the memory for that.
func (p *Prefix) Committed(index juno.Index) {
	if index = min(index, p.last); index <= p.committed {
		return
	}
	p.forget(int(index - p.committed))
	p.committed = index
	p.ring.Forget(index)
}

// forget drops the oldest n elements of the journal. If that is at least half of them, it moves the
// rest to the front, so that the journal reuses its memory.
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

// Lookup returns the entry that holds a client's request, and whether the id is used. An index of 0
// with used true means that the id was used in an entry that this Prefix has not seen, or is too
// old to be used.
func (p *Prefix) Lookup(client string, request juno.RequestID) (index juno.Index, used bool) {
	r := p.clients[client]
	if r == nil || r.window.Fits(request) {
		// Request ids begin with 1, so 0 counts as used.
		return 0, request == 0
	}
	if r.window.Old(request) {
		return 0, true
	}
	return r.at(request), true
}
