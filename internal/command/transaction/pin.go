package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// pinUntried gives programs the digests of what a query is about to show of them.
func (s *Session) pinUntried(ctx context.Context, items []*item, at juno.Index) error {
	if !slices.ContainsFunc(items, (*item).runsProgram) {
		return nil
	}
	found, _, err := s.trySteps(ctx, query.Report{}, nil, items, at)
	if slices.ContainsFunc(found, func(f finding) bool { return isRefused(f.Outcome) }) {
		return nil // the query fails, and shows nothing
	}
	for _, f := range found {
		if f.item.runsProgram() {
			f.item.moves = f.moves
		}
	}
	return err
}

// pinGroup makes a group of items apply only if their programs move what their trials moved.
func (s *Session) pinGroup(ctx context.Context, c *journal.Command, items []*item) error {
	if !slices.ContainsFunc(items, func(it *item) bool { return it.moves != "" }) {
		return nil
	}
	if len(items) == 1 {
		c.Moves = items[0].moves
		return nil
	}
	// Only the ledger computes a digest. That of the group is the right one at an entry at which
	// each program has its own.
	whole := &item{}
	whole.Text = c.String()
	at := juno.Index(0)
	for _, tried := range [][]*item{items, {whole}} {
		found, head, err := s.trySteps(ctx, query.Report{}, nil, tried, at)
		if err != nil {
			return err
		}
		for _, f := range found {
			if isRefused(f.Outcome) {
				return Refused(f.Outcome)
			}
			if f.item == whole {
				c.Moves = f.moves
			}
		}
		at = head.Index
	}
	return nil
}

// checkPin returns the refusal that an item would get now.
func (s *Session) checkPin(ctx context.Context, it *item) error {
	found, _, err := s.trySteps(ctx, query.Report{}, nil, []*item{it}, 0)
	if err == nil && len(found) > 0 && isRefused(found[0].Outcome) {
		return Refused(found[0].Outcome)
	}
	return err
}
