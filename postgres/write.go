package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"juno"
	"juno/postgres/dialect"
)

// What is written is in the ledger at once, within a transaction as well: a command that is in the
// log stays there. So ROLLBACK undoes nothing, and says that.

// refusedStates are the codes of refusals and what they are in PostgreSQL; all others are 23000.
var refusedStates = map[juno.Code]string{
	juno.CodeFunds: "23514", juno.CodeAmount: "23514", juno.CodeScale: "22003",
	juno.CodeRange: "22003", juno.CodeNumSize: "22003", juno.CodeLiteral: "22P02",
	juno.CodeAccount: "23503", juno.CodeCurrency: "23503", juno.CodeExists: "23505",
	juno.CodeReserved: "42939", juno.CodeAuth: "42501", juno.CodeKey: "28000",
	juno.CodeSyntax: "42601", juno.CodeLanguage: "0A000", juno.CodeSize: "54000",
	juno.CodeBalance: "23514", juno.CodeCeiling: "23514", juno.CodePeriod: "23514",
	juno.CodeReference: "23505", juno.CodeReversed: "23505", juno.CodeStatus: "55000",
	juno.CodeName: "42602", juno.CodeConflict: "40001", juno.CodeQuota: "53100",
	juno.CodeBatch: "53400",
}

// mayWrite refuses to write for who only reads.
func (s *session) mayWrite(c *dialect.Statement) error {
	switch {
	case !s.writes:
		return fail("25006", "cannot execute %s: this connection only reads", c.Tag).advise(
			"A ledger wants a signature: juno shell --as CLIENT signs, or the server does, if " +
				"it is started with --sign-as CLIENT and the user may submit.")
	case s.settings.asOf != 0:
		return fail("25006", "cannot execute %s at entry %d", c.Tag, s.settings.asOf).
			advise("RESET juno.as_of returns to the present.")
	case s.tx.readOnly || s.tx.state == txNone && s.settings.readOnly():
		return fail("25006", "cannot execute %s in a read-only transaction", c.Tag)
	}
	return nil
}

// describeWrite finds out what an INSERT or a CALL takes and returns.
func (s *session) describeWrite(p *prepared) error {
	w, err := s.ledger().DescribeWrite(p.statement.Text)
	if err != nil {
		return err
	}
	for i, kind := range w.Parameters {
		if i < len(p.parameters) {
			p.parameters[i].take(kind)
		}
	}
	for i := range p.parameters {
		p.parameters[i].take(juno.Text)
	}
	p.columns = returned(w)
	return nil
}

