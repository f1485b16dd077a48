package transaction

import (
	"context"
	"errors"

	"juno"
)

// checkRules refuses a statement on a ledger whose rules are too old; see typed.CheckRules. It lets
// one command pass that is sent as it is written, outside a block, unless it has computed amounts.
func (s *Session) checkRules(ctx context.Context, st *Statement) error {
	if s.state != Idle || st.Into != "" || len(st.Texts) != 1 {
		if err := s.requireRules(ctx); err != nil || st.Into != "" {
			return err
		}
	}
	return refusedByRules(s.coordinator.Rules.RequireFor(ctx, s.ledger.Query, st.Texts...))
}

// requireRules returns an *Error if the ledger's rules are too old, and another error if they
// cannot be read.
func (s *Session) requireRules(ctx context.Context) error {
	return refusedByRules(s.coordinator.Rules.Require(ctx, s.ledger.Query))
}

// refusedByRules converts a refusal of typed.Rules to an *Error, and keeps other errors.
func refusedByRules(err error) error {
	if old, ok := errors.AsType[*juno.RefusalError](err); ok {
		return Refused(refusal(old.Code, "%s", old.Message))
	}
	return err
}
