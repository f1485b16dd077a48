package importer

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/bookfile"
	"juno/internal/journal"
)

// idleRoundsMax is how often commands are submitted again without one of them getting through. A
// round lasts as long as the client waits for a quorum.
const idleRoundsMax = 3

// Result counts what an import did, also if it ended early.
type Result struct {
	Added int
	// Replayed counts the entries that reached the ledger between the check and their submission.
	Replayed int
}

// chunk is a run of commands, with the cells that they come from.
type chunk struct {
	texts []string
	cells []bookfile.Cell
	size  int
}

// refusedError is a command of a chunk that the ledger refused.
type refusedError struct {
	cell  bookfile.Cell
	cause string
}

// Error returns the refusal.
func (e *refusedError) Error() string { return e.cause }

// Apply creates the missing currencies and accounts and posts the missing entries. progress, which
// may be nil, counts those entries.
func (p *Plan) Apply(ctx context.Context, progress juno.Progress) (r Result, err error) {
	for texts := range slices.Chunk(slices.Concat(p.Currencies, p.Accounts), chunkEntries) {
		if err := p.submit(ctx, &chunk{texts: texts}, &Result{}); err != nil {
			return r, err
		}
	}
	if p.Known == p.Entries {
		return r, nil
	}
	// The next chunk is prepared while the ledger works on the last one.
	chunks := make(chan *chunk)
	reading, stop := context.WithCancel(ctx)
	defer stop()
	var readErr error
	go func() {
		defer close(chunks)
		readErr = p.readChunks(reading, chunks)
	}()
	for c := range chunks {
		if err != nil {
			continue
		}
		if err = p.submit(ctx, c, &r); err != nil {
			stop()
		} else if progress != nil {
			progress(r.Added+r.Replayed, p.Entries-p.Known)
		}
	}
	if refused, ok := errors.AsType[*refusedError](err); ok {
		return r, p.file.Errorf(refused.cell, "the ledger changed after the check, and refused "+
			"the entry: %s", refused.cause)
	}
	if err == nil {
		err = readErr
	}
	return r, err
}

func (p *Plan) readChunks(ctx context.Context, chunks chan<- *chunk) error {
	c, n := &chunk{}, -1
	send := func() error {
		select {
		case chunks <- c:
			c = &chunk{}
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	var st journal.Statement
	var text []byte
	err := p.file.Each(func(e *bookfile.Entry) error {
		if n++; p.known[n] {
			return nil
		}
		p.statement(e, &st)
		text = st.AppendContent(text[:0])
		c.texts, c.cells = append(c.texts, string(text)), append(c.cells, e.DateCell)
		if c.size += len(text); len(c.texts) == chunkEntries || c.size > chunkBytes {
			return send()
		}
		return nil
	})
	if err != nil || len(c.texts) == 0 {
		return err
	}
	return send()
}

// submit sends a chunk until every command of it is in the ledger.
func (p *Plan) submit(ctx context.Context, c *chunk, r *Result) error {
	places := make([]int, len(c.texts))
	for i := range places {
		places[i] = i
	}
	texts, unknown := c.texts, map[int]bool{}
	for idle := 0; len(texts) > 0; {
		outcomes, err := p.ledger.Submit(ctx, texts, juno.Batch, nil)
		again := places
		if err == nil {
			again, err = c.count(outcomes, places, unknown, r)
		}
		if idle++; len(again) < len(places) {
			idle = 0
		}
		switch {
		case len(again) == 0:
			return nil
		case ctx.Err() != nil:
			return ctx.Err()
		case !mayPass(err, idle) || idle == idleRoundsMax:
			return err
		}
		places, texts = again, make([]string, len(again))
		for i, place := range again {
			texts[i] = c.texts[place]
		}
	}
	return nil
}

// mayPass reports whether a failure can end by submitting again. Commands that a client sends
// twice can change their order, so that one is refused for money which the next one brings; that
// is worth another round as long as others get through.
func mayPass(err error, idle int) bool {
	if _, refused := errors.AsType[*refusedError](err); refused {
		return idle == 0
	}
	return slices.ContainsFunc([]error{
		juno.ErrUnknown, juno.ErrBusy, juno.ErrNoQuorum, juno.ErrReused, juno.ErrTooOld,
		juno.ErrMissing, context.DeadlineExceeded,
	}, func(passing error) bool { return errors.Is(err, passing) })
}

// count adds outcomes to a result. It returns the places of the commands that are not in the
// ledger, and why: an error of the connection rather than a refusal, which may follow from it.
func (c *chunk) count(
	outcomes []juno.Outcome, places []int, unknown map[int]bool, r *Result,
) (again []int, err error) {
	var refused error
	for i := range outcomes {
		o, place := &outcomes[i], places[i]
		switch {
		case o.Err != nil:
			if unknown[place] = true; err == nil {
				err = o.Err
			}
		case o.Result.Status == juno.StatusOK && o.Replayed && !unknown[place]:
			r.Replayed++
			continue
		case o.Result.Status == juno.StatusOK:
			r.Added++
			continue
		case c.cells == nil && o.Result.Code == juno.CodeExists: // by an earlier attempt
			continue
		case refused != nil:
		case c.cells == nil:
			refused = fmt.Errorf("%s: %s", c.texts[place], refusal(o.Result.Code, o.Result.Message))
		default:
			refused = &refusedError{c.cells[place], refusal(o.Result.Code, o.Result.Message)}
		}
		again = append(again, place)
	}
	if err == nil {
		err = refused
	}
	return again, err
}
