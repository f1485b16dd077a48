package files

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"

	"juno"
	"juno/db/state"
	"juno/snapshot"
	"juno/verify"
)

// claimOf returns a manifest's claim of the state, with the bytes that its node signed.
func claimOf(m *snapshot.Manifest) (*verify.StateClaim, error) {
	c := &verify.StateClaim{
		Pos: m.Pos, Hash: m.StateHash, Epoch: m.Term.Epoch(), Node: m.Node, Envelope: m.Envelope(),
	}
	if len(m.Checkpoint) > 0 {
		k, err := juno.ParseCheckpointCertificate(m.Checkpoint)
		if err != nil {
			return nil, fmt.Errorf("snapshot at %s: %w", m.Pos, err)
		}
		c.Checkpoint = k
	}
	return c, nil
}

// States proves the states that snapshots claim.
type States struct {
	members *verify.Memberships
	// checkpoints holds the checkpoint certificates of a log, by index. A manifest lacks its
	// certificate if it was written before the certificate existed.
	checkpoints map[juno.Index]*juno.CheckpointCertificate
}

// newStates returns a States for the snapshots that belong to a log, whose checkpoint certificates
// it reads. m holds the proven memberships.
func newStates(m *verify.Memberships, log interface {
	Records(kind juno.RecordKind, lo, hi juno.Index) iter.Seq2[juno.Record, error]
},
) (*States, error) {
	s := &States{m, make(map[juno.Index]*juno.CheckpointCertificate)}
	for record, err := range log.Records(juno.RecordCheckpoint, 0, 0) {
		if err != nil {
			return nil, err
		}
		if k, err := juno.ParseCheckpointCertificate(record.Bytes); err == nil {
			s.checkpoints[k.Index] = k
		}
	}
	return s, nil
}

// StatesOf returns a States for snapshots with the given checkpoint certificates. m holds the
// proven memberships.
func StatesOf(m *verify.Memberships, all []*juno.CheckpointCertificate) *States {
	s := &States{m, make(map[juno.Index]*juno.CheckpointCertificate)}
	for _, k := range all {
		s.checkpoints[k.Index] = k
	}
	return s
}

// Prove proves the state that a manifest names: by the checkpoint certificate in it, by one in the
// log, or by the signature of the only voter. A *verify.ClaimError says that the state is only one
// node's claim.
func (s *States) Prove(of *snapshot.Manifest) (*verify.ProvenState, error) {
	claim, err := claimOf(of)
	if err != nil {
		return nil, err
	}
	if claim.Checkpoint == nil {
		claim.Checkpoint = s.checkpoints[of.Pos.Index]
	}
	return s.members.State(claim)
}

// checkedSnapshot is the result of verifying one snapshot.
type checkedSnapshot struct {
	listed   snapshot.Listed
	manifest *snapshot.Manifest  // nil if the snapshot is faulty
	state    *verify.ProvenState // nil unless the state is proven
	claim    error               // why the state is only claimed
	finding  juno.Finding
}

// readSnapshot verifies a snapshot's signature, its file, its elements against its state hash, and
// the proof of its state. A fault becomes the result's finding. An error means that the
// verification could not be carried out.
func (s *States) readSnapshot(ctx context.Context, l snapshot.Listed) (*checkedSnapshot, error) {
	c := &checkedSnapshot{listed: l}
	if l.Err == nil {
		l.Err = s.checkSigner(l.Manifest)
	}
	opened, err := snapshot.Open(ctx, l, nil)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if errors.Is(err, fs.ErrPermission) {
		return nil, err
	}
	if err != nil {
		c.finding = bad(checkSnapshot, l.Index, "the bytes that were signed", "other bytes", err)
		return c, nil
	}
	defer opened.Close()
	hash, err := stateHashOf(opened.Elements())
	if err != nil {
		c.finding = badState(l.Index, err)
		return c, nil
	}
	m := opened.Manifest
	if hash != m.StateHash { // rule: snapshot-elements
		c.finding = bad(checkSnapshot, l.Index, m.StateHash.String(), hash.String(),
			errors.New("the elements give another state hash than the manifest names"))
		return c, nil
	}
	how := fmt.Sprintf("signed only by %s", m.Node)
	c.state, err = s.Prove(m)
	var claim *verify.ClaimError
	switch {
	case errors.As(err, &claim):
		c.claim = err
	case err != nil:
		c.finding = bad(checkSnapshot, l.Index, "a proof of its state", "one that is not", err)
		return c, nil
	default:
		how = c.state.String()
	}
	c.manifest = m
	c.finding = juno.Finding{
		Check: checkSnapshot, From: l.Index, To: l.Index + 1, Items: m.Elements, OK: true,
		Detail: fmt.Sprintf("%d elements, state hash %s: %s", m.Elements, hash.Short(), how),
	}
	return c, nil
}

// checkSigner checks that a manifest is signed by the node that it names. An unknown key is
// accepted if the state is unproven anyway: it may belong to a node of an epoch that is not proven
// here, and the state then counts only as a claim.
func (s *States) checkSigner(of *snapshot.Manifest) error {
	ring, err := s.members.NodeKeys()
	if err != nil {
		return err
	}
	err = of.Check(ring)
	if errors.Is(err, juno.ErrUnknownKey) {
		if _, proof := s.Prove(of); proof != nil {
			return nil // the verdict will say that nothing proves the state
		}
	}
	return err
}

// stateHashOf returns the state hash of a snapshot's elements.
func stateHashOf(elements iter.Seq2[snapshot.Element, error]) (juno.Hash, error) {
	var set state.SetHash
	for e, err := range elements {
		if err != nil {
			return juno.Hash{}, err
		}
		set.Add(e.Key, e.Value)
	}
	return set.Hash(), nil
}
