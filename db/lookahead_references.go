package db

import (
	"bytes"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// unusedReferences are references of one command that no entry had used up to a projected one.
type unusedReferences struct {
	upto juno.Index
	keys [][]byte // ascending
}

func (u *unusedReferences) has(key []byte) bool {
	_, found := slices.BinarySearchFunc(u.keys, key, bytes.Compare)
	return found
}

// finder looks references up beside execution. Its results point into its memory until it begins
// again.
type finder struct {
	l     *Ledger
	upto  juno.Index
	arena []byte
	keys  [][]byte
}

func (f *finder) begin(l *Ledger) {
	*f = finder{l, l.projector.projected(), f.arena[:0], f.keys[:0]}
}

// find looks up the references, the ids and the idempotency key that a decoded command would use.
func (f *finder) find(c *prepared) {
	first := len(f.keys)
	if c.Parsed && c.Language == juno.LanguageJournal {
		f.name(c)
	}
	keys := f.keys[first:]
	for i, key := range keys {
		// A used one ends the command. Execution reads it again, and meets any error again.
		if value, _, err := f.l.store.Element(key, f.upto); value != nil || err != nil {
			keys = keys[:i]
			break
		}
	}
	slices.SortFunc(keys, bytes.Compare)
	c.unused = unusedReferences{f.upto, keys}
}

// name adds the keys of a journal command, in the order in which execution reads them.
func (f *finder) name(c *prepared) {
	client, _ := f.l.views.Signer(c.Command.Command.Key) // if wrong, execution asks for other keys
	j := &c.Journal
	if j.Key != "" {
		f.add(journal.AppendReferenceKey(f.arena, journal.KeyPrefix+j.Key, client))
	}
	if j.Reference != "" {
		f.add(journal.AppendReferenceKey(f.arena, j.Reference, client))
	}
	for i := range j.Statements {
		e := &j.Statements[i].Entry
		if e.Reference != "" {
			f.add(journal.AppendReferenceKey(f.arena, e.Reference, client))
		}
		if e.ID != "" {
			f.add(journal.AppendIDKey(f.arena, e.ID))
		}
	}
}

// add notes the key that was appended to the arena.
func (f *finder) add(arena []byte) {
	f.arena, f.keys = arena, append(f.keys, arena[len(f.arena):])
}
