package reading

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/access/scope"
)

// CheckNumbering returns an error that wraps scope.ErrForbidden unless the reader of ctx may choose
// request numbers of a client. A limited reader needs that client for itself. Otherwise it would
// use up the numbers of other writers, and could not look up its own first attempts.
func CheckNumbering(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error), client string,
) error {
	own := scope.From(ctx)
	if !own.Limited() {
		return nil
	}
	limit, err := ScopeOf(ctx, query, client)
	if err != nil || own.Owns(client) && limit.Intersect(own) == limit {
		return err
	}
	return scope.Forbid("a request number of a shared client (give the write a reference instead)")
}

// CheckEntry returns an error that wraps scope.ErrForbidden if the reader of ctx may not see
// the whole of an entry, which a receipt would show. It queries the SQL table log, whose column
// bytes is NULL for such an entry.
func CheckEntry(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error),
	index juno.Index,
) error {
	if !scope.From(ctx).Limited() {
		return nil
	}
	rows, err := query(ctx, juno.Query{
		Text: "SELECT bytes FROM log WHERE log_index = ?", Args: juno.Args(juno.IndexValue(index)),
		Whole: true,
	})
	if err != nil {
		return err
	}
	defer rows.Close()
	switch row, found := rows.Next(); {
	case rows.Err() != nil:
		return rows.Err()
	case !found:
		return &juno.QueryError{
			Message: fmt.Sprintf("entry %d does not exist yet", index), Offset: -1,
		}
	case row[0].Kind == juno.Null:
		return scope.Forbid(fmt.Sprintf("entry %d, which another client has signed", index))
	}
	return nil
}

// ScopeOf returns the scope of a client, which is the accounts to which the ledger restricts
// it. A client without a restriction has the zero scope.
func ScopeOf(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error), client string,
) (scope.Scope, error) {
	rows, err := query(ctx, juno.Query{
		Text: "SELECT value FROM settings WHERE name = ? AND value <> 'none'",
		Args: juno.Args(juno.TextValue("scope/" + client)),
	})
	if err != nil {
		return scope.Scope{}, err
	}
	defer rows.Close()
	row, found := rows.Next()
	if !found {
		return scope.Scope{}, rows.Err()
	}
	limit, err := scope.Decode(row[0].Text)
	return limit.For(client), err
}
