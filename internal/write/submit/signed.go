package submit

import (
	"bytes"
	"fmt"

	"juno"
)

// Some functions, such as Ledger.SubmitSigned of package node, accept a signed batch in place
// of the payload of a signed command. The batch is identified by its first command. It is encoded
// as its head, followed by each command as a byte string. The first byte tells the three kinds of
// payloads apart. The head of an atomic batch begins with atomicHeadVersion. The head of an
// independent batch begins with the same byte as a command, so independentMark precedes it.

const independentMark, atomicHeadVersion = 0, 2

// IsSignedBatch reports whether a payload is to be read as a signed batch.
func IsSignedBatch(payload []byte) bool { return IsAtomic(payload) || IsIndependent(payload) }

// IsAtomic reports whether a payload is a signed atomic batch.
func IsAtomic(payload []byte) bool { return len(payload) > 0 && payload[0] == atomicHeadVersion }

// IsIndependent reports whether a payload is a signed batch of independent commands.
func IsIndependent(payload []byte) bool {
	const headVersion = 1
	return bytes.HasPrefix(payload, []byte{independentMark, headVersion})
}

// SignerOf returns the key and the first request number of a signed command or batch.
func SignerOf(payload []byte) (juno.KeyID, juno.RequestID, error) {
	if IsSignedBatch(payload) {
		h, _, err := readHead(juno.NewDecoder(payload), payload)
		return h.Key, h.FirstRequest, err
	}
	c, err := juno.ParseCommandHead(payload)
	return c.Key, c.Request, err
}

// ParseSignedBatch returns the head and the commands of a signed batch, which share the
// memory of the payload. It checks that they belong together, but not the signature.
func ParseSignedBatch(payload []byte) (Unit, error) {
	d := juno.NewDecoder(payload)
	h, head, err := readHead(d, payload)
	if err != nil {
		return Unit{}, err
	}
	u := Unit{First: h.FirstRequest, Count: h.Count, Type: juno.EntryBatchHead, Payload: head}
	for len(u.Commands) < h.Count && d.Err() == nil {
		u.Commands = append(u.Commands, d.Bytes(juno.EntryPayloadBytesMax))
	}
	if err := d.Done(); err != nil {
		return Unit{}, fmt.Errorf("the commands of the batch: %w", err)
	}
	if err := h.CheckBatch(u.Commands); err != nil {
		return Unit{}, fmt.Errorf("%w: %w", juno.ErrMalformed, err)
	}
	return u, nil
}

// readHead reads the head of a batch from d, which must be at the start of payload. It also returns
// the head's bytes.
func readHead(d *juno.Decoder, payload []byte) (juno.BatchHead, []byte, error) {
	if IsIndependent(payload) {
		d.U8()
	}
	// Skip the fields to find the end of the head: version, key, first request number, count,
	// digest of the commands, and signature.
	start := d.Offset()
	d.U8() // the version, which ParseBatchHead checks
	d.Fixed(juno.KeyIDBytes)
	d.Uvarint()
	d.Uvarint()
	d.Hash()
	d.Fixed(juno.SignatureBytes)
	if err := d.Err(); err != nil {
		return juno.BatchHead{}, nil, fmt.Errorf("batch head: %w", err)
	}
	head := payload[start:d.Offset()]
	h, err := juno.ParseBatchHead(head)
	return h, head, err
}
