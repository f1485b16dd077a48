package transaction

import (
	"context"
	"slices"
	"strings"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// This file pins programs for groupProtocol. Below juno.RulesAtomic no precondition can name the
// money that a program moves. So its trial is repeated whenever the block goes on at a later entry,
// and the commit expects the ledger to be unchanged after the last such entry. On a busy ledger
// that can fail, so it is only done if the block has run a query or has been shown the value of a
// command.

// moment is the entry after which a trial runs, 0 for the newest, and its commit time.
type moment struct {
	at   juno.Index
	time juno.Millis
}

// sight records what the application may have seen: the results that the first items items of the
// buffer had in a trial at a moment.
type sight struct {
	moment
	items int
}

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

// isProgram reports whether a text that is no journal command is a program. It is one if it is in
// Hopper, or has none of the fixed verbs that state.Parse knows.
func isProgram(language juno.Language, text string) bool {
	_, noVerb := state.Parse(language, text)
	return language == juno.LanguageHopper || noVerb != nil && noVerb.Code == juno.CodeLanguage
}

// seenItems returns the items of the buffer's sight if they must be pinned, and otherwise nil. They
// must be if they include a program, and the application has run a query or has got a value from
// one of them.
func (s groupProtocol) seenItems(b *buffer) []*item {
	items := complete(b.items[:b.seen.items])
	if slices.ContainsFunc(items, (*item).runsProgram) &&
		(s.read || slices.ContainsFunc(items, func(it *item) bool { return it.value != "" })) {
		return items
	}
	return nil
}

// see implements protocol. It returns a serialization failure if the items that were seen before
// move other money after the entry at.
func (s groupProtocol) see(ctx context.Context, b *buffer, at juno.Index, items int) error {
	now := moment{at, s.time}
	if seen := s.seenItems(b); seen != nil && now != b.seen.moment {
		then, err := s.tryTogether(ctx, seen, b.seen.moment, new(juno.Head))
		if err != nil {
			return err
		}
		// After a refusal the statement fails by itself, and shows nothing.
		f, err := s.tryAgain(ctx, &pin{seen, then.payments}, now, new(juno.Head))
		if err != nil || isRefused(f.Outcome) {
			return err
		}
	}
	b.seen = sight{now, items}
	return nil
}

// pin is the items that were seen, and the payments that they must make.
type pin struct {
	items    []*item
	payments []string
}

// pinOf returns the pin of a buffer, nil if it needs none.
func (s groupProtocol) pinOf(ctx context.Context, b *buffer) (*pin, error) {
	seen := s.seenItems(b)
	if seen == nil {
		return nil, nil
	}
	then, err := s.tryTogether(ctx, seen, b.seen.moment, new(juno.Head))
	if err == nil && s.read && len(then.balances) > 0 {
		err = s.checkAsRead(ctx, seen, b.seen.moment, then.balances)
	}
	return &pin{seen, then.payments}, err
}

// tryAgain tries the items of a pin at another moment, at which they must not move other money.
func (s groupProtocol) tryAgain(
	ctx context.Context, p *pin, m moment, head *juno.Head,
) (finding, error) {
	f, err := s.tryTogether(ctx, p.items, m, head)
	if err == nil && !isRefused(f.Outcome) && !f.Replayed && !slices.Equal(f.payments, p.payments) {
		err = movesOtherMoney()
	}
	return f, err
}

func movesOtherMoney() error {
	return serializationFailure("a program would move other money than the transaction saw")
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
