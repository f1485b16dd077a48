package node

import (
	"context"

	"juno"
)

// Balance returns an account's balance in one currency right after the entry at index at. It is
// zero if the account had none of the currency, or did not exist yet. An index inside an atomic
// batch stands for the end of that batch. Balance reads the store directly, without SQL, in a few
// microseconds.
func (l *Ledger) Balance(
	ctx context.Context, account, currency string, at juno.Index,
) (juno.Amount, error) {
	if err := l.refusal(); err != nil {
		return juno.Amount{}, err
	}
	if err := l.backfill.awaitEntry(ctx, at+1); err != nil {
		return juno.Amount{}, err
	}
	if err := l.checkLease(ctx); err != nil {
		return juno.Amount{}, err
	}
	return l.db().Balance(ctx, account, currency, at)
}
