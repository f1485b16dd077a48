package cluster

import (
	"fmt"
	"runtime"
	"sync/atomic"

	"juno"
	"juno/cluster/consensus"
)

// members holds the keyring of the members of every epoch since the genesis. The loop adds epochs
// while other goroutines read them.
type members struct {
	cluster juno.ClusterID
	ledger  *juno.Genesis // see consensus.Stored
	// founders is the membership of the ledger's first own epoch. That is epoch 0, or the epoch
	// that the last disaster recovery began.
	founders *juno.EpochConfig
	rings    atomic.Pointer[[]*juno.Keyring] // indexed by epoch; a stored slice is immutable
}

// newMembers returns the members of a ledger. It knows only epoch 0 at first.
func newMembers(cluster juno.ClusterID, st *consensus.Stored) (*members, error) {
	m := &members{cluster: cluster, ledger: st.Ledger, founders: st.Genesis}
	if g := st.Ledger; g != nil && len(g.Recoveries) > 0 {
		m.founders = &g.Recoveries[len(g.Recoveries)-1].Change.Next
	}
	m.rings.Store(&[]*juno.Keyring{})
	return m, m.add(st.Genesis)
}

// idOf returns the cluster identity under which the signatures of an epoch are made. An inherited
// epoch has the identity that the ledger had at that time.
func (m *members) idOf(epoch uint32) juno.ClusterID {
	if epoch >= m.founders.Epoch {
		return m.cluster
	}
	return m.ledger.IDOf(epoch)
}

// acting returns the membership that determines the node's key, peers and administrators while
// config is in force. That is config itself, unless config is inherited from the ledger's
// predecessor. Then it is the membership of the founders (D1).
func (m *members) acting(config *juno.EpochConfig) *juno.EpochConfig {
	if config.Epoch < m.founders.Epoch {
		return m.founders
	}
	return config
}

// add adds the membership of the next epoch. It does nothing if the epoch is already known.
func (m *members) add(config *juno.EpochConfig) error {
	rings := *m.rings.Load()
	switch n := uint32(len(rings)); {
	case config.Epoch < n:
		return nil
	case config.Epoch > n:
		return fmt.Errorf("membership of epoch %d: the next one is epoch %d", config.Epoch, n)
	}
	ring, err := config.Keyring(m.idOf(config.Epoch))
	if err != nil {
		return err
	}
	// The limited capacity forces a copy, because readers may hold the old slice.
	all := append(rings[:len(rings):len(rings)], ring)
	m.rings.Store(&all)
	return nil
}

// verifier is a consensus.Verifier that skips the signatures in the cache seen, and adds those that
// it verifies. A statement is one signature in a message, with the signer that it must come from. A
// verifier is not safe for concurrent use.
type verifier struct {
	members *members
	seen    *seen
	batch   *juno.BatchVerifier
	count   *atomic.Uint64 // counts the verified signatures, for the status
	message []byte         // a buffer for the signed bytes
}

func (n *Node) newVerifier() *verifier {
	return &verifier{
		members: n.members, seen: n.seen, batch: juno.NewBatchVerifier(verifyBatchMax),
		count: &n.work.verified,
	}
}

// check is one signature to be verified.
type check struct {
	public    juno.PublicKey
	cluster   juno.ClusterID
	envelope  *juno.Envelope
	hash      juno.Hash // the key of the signature in seen
	statement int       // the index of its message, if several are verified together
}

// Verify implements consensus.Verifier.
func (v *verifier) Verify(all []consensus.Statement) error {
	checks, err := v.prepare(nil, all, 0)
	if err != nil {
		return err
	}
	for i, ok := range v.run(checks) {
		if !ok {
			return fmt.Errorf("key %s: %w", checks[i].envelope.Key, juno.ErrBadSignature)
		}
	}
	return nil
}

