package shell

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/sql/dialect"
	"juno/internal/write/transaction"
	"juno/internal/write/typed"
)

// Package transaction has the rules of transactions, and the statements that control them have
// PostgreSQL's syntax. This file connects the two to the shell.

// signingLedger is a Ledger that can report how it will sign its next command.
type signingLedger interface {
	Numbered
	// NextRequest returns the request number that SetRequest has chosen for the next command, or 0
	// if there is none.
	NextRequest() juno.RequestID
	// Cosigned reports whether commands get a gas limit, or signatures of other clients
	// (cosigners). A transaction tests each buffered write with a dry run, which can take neither
	// into account.
	Cosigned() bool
}

// signing adapts the session's ledger to the interface transaction.Ledger.
type signing struct{ s *session }

// Client implements transaction.Ledger.
func (l signing) Client() string { return l.s.ledger.Identity().Client }

// Head implements transaction.Ledger. It runs a trivial query to get the current head, because
// Ledger.Head may be as old as the last result.
func (l signing) Head(ctx context.Context) (juno.Head, error) {
	rows, err := l.s.ledger.Query(ctx, juno.Query{Text: "SELECT 1"})
	if err != nil {
		return juno.Head{}, err
	}
	defer rows.Close()
	for more := true; more; {
		_, more = rows.Next()
	}
	return rows.Head(), rows.Err()
}

// CheckKey implements transaction.Ledger. The shell does not check its key.
func (signing) CheckKey(context.Context) error { return nil }

// Query implements transaction.Ledger. On a cluster it is a quorum read, whatever \quorum says.
func (l signing) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if cluster, ok := l.s.ledger.(Cluster); ok && !cluster.Quorum() {
		cluster.SetQuorum(true)
		defer cluster.SetQuorum(false)
	}
	return l.s.ledger.Query(ctx, q)
}

// Tables implements transaction.Ledger.
func (l signing) Tables(context.Context) []juno.TableInfo { return l.s.ledger.Schema().Tables }

// Submit implements transaction.Ledger.
func (l signing) Submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
) ([]juno.Outcome, error) {
	// The transaction may ask for another request number than the one that the ledger would use
	// next. Use that number for this submission only.
	if next := l.s.nextRequest(); first != 0 && first != next {
		numbered, ok := l.s.ledger.(signingLedger)
		if !ok {
			return nil, errors.New("this ledger numbers commands by itself")
		}
		numbered.SetRequest(first)
		defer numbered.SetRequest(next)
	}
	bar := l.s.bar("waiting for the ledger")
	defer bar.Stop()
	var progress juno.Progress
	if len(texts) > 1 {
		progress = bar.Report
	}
	return l.s.ledger.SubmitEach(ctx, texts, mode, progress)
}

func (s *session) nextRequest() juno.RequestID {
	if numbered, ok := s.ledger.(signingLedger); ok {
		return numbered.NextRequest()
	}
	return 0
}

func (s *session) cosigned() bool {
	ledger, ok := s.ledger.(signingLedger)
	return ok && ledger.Cosigned()
}

// submit runs a statement that writes. In a transaction, its commands are buffered until COMMIT.
// notes are the warnings of the files that it reads.
func (s *session) submit(
	ctx context.Context, w *juno.Write, notes []query.Note,
) (*transaction.Result, error) {
	if err := s.checkPresent(); err != nil {
		return nil, err
	}
	st := transaction.Statement{Write: w, Notes: notes, Mode: s.mode, Request: s.nextRequest()}
	// Untried skips the dry run; see signingLedger.Cosigned.
	st.Untried = s.cosigned()
	// A trial needs a client. If there is none, only SubmitEach can tell why.
	if s.ledger.Identity().Client == "" {
		_, err := s.ledger.SubmitEach(ctx, nil, juno.Batch, nil)
		return nil, cmp.Or(err, errors.New("no client signs in this shell"))
	}
	s.openImplicit()
	// Outside a block, the statement is a transaction of its own. The argument of Start is
	// readOnly, which is never the default in the shell.
	if s.txn.State() == transaction.Idle {
		s.txn.Start(false)
	}
	st.Implicit = s.implicit.open && s.file == nil // see showWrite
	st.ShowsOutcomes = true
	r, err := s.txn.Write(ctx, st)
	if e, ok := errors.AsType[*transaction.Error](err); ok && e.Refusal != nil {
		e.Hint = cmp.Or(s.accountHint(ctx, &e.Refusal.Result, w.Texts), e.Hint)
	}
	return r, err
}

