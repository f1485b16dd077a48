package serve

import (
	"context"

	"juno"
	"juno/internal/serve/postgres"
	"juno/internal/write/transaction"
)

// A serializable commit on the PostgreSQL port may expect the whole ledger to be unchanged. It then
// succeeds only if no other write comes between its check and its entry. So the writes of the HTTP
// port must wait for such a commit, too. Both ports therefore use the book's
// transaction.Coordinator. A PostgreSQL session calls it itself. For the HTTP port, admittedSigner
// and loggedLedger call it.

// coordinatedSigner gives the PostgreSQL port the coordinator of the book.
type coordinatedSigner struct {
	postgres.Signer
	coordinator *transaction.Coordinator
}

// Coordinator implements transaction.Coordinated.
func (s coordinatedSigner) Coordinator() *transaction.Coordinator { return s.coordinator }

// postgresSigner returns the signer of the PostgreSQL port, nil if there is none.
func (b *book) postgresSigner() postgres.Signer {
	if b.signer == nil {
		return nil
	}
	return coordinatedSigner{b.signer, &b.coordinator}
}

// httpSigner returns the signer of the HTTP port, nil if there is none.
func (b *book) httpSigner() postgres.Signer {
	if b.signer == nil {
		return nil
	}
	return admittedSigner{b.signer, &b.coordinator}
}

// admittedSigner waits for serializable commits before it writes.
type admittedSigner struct {
	postgres.Signer
	coordinator *transaction.Coordinator
}

// SubmitEach implements postgres.Signer.
func (s admittedSigner) SubmitEach(
	ctx context.Context, texts []string, mode juno.Mode, progress juno.Progress,
) ([]juno.Outcome, error) {
	release, err := s.coordinator.Admit(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	return s.Signer.SubmitEach(ctx, texts, mode, progress)
}

// SubmitEachAt implements postgres.Signer.
func (s admittedSigner) SubmitEachAt(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
	progress juno.Progress,
) ([]juno.Outcome, error) {
	release, err := s.coordinator.Admit(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	return s.Signer.SubmitEachAt(ctx, first, texts, mode, progress)
}
