package importer

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/outcome"
	"juno/internal/write/submit"
)

// errTooLarge ends the reading of a file that does not fit one atomic batch.
var errTooLarge = errors.New("the file does not fit one atomic batch")

func (r *Result) noteID(id string) {
	if !slices.Contains(r.IDs, id) {
		r.IDs = append(r.IDs, id)
	}
}

// applyBatches submits everything as one batch if it fits, and else chunk by chunk.
func (p *Plan) applyBatches(ctx context.Context, r *Result, progress func()) error {
	send := func(c *chunk) error { return p.submitAtomic(ctx, c, r, progress) }
	whole, err := p.whole(ctx)
	switch {
	case errors.Is(err, errTooLarge):
		r.InParts = true
		return p.eachChunk(ctx, send)
	case err != nil:
		return err
	}
	return send(whole)
}

// whole returns all commands of the plan, or errTooLarge.
func (p *Plan) whole(ctx context.Context) (*chunk, error) {
	all := &chunk{}
	err := p.readChunks(ctx, func(c *chunk) error {
		all.join(c)
		// The batch will have one more command, the import's record.
		if submit.CheckAtomic(1+p.commands(), headBytesMax+all.size) != nil {
			return errTooLarge
		}
		return nil
	})
	return all, err
}

// submitAtomic sends a chunk as an atomic batch, headed by the import's record if the plan has an
// id. The plan of an undo has none. It splits a batch that the ledger refuses as too expensive.
func (p *Plan) submitAtomic(ctx context.Context, c *chunk, r *Result, progress func()) error {
	sent := c
	if p.id != "" {
		if err := p.checkTurn(ctx); err != nil {
			return err
		}
		sent = new(chunk)
		sent.add(p.head(c), record)
		sent.join(c)
	}
	outcomes, err := p.decide(ctx, sent, r)
	if err != nil {
		return err
	}
	// The culprit is the command for which the ledger has refused the batch, or -1.
	culprit := submit.Culprit(outcomes)
	if culprit < 0 {
		for i := range outcomes {
			switch {
			case sent.entries[i] == creation:
				r.Created++
			case sent.entries[i] == record:
				p.parts++
				p.tookTurn = !outcomes[i].Replayed
				r.noteID(p.id)
			// Moves, links, tags and prices are not counted.
			case sent.entries[i] < 0:
			// After an attempt with an unknown outcome, a replay is taken for this import's own
			// entry, and counts as added.
			case outcomes[i].Replayed && r.Unknown == 0:
				r.Replayed++
			default:
				r.Added++
			}
		}
		r.Unknown = 0
		progress()
		return nil
	}
	result := &outcomes[culprit].Result
	if result.Code != juno.CodeBatch || len(c.texts) <= 1 {
		return sent.refused(culprit, result)
	}
	// The batch was too expensive, so send it in halves. Only the ledger knows the gas and the
	// memory that a batch takes.
	r.InParts = true
	half := len(c.texts) / 2
	first := &chunk{texts: c.texts[:half], entries: c.entries[:half]}
	if err := p.submitAtomic(ctx, first, r, progress); err != nil {
		return err
	}
	rest := &chunk{texts: c.texts[half:], entries: c.entries[half:]}
	return p.submitAtomic(ctx, rest, r, progress)
}

// decide submits a chunk as an atomic batch until the ledger has applied or refused it. It makes up
// to idleRoundsMax attempts if the failures are temporary. If it returns no error, no outcome has
// one.
func (p *Plan) decide(ctx context.Context, c *chunk, r *Result) ([]juno.Outcome, error) {
	for round, anyUnknown := 1, false; ; round++ {
		outcomes, err := p.ledger.SubmitEach(ctx, c.texts, juno.Atomic, nil)
		i := slices.IndexFunc(outcomes, func(o juno.Outcome) bool { return o.Err != nil })
		if i >= 0 {
			err = outcomes[i].Err
		}
		if errors.Is(err, juno.ErrUnknown) {
			r.Unknown, anyUnknown = len(c.texts), true
		}
		if err == nil || ctx.Err() != nil || !mayPass(err) || round == idleRoundsMax {
			return outcomes, outcome.AfterRetry(err, anyUnknown)
		}
	}
}

// Written says what an import that failed has left in the ledger.
func (p *Plan) Written(r Result) string {
	done, all := r.Added+r.Replayed, p.Entries-p.Known
	stopped := fmt.Sprintf("stopped after %d of %d entries", done, all)
	switch {
	case r.Unknown > 0:
		stopped += fmt.Sprintf(", and the next %d commands may be applied, all or none", r.Unknown)
	case r.Added+r.Created+len(r.IDs) == 0:
		return "nothing was written"
	default:
		stopped += fmt.Sprintf(" and %d new accounts and currencies", r.Created)
		if line := p.lineOfMissing(done); line != "" {
			stopped += fmt.Sprintf(", before the entry of line %s", line)
		}
	}
	return stopped + "; the same command adds the rest"
}