// read starts a query, which in a transaction sees its snapshot and its writes.
func (s *session) read(ctx context.Context, q juno.Query) (juno.Rows, error) {
	traits := transaction.TraitsOf(q.Text)
	// Timed fixes the times that functions such as now() return. Its last argument is false because
	// an implicit transaction of the shell begins only with its first write.
	ctx = s.txn.Timed(ctx, traits, q.Args, false)
	// With juno.as_of, a query reads the past and not the transaction's snapshot. In a failed
	// transaction it goes on to Read, which refuses it.
	if s.asOf.index != 0 && s.txn.State() != transaction.Failed {
		q.At = s.asOf.index
		s.provable.started = q
		return s.ledger.Query(ctx, q)
	}
	// Cosigned writes get no dry run, so it is unknown which balances a program changes. Lock takes
	// no lock, but makes COMMIT check that the rows that are read from now on are unchanged.
	if s.cosigned() && s.txn.Isolation() == transaction.RepeatableRead {
		s.txn.Lock()
	}
	q, err := s.txn.Read(ctx, q, traits)
	if err != nil {
		return nil, err
	}
	s.provable.started = q
	return s.ledger.Query(ctx, q)
}

// controlWords begin the statements that control a transaction or its settings.
var controlWords = strings.Fields(
	"ABORT BEGIN COMMIT END LOCK RELEASE RESET ROLLBACK SAVEPOINT SET SHOW START")

// readControl parses such a statement. It returns nil for any other.
func readControl(text string) (*dialect.Statement, error) {
	word := firstWord(text) // empty if a comment comes first
	if word != "" && !slices.Contains(controlWords, strings.ToUpper(word)) {
		return nil, nil
	}
	// SET STATEMENT … FOR is the prefix of a query, and not a SET.
	if _, start, err := query.Cut(text); start > 0 || err != nil {
		return nil, nil
	}
	c, err := dialect.Read(text)
	if err != nil {
		// A text that begins with a comment may be any statement, so leave its error to the ledger.
		if word == "" {
			return nil, nil
		}
		return nil, &failedStatement{text, err}
	}
	switch c.Verb {
	case dialect.Begin, dialect.Commit, dialect.Rollback, dialect.Savepoint, dialect.Release,
		dialect.RollbackTo, dialect.Lock:
		return c, nil
	case dialect.Set, dialect.Reset, dialect.Show:
		if c.Name == transaction.ModeSetting || c.Name == timeZoneSetting ||
			c.Name == typed.AsOfSetting {
			return c, nil
		}
	}
	if c.Verb == dialect.Constraints || c.Verb == dialect.Snapshot {
		return nil, errors.New("the shell has neither SET CONSTRAINTS nor SET TRANSACTION SNAPSHOT")
	}
	if c.Verb == dialect.Set {
		return nil, &juno.QueryError{
			Message: "the shell has no setting " + c.Name, Offset: -1,
			Hint: `\? lists its commands, such as \quorum and \dialect`,
		}
	}
	return nil, nil
}

