package typed

import (
	"context"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/journal"
)

// requireForLimits is RequireFor for the clauses plain and within.
func (r *Rules) requireForLimits(ctx context.Context, query Query, texts []string) error {
	hasLimits := func(text string) bool { return journal.AuthorityOf(text).Delegated() }
	if r.version.Load() >= juno.RulesControls || !slices.ContainsFunc(texts, hasLimits) {
		return nil
	}
	version, err := r.ask(ctx, query, 0)
	if err != nil || version >= juno.RulesControls {
		return err
	}
	return &juno.RefusalError{Code: juno.CodeLanguage, Message: fmt.Sprintf(
		"the ledger has rules version %d, and the words plain and within need version %d: an "+
			"administrator runs juno upgrade", version, juno.RulesControls)}
}