func returned(w *juno.Write) []column {
	if len(w.Returning) == 0 {
		return nil
	}
	columns := make([]juno.Column, len(w.Returning))
	for i, r := range w.Returning {
		columns[i] = r.Column
	}
	return columnsOf(columns, nil, exactText)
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
	w, err := s.ledger().ParseWrite(c.Text, juno.Args(p.args...))
	if err != nil {
		return p.of.place(err)
	}
	if p.columns == nil && len(w.Returning) > 0 {
		p.columns = returned(w)
		s.out.send(describe(p.columns))
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	var outcomes []juno.Outcome
	err = s.execute(cancel, func() error {
		if err := s.fill(ctx, w); err != nil {
			return err
		}
		outcomes, err = s.submit(ctx, w.Texts)
		return err
	})
	if err != nil {
		return p.of.place(err)
	}
	return s.report(p, w, outcomes)
}

// fill computes the rows of an INSERT … SELECT. They will be signed, so it takes more than the word
// of one node.
func (s *session) fill(ctx context.Context, w *juno.Write) error {
	if w.Rows == nil {
		return nil
	}
	q := *w.Rows
	q.At = s.at()
	ledger := s.ledger()
	if cluster, several := s.server.ledger.(Cluster); several &&
		s.settings.get(settingRead) == string(ReadLocal) {
		ledger = cluster.Reading(ReadQuorum)
	}
	rows, err := ledger.Query(ctx, q)
	if err != nil {
		return err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := w.Add(row); err != nil {
			return writeError(err)
		}
	}
	return rows.Err()
}

// writeError is a value that no command can have.
func writeError(err error) error {
	var cell *juno.CellError
	if errors.As(err, &cell) {
		return fail("22023", "column %v", err).advise("Nothing of the statement was written.")
	}
	return err
}

// submit sends commands, under the numbers that the client has chosen, if it has.
func (s *session) submit(ctx context.Context, texts []string) ([]juno.Outcome, error) {
	if len(texts) == 0 {
		return nil, nil
	}
	mode := juno.Single
	if len(texts) > 1 {
		mode = juno.Batch
	}
	signer, first := s.server.options.Sign, s.settings.request
	if first != 0 && len(texts) > s.settings.rows {
		return nil, fail("22023", "%d rows under a number for %d", len(texts), s.settings.rows).
			advise(fmt.Sprintf("SET juno.rows = %d, and then SHOW juno.request.", len(texts)))
	}
	s.settings = s.settings.with(settingRequest, "")
	var outcomes []juno.Outcome
	var err error
	if first == 0 {
		outcomes, err = signer.Submit(ctx, texts, mode, nil)
	} else {
		outcomes, err = signer.SubmitAt(ctx, first, texts, mode, nil)
	}
	if first == 0 && len(outcomes) > 0 {
		first = outcomes[0].Request
	}
	if err == nil {
		err = unanswered(juno.Unanswered(outcomes), first, len(outcomes))
	}
	if err == nil {
		for i := range outcomes { // a replay names an earlier entry
			s.tx.head = max(s.tx.head, outcomes[i].Index)
		}
	}
	return outcomes, err
}

// unanswered tells the client how it sends commands again whose outcome is not known.
func unanswered(err error, first juno.RequestID, count int) error {
	if !errors.Is(err, juno.ErrUnknown) || first == 0 {
		return err
	}
	set := fmt.Sprintf("SET juno.request = %d", first)
	if count > 1 {
		set = fmt.Sprintf("SET juno.rows = %d; ", count) + set
	}
	return fail("08007", "the outcome is unknown: %v", err).advise(set + " and send the " +
		"statement again: what is in the ledger already is not executed again.")
}

// report tells what became of each row.
func (s *session) report(p *portal, w *juno.Write, outcomes []juno.Outcome) error {
	applied, err := s.tally(w, outcomes)
	if err != nil {
		return err
	}
	if len(w.Returning) > 0 {
		for i := range outcomes {
			s.out.out, err = appendRow(s.out.out, p.columns, w.Row(i, &outcomes[i]))
			if err != nil {
				return err
			}
		}
	}
	s.complete(w.Tag(applied), 0)
	return nil
}

// tally returns how many rows of an INSERT, CALL or COPY were applied. A refusal is an error
// wherever the result would pass for success: if no row was applied, or if RETURNING would show the
// refused row like the others. A statement that returns status or error_code has asked to be told.
func (s *session) tally(w *juno.Write, outcomes []juno.Outcome) (applied int, err error) {
	told := slices.ContainsFunc(w.Returning, func(r juno.Returned) bool {
		return r.Of == "status" || r.Of == "error_code"
	})
	if len(outcomes) == 1 && !told && isRefused(outcomes[0]) {
		return 0, refused(&outcomes[0])
	}
	applied = s.tellRefused(outcomes)
	if told || applied == len(outcomes) || applied > 0 && len(w.Returning) == 0 {
		return applied, nil
	}
	first := slices.IndexFunc(outcomes, isRefused)
	f := refused(&outcomes[first])
	f.message = fmt.Sprintf("row %d was refused: %s", first+1, f.message)
	f.detail += fmt.Sprintf(" Rows applied: %d of %d.", applied, len(outcomes))
	if applied > 0 {
		// In the message, which every driver shows: whoever repeats the statement pays twice.
		f.message += fmt.Sprintf(" (%d of %d rows were applied and stay in the ledger)", applied,
			len(outcomes))
		f.hint = "Send only the refused rows again. RETURNING status tells the outcome of each row."
	}
	return applied, f
}

func isRefused(o juno.Outcome) bool { return o.Result.Status != juno.StatusOK }

// warningsMax is how many refused rows of a statement are explained.
const warningsMax = 100

// tellRefused warns of rows that were refused, and returns how many were applied.
func (s *session) tellRefused(outcomes []juno.Outcome) (applied int) {
	warned := 0
	for i := range outcomes {
		o := &outcomes[i]
		if o.Result.Status == juno.StatusOK {
			applied++
			s.tx.wrote = s.tx.state != txNone
			continue
		}
		if warned++; warned <= warningsMax {
			refusal := refused(o)
			s.notice("WARNING", refusal.state, "row "+strconv.Itoa(i+1)+" was refused: "+
				refusal.message, refusal.hint)
		}
	}
	if more := warned - warningsMax; more > 0 {
		s.notice("WARNING", "23000", strconv.Itoa(more)+" more rows were refused", "")
	}
	return applied
}

// refused is a command that is in the log, and changed nothing else.
func refused(o *juno.Outcome) *failure {
	state, found := refusedStates[o.Result.Code]
	if !found {
		state = "23000"
	}
	f := fail(state, "%s", o.Result.Message)
	f.detail = fmt.Sprintf("%s, entry %d.", o.Result.Code, o.Index)
	return f
}

// reservedMax is how many numbers a client reserves at once: so many that others can go on for a
// while before these are too old to be used.
const reservedMax = 1000

// reserve returns a number that no other session gets, nor the ones after it for further rows. If
// two had the same one, of two equal payments the second would be taken for the first, sent again.
func (s *session) reserve() (string, error) {
	count := s.settings.rows
	if count > reservedMax {
		return "", fail("22023", "juno.rows is %d: at most %d can be numbered before they are sent",
			count, reservedMax)
	}
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	var first juno.RequestID
	err := s.execute(cancel, func() (err error) {
		first, err = s.server.options.Sign.Reserve(ctx, count)
		return err
	})
	return strconv.FormatUint(uint64(first), 10), err
}
