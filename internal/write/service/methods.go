package service

import (
	"cmp"
	"context"
	"time"

	"juno"
	"juno/client/api"
	"juno/internal/write/typed"
)

// Methods implements api.Methods, which describes each method.
type Methods struct {
	// Client supplies the methods that need no key. Its fields Key and Skip stay unset.
	Client
	// SubmitEachAt is like Sender.SubmitEach, with the request numbers from first on.
	SubmitEachAt func(
		ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
		progress juno.Progress,
	) ([]juno.Outcome, error)
	// CurrentKey returns the key with which the client signs, which a rotation replaces.
	CurrentKey func() juno.PrivateKey
	// SkipNumber is Client.Skip, with the context of the call.
	SkipNumber func(ctx context.Context, failed juno.RequestID)
}

// SenderOf returns the Sender behind the field Methods of a client.
func SenderOf(methods api.Methods) Sender { return methods.(*Methods).Sender }

// Post implements api.Methods.
func (m *Methods) Post(ctx context.Context, entry juno.JournalEntry) (juno.Outcome, error) {
	return m.send(ctx, typed.Post(entry).RequireReference(entry.NoReference))
}

// PostAll implements api.Methods.
func (m *Methods) PostAll(
	ctx context.Context, entries []juno.JournalEntry,
) ([]juno.Outcome, error) {
	return typed.PostAll(ctx, entries, m.Sender, m.Query, m.Rules)
}

// Reverse implements api.Methods.
func (m *Methods) Reverse(
	ctx context.Context, reference string, reversal juno.JournalEntry,
) (juno.Outcome, error) {
	return m.send(ctx, typed.Reverse(reference, reversal))
}

// Refund implements api.Methods.
func (m *Methods) Refund(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.send(ctx, typed.Refund(reference, a).RequireReference(a.NoReference))
}

// RefundAll implements api.Methods.
func (m *Methods) RefundAll(
	ctx context.Context, entry string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.Apply(ctx, api.RefundAll(entry, a))
}

// Tag implements api.Methods.
func (m *Methods) Tag(
	ctx context.Context, reference, key, value string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.send(ctx, typed.Tag(reference, key, value, a))
}

// PostPending implements api.Methods.
func (m *Methods) PostPending(
	ctx context.Context, entry juno.JournalEntry, hold juno.Hold,
) (juno.Outcome, error) {
	return m.send(ctx, typed.PostPending(entry, hold).RequireDeadline(hold.NoDeadline))
}

// CaptureAll implements api.Methods.
func (m *Methods) CaptureAll(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.Apply(ctx, api.CaptureAll(reference, a))
}

// CapturePart implements api.Methods.
func (m *Methods) CapturePart(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.Apply(ctx, api.CapturePart(reference, a))
}

// Adjust implements api.Methods.
func (m *Methods) Adjust(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.send(ctx, typed.Adjust(reference, a))
}

// Void implements api.Methods.
func (m *Methods) Void(
	ctx context.Context, reference string, a juno.Amendment,
) (juno.Outcome, error) {
	return m.send(ctx, typed.Void(reference, a))
}

// OpenAccount implements api.Methods.
func (m *Methods) OpenAccount(
	ctx context.Context, name string, settings juno.AccountSettings,
) (juno.Outcome, error) {
	return m.send(ctx, typed.OpenAccount(name, settings))
}

// SetAccount implements api.Methods.
func (m *Methods) SetAccount(
	ctx context.Context, name string, settings juno.AccountSettings,
) (juno.Outcome, error) {
	return m.send(ctx, typed.SetAccount(name, settings))
}

// SetCurrencies implements api.Methods.
func (m *Methods) SetCurrencies(
	ctx context.Context, name string, currencies ...string,
) (juno.Outcome, error) {
	return m.send(ctx, typed.SetAccount(name, juno.AccountSettings{}, currencies...))
}

// Call implements api.Methods.
func (m *Methods) Call(ctx context.Context, text string, args ...juno.Value) (juno.Outcome, error) {
	return m.send(ctx, typed.Call(text, args))
}

// Apply implements api.Methods.
func (m *Methods) Apply(
	ctx context.Context, command api.Command, cosigners ...juno.PrivateKey,
) (juno.Outcome, error) {
	return m.signing(ctx).Apply(ctx, command, cosigners)
}

