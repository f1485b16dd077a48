package transaction

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/reach"
)

// attach returns q with the buffered writes attached, so that it reads their effects. of is the
// parsed form of q.
func (s *Session) attach(ctx context.Context, q juno.Query, of *reach.Query) (juno.Query, error) {
	b := &s.buffer
	switch {
	// The query shows the effects of untried programs or of sweeps, so they must be pinned first.
	case b.untried || b.showsUnpinnedSweep(of):
		if err := s.pinShown(ctx, complete(b.items), q.At); err != nil {
			return q, err
		}
	// Save the nodes from executing many items again: a query that no item can affect gets no
	// writes, and a query of balances gets their sums.
	case b.summarize().exact > repeatedMax:
		if keys, confined := of.Keys(); confined && !b.writesAny(keys) {
			return q, nil
		}
		if accounts, ok := of.Balances(); ok {
			return s.attachSums(ctx, q, accounts), nil
		}
	}
	steps, err := s.stepsToRead(ctx, q, of)
	if err != nil || len(steps) == 0 {
		return q, err
	}
	return s.writes(steps, nil).Attach(q), checkBatch(b.count, b.bytes)
}

// stepsToRead returns the steps that represent the buffered writes in a query. If COMMIT would send
// one group, the only step is normally that group, because the grouping decides which rows share a
// log index, and their numbers.
func (s *Session) stepsToRead(
	ctx context.Context, q juno.Query, of *reach.Query,
) ([]query.Step, error) {
	b := &s.buffer
	if accounts, ok := of.Balances(); ok && !b.untried {
		return b.stepsFor(accounts), nil
	}
	// A payment must have its id before the application can see it.
	if showsPayments(q.Text) {
		b.identify()
	}
	items := complete(b.items)
	if len(items) < 2 || b.logged != "" || !fitsGroup(ctx, b, items, nil) {
		return stepsOf(items), nil
	}
	if slices.ContainsFunc(items, (*item).runsProgram) {
		// A pin applies only to a step of its own, so check the pins with separate steps first. If
		// one fails, return those steps, so that the query fails too. Untried programs also stay
		// separate, as they may need more gas than one command has.
		found, _, err := s.trySteps(ctx, query.Report{}, nil, items, q.At)
		refused := slices.ContainsFunc(found, func(f finding) bool { return isRefused(f.Outcome) })
		if err != nil || refused || b.untried {
			return stepsOf(items), err
		}
	}
	c, err := together(items)
	return []query.Step{{Command: c.Text}}, err
}

// showsPayments reports whether a query may show the id of a payment.
func showsPayments(text string) bool {
	text = strings.ToLower(text)
	return strings.Contains(text, "transfers") || strings.Contains(text, "postings")
}
