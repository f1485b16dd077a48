package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/query"
)

// preconditions checks the keys of a dependence at the entry at, and returns preconditions that the
// guarded and the read keys stay as they are there. It sets d.whole if no precondition can name one
// of the keys.
//
// The check compares the digests of the keys at the snapshot and at that entry. A changed guarded
// key fails the commit. A changed key of d.valued fails it only if a value differs too.
func (s *Session) preconditions(
	ctx context.Context, d *dependence, at juno.Index,
) (expect []journal.Expectation, err error) {
	now, err := s.states(ctx, slices.Concat(d.guarded, d.read, d.valued), at)
	then := now
	if err == nil && at != s.snapshot {
		then, err = s.states(ctx, slices.Concat(d.guarded, d.valued), s.snapshot)
	}
	if err != nil {
		return nil, err
	}
	changed := func(k statekey.Key) bool { return now[k] != then[k] || k == statekey.Everything }
	if i := slices.IndexFunc(d.guarded, changed); i >= 0 {
		return nil, concurrentWrite(d.guarded[i])
	}
	if slices.ContainsFunc(d.valued, changed) {
		err = s.checkValues(ctx, d.items, at)
	}
	// The sender cannot have read a balance that is hidden from it.
	hidden := func(k statekey.Key) bool { return now[k] == "" }
	guarded := slices.DeleteFunc(slices.Clone(d.guarded), hidden)
	// Nor does the status that it sees of an account depend on a hidden account above it.
	read := slices.DeleteFunc(slices.Clone(d.read), func(k statekey.Key) bool {
		return k.Kind() == statekey.Settings && hidden(k)
	})
	for _, k := range statekey.Sorted(append(guarded, read...)) {
		name, state, ok := k.Expect(now[k])
		d.whole, expect = d.whole || !ok, append(expect, journal.Expectation{
			Account: name, State: state,
		})
	}
	return expect, err
}

// states returns a digest of the state of each key at an entry. It omits the keys that the client
// may not read.
func (s *Session) states(
	ctx context.Context, keys []statekey.Key, at juno.Index,
) (map[statekey.Key]string, error) {
	var all [][]juno.Value
	for part := range slices.Chunk(statekey.Sorted(keys), expectationsMax) {
		rows, _, err := s.ask(ctx, query.KeyStates(s.ledger.Client(), part, at))
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return query.ReadKeyStates(all)
}

// checkValues returns a serialization failure if a command has another value after an entry than at
// the snapshot. The application may have acted on that value as on the result of a query.
func (s *Session) checkValues(ctx context.Context, items []*item, at juno.Index) error {
	var found [2][]finding
	for i, index := range []juno.Index{s.snapshot, at} {
		var err error
		if found[i], _, err = s.trySteps(ctx, query.Report{}, nil, items, index); err != nil {
			return err
		}
	}
	same := func(a, b finding) bool {
		return a.item.shown(a.Result.Value) == b.item.shown(b.Result.Value)
	}
	if !slices.EqualFunc(found[0], found[1], same) {
		return changedRead()
	}
	return nil
}
