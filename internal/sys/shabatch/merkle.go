package shabatch

import "juno/internal/sys/sha"

// AddLeaf appends the hash of a leaf of a Merkle tree, RFC 6962 §2.1.
func (q *Queue) AddLeaf(data []byte) { q.Add([]byte{0}, data) }

// MerkleRoot returns the root of the Merkle tree whose leaves are the digests, as juno.MerkleRoot
// does. There must be at least one digest. The queue is left unchanged.
func (q *Queue) MerkleRoot() sha.Digest {
	return fold(q.Sums(), make([]sha.Digest, 0, (q.Len()+1)/2))
}

// TakeMerkleRoot is like MerkleRoot, but overwrites the digests to save memory, and empties the
// queue.
func (q *Queue) TakeMerkleRoot() sha.Digest {
	leaves := q.Sums()
	q.Truncate(0)
	return fold(leaves, leaves)
}

// fold hashes the levels of a tree up to its root. It stores the parents in memory, which may be
// the slice level itself. An odd node at the end of a level moves up unchanged.
func fold(level, memory []sha.Digest) sha.Digest {
	parents := Queue{sums: memory}
	for ; len(level) > 1; level = parents.Sums() {
		parents.Truncate(0) // a parent overwrites only nodes that were read
		for i := 1; i < len(level); i += 2 {
			parents.addNode(level[i-1], level[i])
		}
		if len(level)%2 == 1 {
			parents.sums = append(parents.sums, level[len(level)-1])
		}
	}
	return level[0]
}

// addNode appends the hash of an inner node, whose message is the byte 1 and its two children.
func (q *Queue) addNode(left, right sha.Digest) {
	message := q.messages[q.waiting][:1+len(left)+len(right)]
	message[0] = 1
	*(*sha.Digest)(message[1:]), *(*sha.Digest)(message[1+len(left):]) = left, right
	q.push(len(message))
}
