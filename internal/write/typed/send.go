package typed

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/query"
)

// Submitter signs and submits commands.
type Submitter interface {
	// SubmitEach returns an outcome for each text. An error means that nothing was sent.
	SubmitEach(ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress) (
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
	err := w.CheckRules(ctx, query, rules)
	if err == nil {
		err = checkSize(text)
	}
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	outcomes, err := to.SubmitEach(ctx, []string{text}, juno.Single, nil)
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	Restate(&outcomes[0].Result, text)
	return Verdict(outcomes[0])
}

// CheckRules is Rules.Require and Rules.RequireFor for a journal command. A command of another
// language, such as the call of a contract, is a plain text, which every ledger takes.
func (w Write) CheckRules(ctx context.Context, query Query, rules *Rules) error {
	if w.command.Language != juno.LanguageJournal {
		return nil
	}
	if err := rules.Require(ctx, query); err != nil {
		return err
	}
	return rules.RequireFor(ctx, query, w.command.Text)
}

// Verdict adds to an outcome an error that is nil only if the command was applied.
func Verdict(o juno.Outcome) (juno.Outcome, error) {
	if o.Err == nil && o.Result.Status != juno.StatusOK {
		return o, Refusal(&o.Result)
	}
	return o, o.Err
}

// Refusal returns the error of a refused command.
func Refusal(r *juno.Result) *juno.RefusalError {
	return &juno.RefusalError{Code: r.Code, Message: query.WithCaution(r.Code, r.Message)}
}

func checkSize(text string) error {
	if len(text) <= juno.CommandTextBytesMax {
		return nil
	}
	return &juno.RefusalError{Code: juno.CodeSize, Message: fmt.Sprintf(
		"the command has %d bytes, at most %d", len(text), juno.CommandTextBytesMax)}
}
