package consensus

import (
	"fmt"

	"juno"
)

// Keys is a Verifier for the memberships that were added to it. In this file a ring is a
// juno.Keyring, the public keys of one membership. Add must not run at the same time as Verify;
// calls of Verify may.
type Keys struct {
	cluster juno.ClusterID
	rings   []*juno.Keyring // indexed by epoch, starting at the epoch first
	first   uint32
	ledger  *juno.Genesis // if nil, every epoch signs under cluster
}

// NewKeys returns a Verifier that knows one membership.
func NewKeys(cluster juno.ClusterID, config *juno.EpochConfig) (*Keys, error) {
	ring, err := config.Keyring(cluster)
	if err != nil {
		return nil, err
	}
	return &Keys{cluster: cluster, rings: []*juno.Keyring{ring}, first: config.Epoch}, nil
}

// NewLedgerKeys returns a Verifier that knows epoch 0 of a ledger. For later epochs it takes from
// the genesis the identity under which each of them signs, which changes at a disaster recovery.
func NewLedgerKeys(g *juno.Genesis) (*Keys, error) {
	k := &Keys{cluster: g.ID(), ledger: g}
	return k, k.Add(&g.Config)
}

// keyring returns the keys of a membership, under the identity of its epoch.
func (k *Keys) keyring(config *juno.EpochConfig) (*juno.Keyring, error) {
	if k.ledger == nil {
		return config.Keyring(k.cluster)
	}
	return config.Keyring(k.ledger.IDOf(config.Epoch))
}

// Add adds the next membership. A membership that is known or does not follow is an error and
// changes nothing.
func (k *Keys) Add(config *juno.EpochConfig) error {
	if next := k.first + uint32(len(k.rings)); config.Epoch != next {
		return fmt.Errorf("keys of epoch %d: the next one is epoch %d", config.Epoch, next)
	}
	ring, err := k.keyring(config)
	if err == nil {
		k.rings = append(k.rings, ring)
	}
	return err
}

// Verify implements Verifier. Consecutive statements of one membership are checked as one batch.
func (k *Keys) Verify(all []Statement) error {
	for len(all) > 0 {
		n := 1
		for n < len(all) && sameRing(&all[0], &all[n]) {
			n++
		}
		if err := k.verifyRun(all[:n]); err != nil {
			return err
		}
		all = all[n:]
	}
	return nil
}

// sameRing reports whether two statements are verified with the keys of the same single membership.
func sameRing(a, b *Statement) bool {
	return a.Epoch == b.Epoch && a.Members == b.Members && !a.Anywhere && !b.Anywhere
}

// verifyRun checks statements that belong to one membership.
func (k *Keys) verifyRun(all []Statement) error {
	if all[0].Anywhere {
		return k.verifyAnywhere(&all[0])
	}
	ring, err := k.ring(&all[0])
	if err != nil {
		return err
	}
	envelopes := make([]juno.Envelope, len(all))
	for i := range all {
		envelopes[i] = all[i].Envelope
	}
	// The second argument is the log index at which the keys must be valid. The keys of a
	// membership are valid at every index.
	for i, o := range ring.OpenAll(envelopes, 0) {
		if o.Err != nil {
			return o.Err
		}
		if err := all[i].isBy(o.Verified.Signer()); err != nil {
			return err
		}
	}
	return nil
}

// ring returns the keys of a statement's membership.
func (k *Keys) ring(s *Statement) (*juno.Keyring, error) {
	if s.Members != nil {
		return k.keyring(s.Members)
	}
	if s.Epoch < k.first || s.Epoch-k.first >= uint32(len(k.rings)) {
		return nil, fmt.Errorf("epoch %d, known are [%d,%d): %w", s.Epoch, k.first,
			k.first+uint32(len(k.rings)), ErrUnknownEpoch)
	}
	return k.rings[s.Epoch-k.first], nil
}

// verifyAnywhere verifies a statement with Anywhere set. It searches the memberships for the key,
// newest first, and stops at the first one that is inherited from a predecessor.
func (k *Keys) verifyAnywhere(s *Statement) error {
	err := fmt.Errorf("key %s: %w", s.Envelope.Key, juno.ErrUnknownKey)
	// An inherited epoch has the identity of the predecessor instead of k.cluster.
	for i := len(k.rings) - 1; i >= 0 && k.rings[i].Cluster() == k.cluster; i-- {
		if _, known := k.rings[i].Lookup(s.Envelope.Key); !known {
			continue
		}
		v, openErr := k.rings[i].Open(s.Envelope, 0)
		if openErr != nil {
			return openErr
		}
		if err = s.isBy(v.Signer()); err == nil {
			return nil
		}
	}
	return err
}

// isBy checks that a statement was signed by the node that it names, so that no node can speak for
// another (B1).
func (s *Statement) isBy(signer juno.KeyRecord) error {
	if s.Node == 0 {
		if signer.Role != juno.RoleAdmin {
			return fmt.Errorf("signed by %s, want an administrator", signer.Subject)
		}
		return nil
	}
	if signer.Role != juno.RoleNode || signer.Subject != s.Node.String() {
		return fmt.Errorf("statement of %s is signed by %s", s.Node, signer.Subject)
	}
	return nil
}
