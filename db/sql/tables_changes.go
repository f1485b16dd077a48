package sql

import (
	"juno"
	"juno/db/internal/books"
)

// fieldChangesTable defines account_changes, the history of the settings of accounts. The history
// of their balances is accounts_history.
func fieldChangesTable() *tableInfo {
	type row = books.FieldChange
	t := table(tableInfo{
		name: "account_changes", doc: "every change of an account's settings, one row per field",
		key: "log_index, step, field, as_of", order: []string{"log_index", "step"},
		backward: true,
		access:   accessFiltered, notNull: "account committed_at",
		kept: true,
	}, []field[row]{
		f("account", kindText, pushAccount, "name of the account",
			func(o *result, r *row) { o.string(r.Account) }),
		f("field", kindText, pushNone,
			"status, kind, owner, guard, currencies, floor, floor/CODE, ceiling/CODE, min/CODE, "+
				"max/CODE or tag/KEY",
			func(o *result, r *row) { o.string(r.Field) }),
		f("old_value", kindText, pushNone, "its value before; NULL: it had none",
			func(o *result, r *row) { o.text(r.Old) }),
		f("new_value", kindText, pushNone, "its value after; NULL: it has none",
			func(o *result, r *row) { o.text(r.New) }),
		f("actor", kindText, pushNone, "who signed the command",
			func(o *result, r *row) { o.text(r.Actor) }),
		f("log_index", kindIndex, pushIndex, "entry that made the change",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("step", kindInteger, pushNone, "order of the changes within the command",
			func(o *result, r *row) { o.integer(int64(r.Step)) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
	}, func(v View, s *scan) (Cursor[row], error) {
		b, err := booksOf(v)
		if err != nil {
			return nil, err
		}
		return b.FieldChanges(s.Range, s.account)
	})
	return withCaller(t, func(r *row) juno.Index { return r.LogIndex })
}
