package node

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster/statecheck"
	"juno/cluster/unfit"
	"juno/internal/directory/rejection"
)

// A quarantine for a wrong state outlasts the process, because package rejection records it in the
// directory. A node that starts with that record rebuilds the state if it has a transport, or fails
// if it runs on another engine. A reader refuses the state.

// refusal returns the error for every request that needs the state, if the voters have rejected it,
// or the history has contradicted it.
func (l *Ledger) refusal() error {
	if err := l.backfill.historyRefusal(); err != nil {
		return err
	}
	if !l.readOnly {
		return l.check.refusal()
	}
	// The node of another process may reject the state at any time. A reader keeps the state that
	// it has opened, so its refusal lasts even after that node has left the quarantine.
	l.check.loadRejection()
	if l.check.refusal() == nil {
		return nil
	}
	return fmt.Errorf("%s: %w, or open the directory again when its node has left the quarantine",
		l.dir.Path, unfit.ErrQuarantined)
}

// loadRejection begins a quarantine if the directory has the record of one.
func (c *stateCheck) loadRejection() {
	if c.refusal() != nil {
		return
	}
	if _, rejected := rejection.Read(c.fsys, c.dir.Path); rejected {
		c.setQuarantine(new(rejection.Err(c.dir.Path)))
	}
}

// resumeQuarantine rebuilds a state that an earlier run has rejected. That run may have rebuilt it
// already, but its hardware or its program may have been replaced since.
func (c *stateCheck) resumeQuarantine(ctx context.Context) {
	cause := rejection.Err(c.dir.Path)
	if !c.log().ownEngine {
		// The engine has stored the wrong hash too, so only Reset helps.
		c.fatal(cause)
		return
	}
	record, _ := rejection.Read(c.fsys, c.dir.Path)
	v := &statecheck.Verdict{Agreed: record.Agreed}
	v.Own.Pos.Index = record.Index
	c.rebuildRejected(ctx, v, cause)
}

// recordRejection stores a verdict. If that fails, the quarantine still holds in this process.
func (c *stateCheck) recordRejection(index juno.Index, agreed juno.Hash) {
	record := rejection.Record{Index: index, Agreed: agreed}
	if err := rejection.Write(c.fsys, c.dir.Path, record); err != nil {
		c.warn(fmt.Sprintf("record the quarantine: %v; a restart may serve the wrong state", err))
	}
}

// recordEngineRejection begins a quarantine if an engine has stopped because it has found by itself
// that the state is wrong, as CometBFT does by the hash in a block.
func (c *stateCheck) recordEngineRejection(failure error) {
	if errors.Is(failure, statecheck.ErrDiffers) && c.refusal() == nil {
		c.setQuarantine(&failure)
		// The engine's error has no fields for the entry and the right hash, so both are recorded
		// as zero.
		c.recordRejection(0, juno.Hash{})
		c.storeOutcomes(c.newQuarantineFolder())
	}
}

// endQuarantine lets the node answer again. If the record cannot be removed, the next confirmation
// tries again, so that the node and the readers of its directory agree.
func (c *stateCheck) endQuarantine() {
	if c.refusal() == nil {
		return
	}
	if err := rejection.Clear(c.fsys, c.dir.Path); err != nil {
		c.warn(fmt.Sprintf("end the quarantine: %v", err))
		return
	}
	c.incurable.Store(false)
	c.setQuarantine(nil)
}
