package db

import (
	"bytes"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// Due returns a time before which no pending entry reaches its deadline, as of the newest applied
// entry. It returns false if no deadline is left to visit in the queue, or if deadlines are held.
// From the returned time on, a leader appends entries of the type juno.EntryNoop, which end the
// pending entries that are due, until Due returns a later time. Any goroutine may call it.
func (l *Ledger) Due() (juno.Millis, bool) {
	p, err := state.ParseProgress(l.views.Progress())
	if err != nil {
		return 0, false
	}
	return p.Due()
}

// DeadlinesHeld reports whether deadlines are held after the newest applied entry. While they are
// held, no pending entry ends at its deadline. Any goroutine may call it.
func (l *Ledger) DeadlinesHeld() bool {
	p, err := state.ParseProgress(l.views.Progress())
	return err == nil && p.DeadlinesHeld()
}

// isQueued reports whether a key belongs to the queue of deadlines.
func isQueued(key []byte) bool { return bytes.HasPrefix(key, []byte(journal.QueuePrefix)) }
