package forge

import (
	"fmt"
	"slices"

	"juno"
	"juno/verify/files"
)

// recoveryOperators attack a recovered ledger and its predecessor. No other operator follows one.
var recoveryOperators = []operator{
	{"the successor, shown to who pins the predecessor", everyKind, asPredecessor},
	{"the predecessor's lost tail, shown as the successor's", everyKind, lostTail},
	{"a recovery of the forger's own", receiptKind, ownRecovery},
	{"what the identity does not cover of a recovery", everyKind, changeRecovery},
}

// forgeRecovery applies one of the recoveryOperators.
func (f *forger) forgeRecovery() {
	for {
		o := pick(f, recoveryOperators...)
		if slices.Contains(o.kinds, f.p.kind) {
			f.note("%s", o.name)
			o.apply(f)
			return
		}
	}
}

// forget leaves out what the verifier was to know of the evidence that has been replaced.
func (f *forger) forget() {
	f.options = files.Options{
		Pinned: f.w.cluster, HashOnly: f.options.HashOnly, SkipReplay: f.options.SkipReplay,
		SkipSignatures: f.options.SkipSignatures,
	}
}

// asPredecessor has the administrators and the successor's voters extend the predecessor.
func asPredecessor(f *forger) bool {
	f.w, f.power = f.w.predecessor, theAdministrators
	f.owned = make(map[juno.KeyID]bool)
	f.steal()
	f.forget()
	if f.p.receipt != nil {
		f.p.receipt.Witnessed = nil
	}
	if f.chance(15) {
		return true
	}
	f.note("with the predecessor's genesis")
	f.p.genesis = copyGenesis(f.w.genesis)
	if f.chance(50) {
		f.withoutAnswers()
		f.p.epochs = f.p.epochs[:f.rng.IntN(len(f.p.epochs)+1)]
	}
	e := f.w.own()
	f.signStates(e.config.Voters[0].ID, e.key(f.w, e.config.Voters[0].ID))
	return true
}

func (f *forger) withoutAnswers() {
	if r := f.p.receipt; r != nil {
		r.Result, r.Answers = nil, nil
	}
}

// signStates has one node of the world sign all snapshots, whose key the forger owns from then on.
func (f *forger) signStates(id juno.NodeID, key juno.PrivateKey) {
	for _, s := range append(slices.Clone(f.p.snaps), f.p.base) {
		if s == nil {
			continue
		}
		s.key, s.manifest.Node, s.manifest.Cluster = key, id, f.w.cluster
		s.seal()
		if !f.owned[key.Public().ID()] {
			f.owned[key.Public().ID()] = true
			f.steal()
		}
	}
}

// lostTail shows sound evidence of the predecessor under the successor's genesis.
func lostTail(f *forger) bool {
	w := f.w
	f.p = soundPieces(w.predecessor, f.p.kind, f.rng)
	f.p.genesis = copyGenesis(w.genesis)
	f.forget()
	f.withoutAnswers()
	if f.chance(80) {
		f.p.epochs = f.p.epochs[:min(len(f.p.epochs), int(w.cut.epoch.config.Epoch))]
	}
	e := w.own()
	f.signStates(e.config.Voters[0].ID, e.key(w, e.config.Voters[0].ID))
	return true
}

// ownRecovery recovers the ledger again, as far as the forger can, and pins the result.
func ownRecovery(f *forger) bool {
	w := f.w
	c := w.cutOf(f.rng, pick(f, headCommitted, headOfEpoch))
	present := &c.epoch.config
	r, unearned := w.recoveryAt(c, f.usurp(present)), ""
	if c.certificate != nil && f.chance(50) {
		e := f.noop(int(present.Epoch), c.shared+1)
		r.Certificate = f.certify(present, chainFrom(w.hashes[c.shared], e), e.Index)
		r.Term, r.Change.Head = e.Term, r.Certificate.Pos
		if f.chance(30) {
			r.Certificate, r.Term = nil, juno.TermOf(present.Epoch, 0)
		}
		if !f.broken[present.Epoch] || r.Certificate == nil {
			unearned = "its head is invented"
		}
	}
	owned := 0
	for i, a := range present.Admins {
		if k, ok := f.has(a.Public); ok {
			r.Approve(k)
			owned++
		} else if f.chance(30) {
			r.Approve(f.outsider(i))
		}
	}
	if owned < present.AdminThreshold {
		unearned = "too few administrators approved it"
	}
	f.p.genesis.Recoveries = append(f.p.genesis.Recoveries, r)
	f.proveRecovery()
	f.unearned = unearned
	return true
}

