package db

import (
	"context"

	"juno/db/state"
)

// Rules returns the rules version after the newest applied entry. It waits until that entry is
// projected, unless it belongs to a large atomic batch or follows one that is not projected yet,
// and the mode has not changed since.
func (l *Ledger) Rules(ctx context.Context) (uint8, error) {
	at := l.Applied()
	if b := l.unprojectedBatch(); b != nil {
		// Do not wait for a large batch. It cannot change the version: rules that have atomic
		// batches are raised only by an entry that changes the mode.
		at = b.pos.Index
	}
	if err := l.projector.await(ctx, at); err != nil {
		return 0, err
	}
	return state.Rules(l.store.StateAt(at))
}

// ProtectNonce returns the nonce that the next change of client protection must exceed, after the
// newest applied entry (see state.ProtectNonce). It waits until that entry is projected.
func (l *Ledger) ProtectNonce(ctx context.Context) (uint64, error) {
	at := l.Applied()
	if err := l.projector.await(ctx, at); err != nil {
		return 0, err
	}
	return state.ProtectNonce(l.store.StateAt(at))
}

// Mode returns the mode after the newest applied entry. It waits until that entry is projected.
func (l *Ledger) Mode(ctx context.Context) (state.Mode, error) {
	at := l.Applied()
	if err := l.projector.await(ctx, at); err != nil {
		return state.Mode{}, err
	}
	value, err := l.store.StateAt(at).Get([]byte{byte(state.KindMode)})
	if err != nil {
		return state.Mode{}, err
	}
	return state.ParseMode(value)
}
