package typed

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/query"
	"juno/internal/write/submit"
)

// Batch collects writes that are sent together. The zero value is empty.
type Batch struct {
	Texts []string

	size   int  // the total bytes of Texts
	unique bool // one of the texts has a nonce
}

// Add appends a write, unless it is invalid. It also returns an error if the batch has become too
// large to be atomic; the batch must then not be sent.
func (b *Batch) Add(w Write) error {
	if w.err != nil {
		return AtEntry(len(b.Texts), w.err)
	}
	text := w.command.Text
	if !b.unique { // one nonce makes the whole batch differ from an equal one
		text = w.Unique().Text
		b.unique = text != w.command.Text
	}
	if err := checkSize(text); err != nil {
		return AtEntry(len(b.Texts), err)
	}
	b.Texts, b.size = append(b.Texts, text), b.size+len(text)
	return submit.CheckAtomic(len(b.Texts), b.size)
}

// Size returns the bytes of all texts.
func (b *Batch) Size() int { return b.size }

// Incomplete returns an error unless all of some independent commands are in the log. The error
// wraps juno.ErrUnknown if any command is or may be in the log, because every other error promises
// that nothing was applied.
func Incomplete(outcomes []juno.Outcome) error {
	i := slices.IndexFunc(outcomes, func(o juno.Outcome) bool { return o.Err != nil })
	if i < 0 {
		return nil
	}
	sent := func(o juno.Outcome) bool { return o.Err == nil || errors.Is(o.Err, juno.ErrUnknown) }
	if !slices.ContainsFunc(outcomes, sent) {
		return outcomes[i].Err
	}
	return fmt.Errorf("%w: entries[%d]: %v", juno.ErrUnknown, i, outcomes[i].Err)
}

// AtEntry prefixes a *juno.RefusalError with the index i of the batch's entry that it is about.
func AtEntry(i int, err error) error {
	if refusal, ok := errors.AsType[*juno.RefusalError](err); ok {
		return &juno.RefusalError{
			Code: refusal.Code, Message: fmt.Sprintf("entries[%d]: %s", i, refusal.Message),
		}
	}
	return err
}

// PostAll submits entries as one atomic batch and waits for their outcomes. The error is nil only
// if all were applied, now or under their references before.
func PostAll(
	ctx context.Context, entries []juno.JournalEntry, to Submitter, query Query, rules *Rules,
) ([]juno.Outcome, error) {
	var b Batch
	for i := range entries {
		if err := b.Add(Post(entries[i]).RequireReference(entries[i].NoReference)); err != nil {
			return nil, err
		}
	}
	return b.Send(ctx, to, query, rules)
}

// Send is PostAll for the writes of a batch.
func (b *Batch) Send(
	ctx context.Context, to Submitter, query Query, rules *Rules,
) ([]juno.Outcome, error) {
	if err := rules.Require(ctx, query); err != nil || len(b.Texts) == 0 {
		return nil, err
	}
	outcomes, err := to.SubmitEach(ctx, b.Texts, juno.Atomic, nil)
	if err != nil {
		return nil, err
	}
	b.Restate(outcomes)
	return outcomes, Unapplied(outcomes, juno.Atomic)
}

// Unapplied returns an error unless all commands of one call were applied. Like the error of
// Incomplete, it wraps juno.ErrUnknown if some of them were applied, or may have been.
func Unapplied(outcomes []juno.Outcome, mode juno.Mode) error {
	if mode != juno.Atomic {
		if len(outcomes) == 1 {
			_, err := Verdict(outcomes[0])
			return err
		}
		if err := Incomplete(outcomes); err != nil {
			return err
		}
	}
	for i := range outcomes {
		if outcomes[i].Err != nil {
			return outcomes[i].Err
		}
	}
	i := submit.Culprit(outcomes)
	if i < 0 {
		return nil
	}
	result := outcomes[i].Result
	if mode == juno.Atomic {
		query.RestateUnapplied(&result, outcomes[i].Index-juno.Index(i))
	}
	err := AtEntry(i, Refusal(&result))
	applied := func(o juno.Outcome) bool { return o.Result.Status == juno.StatusOK }
	if mode != juno.Atomic && slices.ContainsFunc(outcomes, applied) {
		return fmt.Errorf("%w, but other commands were applied: %w", err, juno.ErrUnknown)
	}
	return err
}
