package embedded

import (
	"errors"
	"fmt"

	"juno"
	"juno/db/state"
	"juno/wal"
)

// replayValidator brings the validator to the end of the log, from the state as it was last made
// durable. If peers may supply a damaged entry, it stops there and returns its index.
func (l *Ledger) replayValidator(peers bool) (_ *state.Prefix, unread juno.Index, _ error) {
	prefix, err := state.LoadPrefix(l.db().State())
	if err != nil {
		return nil, 0, fmt.Errorf("read the state: %w", err)
	}
	prefix.Inherit(l.dir.Genesis)
	if err := l.recallBatch(prefix); err != nil {
		return nil, 0, err
	}
	for e, err := range l.log.wal().Entries(prefix.Last()+1, l.log.wal().LastIndex()+1) {
		if peers && errors.Is(err, wal.ErrCorrupt) {
			return prefix, prefix.Last() + 1, nil
		}
		if err != nil {
			return nil, 0, err
		}
		if err := prefix.Append(&e); err != nil {
			return nil, 0, fmt.Errorf(
				"entry %d of the log does not follow from those before it: %w", e.Index, err)
		}
	}
	return prefix, 0, nil
}

// recallBatch shows a validator the beginning of the client batch that its state ends in.
func (l *Ledger) recallBatch(prefix *state.Prefix) error {
	if prefix.BatchLeft() == 0 {
		return nil
	}
	progress, err := progressOf(l.db())
	if err != nil {
		return err
	}
	for e, err := range l.log.wal().Entries(progress.BatchHead, prefix.Last()+1) {
		if err != nil {
			return err
		}
		if err := prefix.Recall(&e); err != nil {
			return err
		}
	}
	return prefix.Recalled()
}
