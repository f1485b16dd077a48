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
const repeatedMax = 16

// kept identifies the writes that the nodes hold for the first upto items of a buffer. The zero
// value covers no item.
type kept struct {
	name juno.Hash
	upto int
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
// those writes do not cover yet. It asks the nodes to keep these earlier items too. After an error
// the buffer has no kept writes.
func (s *Session) tryAfterKept(
	ctx context.Context, b *buffer, items []*item, at juno.Index,
) ([]finding, juno.Head, error) {
	k := &b.summary.kept
	before := stepsOf(complete(b.items[k.upto:b.tried]))
	r := query.Report{Keys: true, Sums: true, Keep: true, After: k.name, From: len(before)}
	*k = kept{}
	found, head, err := s.trySteps(ctx, r, before, items, at)
	if err == nil {
		*k = kept{s.writes(before, items).Kept(&r, head.Index), b.tried}
	}
	return found, head, err
}
