package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
)

// expectationsMax is the most keys that the preconditions of a commit name. A commit that depends
// on more expects the whole ledger to be unchanged.
const expectationsMax = 20_000

// dependence is the state that must be unchanged for the commit of some items to succeed. Its lists
// of keys are sorted.
type dependence struct {
	items []*item
	// guarded has the written keys that nobody may have changed after the snapshot.
	guarded []statekey.Key
	// read has all keys that the recorded reads depend on, unless whole is set.
	read  []statekey.Key
	whole bool // the commit depends on the whole ledger
	// valued has the keys from which commands computed the values that they returned. It is filled
	// only at SERIALIZABLE, where such a value counts as the result of a read.
	valued []statekey.Key
}

func (d *dependence) any() bool { return d.whole || len(d.guarded)+len(d.read)+len(d.valued) > 0 }

// depends reports whether the block has read something that its writes may depend on: it has
// recorded a query, or has seen accounts at REPEATABLE READ.
func (s *Session) depends() bool { return s.reads.any() || s.repeatable() && s.observed.any() }

// repeatable reports whether written keys are compared with the snapshot, as at REPEATABLE READ.
// SERIALIZABLE does not need that: it checks what it has read, and its commands execute on the
// newest state.
func (s *Session) repeatable() bool { return s.level == RepeatableRead && s.snapshot != 0 }

// guarded returns the keys that items write and that REPEATABLE READ protects.
func (s *Session) guarded(items []*item) []statekey.Key {
	return slices.DeleteFunc(writtenKeys(items), func(k statekey.Key) bool { return !s.guards(k) })
}

// guards reports whether a concurrent change of a written key could be lost: the block overwrites
// the key, or the application may have read it.
func (s *Session) guards(k statekey.Key) bool {
	return k.Overwritten() || s.observed.has(k) && k != statekey.Labels
}

// dependence returns what must be unchanged for items to commit.
func (s *Session) dependence(items []*item) *dependence {
	d := &dependence{items: items}
	if s.repeatable() {
		d.guarded = s.guarded(items)
	}
	d.read, d.whole = s.reads.keys()
	// At SERIALIZABLE, the value that a command has returned counts as a read of the keys that the
	// command read.
	for _, it := range d.items {
		if s.level == Serializable && it.keys != nil && it.shown(it.value) != "" {
			d.valued = append(d.valued, it.keys.Read...)
			// Leave out the keys that the item also writes. A payment reads the balances that it
			// changes, but payments commute.
			d.read = append(d.read, slices.DeleteFunc(slices.Clone(it.keys.Read),
				func(k statekey.Key) bool { return slices.Contains(it.keys.Written, k) })...)
		}
	}
	d.read, d.valued = statekey.Sorted(d.read), statekey.Sorted(d.valued)
	d.whole = d.whole || slices.Contains(d.read, statekey.Everything)
	return d
}

// check verifies a dependence at the newest entry. It returns that entry, and the preconditions
// which ensure that the check still holds when the commit applies. Checking first keeps most lost
// races out of the log. If the reads were too many to keep, check uses the entry of the first read
// instead of the newest one; see validate.
func (s *Session) check(
	ctx context.Context, d *dependence,
) (expect []journal.Expectation, at juno.Index, err error) {
	at, err = s.validate(ctx)
	if err == nil {
		expect, err = s.preconditions(ctx, d, at)
	}
	d.whole = d.whole || len(expect) > expectationsMax
	if d.whole {
		expect = []journal.Expectation{{Since: at}}
	}
	return expect, at, err
}

func concurrentWrite(k statekey.Key) error {
	return serializationFailure("a concurrent write changed " + k.Describe())
}

func changedRead() error {
	return serializationFailure("a concurrent write changed what the transaction read")
}
