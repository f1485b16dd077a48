package verify

import (
	"crypto/mldsa"
	"encoding/binary"
	"fmt"
)

// NewMLDSANoteKey returns a witness's key of the kind NoteByWitnessMLDSA. public is its encoding of
// FIPS 204.
func NewMLDSANoteKey(name string, public []byte) (*NoteKey, error) {
	if err := checkNoteName(name); err != nil {
		return nil, err
	}
	if _, err := mldsa.NewPublicKey(mldsa.MLDSA44(), public); err != nil {
		return nil, fmt.Errorf("key of %s: %w", name, err)
	}
	return &NoteKey{name: name, kind: NoteByWitnessMLDSA, public: string(public)}, nil
}

// Cosigned returns the message that this witness signs for the text of a checkpoint, at a time in
// seconds. For ML-DSA-44 that is the cosigned_message of tlog-cosignature over the whole tree.
func (k *NoteKey) Cosigned(text string, at uint64) ([]byte, error) {
	if k.kind != NoteByWitnessMLDSA {
		return CosignedBytes(text, at), nil
	}
	head, err := parseTreeHead(text)
	if err != nil {
		return nil, err
	}
	// A cosignature with time 0 would not state that the tree was the newest that the witness had
	// seen.
	if len(head.Origin) > noteNameBytesMax || at == 0 {
		return nil, fmt.Errorf("an ML-DSA-44 cosignature needs a time and an origin of at most %d "+
			"bytes", noteNameBytesMax)
	}
	b := append([]byte("subtree/v1\n\x00"), byte(len(k.name)))
	b = binary.BigEndian.AppendUint64(append(b, k.name...), at)
	b = append(append(b, byte(len(head.Origin))), head.Origin...)
	b = binary.BigEndian.AppendUint64(b, 0) // the first leaf
	b = binary.BigEndian.AppendUint64(b, head.Size)
	return append(b, head.Root[:]...), nil
}

func (k *NoteKey) verifyMLDSA(message, signature []byte) bool {
	public, err := mldsa.NewPublicKey(mldsa.MLDSA44(), []byte(k.public))
	return err == nil && mldsa.Verify(public, message, signature, nil) == nil
}
