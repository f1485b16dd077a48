// Package headers computes the juno.EntryHeader of many entries.
//
// A chain hash needs the one before it, but the hashes of the payloads do not, so package shabatch
// computes several at a time. The caller then links the headers with EntryHeader.Chain.
//
// The package is pure.
package headers

import (
	"iter"

	"juno"
	"juno/internal/sys/shabatch"
)

// Of yields the index in the slice and the Header of each entry.
func Of(entries []juno.Entry) iter.Seq2[int, juno.EntryHeader] {
	return func(yield func(int, juno.EntryHeader) bool) {
		for i, hash := range shabatch.Each(entries, payloadOf) {
			if !yield(i, With(&entries[i], hash)) {
				return
			}
		}
	}
}

// With returns the Header of an entry, given the hash of its payload.
func With(e *juno.Entry, payloadHash juno.Hash) juno.EntryHeader {
	return juno.EntryHeader{Term: e.Term, Time: e.Time, Type: e.Type, PayloadHash: payloadHash}
}

func payloadOf(e *juno.Entry) []byte { return e.Payload }
