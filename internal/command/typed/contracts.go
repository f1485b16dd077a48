package typed

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/contracts"
	"juno/internal/command/rules2"
)

// Deployable returns the texts, with each bundled contract (contracts.Text) that the ledger would
// refuse replaced by the version for its rules. No single text suits all ledgers: the functions
// that prove a payer need rules version 3, and a ledger that has them must use them. Other commands
// cost no query.
func (r *Rules) Deployable(ctx context.Context, query Query, texts []string) ([]string, error) {
	if r.version.Load() >= juno.RulesJournal || !slices.ContainsFunc(texts, rules2.Refuses) {
		return texts, nil
	}
	older := slices.Clone(texts)
	for _, name := range contracts.Names() {
		newest, _ := contracts.Text(name) // the name exists
		accepted, _ := contracts.TextFor(name, juno.RulesJournal-1)
		for i, text := range older {
			older[i] = strings.ReplaceAll(text, strings.TrimSpace(newest),
				strings.TrimSpace(accepted))
		}
	}
	if slices.Equal(older, texts) {
		return texts, nil
	}
	if has, err := r.Journal(ctx, query); err != nil || has {
		return texts, err
	}
	return older, nil
}
