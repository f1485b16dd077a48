package transaction

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/query/nearby"
	"juno/internal/sql/writes"
)

// Statement is an INSERT, a COPY or a command, with the settings that it runs under.
type Statement struct {
	*juno.Write
	Mode Mode
	// Request is the request number that the application chose for the first command, or 0. Numbers
	// is how many consecutive numbers it has reserved; 0 means any number.
	Request juno.RequestID
	Numbers int
	// Resent is the result of Session.Resent for an earlier transaction that the driver sent
	// together with the statement, or 0.
	Resent juno.Index
	// Isolation is the level of a statement outside a block.
	Isolation Isolation
	// Locking says that the query of the rows has FOR UPDATE.
	Locking bool
	// Untried says that the commands have cosigners or a gas limit. A trial supports neither, so
	// only the commit checks such commands.
	Untried bool
	// Implicit says that the application has not opened the block that the statement is in.
	Implicit bool
	// ShowsOutcomes says that the front end shows the outcome of each row, also without RETURNING.
	ShowsOutcomes bool
	// Deferred allows Write to leave the trial of a buffered INSERT to Settle or Commit, because
	// the application does not see the result before then.
	Deferred bool
	// Brief says that the caller needs only the number of the applied rows of an INSERT without
	// RETURNING, and the first refusals. See Result.Rows.
	Brief bool
	// Query reads the rows of INSERT … SELECT, at quorum consistency or better. If it is nil,
	// Ledger.Query is used.
	Query func(context.Context, juno.Query) (juno.Rows, error)
	// Notes are the front end's own notes on the statement, such as the warnings of a file that it
	// reads. Like the notes of the query, they can stop the write.
	Notes []query.Note
}

// Write executes or buffers a statement. After an error, none of its rows is in the buffer, and
// none is in the ledger unless Committed or the error names it, or the outcome is unknown. Without
// an error, Result.Err says whether it succeeded.
func (s *Session) Write(ctx context.Context, st Statement) (r *Result, err error) {
	if s.state == Failed {
		return nil, ErrAborted
	}
	if err := s.CheckWrite("a write"); err != nil {
		return nil, err
	}
	defer func() { err = OfWrite(err) }()
	ctx = nearby.Writing(ctx, st.Rows != nil)
	s.NoteQuery()
	s.begun = s.state == Open
	if err := s.checkRules(ctx, &st); err != nil {
		return nil, err
	}
	buffered := s.state == Open
	if !buffered {
		defer s.end()
	} else if err := st.checkInBlock(); err != nil {
		return nil, err
	}
	// An INSERT … SELECT outside a block must still be checked against its query if it is
	// serializable or locks rows. Run it in a block of its own.
	if s.state == Idle && st.Rows != nil && (st.Locking || st.Isolation == Serializable) {
		s.state, s.level = Open, Serializable // so that its query is recorded
		s.clock = clock{began: wallClock()}
	}
	notes, err := s.fill(ctx, &st)
	if err == nil {
		err = s.reserve(ctx, st.Write)
	}
	if err == nil && buffered { // a buffer has the items of all rows
		err = s.memory.Grow(ctx, s.memoryBytes()+s.growing.WholeMemory(st.Write))
	}
	if err != nil {
		return nil, err
	}
	defer func() {
		if r != nil {
			r.Notes, r.Warnings = notes, append(r.Warnings, s.warningsOfSkipped(ctx)...)
		}
		s.skipped = skipped{}
	}()
	switch {
	case len(st.Texts) == 0:
		return &Result{write: st.Write}, nil
	// A write may not follow a replay, except in an implicit block; see reference.go.
	case s.repeated.inBlock && !st.Implicit:
		return nil, s.refuseAfterReplay(ctx, &st)
	case buffered:
		return s.writeBuffered(ctx, &st)
	}
	r, err = s.writeAtOnce(ctx, &st)
	if err == nil {
		s.repeated.note(repetition{numbered: st.Request != 0}, r.outcomes...)
		err = s.nameReplays(ctx, r)
	}
	return r, err
}

