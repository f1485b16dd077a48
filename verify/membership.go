package verify

import (
	"errors"
	"fmt"
	"slices"

	"juno"
)

// ErrEvidence means that evidence on which everything else depends, such as a recovery in the
// genesis, is wrong.
var ErrEvidence = errors.New("wrong evidence")

// ErrPin means that the evidence belongs to another ledger than the caller pinned or, in
// InheritedBy, to a ledger that the given genesis does not continue.
var ErrPin = errors.New("another ledger")

// ProvenMembership is the membership of one epoch, proven from the genesis. It is never changed.
type ProvenMembership struct {
	cluster juno.ClusterID // the ledger id under which the epoch signs
	config  *juno.EpochConfig
	ring    *juno.Keyring
	// begin is the entry that began the epoch, which is the last entry of the previous epoch. The
	// epoch's own entries lie after it. For epoch 0 it has index 0 and the hash Genesis.Origin.
	begin juno.Pos
	time  juno.Millis // the time of that entry
	// recovery is set if that entry is a recovery.
	recovery *Recovery
}

// Config returns the membership. It is shared and must not be changed.
func (m *ProvenMembership) Config() *juno.EpochConfig { return m.config }

// Begin returns the position after which the epoch's entries lie.
func (m *ProvenMembership) Begin() juno.Pos { return m.begin }

func newMembership(
	cluster juno.ClusterID, c *juno.EpochConfig, begin juno.Pos, t juno.Millis,
) (*ProvenMembership, error) {
	ring, err := c.Keyring(cluster)
	if err != nil {
		return nil, fmt.Errorf("membership of epoch %d: %w", c.Epoch, err)
	}
	return &ProvenMembership{cluster: cluster, config: c, ring: ring, begin: begin, time: t}, nil
}

// next proves the membership of the next epoch from e, the end of this one.
func (m *ProvenMembership) next(e *juno.EpochChange) (*ProvenMembership, error) {
	if e.Certificate == nil {
		return nil, fmt.Errorf("the entry that ends epoch %d has no certificate", m.config.Epoch)
	}
	if !e.Certificate.Detached || e.Certificate.Kind != juno.Commit { // rule: epoch-commit
		return nil, fmt.Errorf("want a detached commit certificate of epoch %d, found a %s "+
			"certificate", m.config.Epoch, e.Certificate.Kind)
	}
	at := juno.Pos{Index: e.Entry.Index, Hash: e.Entry.ChainHash(e.Prev)}
	if at != e.Certificate.Pos { // rule: epoch-entry
		return nil, fmt.Errorf("the certificate is for %s, the entry is at %s", e.Certificate.Pos,
			at)
	}
	if e.Entry.Type != juno.EntryConfig { // rule: epoch-config
		return nil, fmt.Errorf("entry %d is of type %s, want %s", at.Index, e.Entry.Type,
			juno.EntryConfig)
	}
	if at.Index <= m.begin.Index { // rule: epoch-order
		return nil, fmt.Errorf("epoch %d ends at %d, but begins after %d", m.config.Epoch,
			at.Index,
			m.begin.Index)
	}
	if at.Index == 1 && e.Prev != m.begin.Hash { // rule: epoch-first
		return nil, fmt.Errorf("entry 1 follows %s, want the ledger's hash %s", e.Prev,
			m.begin.Hash)
	}
	if e.Entry.Time < m.time { // rule: epoch-time
		return nil, fmt.Errorf("epoch %d ends at %s, before it begins at %s", m.config.Epoch,
			e.Entry.Time, m.time)
	}
	if err := checkHeaders(e.Certificate); err != nil {
		return nil, err
	}
	if err := e.Certificate.Verify(m.config, m.ring, nil); err != nil { // rule: epoch-certificate
		return nil, err
	}
	change, err := juno.ParseConfigChange(e.Entry.Payload)
	if err != nil {
		return nil, err
	}
	if err := change.Verify(m.config, m.cluster); err != nil { // rule: epoch-approvals
		return nil, err
	}
	return newMembership(m.cluster, &change.Next, at, e.Entry.Time)
}

