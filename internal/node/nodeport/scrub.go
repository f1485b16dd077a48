package nodeport

import "context"

// StartScrub implements rpc.Ledger.
func (p *Port) StartScrub(ctx context.Context) (uint64, error) { return p.ledger.StartScrub(ctx) }
