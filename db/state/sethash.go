package state

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"juno"
	"juno/db/internal/lanes"
	"juno/db/internal/sethash"
)

// SetHashBytes is the length of a SetHash: 1024 lanes of 16 bits.
const SetHashBytes = lanes.Bytes

const stateTag = "juno1/state"

// SetHash is an incremental hash of a set of elements. Adding or removing an element costs the same
// whatever the size of the set. The hash depends only on which elements are in the set, and not on
// the order in which they came. The zero value is the hash of the empty set.
//
// It is LtHash with 1024 lanes of 16 bits (Bellare and Micciancio 1997; Lewi et al., "Securing
// Update Propagation with Homomorphic Hashing", IACR 2019/227). Every element is hashed to 2048
// bytes, and those are added up lane by lane.
//
// SetHash cannot detect misuse. Removing an element that is not in the set gives a hash of no set,
// and an element that is added 65,536 times leaves no trace. Elements from an untrusted source must
// therefore be required to come in strictly ascending order.
type SetHash struct{ lanes lanes.Sum }

// Add puts an element into the set.
func (h *SetHash) Add(key, value []byte) {
	digest := sethash.Digest(key, value)
	h.lanes.Add(&digest)
}

// AddSet puts the elements of another set into the set, which must have none of them.
func (h *SetHash) AddSet(other *SetHash) { h.lanes.AddSum(&other.lanes) }

// Remove takes an element out of the set.
func (h *SetHash) Remove(key, value []byte) {
	digest := sethash.Digest(key, value)
	h.lanes.Sub(&digest)
}

// Hash returns the state hash: SHA-256("juno1/state" | lanes).
func (h *SetHash) Hash() juno.Hash {
	b := append(make([]byte, 0, len(stateTag)+SetHashBytes), stateTag...)
	return sha256.Sum256(h.AppendBytes(b))
}

// Equal reports whether two hashes are of the same set.
func (h *SetHash) Equal(o *SetHash) bool { return h.lanes.Words == o.lanes.Words }

// AppendBytes appends the lanes, 2048 bytes, each lane little-endian.
func (h *SetHash) AppendBytes(b []byte) []byte {
	for _, w := range &h.lanes.Words {
		b = binary.LittleEndian.AppendUint64(b, w)
	}
	return b
}

// ParseSetHash reads what AppendBytes wrote.
func ParseSetHash(b []byte) (*SetHash, error) {
	if len(b) != SetHashBytes {
		return nil, fmt.Errorf("%w: set hash of %d bytes, want %d",
			juno.ErrMalformed, len(b), SetHashBytes)
	}
	h := &SetHash{}
	for i := range &h.lanes.Words {
		h.lanes.Words[i] = binary.LittleEndian.Uint64(b[8*i:])
	}
	return h, nil
}
