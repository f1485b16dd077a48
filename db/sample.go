package db

import (
	"juno"
	"juno/internal/sys/inside"
)

// InternalSample is StateHash without the waiting: the projector calls tell when it has reached the
// newest applied entry. Only the goroutine that applies may call it. It is for Juno's own programs.
func (l *Ledger) InternalSample(_ inside.Key, tell func(juno.Pos, juno.Hash)) {
	select {
	case l.projector.queue <- &batch{sample: tell}:
	case <-l.stopped:
	}
}

// InternalReject stops a ledger whose state is known to be wrong, as damage does. It is for Juno's
// own programs.
func (l *Ledger) InternalReject(_ inside.Key, cause error) {
	_ = l.fail(l.store.FailDamaged(cause))
}

// projectAndSample projects batches, of which the last may ask for a sample instead.
func (p *projector) projectAndSample(batches []*batch) error {
	last := len(batches) - 1
	tell := batches[last].sample
	if tell == nil {
		return p.project(batches)
	}
	if last > 0 {
		if err := p.project(batches[:last]); err != nil {
			return err
		}
	}
	// A position that the log cannot give costs only this sample.
	if at, err := p.standing(); err == nil && !p.partial {
		tell(at.Pos, at.StateHash)
	}
	return nil
}
