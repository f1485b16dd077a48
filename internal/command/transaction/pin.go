package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// pinUntried pins the programs among items, some of which may have had no trial, before a query at
// the entry at shows their effects.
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
// owners has the item of each statement.
func (s *Session) pinGroup(ctx context.Context, c *journal.Command, items, owners []*item) error {
	if !slices.ContainsFunc(items, func(it *item) bool { return it.moves != "" }) {
		return nil
	}
	if len(items) == 1 {
		c.Moves = items[0].moves
		return nil
	}
	// Only the ledger can compute the digest of the group. So try the pinned items first, and then
	// the whole group at the same entry: its digest then covers the same payments.
	whole := &item{}
	whole.Text = c.String()
	at := juno.Index(0)
	for _, tried := range [][]*item{items, {whole}} {
		found, head, err := s.trySteps(ctx, query.Report{}, nil, tried, at)
		if err != nil {
			return err
		}
		for _, f := range found {
			switch refused := isRefused(f.Outcome); {
			case refused && f.item == whole:
				culprit := locate(&f.Result, owners)
				return refusedItem(culprit, f.Outcome)
			case refused:
				return Refused(f.Outcome)
			case f.item == whole:
				c.Moves = f.moves
			}
		}
		at = head.Index
	}
	return nil
}

// checkPin tries a pinned item again, and returns the refusal that it would get now, if any.
func (s *Session) checkPin(ctx context.Context, it *item) error {
	found, _, err := s.trySteps(ctx, query.Report{}, nil, []*item{it}, 0)
	if err == nil && len(found) > 0 && isRefused(found[0].Outcome) {
		return Refused(found[0].Outcome)
	}
	return err
}
