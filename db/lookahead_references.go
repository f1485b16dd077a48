package db

import (
	"bytes"
	"slices"

	"juno"
	"juno/db/internal/references"
	"juno/internal/command/journal"
)

// unusedReferences are the references of one command that the store did not have as of the
// projected entry upto.
type unusedReferences struct {
	upto juno.Index
	keys [][]byte // in ascending order
}

func (u *unusedReferences) has(key []byte) bool {
	_, found := slices.BinarySearchFunc(u.keys, key, bytes.Compare)
	return found
}

// finder looks up references in the store while earlier entries are executed. Its results point
// into its memory, and are valid until the next call of begin.
type finder struct {
	l *Ledger
	// upto is the projected entry as of which the references are looked up.
	upto juno.Index
	// arena holds the bytes of keys.
	arena  []byte
	keys   [][]byte
	filter references.AbsenceFilter
}

// begin empties the finder, and makes it read the newest projected state.
func (f *finder) begin(l *Ledger) {
	*f = finder{l, l.projector.projected(), f.arena[:0], f.keys[:0], f.filter}
}

// find looks up the references, ids and idempotency keys that decoded commands would use, and sets
// the field unused of each command. It is called once after begin.
func (f *finder) find(commands []prepared) {
	for i := range commands {
		c, first := &commands[i], len(f.keys)
		if c.Parsed && c.Language == juno.LanguageJournal {
			f.name(c)
		}
		c.unused = unusedReferences{f.upto, f.keys[first:]}
	}
	// The filters of the sorted files exclude most unused keys without a read.
	excluded := f.l.store.ExcludeReferences(&f.filter, f.keys, f.upto)
	for i := range commands {
		u := &commands[i].unused
		u.keys, excluded = f.untilUsed(u.keys, excluded), excluded[len(u.keys):]
		slices.SortFunc(u.keys, bytes.Compare)
	}
}

// untilUsed returns the keys of a command that precede the first used one, at which execution of
// the command usually stops. excluded[i] is true if keys[i] is already known to be unused.
// untilUsed also stops at an error without reporting it: execution reads that key again, and gets
// the error itself.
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

// name adds the keys that a journal command will look up, roughly in the order in which execution
// reads them.
func (f *finder) name(c *prepared) {
	// A wrong client is harmless: execution then asks for other keys than the ones found here.
	client, _ := f.l.views.Signer(c.Command.Command.Key)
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

// add takes the arena with one more key appended to it, and adds that key to f.keys.
func (f *finder) add(arena []byte) {
	f.arena, f.keys = arena, append(f.keys, arena[len(f.arena):])
}
