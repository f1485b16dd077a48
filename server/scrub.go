package server

import (
	"context"

	"juno/internal/optional"
)

var _ optional.ScrubbedLedger = (*port)(nil)

// StartScrub implements optional.ScrubbedLedger.
func (p *port) StartScrub(ctx context.Context) (uint64, error) { return p.ledger.StartScrub(ctx) }
