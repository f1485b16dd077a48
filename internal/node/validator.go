package node

import (
	"errors"
	"fmt"

	"juno"
	"juno/db/state"
	"juno/wal"
)

// replayValidator returns the validator (state.Prefix) for the end of the log. It loads the
// validator from the state, and appends the later entries to it. If peers is true, other nodes may
// supply a damaged entry, so it stops at such an entry and returns its index as unread. Otherwise
// unread is 0.
func (l *Ledger) replayValidator(peers bool) (_ *state.Prefix, unread juno.Index, _ error) {
	prefix, err := state.LoadPrefix(l.db().State())
	if err != nil {
		return nil, 0, fmt.Errorf("read the state: %w", err)
	}
	// The validator accepts only the recoveries that the genesis lists.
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

// recallBatch handles a state that ends inside a client's batch. It passes the earlier entries of
// that batch to the validator, which needs the whole batch to check the rest of it.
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
