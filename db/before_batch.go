package db

import (
	"context"

	"juno"
)

// largeBatchCommands is the number of commands at which an atomic batch counts as large. Projected
// and Rules do not wait for a large batch, but answer from the state before it.
const largeBatchCommands = gatherEntries

// beforeBatch is the position and the state hash before a large atomic batch. The projector reports
// no state hash inside such a batch. If the status of a node had to wait for the batch's end, the
// health checks of a load balancer would time out on all nodes at once.
type beforeBatch struct {
	pos  juno.Pos
	hash juno.Hash
	last juno.Index // the last entry of the batch
}

// noteBeforeBatch records the current state, before a large atomic batch that ends with the entry
// last. All executed entries must have been handed to the projector.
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
