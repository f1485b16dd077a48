package importer

import (
	"context"
	"errors"
	"slices"

	"juno"
)

// conflicts are the refusals that another import of the same rows causes.
var conflicts = []juno.Code{juno.CodeReference, juno.CodeID, juno.CodeExists, juno.CodeConflict}

// guardedRoundsMax is how often an import is planned again only because its account has changed
// since the check (Plan.guards). A busy account has always changed, so the import then goes on
// without that condition.
const guardedRoundsMax = 2

// applyInTurn applies the plan. The ledger refuses a batch that is out of turn (see turns.go), or
// of which it already has a part. The file is then planned again, for as long as another writer
// makes progress.
func (p *Plan) applyInTurn(ctx context.Context, r *Result, progress func()) error {
	// stale counts the rounds after which nothing but the guarded balances seemed to have changed.
	for stale := 0; ; {
		if stale >= guardedRoundsMax {
			p.guards = nil
		}
		before := *r
		err := p.attempt(ctx, r, progress)
		refused, ok := errors.AsType[*refusedError](err)
		if !ok || !slices.Contains(conflicts, refused.code) {
			return p.explain(err)
		}
		next, failed := Check(ctx, p.ledger, p.file, p.client, p.options, nil)
		if failed != nil {
			return failed
		}
		// found counts the rows that have become known since the last plan, apart from the ones
		// that this attempt has counted.
		found := next.Known - p.Known - (r.Added + r.Replayed - before.Added - before.Replayed)
		found = max(found, 0)
		// If no other import has posted a row, taken a turn or created anything, a refused entry or
		// creation would be refused again. Any other refusal is retried, in the end without the
		// guards.
		if found == 0 && next.turn <= p.nextTurn() &&
			len(next.creations()) >= len(p.creations())-(r.Created-before.Created) {
			if refused.entry >= 0 || refused.entry == creation || stale == guardedRoundsMax {
				return p.explain(err)
			}
			stale++
		}
		// If the import's id is no longer free, the batch with the unknown outcome, or an earlier
		// one, was applied.
		if r.Unknown > 0 && next.id != p.id {
			r.noteID(p.id)
		}
		// After an attempt with an unknown outcome, the found rows count as this import's own.
		if r.Unknown > 0 {
			r.Added += found
		} else {
			r.Replayed += found
		}
		for _, note := range next.Notes {
			if !slices.Contains(p.Notes, note) {
				r.Notes = append(r.Notes, note)
			}
		}
		p, r.Unknown = next, 0
	}
}

// attempt applies the plan, unless another import has come first.
func (p *Plan) attempt(ctx context.Context, r *Result, progress func()) error {
	defer p.dropSpool() // another attempt has another plan
	if p.commands() == 0 && !p.restates {
		return nil
	}
	return p.applyBatches(ctx, r, progress)
}
