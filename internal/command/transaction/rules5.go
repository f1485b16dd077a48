package transaction

import (
	"context"
	"maps"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/command/statekey"
	"juno/internal/query"
	"juno/internal/sql/reach"
)

// keyProtocol is the protocol from rules version 5 on. A trial says which keys each command reads
// and writes, and a precondition can name any key.
type keyProtocol struct{ batchProtocol }

// repeatedMax is how many earlier commands the trial of a statement may execute again. Beyond that,
// the nodes are asked to keep the writes of the block in memory, so that the next trial can
// continue from them. Most transactions are shorter, and so leave nothing on a node.
const repeatedMax = 16

// kept identifies the writes that the nodes hold for the first upto items of a buffer. The zero
// value covers no item.
type kept struct {
	name juno.Hash
	upto int
}

// try implements protocol. Each trial repeats the earlier writes, as net changes where it can. If
// it would have to execute more than repeatedMax items again, the nodes keep the writes instead.
func (p keyProtocol) try(ctx context.Context, b *buffer, at juno.Index) (report, error) {
	return b.tryNext(func(items []*item) ([]finding, juno.Head, error) {
		// The keys of a plain item follow from its text, so only other items need them reported.
		keys := slices.ContainsFunc(items, func(it *item) bool { return !it.plain })
		m := b.summarize()
		// A trial executes the first m.exact items again, or all tried items if a new one is not
		// plain.
		if len(items) == 0 || m.exact <= repeatedMax && (!keys || b.tried <= repeatedMax) {
			r := query.Report{Keys: keys, Sums: keys && p.reportsSums()}
			return p.trySteps(ctx, r, b.stepsBefore(items), items, at)
		}
		resumed := m.kept.upto > 0
		found, head, err := p.tryAfterKept(ctx, b, items, at)
		// The nodes may have lost the kept writes, or those may be outdated. The failure has reset
		// m.kept, so the second call sends all items.
		if err != nil && resumed && ctx.Err() == nil {
			return p.tryAfterKept(ctx, b, items, at)
		}
		return found, head, err
	})
}

// tryAfterKept tries items after the writes that the nodes keep, and after the tried items that
// those writes do not cover yet. It asks the nodes to keep these earlier items too. After an error
// the buffer has no kept writes.
func (p keyProtocol) tryAfterKept(
	ctx context.Context, b *buffer, items []*item, at juno.Index,
) ([]finding, juno.Head, error) {
	k := &b.summary.kept
	before := stepsOf(complete(b.items[k.upto:b.tried]))
	r := query.Report{
		Keys: true, Sums: p.reportsSums(), Keep: true, After: k.name, From: len(before),
	}
	*k = kept{}
	found, head, err := p.trySteps(ctx, r, before, items, at)
	if err == nil {
		*k = kept{p.writes(before, items).Kept(&r, head.Index), b.tried}
	}
	return found, head, err
}

// learn implements protocol by a trial. It ignores a refusal, which the commit will report.
func (p keyProtocol) learn(ctx context.Context, items []*item) error {
	found, _, err := p.trySteps(ctx, query.Report{Keys: true}, nil, items, 0)
	for _, f := range found {
		if !f.item.plain && !isRefused(f.Outcome) {
			f.item.keys = f.keys
		}
	}
	return err
}

// attach implements protocol. If summary.exact exceeds repeatedMax and no item is untried, it saves
// the nodes from executing every item again: a query that no item can affect gets no writes, and a
// query of balances gets sums if the nodes report them.
func (p keyProtocol) attach(
	ctx context.Context, q juno.Query, of *reach.Query,
) (juno.Query, error) {
	b := &p.buffer
	long := !b.untried && b.summarize().exact > repeatedMax
	if keys, confined := of.Keys(); long && confined && !b.writesAny(keys) {
		return q, nil
	}
	if accounts, ok := of.Balances(); long && ok && p.reportsSums() {
		return p.attachSums(ctx, q, accounts), nil
	}
	return p.batchProtocol.attach(ctx, q, of)
}

// guards reports whether a concurrent change of a written key could be lost: the block overwrites
// the key, or the application may have read it.
func (p keyProtocol) guards(k statekey.Key) bool {
	return k.Overwritten() || p.observed.has(k) && k != statekey.Labels
}

