package shabatch

import "juno/internal/sys/sha"

// AddLeaf appends the hash of a leaf of a Merkle tree, RFC 6962 §2.1.
func (q *Queue) AddLeaf(data []byte) { q.Add([]byte{0}, data) }

// MerkleRoot returns the root over the digests as leaves, of which there is at least one. It is
// that of juno.MerkleRoot. The digests stay.
func (q *Queue) MerkleRoot() sha.Digest {
	level := q.Sums()
	parents := Queue{sums: make([]sha.Digest, 0, (len(level)+1)/2)}
	for ; len(level) > 1; level = parents.Sums() {
		parents.Truncate(0) // a parent overwrites only nodes that were read
		for i := 1; i < len(level); i += 2 {
			left := level[i-1]
			parents.Add([]byte{1}, left[:], level[i][:])
		}
		if len(level)%2 == 1 {
			parents.sums = append(parents.sums, level[len(level)-1])
		}
	}
	return level[0]
}
