package cluster

import (
	"fmt"

	"juno"
	"juno/internal/sys/optional"
)

// signatureValidator is the Validator that the core sees: it refuses entries whose client signature
// was not verified on this node. Signatures that admission or the checker verified are known by
// their hash; the others are verified here, one by one.
type signatureValidator struct {
	Validator
	node    *Node
	message []byte
}

// clientEnvelope returns the statement by which a client signed an entry. It returns false for
// entries without one: those of other types, which the Validator checks completely, the commands of
// a batch, which the head's signature covers, and malformed entries, which the Validator refuses.
func clientEnvelope(e *juno.Entry) (juno.Envelope, bool) {
	if e.Type == juno.EntryCommand && juno.IsBatched(e.Payload) {
		return juno.Envelope{}, false
	}
	envelope, signed, err := juno.ClientEnvelope(e)
	return envelope, signed && err == nil
}

// Append implements consensus.Validator.
func (j *signatureValidator) Append(e *juno.Entry) error {
	if err := j.verifyClient(e); err != nil {
		return err
	}
	return j.Validator.Append(e)
}

var _ optional.ModeValidator = (*signatureValidator)(nil)

// Halted passes the mode on to the core, if the Validator knows it.
func (j *signatureValidator) Halted() (halted bool, nonce uint64) {
	if v, ok := j.Validator.(optional.ModeValidator); ok {
		return v.Halted()
	}
	return false, 0
}

var _ optional.StateRebuilder = (*signatureValidator)(nil)

// RebuildState passes the core's verdict on to States, if that can rebuild.
func (j *signatureValidator) RebuildState(at juno.Pos, own, agreed juno.Hash) bool {
	states, ok := j.node.cfg.States.(optional.StateRebuilder)
	return ok && states.RebuildState(at, own, agreed)
}

func (j *signatureValidator) verifyClient(e *juno.Entry) error {
	envelope, signed := clientEnvelope(e)
	if !signed {
		return nil
	}
	ring := j.Keyring() // it has the identity that the ledger has at the entry
	record, known := ring.Lookup(envelope.Key)
	if !known {
		return nil // the Validator refuses it
	}
	j.message = juno.AppendSigningBytes(j.message[:0], envelope.Kind, ring.Cluster(), envelope.Body)
	h := signatureHash(record.Public, j.message, envelope.Signature)
	if j.node.seen.has(h) {
		return nil
	}
	if !juno.VerifySignature(record.Public, j.message, envelope.Signature) {
		return fmt.Errorf("entry %d: key %s of %s: %w", e.Index, envelope.Key, record.Subject,
			juno.ErrBadSignature)
	}
	j.node.seen.add(h)
	return nil
}
