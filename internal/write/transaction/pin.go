package transaction

import (
	"context"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/sql/reach"
)

// onlySweeps reports whether an item has a sweep, and no other statement whose amounts depend on
// the state. Its trial does not pin such an item. The application has not seen the amounts, so the
// sweep may take what the account has at COMMIT, and concurrent payments cause no conflict.
func (it *item) onlySweeps() bool {
	return it.runsProgram() && it.Journal != nil &&
		!slices.ContainsFunc(it.Journal.Statements, func(st journal.Statement) bool {
			e := &st.Entry
			return st.Pays() && st.Verb != journal.Post || e.Program != "" || e.Prorata
		})
}

// shown returns the part of an item's value in a trial that the application gets before COMMIT. It
// lacks the amounts of sweeps that the trial does not pin, because COMMIT computes them again.
func (it *item) shown(value string) string {
	if value != "" && it != nil && it.onlySweeps() {
		_, value = journal.CutSweepValues(value)
	}
	return value
}

func (it *item) isPinned() bool { return it.moves != "" }

func (it *item) isUnpinnedSweep() bool { return !it.isPinned() && it.onlySweeps() }

// showsUnpinnedSweep reports whether a query may show amounts that COMMIT would compute again.
func (b *buffer) showsUnpinnedSweep(of *reach.Query) bool {
	var sweeps buffer
	for _, it := range b.summarize().sweeps {
		if !it.isPinned() {
			sweeps.items = append(sweeps.items, it)
		}
	}
	if sweeps.tried = len(sweeps.items); sweeps.tried == 0 {
		return false
	}
	keys, confined := of.Keys()
	return !confined || sweeps.writesAny(keys)
}

// pinShown pins the programs and sweeps among items, some of which may have had no trial, before a
// query at the entry at shows their effects.
func (s *Session) pinShown(ctx context.Context, items []*item, at juno.Index) error {
	if !slices.ContainsFunc(items, (*item).runsProgram) {
		return nil
	}
	found, _, err := s.trySteps(ctx, query.Report{Keys: true, Sums: true}, nil, items, at)
	if slices.ContainsFunc(found, func(f finding) bool { return isRefused(f.Outcome) }) {
		return nil // the query fails, and shows nothing
	}
	for _, f := range found {
		if f.item.runsProgram() {
			f.item.moves = f.moves
		}
		// The amounts of a sweep may have changed since its first trial.
		if f.item.onlySweeps() {
			f.item.changes, f.item.sums, f.item.triedAt = f.changes, f.sums, at
			s.buffer.summary = summary{}
		}
	}
	return err
}

// pinGroup makes a group of items apply only if their programs move what their trials moved.
// owners has the item of each statement.
func (s *Session) pinGroup(ctx context.Context, c *journal.Command, items, owners []*item) error {
	if !slices.ContainsFunc(items, (*item).isPinned) {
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
