package shell

import (
	"context"

	"juno"
)

// callerColumn returns an expression for the caller of the command whose log index is in a column.
// It is NULL on a ledger with earlier rules, whose nodes may not know the table callers.
func (s *session) callerColumn(ctx context.Context, index string) (string, error) {
	if has, err := s.rules.HasCallers(ctx, s.ledger.Query, 0); !has || err != nil {
		return "NULL", err
	}
	return "(SELECT caller FROM callers k WHERE k.log_index = " + index + ")", nil
}

// descriptionColumn returns an expression for the description of an entry of the table log. It is
// NULL in a cluster with earlier rules, whose nodes may not know that column.
func (s *session) descriptionColumn(ctx context.Context) (string, error) {
	if s.ledger.Identity().Remote {
		rules, err := s.rules.At(ctx, s.ledger.Query, 0)
		if rules < juno.RulesControls || err != nil {
			return "NULL", err
		}
	}
	return "description", nil
}
