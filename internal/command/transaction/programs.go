package transaction

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// Below juno.RulesAtomic no precondition names what a program moves. So its trial is repeated when
// the block goes on at a later entry, and the commit expects the ledger to be unchanged after the
// last such entry. A busy ledger can defeat that, so it is only done if the application has seen
// something that the amounts could contradict.

// runsProgram reports whether what an item moves may depend on the state.
func (it *item) runsProgram() bool {
	switch {
	case it.plain:
		return false
	case it.Journal == nil:
		return isProgram(it.Language, it.Text)
	}
	return slices.ContainsFunc(it.Journal.Statements, func(st journal.Statement) bool {
		return st.Entry.Program != "" ||
			st.Verb == journal.Do && isProgram(juno.CommandLanguage(st.Text), st.Text)
	})
}

func isProgram(language juno.Language, text string) bool {
	_, noVerb := state.Parse(language, text)
	return language == juno.LanguageHopper || noVerb != nil && noVerb.Code == juno.CodeLanguage
}

// hasSeen reports whether the application has seen a result that depends on a trial of the items.
func (s *Session) hasSeen(b *buffer, items []*item) bool {
	return b.seen != 0 && !b.untried && slices.ContainsFunc(items, (*item).runsProgram) &&
		(s.read || slices.ContainsFunc(items, func(it *item) bool { return it.value != "" }))
}

// checkSeen returns a serialization failure if items move other money after an entry than after the
// one at which they were seen. If they are refused there, their own trial or commit says why.
func (s *Session) checkSeen(ctx context.Context, b *buffer, items []*item, at juno.Index) error {
	if at == b.seen || !s.hasSeen(b, items) {
		return nil
	}
	now, err := s.tryTogether(ctx, items, at, new(juno.Head))
	if err != nil || isRefused(now.Outcome) || now.Replayed {
		return err
	}
	then, err := s.tryTogether(ctx, items, b.seen, new(juno.Head))
	if err == nil && !slices.Equal(now.payments, then.payments) {
		return serializationFailure("a program would move other money than the transaction saw")
	}
	return err
}

// paymentsOf returns those rows of the table trial that move money.
func paymentsOf(rows [][]juno.Value) (all []string) {
	kinds := []string{"transfer", "debit", "credit", "mint", "burn"}
	for _, row := range rows {
		kind, _, _ := strings.Cut(row[1].Text, " ")
		if row[0].Text == "operation" && slices.Contains(kinds, kind) {
			all = append(all, row[1].Text)
		}
	}
	return all
}
