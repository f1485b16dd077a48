package typed

import (
	"context"
	"errors"

	"juno"
)

// ErrTooManyBalances says that an entry has left more balances than the caller of BalancesAfter
// takes.
var ErrTooManyBalances = errors.New("there are too many balances")

// NamedFunds is one balance with its pending sums.
type NamedFunds struct {
	Balance juno.Balance
	Funds   juno.Funds
}

// BalancesAfter returns the balances that an entry has left: one for each account and currency of
// its postings and of the pending entries that it has changed, ordered by name. An entry of an
// atomic batch stands for itself and the rest of the batch. The result depends only on the index
// and the reader's scope, so a replay has the same one as the first attempt.
func BalancesAfter(
	ctx context.Context, query Query, index juno.Index, most int,
) ([]NamedFunds, error) {
	if index == 0 { // a query at index 0 would read the newest state
		return nil, invalid("index", errors.New("want the log index of an outcome"))
	}
	// A query at an index inside an atomic batch sees the log up to the end of the batch.
	const where = " WHERE log_index >= ?1"
	rows, _, err := query.All(ctx, index, SelectFundsAfter(
		"SELECT ?1 AS log_index, account, currency FROM postings"+where+
			" UNION SELECT ?1, account, currency FROM pending_changes"+where+
			" ORDER BY 2, 3 LIMIT ?2"),
		juno.IndexValue(index), juno.IntegerValue(int64(most)+1))
	if err != nil {
		return nil, err
	}
	if len(rows) > most {
		return nil, ErrTooManyBalances
	}
	all := make([]NamedFunds, 0, len(rows))
	for i := 0; i < len(rows) && err == nil; i++ {
		all, err = AppendFunds(all, rows[i])
	}
	return all, err
}

// SelectFundsAfter returns a query of balances as they were after log entries. The query names has
// the columns log_index, account and currency. The result has one row for each of its rows, in the
// order of those columns, and begins with the log index. AppendFunds reads the rest.
func SelectFundsAfter(names string) string {
	const account = " FROM accounts AS OF (n.log_index) WHERE name = n.account"
	// The last column is for an account that has nothing in the currency, because it had only a
	// pending entry there. It is NULL if there is no such account, as for the transit account.
	return "SELECT n.log_index, n.account, a.kind, n.currency, a.balance, a.book_balance, " +
		"a.version" + fundsColumns +
		", CASE WHEN a.version IS NULL THEN (SELECT max(coalesce(kind, ''))" +
		account + ") END FROM (" + names + ") n LEFT JOIN LATERAL (" +
		selectBalances + fundsColumns + account + " AND currency = n.currency) a ON true " +
		"ORDER BY 1, 2, 4"
}

// AppendFunds appends the balance in a row of SelectFundsAfter, unless it belongs to no account.
// The balance shares the texts of the row.
func AppendFunds(all []NamedFunds, row []juno.Value) (_ []NamedFunds, err error) {
	row, kind := row[1:], row[len(row)-1]
	switch version := row[5]; {
	case version.Kind != juno.Null:
		b := balanceOf(row, &err)
		all = append(all, NamedFunds{b, fundsOf(&b, row, &err)})
	case kind.Kind != juno.Null:
		b := juno.Balance{Account: row[0].Text, Kind: kind.Text, Currency: row[2].Text}
		all = append(all, NamedFunds{b, juno.Funds{Currency: b.Currency}})
	}
	return all, err
}