// checkInBlock refuses a statement that cannot wait for COMMIT.
func (st *Statement) checkInBlock() error {
	if st.Mode == Immediate {
		return fail("25001", "cannot write in a transaction while %s is immediate", ModeSetting).
			advise("Write outside a transaction, or run SET LOCAL " + ModeSetting +
				" = strict after BEGIN.")
	}
	if st.Implicit { // its rows can wait for the commit
		return nil
	}
	if column := namedBeforeCommit(st); column != "" {
		return notKnownBeforeCommit(column)
	}
	return nil
}

// rowsBetweenChecks is after how many rows of a growing statement CheckRows looks at its size.
const rowsBetweenChecks = 1024

// CheckRows is called after each row that is added to a statement. It reserves the row's memory,
// and refuses a statement that has to be atomic and is too large, before all of it is in memory.
func (s *Session) CheckRows(ctx context.Context, w *juno.Write, mode Mode) error {
	if err := s.reserve(ctx, w); err != nil {
		return err
	}
	switch {
	case len(w.Texts)%rowsBetweenChecks != 0, mode == Immediate:
		return nil
	case w.Into == "postings": // several rows are one command, and each takes 16 bytes of it
		return checkBatch(0, s.buffer.bytes+16*len(w.Texts))
	}
	return checkBatch(s.buffer.count+len(w.Texts), 0)
}

// fill computes the rows of INSERT … SELECT, and returns the notes of its query.
func (s *Session) fill(ctx context.Context, st *Statement) ([]query.Note, error) {
	if err := checkNotes(st.Write, st.Notes); err != nil || st.Rows == nil {
		return nil, err
	}
	traits := TraitsOf(st.Rows.Text)
	ctx = s.Timed(ctx, traits, st.Rows.Args, false)
	q, err := s.Read(ctx, *st.Rows, traits)
	if err != nil {
		return nil, err
	}
	if st.Query == nil {
		st.Query = s.ledger.Query
	}
	rows, err := st.Query(nearby.Deciding(ctx), q)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	notes, err := Fill(st.Write, rows, func() error { return s.CheckRows(ctx, st.Write, st.Mode) })
	// Unlocked rows are right all the same, and COMMIT checks that they have not changed.
	if s.leftUnlocked {
		notes = append(notes, query.HarmlessWarnings(RowsNotLocked)...)
	}
	return notes, err
}

// writeBuffered adds a statement to the block.
func (s *Session) writeBuffered(ctx context.Context, st *Statement) (r *Result, err error) {
	// A deferred statement is not tried now. That requires that its result does not depend on the
	// trial: it is an INSERT, ON CONFLICT cannot skip any of its rows, and none can be a replay.
	deferred := st.Deferred && st.Into != "" && !st.SkipConflicts && st.Request == 0 &&
		!st.awaitsCommit() && !returns(st.Write, replayedColumn)
	if !deferred {
		if err := s.Settle(ctx); err != nil {
			return nil, err
		}
	}
	b := &s.buffer
	before := b.mark
	defer func() {
		if err != nil {
			b.restore(before)
		}
	}()
	b.independent = st.Implicit
	if err := s.addToBlock(ctx, st); err != nil {
		return nil, err
	}
	var replays []finding
	if st.Untried {
		b.untried, b.tried = true, len(b.items)
	} else if !deferred {
		replays, err = s.admitStatement(ctx, st)
	}
	if err == nil {
		err = cmp.Or(s.checkRepeated(st, b, b.items[before.length:]), s.checkSize(b))
	}
	added := liveOf(b.items[before.length:])
	// The trial has reported the keys of items that are not plain, so they can be locked now.
	if err == nil && slices.ContainsFunc(added, func(it *item) bool { return it.keys != nil }) {
		err = s.lockGuarded(ctx, added)
	}
	if err == nil { // the trial has added its findings
		err = s.reserve(ctx, nil)
	}
	if err != nil {
		return nil, err
	}
	return s.bufferedResult(ctx, st, added, replays)
}

