package forge

import (
	"maps"
	"math/rand/v2"
	"slices"

	"juno"
)

const (
	// recoveredFrom is the first seed of the forgeries of recovered ledgers,
	recoveredFrom = forgeriesEach << 20
	// and recoveredWorldsFrom that of their worlds.
	recoveredWorldsFrom = worldsEach << 20
)

// headKind is what a recovery knows of the head of its predecessor.
type headKind int

const (
	headCommitted    headKind = iota
	headPrepared              // of the chain that the predecessor kept
	headAbandoned             // prepared, and a later term committed other entries in its place
	headBeforeConfig          // the certificate is for the end of the epoch
	headOfEpoch               // no certificate: the beginning of the predecessor's newest epoch
	headOfLedger              // the same of its first epoch, so that nothing of its own is kept
	headKinds
)

// cut is where a successor leaves its predecessor.
type cut struct {
	kind        headKind
	epoch       *epoch
	certificate *juno.QuorumCertificate
	shared      juno.Index   // the last entry that both ledgers have
	abandoned   []juno.Entry // inherited after that one
	known       juno.Index   // what the certificate says is committed
}

// newRecoveredWorld draws a world that was recovered once or twice. Consecutive seeds go through
// the kinds of heads.
func newRecoveredWorld(seed uint64) *world {
	rng := rand.New(rand.NewPCG(seed, 0x5ecc))
	kind, twice := headKind(seed%uint64(headKinds)), seed/uint64(headKinds)%3 == 0
	for n := uint64(0); ; n++ {
		w := newWorld(seed<<8 + n)
		if twice {
			w = w.succeed(rng, headKind(rng.IntN(int(headKinds))))
		}
		if w != nil {
			w = w.succeed(rng, kind)
		}
		if w != nil {
			w.seed = seed
			return w
		}
	}
}

// own returns the first epoch that is not inherited.
func (w *world) own() *epoch { return w.epochs[len(w.genesis.Epochs(nil))] }

// cutOf draws a cut of a kind; nil if the world has none.
func (w *world) cutOf(rng *rand.Rand, kind headKind) *cut {
	var all []*cut
	for _, c := range w.proofs {
		e, at := w.epochAt(c.Pos.Index), c.Pos.Index
		switch {
		case e.cluster != w.cluster:
		case at == e.last && kind == headBeforeConfig:
			all = append(all, &cut{epoch: e, certificate: c, shared: at - 1, known: at - 1})
		case at != e.last && kind == headCommitted:
			all = append(all, &cut{epoch: e, certificate: c, shared: at, known: at})
		case at != e.last && kind == headPrepared:
			known := max(e.first-1, at-min(at, 9))
			all = append(all, &cut{epoch: e, shared: at, known: known})
		}
	}
	for _, d := range w.dead {
		if e := w.epochAt(d.base + 1); kind == headAbandoned && d.prepared != nil &&
			e.cluster == w.cluster {
			all = append(all, &cut{
				epoch: e, certificate: d.prepared, shared: d.base, abandoned: d.entries,
				known: d.base,
			})
		}
	}
	if e := w.own(); kind >= headOfEpoch {
		if kind == headOfEpoch {
			e = w.epochs[len(w.epochs)-1]
		}
		all = append(all, &cut{epoch: e, shared: e.first - 1, known: e.first - 1})
	}
	if len(all) == 0 {
		return nil
	}
	c := all[rng.IntN(len(all))]
	if c.kind = kind; kind == headPrepared {
		c.certificate = w.preparedAt(c.epoch, c.shared, c.known)
	}
	return c
}

// preparedAt returns a prepare certificate by voters who know an earlier entry to be committed.
func (w *world) preparedAt(e *epoch, at, known juno.Index) *juno.QuorumCertificate {
	pos := w.pos(at)
	c := &juno.QuorumCertificate{Term: w.entries[at-1].Term, Pos: pos, Kind: juno.Prepare}
	for _, m := range e.config.Voters[:e.config.Quorum()] {
		c.Votes = append(c.Votes, juno.SignVote(e.key(w, m.ID), e.cluster, juno.Vote{
			Term: c.Term, Node: m.ID, Accepted: &pos, Committed: w.pos(known),
		}))
	}
	detach(c, w)
	return c
}

// recoveryAt returns the recovery of a world at a cut, without approvals.
func (w *world) recoveryAt(c *cut, next juno.EpochConfig) juno.Recovery {
	number := c.epoch.config.Epoch
	r := juno.Recovery{
		Epochs: copyChanges(w.changes()[w.own().config.Epoch:number]), Term: juno.TermOf(number, 0),
		Time: w.entries[w.last()-1].Time + 5000, Certificate: c.certificate,
		Change: juno.ConfigChange{
			Previous: c.epoch.config.Hash(), Next: next, Predecessor: w.cluster,
			Head: w.pos(c.shared),
		},
	}
	if c.certificate != nil {
		r.Term = c.certificate.Term
	}
	if len(c.abandoned) > 0 {
		r.Change.Head = c.certificate.Pos
	}
	return r
}

