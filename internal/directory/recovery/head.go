package recovery

import (
	"errors"
	"fmt"

	"juno"
	"juno/verify"
)

// Source has the evidence about a ledger from a node's directory, a backup, an export or an
// archive. None of it is trusted until Prove has verified it.
type Source struct {
	Name string
	// Epochs are the ends of epochs that the source holds, from epoch 0 on.
	Epochs []juno.EpochChange
	// Certificates are detached, of either kind, and for entries that the source holds. The newest
	// commit certificate and the highest prepare certificate are enough.
	Certificates []*juno.QuorumCertificate
}

// Head is the highest certified position of a source. If the highest certificate is for a
// change of membership that has not ended the epoch, the head is the position before that
// change (see verify.HeadOf).
type Head struct {
	// Source is the name of the source.
	Source string
	Pos    juno.Pos
	// Time is the time of the entry at Pos, or of the change of membership after it if
	// Certificate is for that change. It is 0 if there is no such entry.
	Time juno.Millis
	// Committed is the newest position that is proven to be committed. Any entries after it, up
	// to Pos, are prepared, and may have been acknowledged.
	Committed juno.Pos
	// Members is the membership at Pos, and Epochs lead to it from epoch 0.
	Members *juno.EpochConfig
	Epochs  []juno.EpochChange
	// Survivors is the number of voters that is certain to include a member of every quorum. With
	// that many correct and current sources, the head has every acknowledged entry.
	Survivors int
	// Certificate proves Pos. It is nil if the source has no certificate of its newest epoch,
	// and Pos is then the position after which that epoch begins.
	Certificate *juno.QuorumCertificate
	// Mode says how a successor begins. No certificate proves it: the administrators approve it, or
	// the voters in a ledger without administrators.
	Mode Mode
}

// Mode has the flags of a recovery, see juno.ConfigChange.
type Mode struct{ Halted, HoldDeadlines, Rewound bool }

// ErrFork means that two sources prove different histories.
var ErrFork = errors.New("the sources prove different histories")

// Prove returns the head of a source of the ledger with that genesis.
func Prove(g *juno.Genesis, s *Source) (*Head, error) {
	m, err := verify.FromGenesis(g, juno.ClusterID{})
	if err == nil {
		err = m.ExtendAll(s.Epochs)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	}
	newest := m.Newest()
	h := &Head{
		Source: s.Name, Pos: newest.Begin(), Committed: newest.Begin(), Members: newest.Config(),
		Epochs:    g.Epochs(s.Epochs),
		Survivors: len(newest.Config().Voters) - newest.QuorumMin() + 1,
	}
	if n := len(h.Epochs); n > 0 {
		h.Time = h.Epochs[n-1].Entry.Time
	}
	for _, c := range s.Certificates {
		if c.Term.Epoch() < h.Members.Epoch {
			// The certified end of that epoch, which is among s.Epochs, proves at least as much.
			continue
		}
		if err := m.Certified(c); err != nil {
			return nil, fmt.Errorf("%s: %w", s.Name, err)
		}
		at := verify.HeadOf(c)
		if c.Kind == juno.Commit && at.Index > h.Committed.Index {
			h.Committed = at
		}
		if outranks(c, h.Certificate) {
			h.Pos, h.Time, h.Certificate = at, max(h.Time, c.Head.Time), c
		}
	}
	return h, nil
}

// outranks orders the certificates of one epoch as an election does: the chain of the highest
// one holds everything that was committed in its term or before. It reports whether a is higher
// than b. At the same rank a commit certificate is the higher one, and nil is the lowest of
// all.
func outranks(a, b *juno.QuorumCertificate) bool {
	if a == nil || b == nil {
		return a != nil
	}
	if a.Rank() == b.Rank() {
		return a.Kind == juno.Commit && b.Kind != juno.Commit
	}
	return b.Rank().Less(a.Rank())
}

// Above reports whether h is higher than other: it is in a later epoch, or has a higher
// certificate in the same epoch.
func (h *Head) Above(other *Head) bool {
	if h.Members.Epoch != other.Members.Epoch {
		return h.Members.Epoch > other.Members.Epoch
	}
	return outranks(h.Certificate, other.Certificate)
}

// Contradicts returns ErrFork if the certificates of two heads cannot be of one history. The caller
// ensures that other is not above h. A head has no entries, so a fork stays unnoticed if h knows no
// hash at the index that other has committed; successor.Best compares the entries too.
func (h *Head) Contradicts(other *Head) error {
	for i := range min(len(h.Epochs), len(other.Epochs)) {
		if a, b := h.Epochs[i].Certificate.Pos, other.Epochs[i].Certificate.Pos; a != b {
			return fmt.Errorf("%w: epoch %d ends at %s in %s, and at %s in %s", ErrFork, i, a,
				h.Source, b, other.Source)
		}
	}
	last, known := h.Pos.Index, []juno.Pos{h.Pos, h.Committed}
	if c := h.Certificate; c != nil {
		known = append(known, juno.Pos{Index: c.Pos.Index - 1, Hash: c.PrevHash})
	}
	// If other's epoch has ended in h, other can have committed only the entries before the change
	// of membership that has ended it.
	if epoch := len(other.Epochs); epoch < len(h.Epochs) {
		end := &h.Epochs[epoch]
		last = end.Certificate.Pos.Index - 1
		known = append(known, juno.Pos{Index: last, Hash: end.Prev})
	}
	if last < other.Committed.Index {
		return fmt.Errorf("%w: %s has committed %s in epoch %d, but that epoch has no such entry "+
			"in %s", ErrFork, other.Source, other.Committed, other.Members.Epoch, h.Source)
	}
	for _, at := range known {
		if at.Index == other.Committed.Index && at != other.Committed {
			return fmt.Errorf("%w: %s has %s, %s has committed %s", ErrFork, h.Source, at,
				other.Source, other.Committed)
		}
	}
	return nil
}

// Choose returns the highest of some heads, of which there must be at least one. It returns
// ErrFork if that head contradicts any of the others.
func Choose(heads []*Head) (*Head, error) {
	best := heads[0]
	for _, h := range heads {
		if h.Above(best) {
			best = h
		}
	}
	for _, h := range heads {
		if err := best.Contradicts(h); err != nil {
			return nil, err
		}
	}
	return best, nil
}

// Recovered returns the head that the last recovery of a genesis continues. The recovery's
// approvals are not checked. name becomes Head.Source.
func Recovered(name string, successor *juno.Genesis) (*Head, error) {
	g := successor.Predecessor()
	if g == nil {
		return nil, fmt.Errorf("%s is not the genesis of a recovered ledger", name)
	}
	r := &successor.Recoveries[len(g.Recoveries)]
	s := &Source{Name: name, Epochs: append(g.Epochs(nil), r.Epochs...)}
	if r.Certificate != nil {
		s.Certificates = []*juno.QuorumCertificate{r.Certificate}
	}
	h, err := Prove(g, s)
	if err == nil {
		h.Mode = Mode{r.Change.Halted, r.Change.HoldDeadlines, r.Change.Rewound}
	}
	return h, err
}
