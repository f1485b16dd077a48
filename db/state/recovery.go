package state

import (
	"cmp"
	"fmt"

	"juno"
)

// Inherit gives the prefix the recoveries of a genesis, which the caller must have verified. The
// genesis of a recovered ledger lists all recoveries in its history. Each of them is then the only
// valid entry at its index. Any other recovery is invalid at every index.
func (p *Prefix) Inherit(g *juno.Genesis) { p.recoveries = g.Recoveries }

// Halted returns whether the ledger is halted after the last entry, and the nonce of the newest
// halt, resume or upgrade. It serves a node that was given entries or a state, and has not
// processed their changes of mode one by one.
func (p *Prefix) Halted() (halted bool, nonce uint64) { return p.mode.Halted, p.mode.Nonce }

// recoveryAt returns the recovery whose entry has an index, or nil if there is none.
func (p *Prefix) recoveryAt(index juno.Index) *juno.Recovery {
	for i := range p.recoveries {
		if r := &p.recoveries[i]; r.Change.Head.Index+1 == index {
			return r
		}
	}
	return nil
}

// recover validates the entry at the index of a recovery, and switches the prefix to the identity
// of the successor ledger.
func (p *Prefix) recover(r *juno.Recovery, e *juno.Entry, u *undo) error {
	// The hash of the recovery's entry is the identity of the successor. The entry must have that
	// hash, must not interrupt a batch, and must replace the membership that is in force.
	id := r.Pos().Hash
	if e.ChainHash(r.Change.Head.Hash) != id || p.batch != nil ||
		r.Change.Previous != p.config.Hash() {
		return fmt.Errorf("%w: ledger %s ends at entry %d, where ledger %s continues it",
			ErrPayload, r.Change.Predecessor.Short(), r.Change.Head.Index, id.Short())
	}
	records := p.ring.Records()
	if r.Change.Sandbox {
		records = sandboxKeys(records, &r.Change)
	}
	ring, err := juno.NewKeyring(id, records)
	if err != nil {
		return err
	}
	mode := p.mode
	u.ring, u.config, u.mode = p.ring, p.config, &mode
	p.ring, p.config, p.mode = ring, &r.Change.Next, mode.recovered(&r.Change, p.rules)
	return nil
}

// recovered returns the mode after a recovery. A halt stays in force, except for the permanent halt
// with juno.FinalNonce, which keeps the nodes of the predecessor from going on. No resume could end
// that one, because no nonce is higher. The recovery may also order a halt of its own.
func (m Mode) recovered(c *juno.ConfigChange, rules uint8) Mode {
	index := c.Head.Index + 1
	if m.Nonce == juno.FinalNonce {
		m.Halted, m.Nonce, m.Set = false, 0, index
	}
	if c.Halted && rules >= juno.RulesHold {
		// The nonce is at least 1, because a node obeys no order with the nonce 0.
		m.Halted, m.Nonce, m.Set = true, max(m.Nonce, 1), index
	}
	return m
}

// recover executes a recovery, which gives the ledger the identity of its successor.
func (r *run) recover(c *juno.ConfigChange) error {
	if c.Sandbox {
		if err := r.replaceKeys(c); err != nil {
			return err
		}
	}
	before, err := r.view.Get(keyLedger)
	if err != nil {
		return err
	}
	ledger, err := ParseLedger(before)
	if err != nil {
		return err
	}
	ledger.Cluster = r.entry.ChainHash(c.Head.Hash)
	r.fx.write(keyLedger, before, AppendLedger(r.m.value[:0], &ledger))
	if before, err = r.view.Get(keyMode); err != nil {
		return err
	}
	mode, err := ParseMode(before)
	after := mode.recovered(c, r.progress.rules)
	if c.HoldDeadlines && r.progress.follows(juno.RulesHold) {
		r.holdDeadlines(&after, true)
	}
	if err == nil && after != mode {
		r.fx.write(keyMode, before, AppendMode(r.m.value[:0], after))
	}
	return err
}

// sandboxKeys returns the keys after the entry that begins a sandbox. First come the earlier keys
// in their order, all of them ended. The sandbox's own keys follow.
func sandboxKeys(before []juno.KeyRecord, c *juno.ConfigChange) (all []juno.KeyRecord) {
	// The recovery is the entry after the head, and the keys change from the entry after that.
	from := c.Head.Index + 2
	for _, k := range before {
		k.Until = cmp.Or(k.Until, from)
		all = append(all, k)
	}
	for _, k := range c.Clients {
		all = append(all, juno.KeyRecord{
			ID: k.Public.ID(), Subject: k.Name, Role: k.Role, Public: k.Public, From: from,
		})
	}
	return all
}

// replaceKeys ends all valid keys in the state, and adds the keys of a sandbox.
func (r *run) replaceKeys(c *juno.ConfigChange) error {
	var valid []juno.KeyRecord
	err := scan(r.view, KindKey, func(_, value []byte) error {
		k, err := ParseKeyRecord(value)
		if k.Until == 0 {
			valid = append(valid, k)
		}
		return err
	})
	if err != nil {
		return err
	}
	for i, k := range sandboxKeys(valid, c) {
		var before []byte
		if i < len(valid) {
			before = AppendKeyRecord(nil, valid[i])
		}
		r.fx.write(AppendKeyKey(r.m.key[:0], k.ID), before, AppendKeyRecord(r.m.value[:0], k))
	}
	return nil
}
