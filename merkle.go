package juno

import (
	"crypto/sha256"

	"juno/internal/sys/sha"
	"juno/internal/sys/shabatch"
)

// These prefixes keep the hashes of leaves apart from the hashes of inner nodes, RFC 6962 §2.1.
var leafPrefix, nodePrefix = []byte{0}, []byte{1}

// MerkleLeaf returns SHA-256(0x00 | data), RFC 6962 §2.1.
func MerkleLeaf(data []byte) Hash { return sha.Sum(leafPrefix, data) }

// batchRoot returns the root over the MerkleLeaf of each payload.
func batchRoot(payloads [][]byte) Hash {
	if len(payloads) == 0 {
		return MerkleRoot(nil)
	}
	var leaves shabatch.Queue
	leaves.Grow(len(payloads))
	for _, p := range payloads {
		leaves.AddLeaf(p)
	}
	return leaves.TakeMerkleRoot()
}

// merkleNode returns SHA-256(0x01 | left | right), RFC 6962 §2.1.
func merkleNode(left, right *Hash) Hash {
	b := children(left, right)
	return sha.Sum(nodePrefix, b[:])
}

// children returns the concatenation of two hashes.
func children(left, right *Hash) (b [2 * HashBytes]byte) {
	*(*Hash)(b[:]), *(*Hash)(b[HashBytes:]) = *left, *right
	return b
}

// MerkleRoot returns the root over leaves, which it overwrites. The root of an empty tree is the
// hash of the empty string, RFC 6962 §2.1.
//
// It hashes the tree level by level, and an unpaired last node moves up unchanged. That gives the
// same tree as the RFC's recursive split at the largest power of two.
func MerkleRoot(leaves []Hash) Hash {
	if len(leaves) == 0 {
		return sha256.Sum256(nil)
	}
	for n := len(leaves); n > 1; n = (n + 1) / 2 {
		foldLevel(leaves[:n])
	}
	return leaves[0]
}

// foldLevel overwrites the first half of level, rounded up, with the parents of its nodes.
func foldLevel(level []Hash) {
	i := 0
	// Two parents are hashed in one call, which is faster on some CPUs. The second loop does the
	// rest.
	for ; i+3 < len(level); i += 4 {
		a, b := children(&level[i], &level[i+1]), children(&level[i+2], &level[i+3])
		level[i/2], level[i/2+1] = sha.SumPair(nodePrefix, a[:], b[:])
	}
	for ; i < len(level); i += 2 {
		if i+1 < len(level) {
			level[i/2] = merkleNode(&level[i], &level[i+1])
		} else {
			level[i/2] = level[i]
		}
	}
}

// MerklePath returns the audit path of leaf i, from the bottom up (RFC 6962 §2.1.1): at most
// log2(n) hashes, rounded up. It overwrites leaves. It panics unless 0 <= i < len(leaves).
func MerklePath(leaves []Hash, i int) []Hash {
	_ = leaves[i]
	var path []Hash
	for n := len(leaves); n > 1; n = (n + 1) / 2 {
		if sibling := i ^ 1; sibling < n {
			path = append(path, leaves[sibling])
		}
		foldLevel(leaves[:n])
		i /= 2
	}
	return path
}

// CheckMerklePath reports whether path leads from leaf i of n leaves to root (RFC 9162 §2.1.3.2).
// It takes log2(n) hashes, whatever the length of path.
func CheckMerklePath(leaf Hash, i, n int, path []Hash, root Hash) bool {
	h, ok := rootFromPath(leaf, i, n, path)
	return ok && h == root
}

// rootFromPath returns the root that path leads to from leaf i of n, whose hash is h. It returns
// false if i is out of range or the path has the wrong length.
func rootFromPath(h Hash, i, n int, path []Hash) (Hash, bool) {
	if i < 0 || i >= n {
		return Hash{}, false
	}
	for ; n > 1; n = n/2 + n%2 {
		if sibling := i ^ 1; sibling < n {
			if len(path) == 0 {
				return Hash{}, false
			}
			if i&1 == 0 {
				h = merkleNode(&h, &path[0])
			} else {
				h = merkleNode(&path[0], &h)
			}
			path = path[1:]
		}
		i /= 2
	}
	return h, len(path) == 0
}

// merklePaths calls emit with the audit path of every leaf, and returns the root. It hashes the
// tree only once, and overwrites leaves.
func merklePaths(leaves []Hash, emit func(i int, path []Hash)) Hash {
	paths := make([][]Hash, len(leaves))
	height := 0 // the number of levels folded so far
	for n := len(leaves); n > 1; n = (n + 1) / 2 {
		for i := range paths {
			if sibling := i>>height ^ 1; sibling < n {
				paths[i] = append(paths[i], leaves[sibling])
			}
		}
		foldLevel(leaves[:n])
		height++
	}
	for i := range paths {
		emit(i, paths[i])
	}
	return leaves[0]
}

// MerkleTree computes the root over leaves that are added one at a time. It keeps only the roots of
// the complete subtrees that make up the tree, about log2(n) at most. The zero value has no leaves.
type MerkleTree struct {
	count    uint64
	subtrees []Hash // one root for each set bit of count, the largest subtree first
}

// Add adds a leaf (MerkleLeaf) at the end.
func (t *MerkleTree) Add(leaf Hash) {
	// As in adding 1 to a binary number, each carry merges two subtrees of equal size.
	for n := t.count; n&1 == 1; n >>= 1 {
		last := len(t.subtrees) - 1
		leaf = merkleNode(&t.subtrees[last], &leaf)
		t.subtrees = t.subtrees[:last]
	}
	t.subtrees, t.count = append(t.subtrees, leaf), t.count+1
}

// Root returns the root over the leaves up to now, as MerkleRoot does.
func (t *MerkleTree) Root() Hash {
	if t.count == 0 {
		return MerkleRoot(nil)
	}
	last := len(t.subtrees) - 1
	root := t.subtrees[last]
	for i := last - 1; i >= 0; i-- {
		root = merkleNode(&t.subtrees[i], &root)
	}
	return root
}
