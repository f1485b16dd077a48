package shell

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"

	"juno"
	"juno/internal/query"
	"juno/internal/write/transaction"
)

// refusalsShown is how many refused rows of one statement are explained.
const refusalsShown = 10

// insert runs an INSERT or a CALL, which has been translated into w. An INSERT has a command for
// each row in w.Texts, unless the query w.Rows must compute the rows first. A CALL has one command,
// and its w.Into is empty. notes are the warnings of the files that the statement reads.
func (s *session) insert(ctx context.Context, u unit, w *juno.Write, notes []query.Note) error {
	if w.Into == "" {
		u.text = w.Texts[0]
		return s.call(ctx, u, w)
	}
	r, err := s.submit(ctx, w, notes)
	e, ok := errors.AsType[*transaction.Error](err)
	// A refusal without an index is not in the log: it was found before the command was sent, or it
	// reports a replay as a duplicate.
	isLoggedRefusal := ok && e.Refusal != nil && e.Refusal.Index != 0
	if isLoggedRefusal && len(w.Returning) == 0 && !s.format.forPeople() {
		// Programs read the outcome of a logged command from the output.
		if err := s.answer(outcomeRows([]juno.Outcome{*e.Refusal})); err != nil {
			return err
		}
	}
	if err != nil {
		return &failedStatement{u.text, err}
	}
	return s.showWrite(func() error { return s.inserted(ctx, w, r) })
}

// inserted prints the outcomes of the rows of an INSERT. It returns an error unless all are
// applied, buffered or skipped by ON CONFLICT, so a script ends at any refused row.
func (s *session) inserted(ctx context.Context, w *juno.Write, r *transaction.Result) error {
	for _, note := range r.Notes {
		s.note(note.String())
	}
	for _, warning := range r.Warnings {
		s.say(s.screen.errStyle.bad("warning:"), warning)
	}
	refused := 0
	t := &juno.FixedRows{}
	for _, c := range w.Returning {
		t.Shape = append(t.Shape, c.Column)
	}
	var outcomes []juno.Outcome
	for i := range r.Rows {
		row := &r.Rows[i]
		// A row that is buffered until COMMIT has no outcome yet.
		if t.Add(row.Values...); !r.Buffered {
			outcomes = append(outcomes, row.Outcome)
		}
		if !row.Refused() {
			continue
		}
		place := fmt.Sprint("row ", row.Number)
		if row.Index != 0 {
			place += fmt.Sprint(", entry ", row.Index)
		}
		if refused++; refused <= refusalsShown {
			why := refusal(&row.Result, s.screen.errTerminal)
			s.say(s.screen.errStyle.bad("refused:"), place+": "+why)
		}
		if refused == 1 {
			s.hintAtAccount(ctx, &row.Result, w.Texts)
		}
		// A reference is a name, such as an order number, under which a client's command is applied
		// at most once. This code usually means that an earlier entry has used it.
		if refused == 1 && row.Result.Code == juno.CodeReference {
			s.say(s.screen.errStyle.hint("hint:"), "that entry stands, and this row paid nothing; "+
				"ON CONFLICT DO NOTHING skips every row whose reference is used")
		}
	}
	if more := refused - refusalsShown; more > 0 {
		s.say(s.screen.errStyle.bad("refused:"), count(int64(more), "more row", "more rows"))
	}
	if r.Buffered && len(w.Returning) == 0 {
		return s.tag(w.Tag(r.Applied()))
	}
	if err := s.printInserted(w, t, outcomes, r.Applied()); err != nil {
		return err
	}
	// Rows without an outcome take precedence over refused rows, because they may be in the log. If
	// there are neither, resendHint returns nil.
	if err := r.Unanswered(); err != nil || refused == 0 {
		return resendHint(err, "statement")
	}
	return errFailed
}

// printInserted prints the rows of RETURNING. Without that clause, people get the command tag, and
// programs a row for each command.
func (s *session) printInserted(
	w *juno.Write, returned *juno.FixedRows, outcomes []juno.Outcome, applied int,
) error {
	switch {
	case len(w.Returning) > 0:
		return s.answer(returned)
	case !s.format.forPeople():
		return s.answer(outcomeRows(outcomes))
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	line := w.Tag(applied)
	if logged := entries(outcomes); s.interactive && logged != "" {
		line += out.look.style.dim(", " + logged)
	}
	fmt.Fprintln(out, line)
	return errors.Join(out.Flush(), out.close())
}

// entries describes the range of log entries that hold the commands of one statement, or returns ""
// if none was logged.
func entries(outcomes []juno.Outcome) string {
	var first, last juno.Index
	for i := range outcomes { // a repeated command has the index of its first execution
		if index := outcomes[i].Index; index != 0 {
			first, last = min(cmp.Or(first, index), index), max(last, index)
		}
	}
	if last == 0 {
		return ""
	}
	if first == last {
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// setRequest runs \request. The commands that follow get consecutive request numbers, starting with
// the argument. Without an argument, the ledger chooses the numbers again.
func (s *session) setRequest(_ context.Context, args []string) error {
	numbered, ok := s.ledger.(Numbered)
	if !ok {
		return errors.New("request: this ledger numbers commands by itself")
	}
	if len(args) == 0 {
		numbered.SetRequest(0)
		s.remark("commands are numbered by themselves")
		return nil
	}
	n, err := strconv.ParseUint(args[0], 10, 63)
	if err != nil || n == 0 {
		return fmt.Errorf("%s: want a number from 1 on", clip(args[0]))
	}
	numbered.SetRequest(juno.RequestID(n))
	s.remark("the next command has number " + args[0])
	return nil
}
