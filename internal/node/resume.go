package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/db/state"
	"juno/internal/recovery/takeover"
)

// OpenFor is Open for a step of juno resume or juno promote. intent names the step, and is
// takeover.Ordinary for other subcommands. With
// takeover.Prepare the directory is checked and catches up with the archive as at a start, but no
// node starts. With takeover.Follow it is opened as a standby; see internals.Standby.
func OpenFor(intent takeover.Intent, path string, o Options) (*Ledger, error) {
	o.intent, o.ReadOnly = intent, intent.Has(takeover.Prepare|takeover.Follow)
	return Open(path, o)
}

// checkHoldRules returns an error if a rules version cannot hold deadlines.
func checkHoldRules(rules uint8) error {
	if rules >= juno.RulesHold {
		return nil
	}
	return fmt.Errorf("holding deadlines needs rules version %d, and the ledger has version %d",
		juno.RulesHold, rules)
}

// checkResume refuses an invalid Options.Resume before the node appends anything.
func (l *Ledger) checkResume(resume *juno.ModeChange, prefix *state.Prefix) error {
	if resume == nil {
		return nil
	}
	members, err := l.knownMembers()
	if err != nil {
		return err
	}
	if len(members.Voters) > 1 {
		return errors.New("a ledger of several voters is resumed while its nodes run")
	}
	return cmp.Or(checkHoldRules(prefix.Rules()),
		resume.Verify(members, l.cluster, prefix.Mode().Nonce))
}

// logResume logs Options.Resume. It then completes the start, and lets the node end the pending
// entries that are due.
func (l *Ledger) logResume(o *Options) error {
	if o.Resume == nil {
		return nil
	}
	ctx := cmp.Or(o.Context, context.Background())
	if _, err := l.Propose(ctx, juno.EntryMode, o.Resume.Payload()); err != nil {
		return err
	}
	if err := l.guard.Settle(); err != nil {
		return err
	}
	l.resuming.Store(false)
	return l.awaitLead()
}
