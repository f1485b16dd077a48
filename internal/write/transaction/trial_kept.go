package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/query"
)

// repeatedMax is how many earlier commands the trial of a statement may execute again. Beyond that,
// the nodes are asked to keep the writes of the block in memory, so that the next trial can
// continue from them. Most transactions are shorter, and so leave nothing on a node.
const repeatedMax = 8

// kept identifies the writes that the nodes hold for the first upto items of a buffer. The zero
// value covers no item.
type kept struct {
	name juno.Hash
	upto int
	// tried has the steps that the last trial has applied after those items, and withTried names
	// the writes that include them.
	tried     []query.Step
	withTried juno.Hash
}

// resume returns the name of the kept writes with which a trial can begin, and the steps that must
// follow them. steps has the items from upto on. They differ from the tried steps if an item
// has been dropped or changed since, or if a probe stood for it.
func (k *kept) resume(steps []query.Step) (juno.Hash, []query.Step) {
	same := func(a, b query.Step) bool { return a.Command == b.Command }
	if n := len(k.tried); n > 0 && n <= len(steps) && slices.EqualFunc(k.tried, steps[:n], same) {
		return k.withTried, steps[n:]
	}
	return k.name, steps
}

// tryAt asks what the next items of a buffer would do after an entry, 0 for the newest. Each trial
// repeats the earlier writes, as net changes where it can. If it would have to execute more than
// repeatedMax items again, the nodes keep the writes instead.
func (s *Session) tryAt(ctx context.Context, b *buffer, at juno.Index) (report, error) {
	return b.tryNext(func(items []*item) ([]finding, juno.Head, error) {
		// The keys of a plain item follow from its text, so only other items need them reported.
		keys := slices.ContainsFunc(items, func(it *item) bool { return !it.plain })
		m := b.summarize()
		// A trial executes the first m.exact items again, or all tried items if a new one is not
		// plain.
		if len(items) == 0 || m.exact <= repeatedMax && (!keys || b.tried <= repeatedMax) {
			r := query.Report{Keys: keys, Sums: keys}
			return s.trySteps(ctx, r, b.stepsBefore(items), items, at)
		}
		resumed := m.kept.upto > 0
		found, head, err := s.tryAfterKept(ctx, b, items, at)
		// The nodes may have lost the kept writes, or those may be outdated. The failure has reset
		// m.kept, so the second call sends all items.
		if err != nil && resumed && ctx.Err() == nil {
			return s.tryAfterKept(ctx, b, items, at)
		}
		return found, head, err
	})
}

// tryAfterKept tries items after the writes that the nodes keep, and after the tried items that
// those writes do not cover yet. It asks the nodes to keep all of these too. After an error the
// buffer has no kept writes.
func (s *Session) tryAfterKept(
	ctx context.Context, b *buffer, items []*item, at juno.Index,
) ([]finding, juno.Head, error) {
	k := &b.summary.kept
	after, before := k.resume(stepsOf(complete(b.items[k.upto:b.tried])))
	r := query.Report{Keys: true, Sums: true, Keep: true, After: after, From: len(before)}
	*k = kept{}
	found, head, err := s.trySteps(ctx, r, before, items, at)
	if err != nil {
		return found, head, err
	}
	w := s.writes(before, items)
	*k = kept{name: w.Kept(&r, head.Index), upto: b.tried}
	if !slices.ContainsFunc(found, func(f finding) bool { return isRefused(f.Outcome) }) {
		k.tried, k.withTried = w.Steps[r.From:], w.KeptWithTried(&r, head.Index)
	}
	return found, head, nil
}
