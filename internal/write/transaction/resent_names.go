package transaction

import (
	"context"

	"juno"
	"juno/internal/command/journal"
)

// A statement without a request number gets random payment ids or references if its RETURNING names
// them. If its outcome is unknown, the application learns the number only then, and sends the
// statement again under it. That retry must be the same command, so it needs the same names.

// adoptLoggedNames gives the items of a numbered statement the generated names that the log has
// under their numbers. It stops at the first item that differs from the log in anything else, which
// the ledger then refuses.
func (s *Session) adoptLoggedNames(ctx context.Context, st *Statement, b *buffer) error {
	if b.request == 0 || !returns(st.Write, idColumn, "reference") {
		return nil
	}
	for i, it := range b.items {
		text, _, err := s.Logged(ctx, b.request+juno.RequestID(i))
		if err != nil || text == it.Text {
			return err // If the first attempt had the number too, no name is random.
		}
		logged, invalid := journal.Parse(text)
		if invalid != nil || len(logged.Statements) != 1 {
			return nil
		}
		named := it.withNames(&logged.Statements[0].Entry)
		if named.Text != text {
			return nil
		}
		b.account(it, -1)
		*it = *named
		b.account(it, 1)
	}
	return nil
}

// withNames returns a copy of an item, with the id and the reference of an entry wherever the
// application has given none.
func (it *item) withNames(of *journal.Entry) *item {
	named := *it
	if it.entry != nil {
		named.entry = new(*it.entry)
		if it.unnamed {
			named.entry.Reference = of.Reference
		}
	}
	named.identify(func() string { return of.ID })
	return &named
}
