package state

import (
	"juno/db/effects"
	"juno/internal/command/journal"
)

// View is the state right before an entry: the elements as all earlier entries have left them.
type View interface {
	// Get returns the value of an element, or nil if there is none. The bytes must stay unchanged
	// until the effects of the entry have been used, and the caller must not change them. An error
	// means that the store cannot be read, and the entry is then not applied.
	Get(key []byte) ([]byte, error)
	// Scan calls yield for every element whose key begins with prefix and is not below from, in
	// byte order of the keys, until yield returns false. Key and value are valid during the call
	// only.
	Scan(prefix, from []byte, yield func(key, value []byte) bool) error
}

// Write is one element that an entry has changed or created. Elements are never deleted.
type Write struct {
	Key []byte
	// Before is the value that View.Get returned, or nil for a new element.
	Before []byte
	After  []byte
}

// Effects holds the changes of one entry. Its memory is reused for the next entry, so a caller that
// keeps a key or a value must copy it.
type Effects struct {
	// Writes has every changed element once, in the order of their first change. The session
	// elements come last.
	Writes []Write
	// Ops has the movements of money in order, as Operations returns them. It stays empty for a
	// journal command that the view has parsed ahead under the current rules version (decoded.go).
	Ops []Op

	// statements are the executed statements of a journal command, or of an entry that ended
	// pending entries at their deadlines.
	statements []effects.Applied
	movements  effects.Movements // memory for computing Ops
	// reserved has the pending postings whose amounts the ledger has computed; see movesDigest.
	reserved []journal.Posting
	// arena holds the keys and the new values of Writes, except the values that staged.put has
	// replaced.
	arena []byte
}

// Reset empties the effects and keeps their memory.
func (fx *Effects) Reset() {
	clear(fx.Writes)
	clear(fx.Ops)
	fx.Writes, fx.Ops, fx.arena = fx.Writes[:0], fx.Ops[:0], fx.arena[:0]
	fx.statements, fx.reserved = fx.statements[:0], fx.reserved[:0]
}
