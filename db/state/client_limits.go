package state

import (
	"errors"
	"fmt"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// Since juno.RulesControls, the entry that registers a client can also give it a scope and a
// storage quota (juno.ClientLimits). So its key is never valid without them.

// checkClientLimits refuses a registration whose limits the ledger could not enforce.
func (p *Prefix) checkClientLimits(o *juno.KeyOp) error {
	limits := o.Limits()
	var err error
	switch {
	case limits.IsZero():
	case p.rules < juno.RulesControls:
		err = fmt.Errorf("a scope or a quota with the key needs rules version %d: an "+
			"administrator raises the ledger to it with juno upgrade", juno.RulesControls)
	case p.open:
		err = errors.New("in an open ledger every client has the rights of an operator, and " +
			"could lift its own limit")
	case limits.Scope != nil:
		_, err = scope.New(limits.Scope)
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w", o.Action, o.Subject, err)
	}
	return nil
}

// limitClient stores the limits of a client that the entry has registered. They replace any that
// earlier rules have accepted for its name.
func (r *run) limitClient(client string, limits juno.ClientLimits) error {
	if limits.Scope != nil {
		s, err := scope.New(limits.Scope)
		if err != nil {
			return err // Prefix keeps such an entry out of the log
		}
		key := appendScopeKey(nil, client)
		before, err := r.view.Get(key)
		if err != nil {
			return err
		}
		r.fx.write(key, before, journal.AppendScope(nil, s))
		r.progress.scopes = true
	}
	if limits.Quota != nil {
		q, before, err := r.quota(client)
		if err != nil {
			return err
		}
		q.Limit = *limits.Quota
		r.fx.write(appendQuotaKey(nil, client), before, journal.AppendQuota(nil, q))
		r.progress.quotas = true
	}
	return nil
}
