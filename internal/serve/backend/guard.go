package backend

import (
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/query/reading"
	"juno/internal/write/submit"
)

// guard is the backend of the HTTP and PostgreSQL ports, whose callers may have a scope. It
// does not embed the backend, so a new method of Backend does not compile until it is decided
// here what a limited caller may do with it.
//
// The ledger filters reads by the scope of the context. It executes a command in the scope of
// the client that signs, narrowed by the clause "within". So a limited caller's command needs that
// clause, or a client that its token names and that the ledger limits to accounts of the token.
//
// A method removes the scope with scope.Lift where the result is not private, or where the
// method checks the caller itself.
type guard struct{ backend Backend }

var (
	_ Backend        = guard{}
	_ caller.Guarded = guard{}
)

// Guard returns a backend that confines each call to the scope of its context.
func Guard(b Backend) Backend { return guard{b} }

// Guards implements caller.Guarded.
func (guard) Guards(scope.Scope) {}

// Genesis implements Backend. Limited callers get it too, since no proof can be verified
// without it.
func (g guard) Genesis() *juno.Genesis { return g.backend.Genesis() }

// Epochs implements Backend. Limited callers get them too, since they need the memberships to
// verify proofs.
func (g guard) Epochs(from uint32) ([]juno.EpochChange, error) { return g.backend.Epochs(from) }

// Head implements Backend. The ports hide its hash from limited callers.
func (g guard) Head() juno.Head { return g.backend.Head() }

// AwaitExecuted implements Backend. Positions in the log are not private.
func (g guard) AwaitExecuted(ctx context.Context, index juno.Index) error {
	return g.backend.AwaitExecuted(scope.Lift(ctx), index)
}

// Certified implements Backend. Positions in the log are not private.
func (g guard) Certified(ctx context.Context) (juno.Index, error) {
	return g.backend.Certified(scope.Lift(ctx))
}

// ConfirmsByDefault implements Backend.
func (g guard) ConfirmsByDefault() bool { return g.backend.ConfirmsByDefault() }

// Confirm implements Backend. Positions in the log are not private.
func (g guard) Confirm(ctx context.Context) (context.Context, error) {
	return g.backend.Confirm(ctx)
}

// Stale implements Backend. The health of a node is not private.
func (g guard) Stale(ctx context.Context) string { return g.backend.Stale(ctx) }

// Writers implements Backend. Positions in the log are not private.
func (g guard) Writers() string { return g.backend.Writers() }

// Alive implements Backend. It is refused to limited callers, like Status.
func (g guard) Alive(ctx context.Context) error {
	if err := scope.Refuse(ctx, "the status of a node"); err != nil {
		return err
	}
	return g.backend.Alive(ctx)
}

// Failed implements Backend.
func (g guard) Failed() <-chan struct{} { return g.backend.Failed() }

// Err implements Backend.
func (g guard) Err() error { return g.backend.Err() }

// Query implements Backend.
func (g guard) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	ctx, err := g.reader(ctx)
	if err == nil {
		ctx, err = dryRunner(ctx, &q)
	}
	if err != nil {
		return nil, err
	}
	rows, err := g.backend.Query(ctx, q)
	if err != nil {
		return nil, tenantOf(ctx).readError(PublicError(err))
	}
	if err := g.checkRows(ctx, rows); err != nil {
		rows.Close()
		return nil, err
	}
	return tenantOf(ctx).rows(rows), nil
}

// QueryReceipt implements Backend.
func (g guard) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	ctx, err := g.reader(ctx)
	if err == nil {
		err = g.checkKey(ctx)
	}
	if err != nil {
		return nil, err
	}
	receipt, err := g.backend.QueryReceipt(ctx, q)
	return receipt, tenantOf(ctx).readError(err)
}

// Receipt implements Backend.
func (g guard) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	ctx, err := g.reader(ctx)
	if err != nil {
		return nil, err
	}
	receipt, err := g.backend.Receipt(ctx, index)
	return receipt, tenantOf(ctx).readError(err)
}

// Schema implements Backend.
func (g guard) Schema(ctx context.Context) (juno.Schema, error) { return g.backend.Schema(ctx) }

// Describe implements Backend.
func (g guard) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	return g.backend.Describe(ctx, text, given)
}

// Accounts implements Backend.
func (g guard) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	if err := g.checkKey(ctx); err != nil {
		return nil, err
	}
	return g.backend.Accounts(ctx, prefix, limit)
}

// ClientOf implements Backend. A limited caller cannot tell another client's key from an unknown
// one.
func (g guard) ClientOf(ctx context.Context, key juno.KeyID) (string, error) {
	name, err := g.backend.ClientOf(scope.Lift(ctx), key)
	if err == nil {
		err = caller.CheckClient(ctx, name)
	}
	if err == nil && name == "" {
		err = g.checkKey(ctx)
	}
	if err != nil {
		return "", err
	}
	return name, nil
}

// NextRequest implements Backend. A limited caller may ask only about the keys of its own
// client. The backend is called without the scope, because a Remote caches the numbers for all
// callers.
func (g guard) NextRequest(ctx context.Context, key juno.KeyID) (juno.RequestID, error) {
	if scope.From(ctx).Limited() {
		if _, err := g.ClientOf(ctx, key); err != nil {
			return 0, err
		}
	}
	return g.backend.NextRequest(scope.Lift(ctx), key)
}

