package diff

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/query"
	"juno/internal/write/typed"
)

// entriesMax limits the entries that Why lists. Each costs up to one query for every halving of
// the range.
const entriesMax = 20

const (
	// entryText describes an entry. One without a command, such as the entry that records passed
	// deadlines, shows its kind and what it did to pending entries, as in "noop: auth-1 expired".
	entryText = "SELECT log_index, committed_at, " +
		"(SELECT client FROM commands WHERE log_index = ?1) AS actor, " +
		"coalesce((SELECT body FROM commands WHERE log_index = ?1), kind || ': ' || " +
		"(SELECT group_concat(DISTINCT reference || ' ' || event) FROM pending_changes " +
		"WHERE log_index = ?1), kind) AS command, %s AS caller FROM log WHERE log_index = ?1"
	callerText = "(SELECT caller FROM callers WHERE log_index = ?1)"
	// batchText gives the commands of an atomic batch.
	batchText = "SELECT client, body FROM commands WHERE log_index >= ?1 AND log_index <= ?2 " +
		"AND body IS NOT NULL ORDER BY log_index"
)

var entryColumns = []juno.Column{
	{Name: "log_index", Kind: juno.LogIndex},
	{Name: "committed_at", Kind: juno.Instant},
	{Name: "actor", Kind: juno.Text},
	{Name: "command", Kind: juno.Text},
	{Name: "caller", Kind: juno.Text},
}

// errEnough ends a search that has found more than entriesMax entries.
var errEnough = errors.New("more entries have changed the result than are listed")

// Why returns the first entries that have changed the result, oldest first, in the columns
// log_index, committed_at, actor, command and caller. It adds to c.Notes what the list may lack.
func (c *Comparison) Why(ctx context.Context) (*juno.FixedRows, error) {
	if c.unrelated != nil {
		return nil, fmt.Errorf("cannot search from the other copy: %w", c.unrelated)
	}
	s := search{Comparison: c, ctx: ctx, found: &juno.FixedRows{Shape: entryColumns, At: c.Later}}
	// The nodes of a ledger with earlier rules may not know the table callers.
	s.entryText = fmt.Sprintf(entryText, "NULL")
	if has, err := new(typed.Rules).HasCallers(ctx, c.later.ledger.Query, 0); err != nil {
		return nil, err
	} else if has {
		s.entryText = fmt.Sprintf(entryText, callerText)
	}
	whole := span{c.Earlier.Index, c.Later.Index, c.before, c.after}
	// The earlier side came from another copy, or had another clock than the search has.
	if c.foreign || query.MayReadClock(c.later.parts[0]) {
		var err error
		if whole.before, err = s.digestAt(whole.low); err != nil {
			return nil, err
		}
	}
	switch err := whole.bisect(s.digestAt, s.blame); {
	case errors.Is(err, errEnough):
		c.note("only the first %d entries are listed; the next is entry %d", entriesMax, s.next)
	case err != nil:
		return nil, err
	}
	if whole.high > whole.low {
		c.note("the search can miss a change that a later entry has undone")
	}
	return s.found, nil
}

// span is the entries after low, up to and including high, with the results at both ends.
type span struct {
	low, high     juno.Index
	before, after digest
}

// bisect calls found, in the order of the log, with spans of one entry whose ends differ.
func (s span) bisect(digestAt func(juno.Index) (digest, error), found func(span) error) error {
	switch {
	case s.before == s.after || s.high <= s.low:
		return nil
	case s.high == s.low+1:
		return found(s)
	}
	middle := s.low + (s.high-s.low)/2
	between, err := digestAt(middle)
	if err != nil {
		return err
	}
	if err := (span{s.low, middle, s.before, between}).bisect(digestAt, found); err != nil {
		return err
	}
	return span{middle, s.high, between, s.after}.bisect(digestAt, found)
}

// search is one run of Why.
type search struct {
	*Comparison
	ctx   context.Context
	found *juno.FixedRows
	next  juno.Index // the first entry that did not fit the list
	// entryText is the constant of that name, with the expression for the caller.
	entryText string
}

