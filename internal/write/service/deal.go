package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/client/api"
	"juno/internal/command/deal"
	"juno/internal/command/journal"
	"juno/internal/keys/signing"
	"juno/internal/write/typed"
)

// parseDeal parses the text of a deal. It returns a *juno.RefusalError unless the text is a valid
// journal command with a reference.
func parseDeal(text string) (*journal.Command, error) {
	if juno.CommandLanguage(text) == juno.LanguageJournal {
		parsed, err := journal.Parse(text)
		if err != nil {
			return nil, &juno.RefusalError{Code: err.Code, Message: err.Error()}
		}
		if parsed.Lead() != "" {
			return parsed, nil
		}
	}
	return nil, &juno.RefusalError{Code: juno.CodeSyntax, Message: journal.DealNeedsReference}
}

// CheckDeal returns a *juno.RefusalError unless a text can be a deal on this ledger.
func (c Client) CheckDeal(ctx context.Context, text string) error {
	if err := c.Rules.Require(ctx, c.Query); err != nil {
		return err
	}
	if _, err := parseDeal(text); err != nil {
		return err
	}
	return c.Rules.RequireFor(ctx, c.Query, text)
}

// Propose returns the file of a new deal.
func (c Client) Propose(
	ctx context.Context, cmd api.Command, until time.Time, cosigners []string,
) ([]byte, error) {
	text, err := cmd.Text()
	switch {
	case err != nil:
		return nil, err
	case len(cosigners) == 0:
		return nil, errors.New("a deal needs a cosigner")
	case until.UnixMilli() <= 0 || until.After(deal.Never.Time()):
		return nil, errors.New("a deal needs a deadline in the years 1970 to 9999")
	}
	if err := c.CheckDeal(ctx, text); err != nil {
		return nil, err
	}
	ids := make([]juno.KeyID, len(cosigners))
	for i, name := range cosigners {
		if ids[i], err = c.KeyOf(ctx, name); err != nil {
			return nil, fmt.Errorf("cosigner %s: %w", name, err)
		}
	}
	p := deal.New(juno.Command{Language: juno.LanguageJournal, Text: text},
		juno.Millis(until.UnixMilli()))
	if err := cmp.Or(p.NameCosigners(c.Key.Public().ID(), ids...), p.Check()); err != nil {
		return nil, err
	}
	err = signing.Do(ctx, c.Key, func(k juno.PrivateKey) { p.Propose(k, c.Cluster) })
	if err != nil {
		return nil, err
	}
	return p.Payload(), nil
}

// ReadDeal returns the terms and the state of a deal, and verifies the signatures of the keys that
// it finds. Without a Query it works offline.
func (c Client) ReadDeal(ctx context.Context, file []byte) (api.Deal, error) {
	_, terms, err := c.readDeal(ctx, file)
	if err == nil {
		err = c.readState(ctx, &terms)
	}
	return terms, err
}

// readDeal is ReadDeal without the state. A key that this client cannot see has no name, and its
// signature is not verified.
func (c Client) readDeal(ctx context.Context, file []byte) (*deal.Proposal, api.Deal, error) {
	p, err := deal.Parse(file)
	if err != nil {
		return nil, api.Deal{}, err
	}
	sender, err := c.keyWithID(ctx, p.Key)
	if err == nil && sender.Name != "" {
		err = p.CheckProposed(sender.Public, c.Cluster)
	}
	if err != nil {
		return nil, api.Deal{}, err
	}
	terms := api.Deal{
		Ledger: c.Cluster, Sender: api.Party{Key: p.Key, Client: sender.Name, Signed: true},
		Text: p.Text, Until: p.Deadline().Time(), Gas: p.Gas,
	}
	for i, by := range p.Cosigners {
		key, err := c.keyWithID(ctx, by.Key)
		signed := by.Signature != juno.Signature{}
		if err == nil && signed && key.Name != "" && !p.CosignedBy(i, key.Public, c.Cluster) {
			err = fmt.Errorf("%w of cosigner %s: the deal was altered, or cosigned for another "+
				"ledger", juno.ErrBadSignature, by.Key)
		}
		if err != nil {
			return nil, api.Deal{}, err
		}
		terms.Cosigners = append(terms.Cosigners,
			api.Party{Key: by.Key, Client: key.Name, Signed: signed})
	}
	parsed, err := parseDeal(p.Text)
	if err == nil {
		terms.Reference, terms.ID = parsed.Lead(), parsed.FirstID()
		terms.Warnings = dealWarnings(parsed, terms.Until)
	}
	return p, terms, err
}

