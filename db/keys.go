package db

import (
	"encoding/binary"

	"juno"
	"juno/db/state"
)

// The key spaces of the store, by first byte. Those of elements are the lower-case letters of
// state.Kind, so that elements lie in the order of their own keys, all in one stretch. Package
// history has @, O and U, and older stores have B.
const (
	spaceShift    = 'A' // A | block (8) | part (8): sums of entries not dated by their commit day
	spaceAtomic   = 'C' // C | index (8): the head of the atomic batch that ends with this entry
	spaceDate     = 'D' // D | block (8): the dates of those entries
	spaceTag      = 'G' // G | key | 0 | hash of the value (8) | block (8): entries with a tag
	spaceSpill    = 'H' // H | key | inverted index (8): a change of an element that changes often
	spaceIndexed  = 'I' // I: A, D and G are complete, at sync points
	spaceLanes    = 'L' // L: the set hash, at sync points
	spaceIdentity = 'M' // M: what ledger this is
	spaceReach    = 'N' // N: position up to which a batch is about to be written
	spaceRequest  = 'Q' // Q | client | 0 | request / anchorRequests (8): entry of the first of them
	spaceResult   = 'R' // R | index (8): a result that is more than OK
	spacePoint    = 'S' // S: the newest sync point that is on the disk
	spaceTime     = 'T' // T | index / timeBlock (8): times of entries
	spaceChunk    = 'V' // V | version (8) | key | number (4): a part of a long value

	spaceElements    = 'a' // first byte of the first element
	spaceElementsEnd = 'z' // after the first byte of the last one
)

var (
	keyIndexed  = []byte{spaceIndexed}
	keyLanes    = []byte{spaceLanes}
	keyIdentity = []byte{spaceIdentity}
	keyReach    = []byte{spaceReach}
	keyPoint    = []byte{spacePoint}
)

// Badger cannot read version 0 back, and the state before the first entry needs a version too:
// so what an entry changed has the version index+1.

// version returns the badger version of what the entry at index changed.
func version(index juno.Index) uint64 { return uint64(index) + 1 }

// indexOf undoes version.
func indexOf(version uint64) juno.Index { return juno.Index(version - 1) }

func appendResultKey(b []byte, index juno.Index) []byte {
	return juno.AppendU64(append(b, spaceResult), uint64(index))
}

func appendTimeKey(b []byte, block uint64) []byte {
	return juno.AppendU64(append(b, spaceTime), block)
}

func appendRequestPrefix(b []byte, client string) []byte {
	return append(append(append(b, spaceRequest), client...), 0)
}

func appendRequestKey(b []byte, client string, anchor uint64) []byte {
	return juno.AppendU64(appendRequestPrefix(b, client), anchor)
}

// changesOf returns the change counter at the end of a balance without decoding the amount, and
// 0 for bytes that are no balance.
func changesOf(value []byte) uint64 {
	if len(value) < 2 {
		return 0
	}
	const negative = 0x80 // of juno.AppendAmount
	head := 2 + int(value[0]&^negative) + int(value[1])
	if head >= len(value) {
		return 0
	}
	changes, n := binary.Uvarint(value[head:])
	if n <= 0 {
		return 0
	}
	return changes
}

// isBalance reports whether key is that of a balance.
func isBalance(key []byte) bool { return state.KindOf(key) == state.KindBalance }
