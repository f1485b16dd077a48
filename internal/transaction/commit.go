package transaction

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/journal"
)

const (
	// attemptsMax is how often a commit is sent while unrelated writes defeat its precondition.
	attemptsMax = 20
	// resendsMax is how often a group whose outcome is unknown is sent again.
	resendsMax = 2
)

// Commit ends a block, and sends its buffered writes as one command. The outcome is zero if there
// are none. After an error they are not in the ledger, unless it is a juno.ErrUnknown. A block that
// has failed is rolled back.
func (s *Session) Commit(ctx context.Context) (o juno.Outcome, err error) {
	if s.state == Failed {
		return o, s.Rollback()
	}
	defer func() { s.block = block{} }()
	if s.Buffered() == 0 {
		return o, nil
	}
	o, _, err = s.commit(ctx, s.buffer)
	switch {
	case err != nil:
	case errors.Is(o.Err, juno.ErrUnknown):
		err = &UnknownError{Err: o.Err, First: o.Request, Count: 1}
	case o.Err != nil:
		err = o.Err
	case isRefused(o):
		err = Refused(o)
	case o.Replayed && s.buffer.request == 0 && s.hasSeveralWrites(s.buffer):
		err = repeatedAmongWrites(o.Index)
	}
	return o, WithCommitted(err, describe(s.applied))
}

// WithCommitted adds to an error the entries that stay in the ledger although an application would
// take them for rolled back. It returns err itself if there are none.
func WithCommitted(err error, entries string) error {
	if err == nil || entries == "" {
		return err
	}
	return &CommittedError{Err: err, Entries: entries}
}

// CommittedError is an error after writes that stay.
type CommittedError struct {
	Err     error
	Entries string
}

// Error implements error.
func (e *CommittedError) Error() string { return e.Err.Error() + e.Note() }

// Note returns what follows the message of Err.
func (e *CommittedError) Note() string {
	return " (earlier statements stay committed: " + e.Entries + ")"
}

// Unwrap returns Err.
func (e *CommittedError) Unwrap() error { return e.Err }

// commit sends a buffer as one command. culprit is the item that a refusal is about, if known.
func (s *Session) commit(ctx context.Context, b buffer) (o juno.Outcome, culprit *item, err error) {
	if err := checkSize(b.items); err != nil {
		return o, nil, err
	}
	c, owners, err := group(b.items)
	plain := len(b.items) == 1 && !s.reads.any()
	switch {
	case b.logged != "" && sameWrites(b.logged, b.items, c):
		o, err = s.send(ctx, b.request, b.logged, false)
	case plain:
		o, err = s.sendShared(ctx, b.request, b.items[0].Text, false)
	case err != nil:
	case s.reads.any():
		o, err = s.sendValidated(ctx, b.request, c)
	default:
		c.Nonce = randomName()
		o, err = s.sendShared(ctx, b.request, c.String(), true)
	}
	if err != nil {
		return o, nil, err
	}
	if culprit = b.items[0]; !plain {
		culprit = locate(&o.Result, owners)
	}
	if i := slices.IndexFunc(b.items, func(it *item) bool { return it.unique }); i >= 0 &&
		o.Replayed && !isRefused(o) && b.request == 0 {
		o, culprit = duplicate(b.items[i], o), b.items[i]
	}
	if isDuplicate(o) && slices.ContainsFunc(b.items, func(it *item) bool {
		return it.optional && (culprit == nil || culprit == it)
	}) {
		// The application was told that the row is new, and may have acted on that.
		return o, nil, insertedRowConflict()
	}
	return o, culprit, nil
}

// sendValidated sends a group under the precondition that the recorded reads still hold.
func (s *Session) sendValidated(
	ctx context.Context, request juno.RequestID, c *journal.Command,
) (o juno.Outcome, err error) {
	// This finds most conflicts, and computes the digests, before other writers have to wait.
	if _, err := s.validate(ctx); err != nil {
		return o, err
	}
	release, err := s.coordinator.exclusive(ctx)
	if err != nil {
		return o, err
	}
	defer release()
	for range attemptsMax {
		head, err := s.validate(ctx)
		if err != nil {
			return o, err
		}
		c.Nonce, c.Expect = randomName(), []journal.Expectation{{Since: head}}
		if o, err = s.send(ctx, request, c.String(), true); err != nil ||
			o.Result.Code != juno.CodeConflict {
			return o, err
		}
		// A chosen number is used up now, and under another one a resend could pay twice.
		if request != 0 || s.reads.dropped {
			break
		}
	}
	return o, serializationFailure("other writes were committed while its reads were checked")
}

// sendShared is send, after the commits that hold back other writes.
func (s *Session) sendShared(
	ctx context.Context, request juno.RequestID, text string, resend bool,
) (juno.Outcome, error) {
	release, err := s.coordinator.Admit(ctx)
	if err != nil {
		return juno.Outcome{}, err
	}
	defer release()
	return s.send(ctx, request, text, resend)
}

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
			o = again[0]
			o.Replayed = o.Replayed && !s.isRequest(ctx, o)
		}
	}
	return o, nil
}

// isRequest reports whether the entry of an outcome is the command that was sent, and not the first
// use of a reference that it repeats. In doubt it is.
func (s *Session) isRequest(ctx context.Context, o juno.Outcome) bool {
	_, index, err := s.logged(ctx, o.Request)
	return err != nil || index == 0 || index == o.Index
}

// submit sends commands that stand alone.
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
		mode = juno.Single // whose number can be asked for by itself
	}
	outcomes, err := s.ledger.Submit(ctx, first, texts, mode)
	if err == nil && len(outcomes) != len(texts) {
		panic(fmt.Sprintf("transaction: %d commands, %d outcomes", len(texts), len(outcomes)))
	}
	return outcomes, err
}

// numbered returns a buffer that commits under a number that the application chose. If the log has
// that number, the block is a resend. It is then tried just before that entry, where its writes
// have not spent the money and used the references yet.
func (s *Session) numbered(ctx context.Context, b buffer, request juno.RequestID) (buffer, error) {
	switch {
	case request == 0 || request == b.request:
		return b, nil
	case b.request != 0:
		return b, fail("0A000", "the transaction already has request number %d", b.request).
			advise("A transaction is one command: number only its first write.")
	}
	text, index, err := s.logged(ctx, request)
	if b.request, b.logged = request, text; text != "" {
		s.snapshot = index - 1
	}
	return b, err
}

// logged returns the command that the log has under a number of the client, "" if there is none.
func (s *Session) logged(ctx context.Context, request juno.RequestID) (string, juno.Index, error) {
	rows, _, err := s.ask(ctx, juno.Query{
		Text: "SELECT body, log_index FROM commands WHERE client = ? AND request_id = ?",
		Args: juno.Args(juno.TextValue(s.ledger.Client()), juno.IntegerValue(int64(request))),
	})
	if err != nil || len(rows) == 0 {
		return "", 0, err
	}
	return rows[0][0].Text, juno.Index(rows[0][1].Integer), nil
}

// sameWrites reports whether a logged command is the commit of these items, whatever its nonce and
// precondition were. c is their group, nil if they make none.
func sameWrites(logged string, items []*item, c *journal.Command) bool {
	if len(items) == 1 && items[0].Text == logged {
		return true
	}
	first, err := journal.Parse(logged)
	if err != nil || c == nil {
		return false
	}
	first.Nonce, first.Expect = "", nil
	return first.String() == c.String()
}
