package typed

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/contracts"
	"juno/internal/command/rules2"
)

// Deployable adapts command texts to a ledger with rules before version 3. The contracts that are
// bundled with Juno (contracts.Text) check their payers with functions that such a ledger lacks,
// and that a later ledger must use. So no single text suits all ledgers. For an earlier ledger,
// Deployable replaces each bundled contract in the texts by its earlier version. It runs no query
// if the texts have no such contract.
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