func (s *search) digestAt(at juno.Index) (digest, error) {
	found, err := s.later.read(s.ctx, at, nil)
	if err != nil {
		return digest{}, fmt.Errorf("the search has failed at entry %d: %w", at, err)
	}
	return found.digest, nil
}

// blame lists the entry at which the result has changed. A query at the first command of an atomic
// batch sees the whole batch, so any of its commands may be the cause.
func (s *search) blame(change span) error {
	entry, err := s.describe(change.high)
	if err != nil {
		return err
	}
	if change.high = entry.At.Index; change.high == change.low+1 {
		return s.list(entry)
	}
	if s.readsInside(change) {
		inside := func(at juno.Index) (digest, error) {
			found, err := s.later.read(query.WithInsideBatch(s.ctx), at, nil)
			return found.digest, err
		}
		return change.bisect(inside, s.listCommand)
	}
	// The end of the batch is read in the same way as its middle. Uncommitted writes show no log
	// index, for example, so their result may not be the committed one.
	digestAt, err := s.replayer(change, entry.At.Time)
	if err == nil {
		change.after, err = digestAt(change.high)
	}
	if s.ctx.Err() != nil {
		return s.ctx.Err()
	} else if err != nil || change.after == change.before {
		entry.Cells[0][3] = juno.TextValue(fmt.Sprintf("the atomic batch of entries %d to %d",
			change.low+1, change.high))
		return s.list(entry)
	}
	return change.bisect(digestAt, s.listCommand)
}

// readsInside reports whether the ledger can run the query in the middle of an atomic batch, as one
// in this process can. That takes no longer than any other query, whereas replayer executes the
// batch's beginning again for each step of the search.
func (s *search) readsInside(batch span) bool {
	found, err := s.later.read(query.WithInsideBatch(s.ctx), batch.low+1, nil)
	return err == nil && found.head.Index == batch.low+1
}

// listCommand lists the command of an atomic batch at which the result has changed.
func (s *search) listCommand(change span) error {
	entry, err := s.describe(change.high)
	if err != nil {
		return err
	}
	return s.list(entry)
}

// replayer returns a function that gives the result in the middle of an atomic batch, which was
// committed at the time at. A cluster shows no state there, so the query reads the batch's first
// commands as uncommitted writes. That fails if the reader may not see or send them.
func (s *search) replayer(batch span, at juno.Millis) (func(juno.Index) (digest, error), error) {
	commands, err := collect(s.ctx, s.later.ledger, juno.Query{
		Text: batchText, Args: juno.Args(juno.IndexValue(batch.low+1), juno.IndexValue(batch.high)),
	})
	if err != nil {
		return nil, err
	} else if juno.Index(len(commands.Cells)) != batch.high-batch.low {
		return nil, errors.New("some commands of the batch are hidden")
	}
	steps := make([]query.Step, len(commands.Cells))
	for i, row := range commands.Cells {
		steps[i].Command = row[1].Text
	}
	return func(index juno.Index) (digest, error) {
		r := s.later
		r.writes = &query.Writes{
			Client: commands.Cells[0][0].Text, Time: at, Steps: steps[:index-batch.low],
		}
		found, err := r.read(s.ctx, batch.low, nil)
		return found.digest, err
	}, nil
}

// describe returns the row of an entry. Its head is the end of the entry's atomic batch, if any.
func (s *search) describe(index juno.Index) (*juno.FixedRows, error) {
	entry, err := collect(s.ctx, s.later.ledger, juno.Query{
		Text: s.entryText, Args: juno.Args(juno.IndexValue(index)), At: index, Whole: true,
	})
	if err == nil && len(entry.Cells) == 0 {
		err = query.NoEntries(index, query.ArchiveHint)
	}
	return entry, err
}

func (s *search) list(entry *juno.FixedRows) error {
	if len(s.found.Cells) == entriesMax {
		s.next = juno.Index(entry.Cells[0][0].Integer)
		return errEnough
	}
	s.found.Add(entry.Cells[0]...)
	return nil
}
