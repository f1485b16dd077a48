// Package sethash computes what elements add to a state.SetHash, the hash of the ledger's state,
// which does not depend on the order of the elements. An element is one key of the state with its
// value. The package is pure.
//
// An element adds the key stream of its [Digest] to the lanes (package lanes). A [Delta] collects
// the elements that come and go, and computes several digests at a time, which is faster on most
// processors. The result does not depend on their order.
package sethash

import (
	"crypto/sha256"
	"encoding/binary"

	"juno/db/internal/lanes"
	"juno/internal/sys/sha"
	"juno/internal/sys/shabatch"
)

const elementTag = "juno1/element"

func appendHead(b, key []byte) []byte {
	return binary.BigEndian.AppendUint16(append(b, elementTag...), uint16(len(key)))
}

// Digest returns SHA-256("juno1/element" | length of key (2) | key | value). An element adds to the
// lanes the key stream of AES-256 with this digest as its key, in counter mode from counter 0. AES
// is used because CPUs have instructions for it; its output only has to look random.
func Digest(key, value []byte) lanes.Key {
	var space [128]byte
	b := appendHead(space[:0], key)
	if len(b)+len(key)+len(value) <= len(space) {
		return sha.Sum(nil, append(append(b, key...), value...))
	}
	var digest lanes.Key
	long := sha256.New()
	long.Write(b)
	long.Write(key)
	long.Write(value)
	long.Sum(digest[:0])
	return digest
}

// Delta collects the elements that were added to a set and removed from it. The zero Delta is
// empty.
type Delta struct {
	sum     lanes.Sum
	queue   shabatch.Queue // the digests of the elements that are not in sum yet
	removed [32]bool       // for each queued digest, whether its element is removed
}

// Replace notes that the value of an element changes. before is empty for a new element.
func (d *Delta) Replace(key, before, after []byte) {
	if len(before) > 0 {
		d.Remove(key, before)
	}
	d.Add(key, after)
}

// Add puts an element into the set.
func (d *Delta) Add(key, value []byte) { d.note(key, value, false) }

// Remove takes an element out of the set.
func (d *Delta) Remove(key, value []byte) { d.note(key, value, true) }

func (d *Delta) note(key, value []byte, removed bool) {
	var head [len(elementTag) + 2]byte
	d.removed[d.queue.Len()] = removed
	d.queue.Add(appendHead(head[:0], key), key, value)
	if d.queue.Len() == len(d.removed) {
		d.expand()
	}
}

// expand computes the queued digests, and adds their key streams to the sum or subtracts them.
func (d *Delta) expand() {
	digests := d.queue.Sums()
	for i := range digests {
		if d.removed[i] {
			d.sum.Sub(&digests[i])
		} else {
			d.sum.Add(&digests[i])
		}
	}
	d.queue.Truncate(0)
}

// Hash is the method of *state.SetHash that a Delta needs. The type itself cannot be named here,
// because package state imports this package.
type Hash interface {
	// AppendBytes appends the lanes, each little-endian.
	AppendBytes(b []byte) []byte
}

// Take returns the bytes of the set hash that results from applying the delta to before, and
// empties the delta.
func (d *Delta) Take(before Hash) []byte {
	d.expand()
	b, order := before.AppendBytes(make([]byte, 0, lanes.Bytes)), binary.LittleEndian
	for i := range lanes.Bytes / 2 {
		order.PutUint16(b[2*i:], order.Uint16(b[2*i:])+uint16(d.sum.Words[i/4]>>(i%4*16)))
	}
	clear(d.sum.Words[:])
	return b
}
