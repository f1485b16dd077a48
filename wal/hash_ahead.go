package wal

import (
	"juno"
	"juno/internal/command/headers"
	"juno/internal/sys/shabatch"
)

// hashAhead computes the chain hashes of entries that are read one by one. It hashes the payloads
// of the next few records along with the present one, because hashing several at a time is faster.
// Those records are not verified yet, so a hash is used only if the caller later presents the same
// memory as a payload.
type hashAhead struct {
	hashes   shabatch.Queue
	payloads [8][]byte
	next     int // the element of payloads that the next call should present
}

// chain returns e.ChainHash(prev). rest holds the bytes after the entry's record, and must not
// change.
func (h *hashAhead) chain(e *juno.Entry, prev juno.Hash, rest []byte) juno.Hash {
	if h.next == h.hashes.Len() || !sameMemory(h.payloads[h.next], e.Payload) {
		h.refill(e.Payload, rest)
	}
	h.next++
	return headers.With(e, h.hashes.Sums()[h.next-1]).Chain(prev, e.Index)
}

// refill hashes payload together with the payloads of the entry records that directly follow it in
// rest, as many as h.payloads holds.
func (h *hashAhead) refill(payload, rest []byte) {
	h.next = 0
	h.hashes.Truncate(0)
	h.hashes.Grow(len(h.payloads))
	for i, found := 0, true; found && i < len(h.payloads); i++ {
		h.payloads[i] = payload
		h.hashes.Add(payload)
		payload, rest, found = peekPayload(rest)
	}
}

// peekPayload returns the payload of the entry record at the start of b, and the bytes after that
// record. It does not verify the checksum.
func peekPayload(b []byte) (payload, rest []byte, found bool) {
	if len(b) == 0 || !isEntry(b[0]) {
		return nil, nil, false
	}
	var e juno.Entry
	body, n, err := frameRecord(b)
	if err != nil || parseEntry(&e, b[0], body, 0, 0) != nil {
		return nil, nil, false
	}
	return e.Payload, b[n:], true
}

func sameMemory(a, b []byte) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) }