// control runs a statement that readControl has returned. In a failed transaction, only COMMIT,
// ROLLBACK and ROLLBACK TO are allowed.
func (s *session) control(ctx context.Context, c *dialect.Statement) (err error) {
	switch {
	case c.Verb == dialect.Commit || c.Verb == dialect.Rollback:
		return s.finish(ctx, c)
	case c.Verb == dialect.Savepoint && s.implicit.open:
		err = errors.New("SAVEPOINT can only be used in transaction blocks")
	case c.Verb == dialect.RollbackTo:
		if err = s.txn.RollbackTo(c.Name); err == nil {
			s.restore(s.block.saved[s.txn.Savepoints()])
		}
	case s.txn.State() == transaction.Failed:
		err = transaction.ErrAborted
	case c.Verb == dialect.Begin:
		err = s.begin(c)
	case c.Verb == dialect.Savepoint:
		if err = s.txn.Savepoint(c.Name, s.nextRequest()); err == nil {
			s.block.saved = append(s.block.saved[:s.txn.Savepoints()], s.save())
		}
	case c.Verb == dialect.Release:
		err = s.txn.Release(c.Name)
	case c.Verb == dialect.Lock:
		s.txn.Lock()
		s.note("warning: " + transaction.TableNotLocked)
	case c.Name == timeZoneSetting:
		return s.timeZone(c)
	case c.Name == typed.AsOfSetting:
		return s.travel(ctx, c)
	case c.Verb == dialect.Show:
		return s.showMode()
	default:
		err = s.setMode(c)
	}
	if err != nil {
		return err
	}
	return s.tag(c.Tag)
}

// begin runs BEGIN and SET TRANSACTION. The parser gives both the verb Begin, and leaves c.Name
// empty only for BEGIN.
func (s *session) begin(c *dialect.Statement) error {
	switch idle := s.txn.State() == transaction.Idle; {
	case idle && c.Name == "":
		s.beginBlock()
	// As in PostgreSQL, the block takes over the earlier writes of the same -c.
	case s.implicit.open && c.Name == "":
		if err := s.txn.StopAwaiting(); err != nil {
			return err
		}
		if err := s.releaseOutput(true); err != nil {
			return err
		}
	case idle:
		return errors.New("SET TRANSACTION can only be used in transaction blocks")
	case c.Name == "":
		s.note("warning: there is already a transaction in progress")
	}
	if c.ReadOnly || c.ReadWrite {
		if err := s.txn.SetReadOnly(c.ReadOnly); err != nil {
			return err
		}
	}
	return s.txn.SetIsolation(cmp.Or(transaction.Isolation(c.Isolation), s.txn.Isolation()))
}

func (s *session) beginBlock() {
	s.txn.Start(false)
	s.txn.Begin(transaction.ReadCommitted)
	s.block = block{lastingMode: s.mode}
	s.block.saved = []savedSettings{s.save()}
}

// block is the part of a transaction block that concerns the shell.
type block struct {
	// lastingMode is juno.transactions as it will be after COMMIT. SET LOCAL does not change it.
	lastingMode transaction.Mode
	// saved has the settings at BEGIN, followed by the settings at each savepoint.
	saved []savedSettings
}

// savedSettings has the settings that both ROLLBACK and ROLLBACK TO restore.
type savedSettings struct {
	zone              string
	asOf              past
	mode, lastingMode transaction.Mode
}

func (s *session) save() savedSettings {
	return savedSettings{s.sql.TimeZone, s.asOf, s.mode, s.block.lastingMode}
}

func (s *session) restore(to savedSettings) {
	s.sql.TimeZone, s.asOf = to.zone, to.asOf
	s.mode, s.block.lastingMode = to.mode, to.lastingMode
}

