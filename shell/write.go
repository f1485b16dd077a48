package shell

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"juno"
)

// refusalsShown is how many refused rows of one statement are explained.
const refusalsShown = 10

// insert runs an INSERT or a CALL: the commands that it stands for.
func (s *session) insert(ctx context.Context, u unit, w *juno.Write) error {
	if w.Into == "" {
		u.text = w.Texts[0]
		return s.command(ctx, u)
	}
	if w.Rows != nil {
		if err := s.addRows(ctx, w); err != nil {
			return &failedStatement{u.text, err}
		}
	}
	bar := s.bar("waiting for the ledger")
	mode := juno.Batch
	if len(w.Texts) == 1 {
		mode = juno.Single // whose number can be asked for by itself
	}
	var outcomes []juno.Outcome
	var err error
	if len(w.Texts) > 0 {
		outcomes, err = s.ledger.Submit(ctx, w.Texts, mode, bar.Report)
	}
	bar.Stop()
	if err != nil {
		return err
	}
	return s.inserted(w, outcomes)
}

// addRows makes commands of the rows that the statement reads. One node alone could have anything
// signed that it answers.
func (s *session) addRows(ctx context.Context, w *juno.Write) error {
	if cluster, ok := s.ledger.(Cluster); ok && !cluster.Quorum() {
		return &juno.QueryError{
			Message: "the rows come from one node, which may lie, and would be signed", Offset: -1,
			Hint: `\quorum on`,
		}
	}
	rows, err := s.ledger.Query(ctx, *w.Rows)
	if err != nil {
		return err
	}
	defer rows.Close()
	for row, more := rows.Next(); more; row, more = rows.Next() {
		if err := w.Add(row); err != nil {
			return fmt.Errorf("row %d: %w", len(w.Texts)+1, err)
		}
	}
	return rows.Err()
}

// inserted prints what became of the rows, and returns why not all of them are in the ledger.
func (s *session) inserted(w *juno.Write, outcomes []juno.Outcome) error {
	applied, refused := 0, 0
	t := &juno.FixedRows{}
	for _, c := range w.Returning {
		t.Shape = append(t.Shape, c.Column)
	}
	for i := range outcomes {
		o := &outcomes[i]
		t.Add(w.Row(i, o)...)
		switch {
		case o.Err != nil:
		case o.Result.Status == juno.StatusOK:
			applied++
		default:
			if refused++; refused <= refusalsShown {
				s.say(s.screen.errStyle.bad("refused:"), fmt.Sprintf("row %d, entry %d: %s", i+1,
					o.Index, refusal(&o.Result)))
			}
		}
	}
	if more := refused - refusalsShown; more > 0 {
		s.say(s.screen.errStyle.bad("refused:"), count(int64(more), "more row", "more rows"))
	}
	if err := s.tellInserted(w, t, outcomes, applied); err != nil {
		return err
	}
	err := juno.Unanswered(outcomes)
	switch {
	case errors.Is(err, juno.ErrUnknown):
		return fmt.Errorf("%w: \\request %d, or --request %d, and the same statement", err,
			outcomes[0].Request, outcomes[0].Request)
	case err == nil && refused > 0:
		return errFailed
	}
	return err
}

// tellInserted prints the rows of RETURNING, or the tag; programs get a row for every command.
func (s *session) tellInserted(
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
	if s.interactive && len(outcomes) > 0 {
		line += out.look.style.dim(", " + entries(outcomes))
	}
	fmt.Fprintln(out, line)
	return errors.Join(out.Flush(), out.close())
}

// entries names those that hold the commands of one statement.
func entries(outcomes []juno.Outcome) string {
	first, last := outcomes[0].Index, outcomes[0].Index
	for i := range outcomes { // a replay names an earlier entry
		if index := outcomes[i].Index; index != 0 {
			first, last = min(first, index), max(last, index)
		}
	}
	if first == last {
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// setRequest is \request: the commands that follow are numbered from there on.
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