// Limits of the memberships of one ledger that are kept in memory.
const (
	epochsMax = 1 << 16
	// membersMax limits the voters, observers and administrators of all epochs after epoch 0
	// together. Each takes half a KiB, and the creator of a genesis can produce any number of valid
	// epochs.
	membersMax = 1 << 19
)

// Memberships are the memberships of a ledger's epochs, from epoch 0 on, each proven by the one
// before. It is not safe for concurrent use while it is extended.
type Memberships struct {
	cluster juno.ClusterID
	pinned  bool
	all     []*ProvenMembership
	members int // the number of members in all epochs after epoch 0 together
}

// FromGenesis returns the memberships that a genesis proves: epoch 0, and the epochs that its
// recoveries inherit or begin. Unless pinned is zero or Unpinned, it is the ledger that the caller
// expects, and any other gives ErrPin. It costs 10 µs for each key.
func FromGenesis(g *juno.Genesis, pinned juno.ClusterID) (*Memberships, error) {
	if err := g.Check(); err != nil {
		return nil, err
	}
	if pinned == Unpinned {
		pinned = juno.ClusterID{}
	}
	if pinned != (juno.ClusterID{}) && pinned != g.ID() { // rule: pin
		return nil, otherLedger(g, pinned)
	}
	// The origin is the id of the first ledger, before any recovery, and the hash that the chain
	// begins with. Each recovery changes m.cluster.
	origin := g.Origin()
	first, err := newMembership(origin, &g.Config, juno.Pos{Hash: origin}, 0)
	if err != nil {
		return nil, err
	}
	m := &Memberships{
		cluster: origin, pinned: pinned != (juno.ClusterID{}), all: []*ProvenMembership{first},
	}
	for i := range g.Recoveries {
		r := &g.Recoveries[i]
		if err := m.inherit(r); err != nil {
			return nil, fmt.Errorf("%w: recovery after entry %d: %w", ErrEvidence,
				r.Change.Head.Index, err)
		}
	}
	return m, nil
}

// otherLedger is the error for a genesis that is not the pinned one.
func otherLedger(g *juno.Genesis, pinned juno.ClusterID) error {
	err := fmt.Errorf("%w: it is of ledger %s, expected %s", ErrPin, g.ID(), pinned)
	for _, r := range slices.Backward(g.Recoveries) {
		if r.Change.Sandbox {
			return fmt.Errorf("%w; it is a sandbox, a copy for tests", err)
		}
		if c := &r.Change; c.Predecessor == pinned {
			return fmt.Errorf("%w; it claims to continue that ledger after entry %d, by a "+
				"recovery: confirm the new identity with the parties before you pin it", err,
				c.Head.Index)
		}
	}
	return err
}

// Extend proves the membership of the next epoch. After an error nothing has changed.
func (m *Memberships) Extend(e *juno.EpochChange) error {
	newest := m.Newest()
	next, err := newest.next(e)
	if err != nil {
		return fmt.Errorf("end of epoch %d: %w", newest.config.Epoch, err)
	}
	return m.add(next)
}

// add appends a proven membership, within the limits.
func (m *Memberships) add(next *ProvenMembership) error {
	newest, c := m.Newest(), next.config
	if len(m.all) == epochsMax {
		return fmt.Errorf("end of epoch %d: more than %d epochs", newest.config.Epoch, epochsMax)
	}
	members := m.members + len(c.Voters) + len(c.Observers) + len(c.Admins)
	if members > membersMax {
		return fmt.Errorf("end of epoch %d: more than %d members in all epochs together",
			newest.config.Epoch, membersMax)
	}
	m.all, m.members = append(m.all, next), members
	return nil
}