// finish runs COMMIT and ROLLBACK. As in PostgreSQL, COMMIT of a failed transaction rolls it back.
func (s *session) finish(ctx context.Context, c *dialect.Statement) error {
	state := s.txn.State()
	commit := c.Verb == dialect.Commit && state != transaction.Failed
	if state == transaction.Idle || s.implicit.open {
		s.note("warning: there is no transaction in progress")
		if s.implicit.open {
			if err := s.endImplicit(ctx, commit); err != nil {
				return err
			}
		}
		return s.tag(c.Tag)
	}
	started := s.now()
	o, err := s.endBlock(ctx, commit)
	switch {
	case err != nil:
		return err
	case !commit:
		return s.tag("ROLLBACK")
	// COMMIT itself wrote nothing to the log.
	case o.Index == 0:
		return s.tag("COMMIT")
	}
	// Each statement has shown its own value, except that a sweep gets its amounts only now.
	o.Result.Value, _ = journal.CutSweepValues(o.Result.Value)
	return s.committed(ctx, &o, s.now().Sub(started))
}

// endBlock commits or rolls back the open block.
func (s *session) endBlock(ctx context.Context, commit bool) (juno.Outcome, error) {
	// Whatever the outcome, reset the access mode and the clock for the next transaction.
	defer s.txn.Start(false)
	// Restore the settings from before the block. Its changes are applied again if it commits,
	// except a mode that SET LOCAL has set.
	settings, ended := s.save(), s.block
	settings.mode, s.block = ended.lastingMode, block{}
	s.restore(ended.saved[0])
	if !commit {
		s.txn.Rollback()
		return juno.Outcome{}, nil
	}
	o, err := s.txn.Commit(ctx)
	if err == nil {
		s.restore(settings)
	}
	return o, resendHint(err, "transaction")
}

// setMode runs SET and RESET of juno.transactions, which says whether rows apply one by one.
func (s *session) setMode(c *dialect.Statement) error {
	mode, err := s.initialMode, error(nil)
	if c.Verb == dialect.Set && !c.Default {
		mode, err = transaction.ParseMode(c.Value)
	}
	switch {
	case err != nil:
		return err
	case c.Local && s.txn.State() == transaction.Idle:
		return errors.New("SET LOCAL can only be used in transaction blocks")
	}
	s.mode = mode
	if !c.Local {
		s.block.lastingMode = mode
	}
	return nil
}

func (s *session) showMode() error {
	t := table(transaction.ModeSetting)
	t.Add(textValue(string(s.mode)))
	return s.answer(t)
}

// tag prints a command tag, such as COMMIT, in the formats for people.
func (s *session) tag(text string) error {
	if !s.format.forPeople() {
		return nil
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	fmt.Fprintln(out, text)
	return errors.Join(out.Flush(), out.close())
}

// abandon rolls back a block that is open when the shell ends, and returns the exit code. If that
// discards writes, a code of success becomes ExitFailed.
func (s *session) abandon(code int) int {
	buffered := s.txn.Buffered()
	s.txn.Rollback()
	if buffered == 0 {
		return code
	}
	s.say(s.screen.errStyle.bad("error:"), "the transaction was not committed: "+
		count(int64(buffered), "write is", "writes are")+" discarded")
	return cmp.Or(code, ExitFailed)
}

// resendHint adds advice to an error that leaves the outcome of a write unknown, and returns any
// other error unchanged. The usual advice is to send the write again under the same request number,
// which executes it at most once. what names the write, such as "statement".
func resendHint(err error, what string) error {
	if u, unknown := errors.AsType[*transaction.UnknownError](err); unknown {
		// A count of 0 marks an atomic batch, which cannot be sent again. The user must look it up.
		if u.Count == 0 {
			return fmt.Errorf("%w: the table commands has the %s from request_id %d on, once it "+
				"is in the log", err, what, u.First)
		}
		return fmt.Errorf("%w: use \\request %d, or --request %d, and the same %s",
			err, u.First, u.First, what)
	}
	return err
}

// advanceDeadlines lets the next statement see that pending entries (reservations of money) have
// reached their deadlines, even if no log entry has recorded that yet. It does nothing inside a
// transaction, whose queries must all see the same deadlines.
func (s *session) advanceDeadlines() {
	if s.txn.State() == transaction.Idle {
		s.ledger.AdvanceDeadlines()
	}
}
