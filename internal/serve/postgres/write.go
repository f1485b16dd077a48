package postgres

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/command/journal"
	"juno/internal/query"
	"juno/internal/query/reading"
	"juno/internal/sql/dialect"
	"juno/internal/sql/schema"
	"juno/internal/write/transaction"
)

// mayWrite returns an error unless the session may execute a write now.
func (s *session) mayWrite(c *dialect.Statement) error {
	switch {
	case !s.submits:
		return fail("25006", "cannot execute %s: this connection only reads", c.Tag).advise(
			fmt.Sprintf("The token %q has the role read. Writing needs a token with the role "+
				"submit.", s.caller.Token))
	case !s.writes:
		return fail("25006", "cannot execute %s: this connection only reads", c.Tag).advise(
			"A ledger wants a signature: juno shell --as CLIENT signs, or the server does, if " +
				"it is started with --sign-as CLIENT. An export or an archive takes no writes.")
	case s.settings.asOf != 0:
		return fail("25006", "cannot execute %s at entry %d", c.Tag, s.settings.asOf).
			advise("RESET juno.as_of returns to the present.")
	}
	if err := s.tx.CheckWrite(c.Tag); err != nil {
		return err
	}
	// Check now that the login may use the server's client. Otherwise a transaction would fail only
	// at COMMIT.
	client := s.server.options.Sign.Name()
	if err := caller.CheckSigner(s.scope, client); err != nil || s.settings.request == 0 {
		return err
	}
	return reading.CheckNumbering(s.context(), s.server.ledger.Query, client)
}

// describeWrite finds out what an INSERT or a CALL takes and returns.
func (s *session) describeWrite(p *prepared) error {
	var w *juno.Write
	err := s.parsingAgain(p.parsed, func() (err error) {
		w, err = s.ledger().DescribeWrite(p.query)
		return err
	})
	if err != nil {
		return err
	}
	for i, kind := range w.Parameters {
		if i < len(p.parameters) {
			p.parameters[i].take(kind)
			p.parameters[i].limit = isLimit(w, i)
		}
	}
	for i := range p.parameters {
		p.parameters[i].take(juno.Text)
	}
	p.columns = s.returned(w)
	return nil
}

// returned returns the result columns of a write's RETURNING, or nil if it has none.
func (s *session) returned(w *juno.Write) []column {
	if len(w.Returning) == 0 {
		return nil
	}
	columns, oids := make([]juno.Column, len(w.Returning)), make([]uint32, len(w.Returning))
	table := schema.Ledger(w.Into)
	for i, r := range w.Returning {
		columns[i] = r.Column
		// A column of the table has the type that a query gives it, which its kind may not tell.
		if n := table.Column(r.Of); n >= 0 {
			oids[i] = uint32(table.Columns[n].Type)
		}
	}
	return columnsOf(columns, oids, s.settings.exact)
}

// write is INSERT and CALL.
func (s *session) write(p *portal) error {
	c := p.of.statement
	if err := s.mayWrite(c); err != nil {
		return err
	}
	if p.wrote {
		return fail("55000", "%s was executed already: bind it again", c.Tag)
	}
	p.wrote = true
	var w *juno.Write
	err := s.parsingAgain(p.of.parsed, func() (err error) {
		w, err = s.ledger().ParseWrite(p.of.query, juno.Args(p.args...))
		return err
	})
	if err != nil {
		return p.of.place(err)
	}
	// A simple query has not described the statement, so its columns are sent now.
	if p.columns == nil && len(w.Returning) > 0 {
		p.columns = s.returned(w)
		s.out.send(describe(p.columns))
	}
	// The query of an INSERT … SELECT is logged as a read, even if the write is rolled back.
	if w.Rows != nil {
		s.caller.LogRead("", p.of.text, juno.Args(p.args...))
	}
	r, err := s.submit(w, p.notes, c.Locking, true)
	if err != nil {
		return p.of.place(ofInsertedRows(p.of, w, err))
	}
	if len(w.Returning) > 0 {
		if err := s.sendReturned(r, p.columns); err != nil {
			return err
		}
	}
	s.complete(w.Tag(r.Applied()), 0)
	return nil
}

