package cluster

import (
	"context"

	"juno"
)

// This file has the methods with which the node's host, such as package node, reads the node's
// state or intervenes from outside the loop.

// Fail stops the node because of a failure outside of it, such as a log that cannot be read. It
// returns at once.
func (n *Node) Fail(err error) { n.fail(err) }

// Key returns a client's key as a recent keyring has it.
func (n *Node) Key(id juno.KeyID) (juno.KeyRecord, bool) {
	return n.admission.ring.Load().Lookup(id)
}

// Flush waits until the writer has finished its queued writes and has synced the commit certificate
// that it was deferring.
func (n *Node) Flush(ctx context.Context) error {
	job := writeJob{flushed: make(chan struct{})}
	n.writes.put(job)
	select {
	case <-job.flushed:
		return nil
	case <-n.failed:
		return n.failure
	case <-n.stop:
		return n.stopReason()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Stamp returns the index of the newest entry of the log, committed or not. While this node leads,
// every later entry has a time at or after the time of the call, by this node's clock, unless that
// clock is set back.
func (n *Node) Stamp() (last juno.Index, err error) {
	err = n.call(func() error {
		// Propose gives the core the present time, which it uses for later entries.
		n.core.Propose(n.cfg.Clock())
		last = n.core.Status().Last.Index
		return nil
	})
	return last, err
}
