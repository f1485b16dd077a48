package embedded

import (
	"context"

	"juno/db/hopper"
	"juno/db/state"
	"juno/internal/command/typed"
)

// Contracts returns the state as programs see it, of a ledger that [OpenReader] opened, up to its
// next Refresh.
func (l *Ledger) Contracts() hopper.State { return state.Contracts(l.db().State()) }

// Accounts returns at most limit names of accounts that begin with prefix, in byte order.
func (l *Ledger) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	return typed.Accounts(ctx, l.Query, prefix, limit)
}
