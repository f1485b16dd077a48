package typed

import (
	"context"
	"fmt"
	"strconv"
	"sync/atomic"

	"juno"
)

// Rules remembers that a ledger has journal commands, which it never loses. The zero value knows
// nothing yet. It is safe for concurrent use.
type Rules struct{ journal atomic.Bool }

// Journal reports whether the ledger has rules version 3. Until it does, each call is a query.
func (r *Rules) Journal(ctx context.Context, query Query) (bool, error) {
	if r.journal.Load() {
		return true, nil
	}
	rows, _, err := query.all(ctx, 0, "SELECT value FROM settings WHERE name = 'rules_version'")
	if err != nil || len(rows) == 0 { // nodes of earlier releases have no such row
		return false, err
	}
	version, err := strconv.Atoi(rows[0][0].Plain())
	if err != nil || version < juno.RulesJournal {
		return false, err
	}
	r.journal.Store(true)
	return true, nil
}

// Require returns a *juno.RefusalError unless the ledger has rules version 3. Under earlier rules a
// journal command would be logged as a syntax error.
func (r *Rules) Require(ctx context.Context, query Query) error {
	has, err := r.Journal(ctx, query)
	if err != nil || has {
		return err
	}
	return &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
		"journal entries and account settings need rules version %d: run juno upgrade",
		juno.RulesJournal)}
}

// Submitter signs and submits commands.
type Submitter interface {
	// Submit returns an outcome for each text. An error means that nothing was sent.
	Submit(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
		[]juno.Outcome, error)
}

// Send submits the command and waits for its outcome. The error is nil only if the command was
// applied, now or under its reference before.
func (w Write) Send(ctx context.Context, to Submitter, query Query, rules *Rules) (
	juno.Outcome, error,
) {
	if w.err != nil {
		return juno.Outcome{Err: w.err}, w.err
	}
	text := w.Unique().Text
	err := rules.Require(ctx, query)
	if err == nil && len(text) > juno.CommandTextBytesMax {
		err = &juno.RefusalError{Code: juno.CodeSize, Message: fmt.Sprintf(
			"the command has %d bytes, at most %d", len(text), juno.CommandTextBytesMax)}
	}
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	outcomes, err := to.Submit(ctx, []string{text}, juno.Single, nil)
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	o := outcomes[0]
	if o.Err == nil && o.Result.Status != juno.StatusOK {
		return o, &juno.RefusalError{Code: o.Result.Code, Message: o.Result.Message}
	}
	return o, o.Err
}
