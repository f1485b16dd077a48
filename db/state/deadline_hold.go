package state

import (
	"cmp"
	"fmt"

	"juno"
)

// While deadlines are held, the time by which they are judged stands still at the last command
// before the hold. So after an outage or a halt, commands have the outcome that they would have
// had before it.

var errHoldRules = fmt.Errorf("holding deadlines needs rules version %d: an administrator raises "+
	"the ledger to it with juno upgrade", juno.RulesHold)

func isResume(c *juno.ModeChange) bool {
	return !c.Halted && c.Rules == 0 && c.ProtectClients == nil
}

// checkResume refuses a resume that only juno.RulesHold knows: one that holds deadlines, and one
// that voters have approved in place of administrators.
func (p *Prefix) checkResume(c *juno.ModeChange) error {
	if isResume(c) && p.rules < juno.RulesHold &&
		(c.HoldDeadlines || p.config.AdminThreshold == 0) {
		return errHoldRules
	}
	return nil
}

// holdDeadlines begins or ends the hold. One that is in force keeps its time.
func (r *run) holdDeadlines(m *Mode, held bool) {
	r.progress.held = held
	switch {
	case !held:
		m.HeldAt, m.HeldSet = 0, 0
	case m.HeldAt == 0:
		m.HeldAt, m.HeldSet = cmp.Or(r.progress.lastCommand, r.progress.Time, 1), r.entry.Index
	}
}

// hasPassed reports whether a deadline, which is 0 for none, has passed for the running command.
func (r *run) hasPassed(deadline juno.Millis) (bool, error) {
	passed := deadline != 0 && deadline <= r.entry.Time
	if !passed || !r.progress.follows(juno.RulesHold) {
		return passed, nil
	}
	mode, err := r.readMode()
	return mode.HeldAt == 0 || deadline <= mode.HeldAt, err
}

// readHeldAt gives programs and guards the time of a hold, since they have deadlines too.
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
