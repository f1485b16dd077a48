package verify

import (
	"errors"
	"fmt"

	"juno"
)

// ProvenState is the proven hash of the ledger's state right after an entry.
type ProvenState struct {
	pos  juno.Pos
	hash juno.Hash
	how  string
	// unlinked is set for a predecessor's state at an entry that the successor may not have
	// inherited. Only a chain from that entry to a proven position shows that the successor has the
	// state too; Verdict.Problem requires one.
	unlinked bool
}

// Pos returns the last entry that the state includes.
func (s *ProvenState) Pos() juno.Pos { return s.pos }

// Hash returns the state hash; zero for the genesis, whose state follows from the genesis itself.
func (s *ProvenState) Hash() juno.Hash { return s.hash }

// String says how the state is proven: "checkpoint certificate of 3 of 4 voters".
func (s *ProvenState) String() string { return s.how }

// Genesis returns the state before the first entry.
func (m *Memberships) Genesis() *ProvenState {
	return &ProvenState{pos: m.origin(), how: "the genesis"}
}

// StateClaim is a node's claim of the state hash after an entry.
type StateClaim struct {
	Pos   juno.Pos
	Hash  juno.Hash
	Epoch uint32 // the epoch of the entry at Pos
	// Node signed the claim. The caller ensures that the signed bytes in Envelope hold Pos and
	// Hash.
	Node     juno.NodeID
	Envelope juno.Envelope
	// Checkpoint is a checkpoint certificate for the state at Pos; nil if there is none.
	Checkpoint *juno.CheckpointCertificate
}

// ClaimError says that something is only the unverified claim of one node. The evidence is not
// wrong, but insufficient.
type ClaimError struct {
	What string // "the state at 4711/3fa0…"
	By   juno.NodeID
	Want string // "a checkpoint certificate of 3 of 4 voters of epoch 2"
}

// Error implements error.
func (e *ClaimError) Error() string {
	return fmt.Sprintf("%s is signed only by %s: want %s", e.What, e.By, e.Want)
}

// State proves a state by its checkpoint certificate, or, if the entry's epoch has a single voter,
// by that voter's signature. If a sandbox has copied the entry, the signature must instead be by
// the only voter with which the sandbox began. The error is a *ClaimError if the evidence is only
// insufficient, and another one if it is wrong.
func (m *Memberships) State(s *StateClaim) (*ProvenState, error) {
	if s.Checkpoint == nil {
		return m.bySingleVoter(s)
	}
	k := s.Checkpoint
	if k.Pos() != s.Pos || k.StateRoot != s.Hash { // rule: checkpoint-state
		return nil,
			fmt.Errorf("the checkpoint certificate is for the state %s at %s, want %s at %s",
				k.StateRoot.Short(), k.Pos(), s.Hash.Short(), s.Pos)
	}
	proven, err := m.Checkpoint(k)
	if errors.Is(err, errNoMembership) {
		return nil, &ClaimError{
			What: "the state at " + s.Pos.String(), By: s.Node,
			Want: fmt.Sprintf("a proof of who voted in epoch %d, the epoch of its certificate",
				k.Epoch),
		}
	}
	return proven, err
}

// Checkpoint proves a state by its checkpoint certificate. A quorum that executed an entry also
// proves that the entry is committed.
func (m *Memberships) Checkpoint(k *juno.CheckpointCertificate) (*ProvenState, error) {
	of, err := m.inForce(k.Epoch, k.Pos())
	if err != nil {
		return nil, fmt.Errorf("checkpoint certificate at %s: %w", k.Pos(), err)
	}
	if err := k.Verify(of.config, of.ring); err != nil { // rule: checkpoint-certificate
		return nil, err
	}
	// If a recovery ended this epoch, the successor is known to have the entries up to r.committed,
	// the recovery's head, and the recovery's own entry. The state at any other position is
	// unlinked.
	r := m.recoveryOf(of)
	return &ProvenState{
		pos: k.Pos(), hash: k.StateRoot,
		unlinked: r != nil && k.Index > r.committed && k.Pos() != r.Head && k.Pos() != r.end.Pos,
		how: fmt.Sprintf("checkpoint certificate of %d of the %d voters of epoch %d", len(k.Votes),
			len(of.config.Voters), k.Epoch),
	}, nil
}

// bySingleVoter proves a state by the signature of the only voter. It returns a *ClaimError if the
// epoch has several voters or is not proven; for a state that a sandbox has copied, the sandbox's
// first epoch counts. It also does so if the signer may be another node that has legitimately taken
// a snapshot of that state.
func (m *Memberships) bySingleVoter(s *StateClaim) (*ProvenState, error) {
	of := m.At(s.Pos.Index)
	// A sandbox's own voters vouch for the states that it has copied. That proves nothing about its
	// original.
	for _, later := range m.all[of.config.Epoch+1:] {
		if later.recovery.isSandbox() {
			of = later
		}
	}
	voters := of.config.Voters
	if len(voters) > 1 { // rule: single-voter
		return nil, &ClaimError{
			What: "the state at " + s.Pos.String(), By: s.Node,
			Want: fmt.Sprintf("a checkpoint certificate of %d of the %d voters of epoch %d",
				of.config.Quorum(), len(voters), of.config.Epoch),
		}
	}
	if s.Epoch > of.config.Epoch { // rule: single-epoch
		return nil, &ClaimError{
			What: "the state at " + s.Pos.String(), By: s.Node,
			Want: fmt.Sprintf("a proof of who voted in epoch %d, its epoch", s.Epoch),
		}
	}
	opened := of.ring.OpenAll([]juno.Envelope{s.Envelope}, 0)
	err := opened[0].By(voters[0].ID)
	// The state is inherited from a predecessor. The successor's nodes sign such states too, but
	// under another ledger id, so the mismatch is no sign of forgery.
	if err != nil && of.cluster != m.cluster {
		return nil, &ClaimError{
			What: "the state at " + s.Pos.String(), By: s.Node,
			Want: fmt.Sprintf("a checkpoint certificate of epoch %d, which is inherited",
				of.config.Epoch),
		}
	}
	// A node that joins later replays earlier entries, and signs its snapshots of them.
	if err != nil && m.signedByMember(s) {
		return nil, &ClaimError{
			What: "the state at " + s.Pos.String(), By: s.Node,
			Want: fmt.Sprintf("a checkpoint certificate of epoch %d", of.config.Epoch),
		}
	}
	if err != nil { // rule: single-signature
		return nil, fmt.Errorf("the state at %s: want the signature of %s, the only voter: %w",
			s.Pos,
			voters[0].ID, err)
	}
	return &ProvenState{
		pos: s.Pos, hash: s.Hash, how: fmt.Sprintf("signature of %s, the only voter", voters[0].ID),
	}, nil
}

// signedByMember reports whether the node of a claim has signed it, with its key of any epoch.
func (m *Memberships) signedByMember(s *StateClaim) bool {
	ring, err := m.NodeKeys()
	return err == nil && ring.OpenAll([]juno.Envelope{s.Envelope}, 0)[0].By(s.Node) == nil
}
