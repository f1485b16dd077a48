package db

import (
	"juno"
	"juno/internal/sys/inside"
)

// InternalSample asks for the state hash after the newest applied entry, without waiting for it.
// The projector calls report when it has reached that entry, unless the entry is inside an atomic
// batch or its position cannot be read. Only the goroutine that applies entries may call
// InternalSample. It is for Juno's own programs.
func (l *Ledger) InternalSample(_ inside.Key, report func(juno.Pos, juno.Hash)) {
	select {
	case l.projector.queue <- &batch{sample: report}:
	case <-l.stopped:
	}
}

// InternalReject stops a ledger whose state is known to be wrong, as damage does. It is for Juno's
// own programs.
func (l *Ledger) InternalReject(_ inside.Key, cause error) {
	_ = l.fail(l.store.FailDamaged(cause))
}

// projectAndSample projects batches. The last of them may be a request for a sample, which is
// answered after the others are projected.
func (p *projector) projectAndSample(batches []*batch) error {
	last := len(batches) - 1
	report := batches[last].sample
	if report == nil {
		return p.project(batches)
	}
	if last > 0 {
		if err := p.project(batches[:last]); err != nil {
			return err
		}
	}
	// If the log cannot give the position, only this sample is lost.
	if at, err := p.standing(); err == nil && !p.partial {
		report(at.Pos, at.StateHash)
	}
	return nil
}
