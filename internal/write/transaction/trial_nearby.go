package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/query/nearby"
)

// try is like tryAt, but saves a round trip to distant nodes. Normally several nodes must
// agree on the result of a trial. Here the nearest node alone may claim that plain payments apply.
// Their result comes from their text, and COMMIT executes them anyway. So a false claim only
// postpones a refusal to COMMIT, as a concurrent write does. If that node reports a problem, the
// trial is repeated with a quorum.
func (s *Session) try(ctx context.Context, b *buffer, at juno.Index) (report, error) {
	if !s.commitDecides(b) {
		return s.tryAt(ctx, b, at)
	}
	hint := &nearby.Hint{OneNode: true}
	r, err := s.tryAt(nearby.With(ctx, hint), b, at)
	if !hint.Unverified.Load() {
		return r, err
	}
	fails := func(f finding) bool { return isRefused(f.Outcome) || f.Replayed }
	if err != nil || slices.ContainsFunc(r.findings, fails) {
		return s.tryAt(ctx, b, at)
	}
	// The node's answer is unverified, so the snapshot must not advance with it. See head.
	s.triedAhead = s.moves(b)
	return report{upto: r.upto}, nil
}

// commitDecides reports whether it is safe to leave a refusal of the untried items to COMMIT. That
// is so if they are inserted entries whose trial can only pass them as they are, or fail the whole
// transaction. With a savepoint, ON CONFLICT or a possible replay, the transaction could go on
// without them. It also reports false under a request number, and after an item that is not plain.
func (s *Session) commitDecides(b *buffer) bool {
	if s.state != Open || b != &s.buffer || len(s.savepoints) > 0 ||
		b.independent || b.request != 0 || b.summarize().exact > 0 {
		return false
	}
	return !slices.ContainsFunc(b.items[b.tried:], func(it *item) bool {
		return it.entry == nil || it.optional || !it.unique && !it.unnamed
	})
}

// head returns the entry for a new snapshot. A session whose reads may be stale must still see the
// state that its writes were tried on.
func (s *Session) head(ctx context.Context) (juno.Head, error) {
	if !s.triedAhead {
		return s.ledger.Head(ctx)
	}
	_, head, err := s.ask(ctx, juno.Query{Text: "SELECT 1"})
	return head, err
}
