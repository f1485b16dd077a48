package backend

import (
	"context"

	"juno"
	"juno/embedded"
	"juno/gateway"
)

// Served is a ledger in this process as a gateway sees it.
type Served struct {
	*embedded.Ledger
	report func(context.Context) (*juno.NodeReport, error)
}

var _ gateway.Ledger = (*Served)(nil)

// Genesis implements gateway.Ledger.
func (s *Served) Genesis() *juno.Genesis { return s.Directory().Genesis }

// ClientOf implements gateway.Ledger.
func (s *Served) ClientOf(_ context.Context, key juno.KeyID) (string, error) {
	name, _ := s.Ledger.ClientOf(key)
	return name, nil
}

// NextRequest implements gateway.Ledger.
func (s *Served) NextRequest(_ context.Context, key juno.KeyID) (juno.RequestID, error) {
	_, next := s.Ledger.ClientOf(key)
	return next, nil
}

// Submit implements gateway.Ledger.
func (s *Served) Submit(ctx context.Context, payload []byte) (juno.Outcome, error) {
	return s.SubmitSigned(ctx, juno.EntryCommand, payload)
}

// Receipt implements gateway.Ledger.
func (s *Served) Receipt(ctx context.Context, index juno.Index) ([]byte, error) {
	text, _, err := localReceipt(ctx, s.Ledger, index)
	return text, err
}

// Report implements gateway.Ledger.
func (s *Served) Report(ctx context.Context) (*juno.NodeReport, error) { return s.report(ctx) }

// NewServed returns a ledger that describes itself with report.
func NewServed(
	ledger *embedded.Ledger, report func(context.Context) (*juno.NodeReport, error),
) *Served {
	return &Served{ledger, report}
}
