package sim

import (
	"cmp"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/directory/recovery"
)

// archive holds the certificates and certified states that correct nodes have produced in a ledger
// and its predecessors, whether or not a recovery kept them. Successors are seeded from it, and the
// adversary knows all of it. The adversary also stores states here under forged positions.
type archive struct {
	proofs      []*juno.QuorumCertificate
	checkpoints []*juno.CheckpointCertificate
	// proven holds the chain hashes of the positions of proofs.
	proven map[juno.Hash]bool
	// states holds the state of each checkpoint, by its chain hash.
	states map[juno.Hash]*snapshot
}

func newArchive() *archive {
	return &archive{proven: make(map[juno.Hash]bool), states: make(map[juno.Hash]*snapshot)}
}

// addProof keeps the first commit certificate of a position. It does nothing if a is nil, as in a
// run without a disaster.
func (a *archive) addProof(c *juno.QuorumCertificate) {
	if a != nil && c != nil && !a.proven[c.Pos.Hash] {
		a.proven[c.Pos.Hash], a.proofs = true, append(a.proofs, c)
	}
}

// addCheckpoint keeps a checkpoint with its state s. It ignores the checkpoint if the node lacks
// the state, or has computed a wrong one.
func (a *archive) addCheckpoint(k *juno.CheckpointCertificate, s *snapshot) {
	if a != nil && s != nil && s.root == k.StateRoot && a.states[k.Hash] == nil {
		a.states[k.Hash], a.checkpoints = s, append(a.checkpoints, k)
	}
}

// onChain reports whether a position is in the committed history.
func (o *oracle) onChain(p juno.Pos) bool {
	return int(p.Index) < len(o.golden) && o.golden[p.Index].pos == p
}

// source reads a node's disk as juno recover does. It returns the epoch changes, and the newest
// certificates whose positions are in the log. complete is false if the log does not reach the
// node's HighQC.
func (n *node) source() (s *recovery.Source, complete bool) {
	s, complete = &recovery.Source{Name: n.id.String()}, true
	held := func(c *juno.QuorumCertificate) bool {
		hash, ok := n.disk.HashAt(c.Pos.Index)
		return ok && hash == c.Pos.Hash
	}
	for _, r := range n.disk.stored(&n.w.genesis.Config).Records {
		var c *juno.QuorumCertificate
		switch r.Kind {
		case juno.RecordEpoch:
			e, err := juno.ParseEpochRecord(r.Bytes)
			n.check(err)
			s.Epochs = append(s.Epochs, e.Change())
		case juno.RecordHighQC:
			high, err := consensus.ParseHighQC(r.Bytes)
			n.check(err)
			c, complete = high.Certificate, high.Pos.Index <= n.disk.tip().Index
		case juno.RecordProof:
			var err error
			c, err = juno.ParseProof(r.Bytes)
			n.check(err)
		}
		if c != nil && held(c) {
			s.Certificates = append(s.Certificates, c)
		}
	}
	return s, complete
}

// notarizeSource returns a copy of a source whose certificates have real signatures in place of
// fast ones, because package recovery can verify only those.
func (w *World) notarizeSource(s *recovery.Source) *recovery.Source {
	signed := &recovery.Source{Name: s.Name, Epochs: slices.Clone(s.Epochs)}
	for i := range signed.Epochs {
		signed.Epochs[i].Certificate = w.book.notarize(signed.Epochs[i].Certificate)
	}
	for _, c := range s.Certificates {
		signed.Certificates = append(signed.Certificates, w.book.notarize(c))
	}
	return signed
}

// seed writes the inherited history to the empty disk of a successor's node. The node gets either
// the whole log, or a certified state and the entries after it. It also gets all epoch records and
// some of the certificates, but no hard state.
func (w *World) seed(n *node) {
	o := w.oracle
	tip, start := o.golden[len(o.golden)-1], o.golden[0]
	rd := &consensus.Ready{Tip: tip.pos}
	k, ok := pick(w.rng, w.archive.checkpoints)
	if ok && o.onChain(k.Pos()) && w.rng.IntN(2) == 0 {
		s := w.archive.states[k.Hash]
		start, rd.Reset = o.golden[k.Index], &s.pos
		rd.Records = append(rd.Records, k.Record())
		n.snapshots = []*snapshot{s}
		for index, result := range s.results { // order: a map is filled
			n.results[index] = result
		}
		w.count(seededStates)
	}
	rd.Append = tip.entriesAfter(start)
	proofs := slices.SortedFunc(slices.Values(w.archive.proofs),
		func(a, b *juno.QuorumCertificate) int { return cmp.Compare(a.Pos.Index, b.Pos.Index) })
	for _, c := range proofs {
		if o.onChain(c.Pos) && c.Pos.Index > start.pos.Index && w.rng.IntN(3) == 0 {
			rd.Records = append(rd.Records, c.Record())
		}
	}
	for _, end := range w.genesis.Epochs(nil) {
		r := juno.EpochRecord{Payload: end.Entry.Payload, Certificate: end.Certificate}
		rd.Records = append(rd.Records, r.Record())
	}
	n.disk.write(rd)
	n.disk.sync(1)
}