// DryRun implements api.Methods.
func (m *Methods) DryRun(
	ctx context.Context, command api.Command, cosigners ...juno.PrivateKey,
) (api.Trial, error) {
	return m.signing(ctx).DryRun(ctx, command, cosigners)
}

// Submit implements api.Methods.
func (m *Methods) Submit(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := m.Sender.SubmitEach(ctx, texts, mode, progress)
	return outcomes, cmp.Or(err, typed.Unapplied(outcomes, mode))
}

// SubmitAt implements api.Methods.
func (m *Methods) SubmitAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	outcomes, err := m.SubmitEachAt(ctx, first, texts, mode, progress)
	return outcomes, cmp.Or(err, typed.Unapplied(outcomes, mode))
}

// Propose implements api.Methods.
func (m *Methods) Propose(
	ctx context.Context, command api.Command, until time.Time, cosigners ...string,
) ([]byte, error) {
	return m.signing(ctx).Propose(ctx, command, until, cosigners)
}

// Cosign implements api.Methods.
func (m *Methods) Cosign(ctx context.Context, file []byte, agreed api.Command) ([]byte, error) {
	return m.signing(ctx).Cosign(ctx, file, agreed)
}

// SubmitDeal implements api.Methods.
func (m *Methods) SubmitDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return m.signing(ctx).SubmitDeal(ctx, file)
}

// WithdrawDeal implements api.Methods.
func (m *Methods) WithdrawDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return m.signing(ctx).WithdrawDeal(ctx, file, false)
}

// CancelDeal implements api.Methods.
func (m *Methods) CancelDeal(ctx context.Context, file []byte) (juno.Outcome, error) {
	return m.signing(ctx).WithdrawDeal(ctx, file, true)
}

// Balances implements api.Methods.
func (m *Methods) Balances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error) {
	if q.Account == "" {
		return juno.BalancePage{}, invalidRead("account: it is empty: name one, or use AllBalances")
	}
	return typed.Balances(ctx, m.Query, q)
}

// AllBalances implements api.Methods.
func (m *Methods) AllBalances(ctx context.Context, q juno.BalanceQuery) (juno.BalancePage, error) {
	if q.Account != "" {
		return juno.BalancePage{}, invalidRead("account: AllBalances takes none: use Balances")
	}
	return typed.Balances(ctx, m.Query, q)
}

// Funds implements api.Methods.
func (m *Methods) Funds(ctx context.Context, account string) ([]juno.Funds, error) {
	return typed.FundsOf(ctx, m.Query, account)
}

// Lookup implements api.Methods.
func (m *Methods) Lookup(
	ctx context.Context, reference, client string,
) ([]juno.PostedEntry, error) {
	if client == "" {
		return nil, invalidRead("client: it is empty: name one, or use LookupAll")
	}
	entries, _, err := typed.Lookup(ctx, m.Query, reference, client, 0)
	return entries, err
}

// LookupAll implements api.Methods.
func (m *Methods) LookupAll(ctx context.Context, reference string) ([]juno.PostedEntry, error) {
	entries, _, err := typed.Lookup(ctx, m.Query, reference, "", 0)
	return entries, err
}

// LookupPending implements api.Methods.
func (m *Methods) LookupPending(
	ctx context.Context, reference, client string,
) ([]juno.PendingEntry, error) {
	if client == "" {
		return nil, invalidRead("client: it is empty: name one, or use LookupAllPending")
	}
	entries, _, err := typed.LookupPending(ctx, m.Query, reference, client, 0)
	return entries, err
}

// LookupAllPending implements api.Methods.
func (m *Methods) LookupAllPending(
	ctx context.Context, reference string,
) ([]juno.PendingEntry, error) {
	entries, _, err := typed.LookupPending(ctx, m.Query, reference, "", 0)
	return entries, err
}

func invalidRead(message string) error { return &juno.QueryError{Message: message, Offset: -1} }

// send submits one command, and returns a refusal as an error.
func (m *Methods) send(ctx context.Context, w typed.Write) (juno.Outcome, error) {
	return w.Send(ctx, m.Sender, m.Query, m.Rules)
}

// signing returns the Client for a call that signs by itself. It reads the key once, so that all
// steps of the call use the same one.
func (m *Methods) signing(ctx context.Context) Client {
	c := m.Client
	c.Key = m.CurrentKey()
	c.Skip = func(failed juno.RequestID) { m.SkipNumber(ctx, failed) }
	return c
}
