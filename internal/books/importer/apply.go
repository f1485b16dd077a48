package importer

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// idleRoundsMax is how often commands are submitted without one of them getting through, before the
// import gives up. A round lasts as long as the client waits for a quorum.
const idleRoundsMax = 3

// Result counts what an import did, also if it ended early.
type Result struct {
	Added int
	// Replayed counts the entries that reached the ledger between the check and their submission.
	Replayed int
	// Created counts the currencies and accounts that atomic batches created.
	Created int
	// Unknown counts the commands of an atomic batch whose outcome is unknown.
	Unknown int
	// InParts says that the file was past the limit of one atomic batch.
	InParts bool
	// IDs has the id of the import if it wrote an atomic batch, and a further id for each later
	// plan that wrote one under a new id.
	IDs []string
	// Notes are the additional notes of such later plans.
	Notes []string
}

// chunk is a sequence of commands. entries has, for each text, the number of its entry in the file,
// or one of the negative constants below.
type chunk struct {
	texts   []string
	entries []int
	size    int
}

func (c *chunk) add(text string, entry int) {
	c.texts, c.entries = append(c.texts, text), append(c.entries, entry)
	c.size += len(text)
}

func (c *chunk) join(next *chunk) {
	c.texts, c.entries = append(c.texts, next.texts...), append(c.entries, next.entries...)
	c.size += next.size
}

// These values of chunk.entries mark commands that post no entry of the file.
const (
	creation   = -1 - iota // creates a currency or an account, or is part of an undo
	move                   // moves a known row to other accounts
	annotation             // stores links, a tag or a price, or takes an opening balance back
	record                 // heads an atomic batch
)

func (p *Plan) creations() []string { return slices.Concat(p.Currencies, p.Accounts) }

// commands counts the commands of the plan, without its records.
func (p *Plan) commands() int {
	return len(p.Currencies) + len(p.Accounts) + p.Entries - p.Known + len(p.withdrawals) +
		len(p.moves) + len(p.links) + len(p.tags) + len(p.Prices)
}

// Apply creates the missing currencies and accounts and posts the missing entries. progress, which
// may be nil, counts those entries.
func (p *Plan) Apply(ctx context.Context, progress juno.Progress) (r Result, err error) {
	report := func() {
		if progress != nil {
			progress(r.Added+r.Replayed, p.Entries-p.Known)
		}
	}
	// Report the total at once, because a single atomic batch reports nothing until it has ended.
	report()
	err = p.applyInTurn(ctx, &r, report)
	return r, err
}

// eachChunk is like readChunks, but prepares the next chunk while the ledger works on the last one.
func (p *Plan) eachChunk(ctx context.Context, send func(*chunk) error) (err error) {
	chunks := make(chan *chunk)
	reading, stop := context.WithCancel(ctx)
	defer stop()
	var readErr error
	go func() {
		defer close(chunks)
		readErr = p.readChunks(reading, func(c *chunk) error {
			select {
			case chunks <- c:
				return nil
			case <-reading.Done():
				return reading.Err()
			}
		})
	}()
	for c := range chunks {
		// After a failure, drain the channel. Its closing shows that readErr has been set.
		if err != nil {
			continue
		}
		if err = send(c); err != nil {
			stop()
		}
	}
	return cmp.Or(err, readErr)
}

// readChunks hands all commands of the plan to send, in order. The creations have chunks of their
// own.
func (p *Plan) readChunks(ctx context.Context, send func(*chunk) error) error {
	c := &chunk{}
	flush := func() error {
		full := c
		if c = new(chunk); len(full.texts) == 0 || ctx.Err() != nil {
			return ctx.Err()
		}
		return send(full)
	}
	add := func(text string, entry int) error {
		c.add(text, entry)
		if len(c.texts) == chunkEntries || c.size > chunkBytes {
			return flush()
		}
		return nil
	}
	for _, text := range p.creations() {
		if err := add(text, creation); err != nil {
			return err
		}
	}
	if err := flush(); err != nil {
		return err
	}
	for _, text := range p.Prices {
		if err := add(text, annotation); err != nil {
			return err
		}
	}
	if err := p.eachMissing(add); err != nil {
		return err
	}
	for i, texts := range [][]string{p.withdrawals, p.moves, p.links, p.tags} {
		for _, text := range texts {
			if err := add(text, [...]int{annotation, move, annotation, annotation}[i]); err != nil {
				return err
			}
		}
	}
	return flush()
}

// eachMissing calls add with the command of each missing entry.
func (p *Plan) eachMissing(add func(text string, entry int) error) error {
	switch {
	case p.Known == p.Entries:
		return nil
	case p.spool != nil:
		return p.spool.each(add)
	}
	return p.eachMissingEntry(func(n int, _ *bookfile.Entry, st *journal.Statement) error {
		return add(st.String(), n)
	})
}

// mayPass reports whether submitting again may get past a failure.
func mayPass(err error) bool {
	return slices.ContainsFunc([]error{
		juno.ErrUnknown, juno.ErrBusy, juno.ErrNoQuorum, juno.ErrReused, juno.ErrTooOld,
		juno.ErrMissing, context.DeadlineExceeded,
	}, func(passing error) bool { return errors.Is(err, passing) })
}