// submit executes or buffers an INSERT, a CALL or a COPY, under the request number in juno.request
// if that is set. notes are the warnings about its arguments. locking says that its query has FOR
// UPDATE or FOR SHARE. deferrable lets its validation wait for the later statements of a pipeline;
// see pipeline.go.
func (s *session) submit(
	w *juno.Write, notes []query.Note, locking, deferrable bool,
) (r *transaction.Result, err error) {
	st := transaction.Statement{
		Write: w, Notes: notes, Mode: s.mode(),
		Request: s.settings.request, Numbers: s.settings.rows, Isolation: s.isolation(),
		Locking: locking, Deferred: deferrable && s.implicit.pipelined,
		Resent: s.implicit.resent, Brief: true,
	}
	s.noteWrite(false)
	// On a cluster, the query of an INSERT … SELECT is a quorum read by default, and an ordered one
	// if the session asks for that.
	if s.settings.get(settingRead) == string(ReadOrdered) {
		st.Query = s.ledger().Query
	}
	if err := s.joinImplicit(&st); err != nil {
		return nil, err
	}
	st.Implicit = s.implicit.open
	err = s.cancelable(func(ctx context.Context) (err error) {
		if w.Rows != nil {
			s.watchClient()
			defer s.unwatchClient()
		}
		if err := s.checkLost(ctx); err != nil {
			return err
		}
		r, err = s.tx.Write(ctx, st)
		return err
	})
	// The write has used up juno.request, even if it failed. The exceptions are a statement without
	// rows, an invalid one (SQLSTATE 22023 or 23502) and one that a warning has stopped: their
	// number lasts until the transaction ends.
	if e, ok := errors.AsType[*transaction.Error](err); st.Request != 0 && len(w.Texts) > 0 &&
		(!ok || e.State != "22023" && e.State != "23502" && e.State != transaction.StateDoubtful) {
		s.settings = s.settings.with(settingRequest, "")
	}
	if err != nil {
		return nil, err
	}
	if s.tx.Unsettled() {
		s.deferred = append(s.deferred, deferredWrite{s.tx.Writes(), len(s.out.out)})
	} else {
		s.deferred = nil
	}
	s.sendNotes(r.Notes)
	for _, warning := range r.Warnings[:min(len(r.Warnings), warningsMax)] {
		s.notice("WARNING", "01000", warning, "")
	}
	// A statement of one command that fails reports that by its error, and needs no warning.
	if len(w.Texts) > 1 || r.Err() == nil {
		s.warnOfRefused(r)
	}
	if err := r.Err(); err != nil {
		return nil, unknownOutcome(err, "statement")
	}
	// A CALL names no table.
	if w.Into == "" {
		s.sendCallNotices(r)
	}
	if !s.inBlock() {
		s.implicit.noteCommitted(r.Committed())
	}
	return r, nil
}

// sendCallNotices sends the notices of a CALL, and says if its result is a replay.
func (s *session) sendCallNotices(r *transaction.Result) {
	if len(r.Rows) == 1 && r.Rows[0].Replayed {
		first := "an earlier statement"
		if index := r.Rows[0].Index; index != 0 {
			first = fmt.Sprint("entry ", index)
		}
		s.notice("NOTICE", "00000", "replayed: nothing ran now, this is the result of "+first, "")
	}
	for i := range r.Rows {
		for _, notice := range r.Rows[i].Notices() {
			s.notice("WARNING", "01000", notice, "")
		}
		if !r.Buffered {
			s.sendSwept(&r.Rows[i].Result)
		}
	}
}

// sendSwept sends the amounts of each sweep in a committed result as a notice, because a CALL
// returns no row.
func (s *session) sendSwept(result *juno.Result) {
	sweeps, _ := journal.CutSweepValues(result.Value)
	for line := range strings.Lines(sweeps) {
		// In a group, a number and a tab precede the amounts.
		amounts := line[strings.IndexByte(line, '\t')+1:]
		s.notice("NOTICE", "00000", "swept: "+strings.TrimSpace(amounts), "")
	}
}

// unknownOutcome turns the error for a write with an unknown outcome into advice on how to retry it
// safely. It returns other errors unchanged, and also one that has no request number.
func unknownOutcome(err error, what string) error {
	u, unknown := errors.AsType[*transaction.UnknownError](err)
	if !unknown || u.First == 0 {
		return err
	}
	message := err.Error()
	if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		message = "outcome unknown: the wait ended before the " + what + " had a result"
	}
	// Count is 0 if the statement cannot be repeated under its request numbers.
	if u.Count == 0 {
		return fail("08007", "%s", message).advise(fmt.Sprintf("Once the %s "+
			"is in the log, the table commands has all of it from request_id %d on. Send it again "+
			"only if its rows have references.", what, u.First))
	}
	set := fmt.Sprintf("SET juno.request = %d", u.First)
	if u.Count > 1 {
		set = fmt.Sprintf("SET juno.rows = %d; ", u.Count) + set
	}
	f := fail("08007", "%s", message).advise(set + " and send the " + what +
		" again: what is in the ledger already is not executed again.")
	f.detail = fmt.Sprintf("Once it is in the log, the table commands has it with request_id %d.",
		u.First)
	return f
}

// warningsMax is how many refused rows of a statement are explained.
const warningsMax = transaction.RefusalsListed

// warnOfRefused sends a warning for each refused row.
func (s *session) warnOfRefused(r *transaction.Result) {
	warned := 0
	for i := range r.Rows {
		if row := &r.Rows[i]; row.Refused() {
			if warned++; warned <= warningsMax {
				refusal := transaction.Refused(row.Outcome)
				s.notice("WARNING", refusal.State, "row "+strconv.Itoa(row.Number)+
					" was refused: "+refusal.Message, refusal.Hint)
			}
		}
	}
	if more := r.Refusals() - warningsMax; more > 0 {
		s.notice("WARNING", "23000", strconv.Itoa(more)+" more rows were refused", "")
	}
}

// reservedMax limits the request numbers that a client reserves at once. Other sessions must be
// able to write for a while before the reserved numbers are too old to be used.
const reservedMax = 1000

// reserve reserves consecutive request numbers, as many as juno.rows says, and returns the first.
// If two sessions used the same number for equal payments, the second payment would be mistaken for
// a retry of the first.
func (s *session) reserve() (string, error) {
	count := s.settings.rows
	if count > reservedMax {
		return "", fail("22023", "juno.rows is %d: at most %d can be numbered before they are sent",
			count, reservedMax)
	}
	var first juno.RequestID
	err := s.cancelable(func(ctx context.Context) (err error) {
		first, err = s.server.options.Sign.Reserve(ctx, count)
		return err
	})
	return strconv.FormatUint(uint64(first), 10), err
}