// ExtendAll proves memberships from the ends of epochs, in order. The end of an epoch that is
// proven already is skipped if it is the same, and refused if it differs.
func (m *Memberships) ExtendAll(all []juno.EpochChange) error {
	for i := range all {
		e := &all[i]
		if e.Certificate == nil {
			return errors.New("the end of an epoch has no certificate")
		}
		epoch := e.Certificate.Term.Epoch()
		// The end of an epoch is proven already if the next epoch is.
		if int64(epoch)+1 < int64(len(m.all)) {
			at := juno.Pos{Index: e.Entry.Index, Hash: e.Entry.ChainHash(e.Prev)}
			if ended := m.all[epoch+1].begin; at != ended { // rule: epoch-twice
				return fmt.Errorf("end of epoch %d: at %s, and at %s", epoch, ended, at)
			}
			continue
		}
		if err := m.Extend(e); err != nil {
			return err
		}
	}
	return nil
}

// Cluster returns the ledger's identity.
func (m *Memberships) Cluster() juno.ClusterID { return m.cluster }

// origin returns the position before the first entry.
func (m *Memberships) origin() juno.Pos { return m.all[0].begin }

// Pinned reports whether the caller expected exactly this ledger. If not, the evidence is only
// about some ledger with that genesis, and anyone can create a genesis.
func (m *Memberships) Pinned() bool { return m.pinned }

// Newest returns the membership of the newest epoch that is proven.
func (m *Memberships) Newest() *ProvenMembership { return m.all[len(m.all)-1] }

// Of returns the membership of an epoch, nil if it is not proven.
func (m *Memberships) Of(epoch uint32) *ProvenMembership {
	if int64(epoch) >= int64(len(m.all)) {
		return nil
	}
	return m.all[epoch]
}

// At returns the membership of the epoch that holds the entry at index, as far as the ends of
// epochs are proven. The entry that ends an epoch belongs to that epoch.
func (m *Memberships) At(index juno.Index) *ProvenMembership {
	for i := len(m.all) - 1; i > 0; i-- {
		if m.all[i].begin.Index < index {
			return m.all[i]
		}
	}
	return m.all[0]
}

// inForce returns the membership of an epoch, and checks that the position lies in that epoch:
// after the entry that began it, and not after the entry that ended it, if its end is proven.
func (m *Memberships) inForce(epoch uint32, at juno.Pos) (*ProvenMembership, error) {
	of := m.Of(epoch)
	if of == nil {
		return nil, fmt.Errorf("%w of epoch %d: the newest one that is proven is of epoch %d",
			errNoMembership, epoch, m.Newest().config.Epoch)
	}
	if at.Index <= of.begin.Index { // rule: epoch-begin
		return nil, fmt.Errorf("epoch %d begins after %d", epoch, of.begin.Index)
	}
	if next := m.Of(epoch + 1); next != nil {
		if at.Index > next.begin.Index { // rule: epoch-end
			return nil, fmt.Errorf("epoch %d ended at %d", epoch, next.begin.Index)
		}
		if at.Index == next.begin.Index && at != next.begin { // rule: epoch-end-hash
			return nil, fmt.Errorf("epoch %d ended at %s", epoch, next.begin)
		}
	}
	return of, nil
}

// errNoMembership means that evidence belongs to an epoch whose membership is not proven.
var errNoMembership = errors.New("no proven membership")

// NodeKeys returns the keys of the nodes and administrators of all proven epochs. A statement
// signed by one of these keys is only that signer's claim.
func (m *Memberships) NodeKeys() (*juno.Keyring, error) {
	var records []juno.KeyRecord
	known := make(map[juno.KeyID]bool)
	for _, p := range m.all {
		for _, r := range p.ring.Records() {
			if !known[r.ID] {
				known[r.ID] = true
				records = append(records, r)
			}
		}
	}
	return juno.NewKeyring(m.cluster, records)
}

// Clone returns a copy that can be extended while other goroutines read m.
func (m *Memberships) Clone() *Memberships {
	c := *m
	c.all = append(make([]*ProvenMembership, 0, len(m.all)+1), m.all...)
	return &c
}