// Cosign returns the file of a deal with the client's cosignature, if it has the agreed text.
func (c Client) Cosign(ctx context.Context, file []byte, agreed api.Command) ([]byte, error) {
	text, err := agreed.Text()
	if err != nil {
		return nil, err
	}
	p, _, err := c.readDeal(ctx, file)
	if err != nil {
		return nil, err
	}
	if text != p.Text {
		return nil, fmt.Errorf("the deal has another text than the agreed one: %s",
			juno.Clean(p.Text))
	}
	if err := AddCosignature(ctx, &p.Command, c.Key, c.Cluster); err != nil {
		return nil, err
	}
	return p.Payload(), nil
}

// AddCosignature signs a command as one of the cosigners that it names.
func AddCosignature(
	ctx context.Context, c *juno.Command, key juno.PrivateKey, ledger juno.ClusterID,
) error {
	var unnamed error
	err := signing.Do(ctx, key, func(k juno.PrivateKey) { unnamed = c.Cosign(k, ledger) })
	if unnamed != nil {
		unnamed = fmt.Errorf("%w: the sender must name this key id as a cosigner", unnamed)
	}
	return cmp.Or(err, unnamed)
}

// ownDeal parses the file of a deal that the client has proposed with its present key.
func (c Client) ownDeal(ctx context.Context, file []byte) (*deal.Proposal, error) {
	p, err := deal.Parse(file)
	if err != nil {
		return nil, err
	}
	err = p.CheckProposed(c.Key.Public(), c.Cluster)
	// Another key has proposed the deal, for example the client's key before a rotation. Its state
	// tells the caller what has become of it.
	if err != nil && c.Query != nil {
		if terms, unread := c.ReadDeal(ctx, file); unread == nil {
			err = fmt.Errorf("%w; the deal's state is %s", err, terms.State)
		}
	}
	return p, err
}

// SubmitDeal numbers, signs and sends a cosigned deal. The error is nil only if it was applied.
func (c Client) SubmitDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	p, err := c.ownDeal(ctx, file)
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	if missing := deal.Unsigned(&p.Command); len(missing) > 0 {
		err = fmt.Errorf("the deal is not signed yet by %s", strings.Join(missing, ", "))
		return juno.Outcome{Err: err}, err
	}
	return typed.Verdict(c.sendCosigned(ctx, func(request juno.RequestID) (*juno.Command, error) {
		return p.Numbered(request), nil
	}))
}

// Withdrawal returns the command by which the client withdraws a deal.
//
// For a cosigner, or for a sender who sets cancel, the command uses up the deal's payment id. That
// ends every proposal with this id. For a sender who does not set cancel, it uses up only the
// reference, because applications written for earlier releases may propose the same id again.
func (c Client) Withdrawal(ctx context.Context, file []byte, cancel bool) (string, error) {
	_, terms, err := c.readDeal(ctx, file)
	isOwn := func(p api.Party) bool { return p.Key == c.Key.Public().ID() }
	cosigns := slices.ContainsFunc(terms.Cosigners, isOwn)
	if err == nil && !cosigns {
		_, err = c.ownDeal(ctx, file)
	}
	switch {
	case err != nil:
		return "", err
	case !cosigns && !cancel:
		return journal.Withdrawal(terms.Reference).String(), nil
	case terms.ID != "":
		return journal.IDWithdrawal(terms.ID).String(), nil
	case !cosigns:
		return "", errors.New("not cancelled: a deal without an id can only be withdrawn")
	}
	return "", fmt.Errorf("not withdrawn: the sender of the deal is key %s, and without an id "+
		"only the sender can withdraw it; ask for that, or rotate your key", terms.Sender.Key)
}

// WithdrawDeal sends the Withdrawal. The error is nil only if the deal will never be executed.
// Warnings are logged, because the outcome must stay what its receipt proves.
func (c Client) WithdrawDeal(ctx context.Context, file []byte, cancel bool) (juno.Outcome, error) {
	text, err := c.Withdrawal(ctx, file, cancel)
	if err != nil {
		return juno.Outcome{Err: err}, err
	}
	outcome, err := c.Apply(ctx, api.Text(text), nil)
	if err == nil && !cancel {
		for _, warning := range c.WithdrawalWarnings(ctx, file) {
			slog.WarnContext(ctx, "juno: "+warning)
		}
	}
	return outcome, err
}
