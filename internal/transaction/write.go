package transaction

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/journal"
)

// Statement is an INSERT, a COPY or a command, with the settings that it runs under.
type Statement struct {
	*juno.Write
	Mode Mode
	// Request is the number that the application chose for the first command; 0: none. Numbers is
	// for how many commands it holds; 0: any.
	Request juno.RequestID
	Numbers int
	// Isolation is the level of a statement outside a block.
	Isolation Isolation
	// Locking says that the query of the rows has FOR UPDATE.
	Locking bool
	// Untried says that the commands have cosigners or a gas limit. A trial knows neither, so only
	// the commit judges them.
	Untried bool
	// Implicit says that the application has not opened the block that the statement is in.
	Implicit bool
	// Query reads the rows of INSERT … SELECT, at quorum or better; nil: Ledger.Query.
	Query func(context.Context, juno.Query) (juno.Rows, error)
}

const returnReference = "Return reference, which is generated if the row has none."

// Write executes or buffers a statement. With an error, none of its rows is in the buffer, nor in
// the ledger unless Committed names it. Otherwise Result.Err says whether it succeeded.
func (s *Session) Write(ctx context.Context, st Statement) (*Result, error) {
	if s.state == Failed {
		return nil, ErrAborted
	}
	if err := s.CheckWrite("a write"); err != nil {
		return nil, err
	}
	s.NoteQuery()
	mode, err := st.Mode, error(nil)
	if s.state == Open || mode == Strict {
		if mode, err = s.Mode(ctx, mode); err != nil {
			return nil, err
		}
	}
	column := needsCommit(st.Write)
	switch {
	case s.state == Idle:
	case column != "" && mode == Strict && !st.Implicit:
		return nil, fail("0A000", "RETURNING %s is not known before COMMIT", column).
			advise(returnReference)
	case column != "" && s.Buffered() > 0:
		return nil, fail("0A000", "RETURNING %s is not known before COMMIT, and earlier writes "+
			"wait for it", column).advise(returnReference)
	case mode == Immediate && s.Buffered() > 0:
		return nil, fail("25001", "%s is immediate, and earlier writes wait for COMMIT",
			ModeSetting)
	}
	buffered := s.state == Open && mode != Immediate && column == ""
	if s.state == Idle && st.Rows != nil && (st.Locking || st.Isolation == Serializable) {
		s.Begin(Serializable) // so that its query is recorded
		s.clock = clock{began: wallClock()}
		defer func() { s.block = block{} }()
	}
	if err := s.fill(ctx, &st); err != nil {
		return nil, err
	}
	switch {
	case len(st.Texts) == 0:
		return &Result{write: st.Write}, nil
	case s.buffer.repeated != 0:
		return nil, repeatedAmongWrites(s.buffer.repeated)
	case buffered:
		return s.writeBuffered(ctx, &st)
	}
	var r *Result
	if s.reads.any() || mode == Strict && len(st.Texts) > 1 {
		r, err = s.writeWhole(ctx, &st)
	} else {
		r, err = s.writeRows(ctx, &st)
	}
	if err == nil && s.state == Open {
		others := len(s.applied) > 0
		if s.noteApplied(r.outcomes); !st.Implicit {
			err = s.noteRepeated(ctx, &st, r, others)
		}
	}
	return r, err
}

// fill computes the rows of INSERT … SELECT.
func (s *Session) fill(ctx context.Context, st *Statement) error {
	if st.Rows == nil {
		return nil
	}
	s.locked = s.locked || st.Locking && s.state != Idle
	if err := s.advance(ctx); err != nil {
		return err
	}
	ctx = s.Timed(ctx, *st.Rows, false)
	q, err := s.Read(ctx, *st.Rows)
	if err != nil {
		return err
	}
	if st.Query == nil {
		st.Query = s.ledger.Query
	}
	rows, err := st.Query(ctx, q)
	if err != nil {
		return err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := st.Add(row); err != nil {
			return fail("22023", "row %d: column %v", len(st.Texts)+1, err).
				advise("Nothing of the statement was written.")
		}
	}
	return rows.Err()
}

// with returns a buffer with the rows of a statement, and the defaults that it asks for.
func (b buffer) with(st *Statement, date journal.Date) (buffer, error) {
	var d defaults
	generated := b.generated
	if returns(st.Write, "date") {
		d.date = date
	}
	if returns(st.Write, "reference") {
		d.reference = randomName
	}
	if d.reference != nil && b.request != 0 { // sent again, it has to be the same command
		d.reference = func() string {
			generated++
			return fmt.Sprintf("request-%d-%d", b.request, generated)
		}
	}
	b, err := b.add(st.Write, d)
	b.generated = generated
	return b, err
}

