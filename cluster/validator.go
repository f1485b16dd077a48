package cluster

import (
	"fmt"

	"juno"
)

// signatureValidator wraps the Validator for the core, and additionally refuses an entry whose
// client signature is invalid. Signatures that admission or a checker has verified are found in the
// cache Node.seen. The others are verified here, one by one.
type signatureValidator struct {
	Validator
	node *Node
	// message is a buffer for the signed bytes.
	message []byte
}

// clientEnvelope returns the statement by which a client signed an entry. It returns false for
// three kinds of entries:
//
//   - types other than commands and batch heads, which the Validator checks completely;
//   - the commands of a batch, which the signature of the batch head covers;
//   - malformed entries, which the Validator refuses.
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

// verifyClient returns an error if the entry is a single command or a batch head, and its client's
// signature is wrong.
func (j *signatureValidator) verifyClient(e *juno.Entry) error {
	envelope, signed := clientEnvelope(e)
	if !signed {
		return nil
	}
	ring := j.Keyring() // it has the ledger's identity as of this entry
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
