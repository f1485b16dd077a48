package nodeport

import (
	"context"

	"juno/internal/access/optional"
)

var _ optional.ScrubbedLedger = (*Port)(nil)

// StartScrub implements optional.ScrubbedLedger.
func (p *Port) StartScrub(ctx context.Context) (uint64, error) { return p.ledger.StartScrub(ctx) }
