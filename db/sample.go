package db

import (
	"juno"
)

// Sample asks for a sample, which is the state hash after the newest applied entry, without
// waiting for it. Nodes exchange samples to notice that their states differ. The projector calls
// report when it has reached that entry, unless the entry is inside an atomic batch, its position
// cannot be read, or the ledger stops first. Only the goroutine that applies entries may call it.
func (l *Ledger) Sample(report func(juno.Pos, juno.Hash)) {
	select {
	case l.projector.queue <- &batch{sample: report}:
	case <-l.stopped:
	}
}

// BeginCheckpoint asks for a sync point at exactly the newest applied entry, which must not
// be inside a client's batch. Unlike Checkpoint it does not wait, so that further entries can be
// applied meanwhile. Only the goroutine that applies entries may call it.
//
// The function wait returns when the sync point is durable, or when the ledger has failed. Any
// goroutine may call it, once, even during or after Close.
func (l *Ledger) BeginCheckpoint() (wait func() (Point, error)) {
	r := &request{point: true, upto: l.Applied(), reply: make(chan reply, 1)}
	select {
	case l.projector.queue <- &batch{point: r}:
	case <-l.stopped:
	}
	return func() (Point, error) {
		select {
		case a := <-r.reply:
			return Point(a.point), a.err
		case <-l.stopped:
			return Point{}, l.Err()
		}
	}
}

// Reject stops a ledger whose state is known to be wrong, as damage does.
func (l *Ledger) Reject(cause error) {
	_ = l.fail(l.store.FailDamaged(cause))
}

// projectAndAnswer projects batches. The last of them may be empty, and ask for a sample or a sync
// point after the others.
func (p *projector) projectAndAnswer(batches []*batch) error {
	last := batches[len(batches)-1]
	if last.entries() > 0 {
		return p.project(batches)
	}
	if before := batches[:len(batches)-1]; len(before) > 0 {
		if err := p.project(before); err != nil {
			return err
		}
	}
	if last.point != nil {
		// The loop calls serve next, which begins the sync point before more is projected.
		p.waiting = append(p.waiting, *last.point)
		return nil
	}
	// If the log cannot give the position, only this sample is lost.
	if at, err := p.standing(); err == nil && !p.partial {
		last.sample(at.Pos, at.StateHash)
	}
	return nil
}
