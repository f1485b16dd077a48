package node

import (
	"cmp"
	"context"
	"fmt"

	"juno"
	"juno/cluster/consensus"
)

// Admin accepts an order that administrators have signed, and does not wait for it to be committed.
// The order is a change of the membership, a change of the mode such as a halt or a resume, or a
// revolution in the canonical bytes of its message.
func (l *Ledger) Admin(kind juno.Kind, payload []byte) error {
	if l.node == nil {
		return l.notWritable()
	}
	switch kind {
	case juno.KindConfig:
		// Verify the change now, so that the caller learns why an invalid one can never take
		// effect. Whether a valid one does is decided in the log.
		change, err := juno.ParseConfigChange(payload)
		if err != nil {
			return err
		}
		if err := change.Verify(l.Membership(), l.cluster); err != nil {
			return err
		}
		return l.propose(juno.EntryConfig, payload)
	case juno.KindMode:
		change, err := juno.ParseModeChange(payload)
		if err != nil {
			return err
		}
		// With Juno's own engine, a halt takes effect at once, without waiting for an entry of the
		// log.
		if change.Halted {
			return l.Halt(change)
		}
		if change.HoldDeadlines {
			rules, err := l.db().Rules(context.Background())
			if err = cmp.Or(err, checkHoldRules(rules)); err != nil {
				return err
			}
		}
		// Changes of client protection are numbered separately from halts, resumes and upgrades.
		newest := l.Status().ModeNonce
		if change.ProtectClients != nil {
			if newest, err = l.db().ProtectNonce(context.Background()); err != nil {
				return err
			}
		}
		if err := change.Verify(l.Membership(), l.cluster, newest); err != nil {
			return err
		}
		return l.propose(juno.EntryMode, payload)
	case juno.KindRevolution:
		m, err := consensus.Decode(payload)
		if err != nil {
			return err
		}
		r, ok := m.(*consensus.Revolution)
		if !ok {
			return fmt.Errorf("a message of kind %s: want a revolution", m.Kind())
		}
		return l.Revolution(r)
	}
	return fmt.Errorf("kind %d: administrators sign no such thing", kind)
}
