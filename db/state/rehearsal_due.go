package state

import (
	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

var refuseNothingDue = refuse(juno.CodeNoEntry, "no deadline has passed")

// takeDue rehearses one step of ending the pending entries whose deadline has passed.
func (h *Rehearsal) takeDue(r *run) (juno.Result, error) {
	// Only the first entry of the rehearsal has to find its position in the queue.
	if r.entry.Index == h.start {
		if err := h.findDue(); err != nil {
			return accepted, err
		}
	}
	if !r.endsDue() {
		return accepted, nil
	}
	// The ledger takes a step by itself, so the scope of the reader does not apply.
	r.scope, r.progress.due = scope.Scope{}, h.due
	result, err := r.takeDue()
	if err != nil {
		return result, err
	}
	// A step that has found a due deadline has moved on in the queue.
	if r.progress.due == h.due {
		return refuseNothingDue.Result(), nil
	}
	h.due = r.progress.due
	h.state.put(h.fx.Writes)
	return result, nil
}

// findDue finds the position in the queue of deadlines at which the first step begins.
func (h *Rehearsal) findDue() error {
	value, err := h.state.Get(ProgressKey())
	if err != nil {
		return err
	}
	progress, err := ParseProgress(value)
	h.due = progress.due
	if progress.Index >= h.start {
		// The progress has no history, so it is newer than this view of an earlier entry. Search
		// the whole queue instead. The time 0 would mean that there is no deadline.
		h.due = journal.Place{Time: 1}
	}
	return err
}
