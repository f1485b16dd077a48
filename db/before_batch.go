package db

import (
	"context"

	"juno"
)

// largeBatchCommands is from how many commands on reports do not wait for an atomic batch.
const largeBatchCommands = gatherEntries

// beforeBatch is the state before a large atomic batch. The projector has no state hash inside one,
// and a probe that waited for its end would time out on all nodes at once.
type beforeBatch struct {
	pos  juno.Pos
	hash juno.Hash
	last juno.Index // of the batch
}

// noteBeforeBatch records the present state, which a batch up to an entry is about to change. All
// executed entries are handed over.
func (l *Ledger) noteBeforeBatch(last juno.Index) error {
	pos, hash, err := l.standing(context.Background(), l.executed)
	if err == nil {
		l.before.Store(&beforeBatch{pos, hash, last})
	}
	return err
}

// unprojectedBatch returns the state before a large batch that is not projected yet, or nil.
func (l *Ledger) unprojectedBatch() *beforeBatch {
	if b := l.before.Load(); b != nil && l.projector.projected() < b.last {
		return b
	}
	return nil
}