// prepare looks up the key of each statement, and appends a check for each signature that is not in
// the cache. of is stored in the checks, and identifies the message that holds the statements.
func (v *verifier) prepare(checks []check, all []consensus.Statement, of int) ([]check, error) {
	for i := range all {
		s := &all[i]
		record, err := v.signer(s)
		if err != nil {
			return checks, err
		}
		// A statement with Anywhere set may use a key of any of the ledger's own epochs, which all
		// have the current identity.
		cluster := v.members.cluster
		if !s.Anywhere {
			cluster = v.members.idOf(s.Epoch)
		}
		v.message = juno.AppendSigningBytes(v.message[:0], s.Envelope.Kind, cluster,
			s.Envelope.Body)
		h := signatureHash(record.Public, v.message, s.Envelope.Signature)
		if !v.seen.has(h) {
			checks = append(checks, check{record.Public, cluster, &s.Envelope, h, of})
		}
	}
	return checks, nil
}

// run verifies signatures as one batch, adds the valid ones to the cache, and reports for each
// check whether it is valid.
func (v *verifier) run(checks []check) []bool {
	for i := range checks {
		c := &checks[i]
		v.message = juno.AppendSigningBytes(v.message[:0], c.envelope.Kind, c.cluster,
			c.envelope.Body)
		v.batch.Add(c.public, v.message, c.envelope.Signature)
		if (i+1)%clientChunkMin == 0 {
			runtime.Gosched() // see verifyPart
		}
	}
	v.count.Add(uint64(len(checks)))
	good := v.batch.Verify()
	for i, ok := range good {
		if ok {
			v.seen.add(checks[i].hash)
		}
	}
	return good
}

// signer returns the key that a statement names, if it belongs to the node that the statement
// names, so that no node can speak for another (B1).
func (v *verifier) signer(s *consensus.Statement) (juno.KeyRecord, error) {
	rings := *v.members.rings.Load()
	// The key may belong to any of the ledger's own epochs. Search the newest first.
	if s.Anywhere {
		for i := len(rings) - 1; i >= int(v.members.founders.Epoch); i-- {
			if r, known := rings[i].Lookup(s.Envelope.Key); known && isBy(s, &r) == nil {
				return r, nil
			}
		}
		return juno.KeyRecord{}, fmt.Errorf("key %s: %w", s.Envelope.Key, juno.ErrUnknownKey)
	}
	var ring *juno.Keyring
	switch {
	case s.Members != nil:
		// The message itself proves the membership, as the offer of a snapshot does for epochs that
		// this node has not reached.
		var err error
		if ring, err = s.Members.Keyring(v.members.idOf(s.Epoch)); err != nil {
			return juno.KeyRecord{}, err
		}
	case s.Epoch >= uint32(len(rings)):
		return juno.KeyRecord{}, fmt.Errorf("epoch %d, known are [0,%d): %w", s.Epoch, len(rings),
			consensus.ErrUnknownEpoch)
	default:
		ring = rings[s.Epoch]
	}
	r, known := ring.Lookup(s.Envelope.Key)
	if !known {
		return r, fmt.Errorf("key %s: %w", s.Envelope.Key, juno.ErrUnknownKey)
	}
	return r, isBy(s, &r)
}

// isBy returns an error unless signer is the node that the statement names. Node 0 stands for any
// administrator.
func isBy(s *consensus.Statement, signer *juno.KeyRecord) error {
	switch {
	case s.Node == 0 && signer.Role != juno.RoleAdmin:
		return fmt.Errorf("signed by %s, want an administrator", signer.Subject)
	case s.Node == 0:
		return nil
	case signer.Role != juno.RoleNode || signer.Subject != s.Node.String():
		return fmt.Errorf("statement of %s is signed by %s", s.Node, signer.Subject)
	}
	return nil
}

// collector is a consensus.Verifier that verifies nothing, and only collects the statements. That
// lets the caller verify the signatures of several messages as one batch, which it must do before
// the messages are used.
type collector struct{ all []consensus.Statement }

// Verify implements consensus.Verifier.
func (g *collector) Verify(all []consensus.Statement) error {
	g.all = append(g.all, all...)
	return nil
}