// bufferedResult returns the result of a statement that has added some items to the block, and
// whose other rows are replays.
func (s *Session) bufferedResult(
	ctx context.Context, st *Statement, added []*item, replays []finding,
) (*Result, error) {
	b, r := &s.buffer, newResult(st)
	r.grow(len(added))
	for _, f := range replays {
		r.add(f.item, f.Outcome, 0, s.ledger.Client())
	}
	if err := s.nameReplays(ctx, r); err != nil {
		return nil, err
	}
	r.Buffered = len(added) > 0 || len(replays) == 0
	r.untried, r.resent, r.Awaited = st.Untried, b.logged != "", st.awaitsCommit()
	if r.Awaited {
		s.awaited = append(s.awaited, awaited{r, namedBeforeCommit(st), added, replays})
	}
	if len(added) > 0 && !r.resent && !r.untried && returns(st.Write, replayedColumn) {
		b.shownAsNew = true
	}
	for _, it := range added {
		o := juno.Outcome{Result: juno.Result{Status: juno.StatusOK, Value: it.shown(it.value)}}
		r.add(it, o, 0, s.ledger.Client())
		s.observed.addResult(it)
		if it.repeatsEntry() || it.replaces != nil && it.isPeriodic() {
			r.Warnings = append(r.Warnings, fmt.Sprintf("the postings of reference %q repeat "+
				"those of an earlier statement, and are added to its entry; write the equal lines "+
				"of an entry in one statement", it.entry.Reference))
		}
	}
	return r.sorted(), nil
}

// addToBlock puts the rows of a statement into the buffer.
func (s *Session) addToBlock(ctx context.Context, st *Statement) error {
	b := &s.buffer
	first := len(b.items)
	s.time = wallClock()
	if err := s.Number(ctx, st.Request); err != nil {
		return err
	}
	// identifies says that the payments need their ids now: the application asks for them, or a
	// resend must take them from its first commit.
	identifies := returns(st.Write, idColumn, writes.GeneratedKey) || b.logged != ""
	date := journal.DateOf(s.time)
	// The commit supplies the date and the id of an awaited row. Generating them here would make a
	// retry a different command.
	if st.awaitsCommit() {
		date, identifies = 0, false
	}
	if err := b.addStatement(st, date); err != nil {
		return err
	}
	if identifies {
		b.identify()
	} else {
		b.identifyReturned(st)
	}
	if err := checkEach(b.items[first:]); err != nil {
		return err
	}
	if !st.SkipConflicts { // refuse an oversized block before its trial
		if err := checkBatch(b.count, b.bytes); err != nil {
			return err
		}
	}
	return s.lockGuarded(ctx, b.items[first:])
}

// lockGuarded locks the guarded keys of new items at REPEATABLE READ, where a concurrent write of
// them would fail the transaction. If the block has no snapshot yet, it takes one after the wait.
func (s *Session) lockGuarded(ctx context.Context, items []*item) error {
	if s.level != RepeatableRead {
		return nil
	}
	if err := s.lockWritten(ctx, s.guarded(items), nil, lockExclusive); err != nil {
		return err
	}
	_, err := s.Snapshot(ctx)
	return err
}

// admitStatement tries the statement that was added last, and returns its replays. At the first
// replay of the transaction, it checks that none of the buffered items would pay twice.
func (s *Session) admitStatement(ctx context.Context, st *Statement) ([]finding, error) {
	b, checked := &s.buffer, s.repeated.entry != 0
	replays, err := s.admit(ctx, b)
	for _, f := range replays {
		s.repeated.note(repetition{inBlock: true}, f.Outcome)
	}
	// Earlier items were checked at the first replay, or when they were added.
	if err != nil || len(replays) == 0 || checked {
		return replays, err
	}
	return replays, s.checkRepeated(st, b, b.items)
}

// Settle tries the writes whose trial was deferred; see Statement.Deferred. If one is refused,
// Error.Write has the number of its statement.
func (s *Session) Settle(ctx context.Context) error {
	_, err := s.admit(ctx, &s.buffer)
	return err
}

// Unsettled reports whether a write was deferred, and is not tried yet.
func (s *Session) Unsettled() bool { return s.buffer.tried < len(s.buffer.items) }

// checkSize refuses a buffer that cannot be committed whole.
func (s *Session) checkSize(b *buffer) error {
	if b.request == 0 && !b.untried {
		return checkBatch(b.count, b.bytes)
	}
	if b.count == 0 {
		return nil
	}
	return checkGroup(b.live())
}

// checkEach refuses an entry that is longer than a command can be.
func checkEach(items []*item) error {
	for _, it := range items {
		if len(it.Text) > juno.CommandTextBytesMax && it.entry != nil {
			return fail("54000", "the entry of row %d takes %d bytes, at most %d",
				it.rows[0]+1, len(it.Text), juno.CommandTextBytesMax)
		}
	}
	return nil
}
