package transaction

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// resendsMax is how often a group whose outcome is unknown is sent again.
const resendsMax = 2

// send submits one command. resend says that it has a nonce, so that the same text under the same
// number can only be this command: an unknown outcome is then resolved by sending it again.
func (s *Session) send(
	ctx context.Context, request juno.RequestID, text string, resend bool,
) (juno.Outcome, error) {
	if len(text) > juno.CommandTextBytesMax {
		return juno.Outcome{}, tooLarge(len(text))
	}
	outcomes, err := s.ledger.Submit(ctx, request, []string{text}, juno.Single)
	if err != nil {
		return juno.Outcome{}, err
	}
	o := outcomes[0]
	for range resendsMax {
		if !resend || !errors.Is(o.Err, juno.ErrUnknown) || o.Request == 0 || ctx.Err() != nil {
			break
		}
		again, err := s.ledger.Submit(ctx, o.Request, []string{text}, juno.Single)
		if err == nil && again[0].Err == nil {
			// If the second copy has only repeated the first one, the command is no replay for the
			// caller.
			o = again[0]
			o.Replayed = o.Replayed && !s.isRequest(ctx, o)
		}
	}
	return o, nil
}

// isRequest reports whether the entry of an outcome is the command that was sent, rather than the
// first use of a reference that it repeats. It reports true if it cannot find out.
func (s *Session) isRequest(ctx context.Context, o juno.Outcome) bool {
	_, index, err := s.Logged(ctx, o.Request)
	return err != nil || index == 0 || index == o.Index
}

// submit sends independent commands, each of which is applied or refused by itself.
func (s *Session) submit(
	ctx context.Context, first juno.RequestID, texts []string,
) ([]juno.Outcome, error) {
	release, err := s.coordinator.Admit(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	mode := juno.Batch
	if len(texts) == 1 {
		mode = juno.Single // unlike a batch, it needs no head entry in the log
	}
	outcomes, err := s.ledger.Submit(ctx, first, texts, mode)
	if err == nil && len(outcomes) != len(texts) {
		panic(fmt.Sprintf("transaction: %d commands, %d outcomes", len(texts), len(outcomes)))
	}
	return outcomes, err
}

// Number makes the block commit under a number that the application chose. If the log has that
// number, the block is a resend. It is then tried just before that entry, where its writes have not
// spent the money and used the references yet.
func (s *Session) Number(ctx context.Context, request juno.RequestID) error {
	b := &s.buffer
	switch {
	case request == 0 || request == b.request:
		return nil
	case b.request != 0:
		return fail("0A000", "the transaction already has request number %d", b.request).
			advise("A transaction is one command: number only its first write.")
	}
	text, index, err := s.Logged(ctx, request)
	b.request, b.logged, b.loggedAt = request, text, index
	if text != "" {
		s.snapshot = index - 1
	}
	return err
}

// Logged returns the command that the log has under a number of the client, "" if there is none.
func (s *Session) Logged(ctx context.Context, request juno.RequestID) (string, juno.Index, error) {
	find := func(after juno.Index) ([][]juno.Value, error) {
		rows, _, err := s.ask(ctx, juno.Query{
			Text: "SELECT body, log_index FROM commands WHERE client = ? AND request_id = ? " +
				"AND log_index > ?",
			Args: juno.Args(juno.TextValue(s.ledger.Client()), juno.IntegerValue(int64(request)),
				juno.IndexValue(after)),
		})
		return rows, err
	}
	rows, err := find(0)
	// The log may begin at a snapshot. The ledger itself refuses a number from before it.
	if gap, _ := query.AsMissingHistory(err); gap.Last != 0 {
		rows, err = find(gap.Last)
	}
	if err != nil || len(rows) == 0 {
		return "", 0, err
	}
	return rows[0][0].Text, juno.Index(rows[0][1].Integer), nil
}

// errReused returns the error for a block whose request number belongs to a logged command with
// other writes.
func errReused(b *buffer) error {
	return fail("23505", "request number %d was used by entry %d, for other writes", b.request,
		b.loggedAt).advise(ReusedHint)
}

// ReusedHint is the remedy for a juno.ErrReused. A retry can differ from its first attempt, for
// example if a query supplies its rows, and would pay again under a new number.
const ReusedHint = "If this is a retry, the table commands has the outcome of the first " +
	"attempt. Take a new number only for a new payment."

// sameWrites reports whether a logged command is the commit of these items, whatever its nonce and
// preconditions were.
func sameWrites(logged string, items []*item) bool {
	if len(items) == 1 && items[0].Text == logged {
		return true
	}
	first, invalid := journal.Parse(logged)
	whole, err := together(items)
	return invalid == nil && err == nil && writesOf(*first) == writesOf(whole.Fields())
}

// writesOf returns a command without what a commit adds to it.
func writesOf(c journal.Command) string {
	c.Group, c.Nonce, c.Expect, c.Moves = true, "", nil, ""
	c.Statements = withoutPostcondition(c.Statements)
	return c.String()
}