// widen implements protocol. At SERIALIZABLE, the value that a command has returned counts as a
// read of the keys that the command read.
func (p keyProtocol) widen(d *dependence, _ *buffer) {
	for _, it := range d.items {
		if p.level == Serializable && it.keys != nil && it.value != "" {
			d.valued = append(d.valued, it.keys.Read...)
			// Leave out the keys that the item also writes. A payment reads the balances that it
			// changes, but payments commute.
			d.read = append(d.read, slices.DeleteFunc(slices.Clone(it.keys.Read),
				func(k statekey.Key) bool { return slices.Contains(it.keys.Written, k) })...)
		}
	}
	d.read, d.valued = statekey.Sorted(d.read), statekey.Sorted(d.valued)
	d.whole = d.whole || slices.Contains(d.read, statekey.Everything)
}

// preconditions implements protocol. It compares the digests of the keys at the snapshot and at the
// entry at. A changed guarded key fails the commit. A changed key of d.valued fails it only if a
// value differs too. The preconditions are then the digests of the guarded and the read keys at
// that entry.
func (p keyProtocol) preconditions(
	ctx context.Context, d *dependence, at juno.Index,
) (expect []journal.Expectation, err error) {
	now, err := p.states(ctx, slices.Concat(d.guarded, d.read, d.valued), at)
	then := now
	if err == nil && at != p.snapshot {
		then, err = p.states(ctx, slices.Concat(d.guarded, d.valued), p.snapshot)
	}
	if err != nil {
		return nil, err
	}
	changed := func(k statekey.Key) bool { return now[k] != then[k] || k == statekey.Everything }
	if i := slices.IndexFunc(d.guarded, changed); i >= 0 {
		return nil, concurrentWrite(d.guarded[i])
	}
	if err := p.checkEarlierReads(ctx, d.guarded, now); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(d.valued, changed) {
		err = p.checkValues(ctx, d.items, at)
	}
	// The sender cannot have read a balance that is hidden from it.
	hidden := func(k statekey.Key) bool { return now[k] == "" }
	guarded := slices.DeleteFunc(slices.Clone(d.guarded), hidden)
	for _, k := range statekey.Sorted(append(guarded, d.read...)) {
		name, state, ok := k.Expect(now[k])
		d.whole, expect = d.whole || !ok, append(expect, journal.Expectation{
			Account: name, State: state,
		})
	}
	return expect, err
}

// checkEarlierReads compares the guarded keys that the application has read before the snapshot
// moved. It returns a serialization failure if such a key's digest in now is not the one that the
// application knows.
func (p keyProtocol) checkEarlierReads(
	ctx context.Context, guarded []statekey.Key, now map[statekey.Key]string,
) error {
	earlier := make(map[juno.Index][]statekey.Key)
	for _, k := range guarded {
		if at := p.observed.knownAt(k); at != 0 && at < p.snapshot {
			earlier[at] = append(earlier[at], k)
		}
	}
	for _, at := range slices.Sorted(maps.Keys(earlier)) {
		then, err := p.states(ctx, earlier[at], at)
		if err != nil {
			return err
		}
		for _, k := range earlier[at] {
			if now[k] != then[k] {
				return concurrentWrite(k)
			}
		}
	}
	return nil
}

// states returns a digest of the state of each key at an entry. It omits the keys that the client
// may not read.
func (p keyProtocol) states(
	ctx context.Context, keys []statekey.Key, at juno.Index,
) (map[statekey.Key]string, error) {
	var all [][]juno.Value
	for part := range slices.Chunk(statekey.Sorted(keys), expectationsMax) {
		rows, _, err := p.ask(ctx, query.KeyStates(p.ledger.Client(), part, at))
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return query.ReadKeyStates(all)
}

// checkValues returns a serialization failure if a command has another value after an entry than at
// the snapshot. The application may have acted on that value as on the result of a query.
func (p keyProtocol) checkValues(ctx context.Context, items []*item, at juno.Index) error {
	var found [2][]finding
	for i, index := range []juno.Index{p.snapshot, at} {
		var err error
		if found[i], _, err = p.trySteps(ctx, query.Report{}, nil, items, index); err != nil {
			return err
		}
	}
	same := func(a, b finding) bool { return a.Result.Value == b.Result.Value }
	if !slices.EqualFunc(found[0], found[1], same) {
		return changedRead()
	}
	return nil
}