// Carry implements Backend.
func (g guard) Carry(ctx context.Context, payload []byte) (juno.Outcome, error) {
	if scope.From(ctx).Limited() {
		key, _, err := submit.SignerOf(payload)
		if err != nil {
			return juno.Outcome{}, err
		}
		client, err := g.ClientOf(ctx, key)
		if err == nil {
			err = g.mayWrite(ctx, client)
		}
		if err != nil {
			return juno.Outcome{}, err
		}
	}
	return g.backend.Carry(scope.Lift(ctx), payload)
}

// Signer implements Backend. All callers of a port share the signer, so their commands are
// coalesced into batches. Each caller is checked before its command joins a batch.
func (g guard) Signer(name string) (Signer, error) {
	s, err := g.backend.Signer(name)
	if err != nil {
		return nil, err
	}
	return guardedSigner{g, Coalesce(s)}, nil
}

// Verify implements Backend.
func (g guard) Verify(
	ctx context.Context, from, to juno.Index, progress juno.Progress,
) ([]juno.Finding, error) {
	if err := scope.Refuse(ctx, "a verification"); err != nil {
		return nil, err
	}
	return g.backend.Verify(ctx, from, to, progress)
}

// Snapshot implements Backend.
func (g guard) Snapshot(ctx context.Context, progress juno.Progress) (juno.SnapshotInfo, error) {
	if err := scope.Refuse(ctx, "a snapshot"); err != nil {
		return juno.SnapshotInfo{}, err
	}
	return g.backend.Snapshot(ctx, progress)
}

// Report implements Backend. Limited callers are refused, because a report has state hashes,
// sizes and alarms.
func (g guard) Report(ctx context.Context) (*juno.NodeReport, error) {
	if err := scope.Refuse(ctx, "the status of a node"); err != nil {
		return nil, err
	}
	report, err := g.backend.Report(ctx)
	return tenantOf(ctx).report(report), tenantOf(ctx).readError(PublicError(err))
}

// Status implements Backend.
func (g guard) Status(ctx context.Context) ([]juno.Fact, error) {
	if err := scope.Refuse(ctx, "the status of a node"); err != nil {
		return nil, err
	}
	return g.backend.Status(ctx)
}

// reader returns the context of a read. A scope that names a client also shows everything that
// this client has signed. So reader removes the client from the token's scope unless the ledger
// confines that client to the token's accounts. The client's commands could otherwise be about
// any account.
func (g guard) reader(ctx context.Context) (context.Context, error) {
	s := scope.From(ctx)
	if s.Client() == "" {
		return ctx, nil
	}
	limit, err := reading.ScopeOf(ctx, unordered(g.backend).Query, s.Client())
	if !caller.Within(limit, s) {
		ctx = scope.With(ctx, s.For(""))
	}
	return ctx, err
}

// mayWrite returns an error unless the caller may send the commands of a client. A limited caller
// may do so only if the ledger confines that client to the token's accounts.
func (g guard) mayWrite(ctx context.Context, client string) error {
	s := scope.From(ctx)
	if err := caller.CheckClient(ctx, client); err != nil || !s.Limited() {
		return err
	}
	limit, err := reading.ScopeOf(ctx, unordered(g.backend).Query, client)
	if err != nil || caller.Within(limit, s) {
		return err
	}
	return caller.Refusal(
		fmt.Sprintf("client %q is not limited to the accounts of the token", client),
		fmt.Sprintf("An operator limits it with the command SetScope %s %s.",
			journal.Quote(client), s.For("").Encode()))
}

// guardedSigner signs for the callers that may act as its client.
type guardedSigner struct {
	guard  guard
	signer Signer
}

// mayWrite returns an error unless the ledger will confine some texts to the caller's accounts.
func (s guardedSigner) mayWrite(ctx context.Context, texts []string) error {
	token := scope.From(ctx)
	exceeds := func(text string) bool {
		return !caller.Within(journal.AuthorityOf(text).Within, token)
	}
	if token.Limited() && slices.ContainsFunc(texts, exceeds) {
		return s.guard.mayWrite(ctx, s.Name())
	}
	return caller.CheckSigner(token, s.Name())
}

// Name implements Signer.
func (s guardedSigner) Name() string { return s.signer.Name() }

// SubmitEach implements Signer.
func (s guardedSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	if err := s.mayWrite(ctx, texts); err != nil {
		return nil, err
	}
	return s.signer.SubmitEach(scope.Lift(ctx), texts, mode, progress)
}

// SubmitEachAt implements Signer.
func (s guardedSigner) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	if err := s.mayWrite(ctx, texts); err != nil {
		return nil, err
	}
	return s.signer.SubmitEachAt(scope.Lift(ctx), first, texts, mode, progress)
}

// Reserve implements Signer.
func (s guardedSigner) Reserve(ctx context.Context, count int) (juno.RequestID, error) {
	if err := s.guard.mayWrite(ctx, s.Name()); err != nil {
		return 0, err
	}
	return s.signer.Reserve(scope.Lift(ctx), count)
}

// SubmitSigned implements Signer.
func (s guardedSigner) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	if err := scope.Refuse(ctx, "a signed entry"); err != nil {
		return juno.Outcome{}, err
	}
	return s.signer.SubmitSigned(ctx, kind, payload)
}
