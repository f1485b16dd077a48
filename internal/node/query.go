package node

import (
	"context"

	"juno/db/hopper"
	"juno/db/state"
	"juno/internal/directory/copymark"
	"juno/internal/recovery/takeover"
	"juno/internal/write/typed"
)

// Contracts returns the state as programs in Hopper, the language of contracts, see it. It is for a
// ledger from [OpenReader], and is valid until the next Refresh.
//
// A node would end the pending entries that are [Ledger.Overdue] before it ran a program, so they
// have ended in this state too. The exception is a backup or another copy that has not been opened
// for writing, and a directory that a standby may have replaced. It is shown as its log has left
// it.
func (l *Ledger) Contracts() hopper.State {
	if copymark.IsSet(l.fsys, l.dir.Path) || takeover.IsBound(l.fsys, l.dir.Path) {
		return state.Contracts(l.db().State())
	}
	return state.Contracts(l.stateAfterDeadlines())
}

// Accounts returns at most limit names of accounts that begin with prefix, in byte order.
func (l *Ledger) Accounts(ctx context.Context, prefix string, limit int) ([]string, error) {
	return typed.Accounts(ctx, l.Query, prefix, limit)
}