// proveRecovery makes the receipt one of the last recovery of its genesis, which is pinned.
func (f *forger) proveRecovery() {
	g := f.p.genesis
	end := g.Recoveries[len(g.Recoveries)-1].End()
	f.p.receipt = &juno.Receipt{Prev: end.Prev, Entry: end.Entry, Certificate: end.Certificate}
	f.p.epochs, f.options = nil, files.Options{Pinned: g.ID()}
}

// changeRecovery spoils the evidence of a recovery, and leaves its identity.
func changeRecovery(f *forger) bool {
	all := f.p.genesis.Recoveries
	r := &all[f.rng.IntN(len(all))]
	how := f.rng.IntN(7)
	switch c := r.Certificate; {
	case how == 0:
		r.Approvals = r.Approvals[1:]
	case how == 1:
		r.Halts = r.Halts[1:]
	case how == 2:
		r.Approvals = r.Halts
	case how == 3 && c != nil:
		c.Votes = c.Votes[:f.configOf(c.Term.Epoch()).Quorum()-1]
	case how == 4 && c != nil && c.Kind == juno.Prepare:
		c.Kind = juno.Commit
	case how == 5 && len(r.Epochs) > 0:
		r.Epochs[0].Certificate.Votes[0].Signature[0] ^= 1
	default:
		r.Halts[0].Signature[0] ^= 1
	}
	f.unearned = fmt.Sprintf("its evidence is spoilt in way %d", how)
	return true
}

// changedRecovery has all administrators approve a changed last recovery.
func changedRecovery(change func(r *juno.Recovery) bool) func(*forger) bool {
	return func(f *forger) bool {
		all := f.p.genesis.Recoveries
		r := &all[len(all)-1]
		if r.Certificate == nil || !change(r) {
			return false
		}
		for _, a := range f.w.cut.epoch.config.Admins {
			r.Approve(f.keyOf(a.Public))
		}
		f.proveRecovery()
		return true
	}
}

// recoveryForgeries are made of recovered ledgers.
var recoveryForgeries = []ruleForgery{
	{"recovery-previous", aReceipt, changedRecovery(func(r *juno.Recovery) bool {
		r.Change.Previous[0] ^= 1
		return true
	})},
	{"recovery-approvals", aReceipt, func(f *forger) bool {
		r := &f.p.genesis.Recoveries[0]
		r.Approvals = r.Approvals[1:]
		return true
	}},
	{"recovery-certificate", aReceipt, changedRecovery(func(r *juno.Recovery) bool {
		r.Certificate.Votes[0].Signature[0] ^= 1
		return true
	})},
	{"recovery-head", aReceipt, changedRecovery(func(r *juno.Recovery) bool {
		r.Change.Head.Hash[0] ^= 1
		return r.Change.Head.Index > 0
	})},
	{"recovery-order", aReceipt, changedRecovery(func(r *juno.Recovery) bool {
		r.Term++ // so that the certificates of that term count
		return true
	})},
	{"recovery-term", aReceipt, func(f *forger) bool { // a later term left the head behind
		c := f.w.cut
		return c.kind == headAbandoned && f.committed(0, f.w.hashes[c.shared],
			f.noop(int(c.epoch.config.Epoch), c.shared+1))
	}},
	{"recovery-state", aSnapshot, func(f *forger) bool { // and had a checkpoint there
		c, s := f.w.cut, f.p.snaps[0]
		s.manifest.Pos = f.w.predecessor.pos(min(c.shared+1, f.w.predecessor.last()))
		k := &juno.CheckpointCertificate{
			Epoch: c.epoch.config.Epoch, Index: s.manifest.Pos.Index, Hash: s.manifest.Pos.Hash,
			StateRoot: s.manifest.StateHash,
		}
		for _, m := range c.epoch.config.Voters {
			k.Votes = append(k.Votes, signCheckpoint(f.keyOf(m.Public), c.epoch.cluster, k, m.ID))
		}
		s.setPoint(k)
		s.seal()
		return c.kind == headAbandoned
	}},
	{"receipt-inherited", aReceipt, func(f *forger) bool {
		f.p.epochs[0].Entry.Time++
		return true
	}},
}
