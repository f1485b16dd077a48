package db

import (
	"context"
	"fmt"

	"juno"
	"juno/db/state"
	"juno/internal/access/scope"
)

// Balance returns the balance of an account in a currency right after the entry at. The balance is
// zero if the account had none or did not exist yet. An index inside an atomic batch stands for the
// end of that batch. The error is ErrRange if the state at the index does not exist yet or is not
// retained.
//
// Balance waits until the entry is projected. It then takes a few reads of the store.
func (l *Ledger) Balance(
	ctx context.Context, account, currency string, at juno.Index,
) (juno.Amount, error) {
	if !scope.From(ctx).Covers(account) {
		return juno.Amount{}, scope.Forbid("the balance of an account outside the scope")
	}
	if at < l.base || at > l.Applied() {
		return juno.Amount{}, l.outside(at)
	}
	at, err := l.whole(ctx, at)
	if err != nil {
		return juno.Amount{}, err
	}
	if err := l.projector.await(ctx, at); err != nil {
		return juno.Amount{}, err
	}
	value, _, err := l.store.Element(state.AppendBalanceKey(nil, account, currency), at)
	if err != nil || value == nil {
		return juno.Amount{}, err
	}
	b, err := state.ParseBalance(value)
	if err != nil {
		return juno.Amount{}, l.store.Damaged(fmt.Errorf("balance of %s: %w", account, err))
	}
	return b.Amount, nil
}
