package state

import (
	"cmp"
	"fmt"

	"juno"
)

// Administrators can hold deadlines when they resume or recover a ledger, so that clients have time
// to send lost commands again. No pending entry ends at its deadline meanwhile.
//
// While deadlines are held, they are compared with the time of the last command before the hold,
// and not with the current time. A deadline that fell due after that command, as during an outage
// or a halt, therefore counts as not passed.

var errHoldRules = fmt.Errorf("holding deadlines needs rules version %d: an administrator raises "+
	"the ledger to it with juno upgrade", juno.RulesHold)

// isResume reports whether a change of mode resumes the ledger, which it does unless it is a halt,
// an upgrade or a change of client protection.
func isResume(c *juno.ModeChange) bool {
	return !c.Halted && c.Rules == 0 && c.ProtectClients == nil
}

// checkResume refuses, under earlier rules, a resume that needs juno.RulesHold. That is one that
// holds deadlines, and one that voters have approved because the ledger needs no administrators
// (AdminThreshold is 0).
func (p *Prefix) checkResume(c *juno.ModeChange) error {
	if isResume(c) && p.rules < juno.RulesHold &&
		(c.HoldDeadlines || p.config.AdminThreshold == 0) {
		return errHoldRules
	}
	return nil
}

// holdDeadlines begins or ends the hold of deadlines in a mode. A hold that is already in force
// keeps its time.
func (r *run) holdDeadlines(m *Mode, held bool) {
	r.progress.held = held
	switch {
	case !held:
		m.HeldAt, m.HeldSet = 0, 0
	case m.HeldAt == 0:
		// HeldAt must not be 0, which means that there is no hold.
		m.HeldAt, m.HeldSet = cmp.Or(r.progress.lastCommand, r.progress.Time, 1), r.entry.Index
	}
}

// hasPassed reports whether a deadline has passed for the current command. The value 0 means no
// deadline.
func (r *run) hasPassed(deadline juno.Millis) (bool, error) {
	passed := deadline != 0 && deadline <= r.entry.Time
	if !passed || !r.progress.follows(juno.RulesHold) {
		return passed, nil
	}
	mode, err := r.readMode()
	return mode.HeldAt == 0 || deadline <= mode.HeldAt, err
}

// readHeldAt sets r.heldAt. Programs and guards have deadlines too, so since juno.RulesParties they
// see the time of a hold instead of the entry's time.
func (r *run) readHeldAt() error {
	if !r.progress.follows(juno.RulesParties) {
		return nil
	}
	mode, err := r.readMode()
	r.heldAt = mode.HeldAt
	return err
}

func (r *run) readMode() (Mode, error) {
	value, err := r.view.Get(keyMode)
	if err != nil {
		return Mode{}, err
	}
	return ParseMode(value)
}