// writeRows sends each row, or each entry of postings, as a command of its own.
func (s *Session) writeRows(ctx context.Context, st *Statement) (*Result, error) {
	b, err := buffer{request: st.Request}.with(st, 0)
	if err != nil {
		return nil, err
	}
	if n := len(b.items); st.Request != 0 && st.Numbers != 0 && n > st.Numbers {
		e := fail("22023", "%d rows under a number for %d", n, st.Numbers)
		return nil, e.advise(fmt.Sprintf("SET juno.rows = %d, and then SHOW juno.request.", n))
	}
	texts := make([]string, len(b.items))
	for i, it := range b.items {
		texts[i] = it.Text
		if len(it.Text) > juno.CommandTextBytesMax && it.entry != nil {
			return nil, fail("54000", "the entry of row %d takes %d bytes, at most %d",
				it.rows[0]+1, len(it.Text), juno.CommandTextBytesMax)
		}
	}
	r := &Result{write: st.Write}
	if r.outcomes, err = s.submit(ctx, st.Request, texts); err != nil {
		return nil, err
	}
	for i, it := range b.items {
		o := r.outcomes[i]
		if it.unique && o.Replayed && st.Request == 0 {
			o = duplicate(it, o)
		}
		if !it.optional || !isDuplicate(o) {
			r.add(it, o, 0, s.ledger.Client())
		}
	}
	return r.sorted(), nil
}

// duplicate returns the refusal of a row that repeats the entry of an earlier outcome.
func duplicate(it *item, first juno.Outcome) juno.Outcome {
	if it.entry == nil {
		return repeatedCommand(first.Index)
	}
	return refusal(juno.CodeReference, "reference %q was used by entry %d for the same content",
		it.entry.Reference, first.Index)
}

// writeBuffered adds a statement to the block.
func (s *Session) writeBuffered(ctx context.Context, st *Statement) (*Result, error) {
	s.time = wallClock()
	b, err := s.numbered(ctx, s.buffer, st.Request)
	if err != nil {
		return nil, err
	}
	if b, err = b.with(st, journal.DateOf(s.time)); err != nil {
		return nil, err
	}
	r := &Result{write: st.Write, Buffered: true}
	var last juno.Outcome
	if st.Untried {
		err = checkSize(b.items)
	} else {
		b, last, err = s.admit(ctx, b)
	}
	if err != nil {
		return nil, rowError(st, err)
	}
	if st.Into == "" && len(b.newest()) == 0 {
		r.Rows, r.Buffered = []Row{{Number: 1, Outcome: last}}, false // a replay
	}
	for _, it := range b.newest() {
		o := juno.Outcome{Result: juno.Result{Status: juno.StatusOK}}
		o.Result.Value = last.Result.Value
		r.add(it, o, 0, s.ledger.Client())
	}
	s.buffer = b
	return r.sorted(), nil
}

// rowError says which row of a statement a trial refused.
func rowError(st *Statement, err error) error {
	refused, ok := errors.AsType[*refusedItem](err)
	if !ok {
		return err
	}
	e := Refused(refused.outcome)
	switch {
	case refused.earlier:
		e.Message = "an earlier write of the transaction is refused now: " + e.Message
		e.Refusal = nil
	case st != nil && len(st.Texts) > 1 && refused.item != nil:
		e.Message = fmt.Sprintf("row %d was refused: %s", refused.item.rows[0]+1, e.Message)
	}
	return e
}

// writeWhole sends a statement at once as one command, under the preconditions of the block.
func (s *Session) writeWhole(ctx context.Context, st *Statement) (*Result, error) {
	if mode, err := s.Mode(ctx, Atomic); err != nil {
		return nil, err
	} else if mode == Immediate {
		return nil, fail("0A000", "a write after a SERIALIZABLE or locked read needs rules "+
			"version %d", juno.RulesJournal).advise("An administrator runs juno upgrade.")
	}
	b, err := buffer{request: st.Request}.with(st, 0)
	if err == nil && st.Request != 0 {
		b.logged, _, err = s.logged(ctx, st.Request)
	}
	if err == nil && st.SkipConflicts {
		b, err = s.withoutDuplicates(ctx, b)
	}
	r := &Result{write: st.Write}
	if err != nil || len(b.items) == 0 {
		return r, rowError(st, err)
	}
	o, culprit, err := s.commit(ctx, b)
	if err != nil {
		return nil, err
	}
	r.outcomes = []juno.Outcome{o}
	if isRefused(o) && culprit != nil && !returns(st.Write, "status", "error_code") {
		return nil, rowError(st, &refusedItem{item: culprit, outcome: o})
	}
	for op, it := range b.items {
		r.add(it, o, op, s.ledger.Client())
	}
	return r.sorted(), nil
}

// withoutDuplicates leaves out the rows that ON CONFLICT skips. Other refusals are left for the
// commit.
func (s *Session) withoutDuplicates(ctx context.Context, b buffer) (buffer, error) {
	b, _, err := s.admit(ctx, b)
	if _, refused := errors.AsType[*refusedItem](err); refused {
		err = nil
	}
	return b, err
}

// noteApplied remembers a statement of a block that was sent at once, and lets reads see it.
func (s *Session) noteApplied(outcomes []juno.Outcome) {
	p, ok := spanOf(outcomes)
	if ok {
		s.applied = append(s.applied, p)
	}
	for _, o := range outcomes {
		if o.Err == nil && (!o.Replayed || s.snapshot != 0) { // a replay names an earlier entry
			s.snapshot = max(s.snapshot, o.Index)
		}
	}
	if p.last != 0 {
		s.reads.rebase(p.last)
	}
}
