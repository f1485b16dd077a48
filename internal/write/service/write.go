package service

import (
	"cmp"
	"context"
	"strings"

	"juno"
	"juno/client/api"
	"juno/internal/query"
	"juno/internal/write/typed"
)

// Client has what this package needs of an embedded client, or of the client of a cluster.
type Client struct {
	Sender  Sender
	Query   typed.Query
	Rules   *typed.Rules
	Key     juno.PrivateKey
	Cluster juno.ClusterID
	Genesis *juno.Genesis // may be nil
	// Skip is called with a request number that another program of the same client has used, or
	// that is too old. It must move the next number past the numbers of other programs.
	Skip func(failed juno.RequestID)
}

// Sender numbers and submits the commands of a client. It is safe for concurrent use.
type Sender interface {
	typed.Submitter
	// Reserve takes request numbers that no other call gets, and returns the first.
	Reserve(ctx context.Context, count int) (juno.RequestID, error)
	// SubmitSigned sends a signed payload and waits for its outcome.
	SubmitSigned(ctx context.Context, kind juno.EntryType, payload []byte) (juno.Outcome, error)
}

func writeOf(c api.Command) typed.Write {
	text, err := c.Text()
	if err != nil {
		return typed.Failed(err)
	}
	return typed.Text(text)
}

// Apply sends one command. The error is nil only if it was applied.
func (c Client) Apply(
	ctx context.Context, cmd api.Command, cosigners []juno.PrivateKey,
) (juno.Outcome, error) {
	var to typed.Submitter = c.Sender
	if len(cosigners) > 0 {
		to = cosigning{c, cosigners}
	}
	return writeOf(cmd).Send(ctx, to, c.Query, c.Rules)
}

// ApplyAll sends an atomic batch. The error is nil only if it was applied.
func (c Client) ApplyAll(ctx context.Context, all []api.Command) ([]juno.Outcome, error) {
	b, err := batchOf(all)
	if err != nil {
		return nil, err
	}
	return b.Send(ctx, c.Sender, c.Query, c.Rules)
}

// ApplyEach sends independent commands. The error is nil if all are in the log.
func (c Client) ApplyEach(ctx context.Context, all []api.Command) ([]juno.Outcome, error) {
	b, err := batchOf(all)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if err := c.Rules.Require(ctx, c.Query); err != nil {
		return nil, err
	}
	outcomes, err := c.Sender.SubmitEach(ctx, b.Texts, juno.Batch, nil)
	b.Restate(outcomes)
	return outcomes, cmp.Or(err, typed.Incomplete(outcomes))
}

func batchOf(all []api.Command) (*typed.Batch, error) {
	var b typed.Batch
	for _, cmd := range all {
		if err := b.Add(writeOf(cmd)); err != nil {
			return nil, err
		}
	}
	return &b, nil
}

// DryRun executes a command on the newest state, and logs nothing.
func (c Client) DryRun(
	ctx context.Context, cmd api.Command, cosigners []juno.PrivateKey,
) (trial api.Trial, _ error) {
	w := writeOf(cmd)
	if err := w.Err(); err != nil {
		return trial, err
	}
	if err := w.CheckRules(ctx, c.Query, c.Rules); err != nil {
		return trial, err
	}
	signers, err := c.owners(ctx, append([]juno.PrivateKey{c.Key}, cosigners...))
	if err != nil {
		return trial, err
	}
	rows, _, err := c.Query.All(ctx, 0,
		"SELECT what, item, before, after FROM trial WHERE command = ? AND signers = ?",
		juno.TextValue(w.Command().Text), juno.TextValue(strings.Join(signers, ",")))
	// A trial has one row for each change of the state, and further rows with the parts of its
	// result.
	for _, row := range rows {
		if row[0].Text == "change" {
			change := api.Change{Item: row[1].Text, Before: row[2].Text, After: row[3].Text}
			trial.Changes = append(trial.Changes, change)
		}
	}
	result := query.TrialResult(rows)
	trial.Value = result.Value
	if err == nil && result.Code != "" {
		typed.Restate(&result, w.Command().Text)
		err = typed.Refusal(&result)
	}
	return trial, err
}