// succeed returns a successor of the world; nil if it has no head of that kind.
func (w *world) succeed(rng *rand.Rand, kind headKind) *world {
	c := w.cutOf(rng, kind)
	if c == nil {
		return nil
	}
	generation := len(w.genesis.Recoveries) + 1
	p := newPlanner(rng)
	p.keys, p.newest, p.admins = maps.Clone(w.keys), juno.NodeID(100*generation), 100*generation
	present, first := &c.epoch.config, p.first()
	first.Epoch, first.Admins = present.Epoch+1, present.Admins
	first.AdminThreshold = present.AdminThreshold
	configs := []juno.EpochConfig{first}
	if rng.IntN(2) == 0 {
		configs = append(configs, p.next(&first))
	}
	r := w.recoveryAt(c, first)
	for _, i := range rng.Perm(len(present.Admins))[:present.AdminThreshold] {
		r.Approve(w.keys[present.Admins[i].Public.ID()])
	}
	s := &world{
		genesis: copyGenesis(w.genesis), cluster: r.Pos().Hash, keys: p.keys, predecessor: w,
		cut: c, said: maps.Clone(w.said), cosigned: maps.Clone(w.cosigned), foreign: w.foreign,
		pending: slices.Clone(w.pending), votes: slices.Clone(w.votes),
	}
	s.genesis.Recoveries = append(s.genesis.Recoveries, r)
	s.inheritProofs(&r)
	spare := make([]int, len(s.epochs)+len(configs))
	stolen, lying := p.stealing(configs, spare[len(s.epochs):])
	s.stolen, s.lying = slices.Concat(w.stolen, stolen), slices.Concat(w.lying, lying)
	var all []juno.EpochConfig
	for _, e := range s.epochs {
		all = append(all, e.config)
	}
	s.stolenAdmins = p.stealingAdmins(append(all, configs...))
	b := newBuilder(s, rng, spare)
	b.inheritEntries(&r, generation)
	b.write(configs)
	return s
}

// inheritProofs takes over the predecessor's epochs, and what it has proven of the shared entries.
func (w *world) inheritProofs(r *juno.Recovery) {
	p, c, end := w.predecessor, w.cut, r.End()
	number := c.epoch.config.Epoch
	last := *c.epoch
	last.last = end.Entry.Index
	w.epochs = append(slices.Clone(p.epochs[:number]), &last)
	w.ends = append(slices.Clone(p.ends[:number]), &juno.EpochRecord{
		Payload: end.Entry.Payload, Next: &r.Change.Next, Certificate: end.Certificate,
	})
	for _, proof := range p.proofs {
		if w.votes = append(w.votes, proof.Votes...); proof.Pos.Index < c.shared ||
			proof.Pos.Index == c.shared && c.kind != headPrepared {
			w.proofs = append(w.proofs, proof)
		}
	}
	w.proofs = append(w.proofs, end.Certificate)
	w.points = slices.DeleteFunc(slices.Clone(p.points), func(k *juno.CheckpointCertificate) bool {
		return k.Index > c.shared
	})
	w.dead = slices.DeleteFunc(slices.Clone(p.dead), func(d *branch) bool {
		return d.base >= c.shared
	})
	w.states = maps.Clone(p.states)
	for _, at := range p.snapshotIndexes() {
		if at > c.shared {
			delete(w.states, at)
		}
	}
}

// inheritEntries writes the entries of the predecessor, and that of the recovery.
func (b *builder) inheritEntries(r *juno.Recovery, generation int) {
	p, c := b.w.predecessor, b.w.cut
	for i, e := range p.entries[:c.shared] {
		b.head = p.heads[i]
		b.add(e)
		if e.Type != juno.EntryKeyOp {
			continue
		}
		o, err := juno.ParseKeyOp(e.Payload)
		if err != nil {
			panic(err)
		}
		if b.known[o.Subject] = true; o.Action != juno.KeyRegister {
			b.rotated[o.Subject]++
		}
	}
	b.head = 0
	for _, e := range append(slices.Clone(c.abandoned), r.Entry()) {
		b.add(e)
	}
	b.time, b.nonce = r.Time, uint64(1000*generation)
	for _, name := range []string{alice, bob, carol, mallory, olga} {
		b.requests[name] = juno.RequestID(1000 * generation)
	}
}

// unlinked reports whether only the chain shows that the state after an entry is the world's.
func (w *world) unlinked(at juno.Index) bool {
	for ; w.predecessor != nil; w = w.predecessor {
		if c := w.cut; c.known < at && at < c.shared+juno.Index(len(c.abandoned)) {
			return true
		}
	}
	return false
}
