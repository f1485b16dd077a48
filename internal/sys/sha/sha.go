// Package sha is SHA-256 for the short messages of which every log entry has several: its payload,
// its link in the chain, its leaf and node in a batch's Merkle tree.
//
// For one or two blocks, crypto/sha256 spends about as long on buffering as on hashing, and the
// processor's SHA unit is idle half of the time. With the SHA extensions of amd64 this package pads
// in place, and hashes two messages side by side. Without them it uses AVX-512 for one message.
// Longer messages and other processors use crypto/sha256, as does a processor on which the assembly
// fails a test at the start.
package sha

import (
	"crypto/sha256"
	"encoding/binary"
)

// Digest is a hash.
type Digest = [sha256.Size]byte

// padded is a message of at most shortMax bytes with its padding.
type padded = [8 * sha256.BlockSize]byte

const (
	lengthBytes = 8
	shortMax    = len(padded{}) - 1 - lengthBytes
)

// Sum returns SHA-256(prefix | body).
func Sum(prefix, body []byte) (digest Digest) {
	if (useExtensions || useVector) && len(prefix)+len(body) <= shortMax {
		var message padded
		if blocks := pad(&message, prefix, body); useExtensions {
			sumOne(&digest, &message, blocks)
		} else {
			sumVector(&digest, &message, blocks)
		}
		return digest
	}
	h := sha256.New()
	h.Write(prefix)
	h.Write(body)
	h.Sum(digest[:0])
	return digest
}

// SumPair returns Sum(prefix, a) and Sum(prefix, b).
func SumPair(prefix, a, b []byte) (digestA, digestB Digest) {
	blocks := blocksOf(len(prefix) + len(a))
	if !useExtensions || len(prefix)+len(a) > shortMax || blocks != blocksOf(len(prefix)+len(b)) {
		return Sum(prefix, a), Sum(prefix, b)
	}
	var messageA, messageB padded
	pad(&messageA, prefix, a)
	pad(&messageB, prefix, b)
	sumTwo(&digestA, &digestB, &messageA, &messageB, blocks)
	return digestA, digestB
}

func blocksOf(bytes int) int { return (bytes+lengthBytes)/sha256.BlockSize + 1 }

// pad fills a message of zeros as FIPS 180-4, section 5.1.1 says, and returns its blocks.
func pad(message *padded, prefix, body []byte) (blocks int) {
	n := len(prefix) + len(body)
	copy(message[:], prefix)
	copy(message[len(prefix):], body)
	message[n], blocks = 0x80, blocksOf(n)
	binary.BigEndian.PutUint64(message[blocks*sha256.BlockSize-lengthBytes:], 8*uint64(n))
	return blocks
}
