package db

import (
	"bytes"
	"slices"

	"juno"
	"juno/db/internal/references"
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
	sieve references.Sieve
}

func (f *finder) begin(l *Ledger) {
	*f = finder{l, l.projector.projected(), f.arena[:0], f.keys[:0], f.sieve}
}

// find looks up the references, the ids and the idempotency keys that decoded commands would use.
// It is called once after begin.
func (f *finder) find(commands []prepared) {
	for i := range commands {
		c, first := &commands[i], len(f.keys)
		if c.Parsed && c.Language == juno.LanguageJournal {
			f.name(c)
		}
		c.unused = unusedReferences{f.upto, f.keys[first:]}
	}
	excluded := f.l.store.ExcludeReferences(&f.sieve, f.keys, f.upto)
	for i := range commands {
		u := &commands[i].unused
		u.keys, excluded = f.untilUsed(u.keys, excluded), excluded[len(u.keys):]
		slices.SortFunc(u.keys, bytes.Compare)
	}
}

// untilUsed returns the keys of a command before the first that is used, which ends the command.
// Execution reads that again, and meets any error again.
func (f *finder) untilUsed(keys [][]byte, excluded []bool) [][]byte {
	for i, key := range keys {
		if excluded[i] {
			continue
		}
		if value, _, err := f.l.store.Element(key, f.upto); value != nil || err != nil {
			return keys[:i]
		}
	}
	return keys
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
