package typed

import (
	"cmp"
	"context"
	"errors"

	"juno"
	"juno/internal/command/journal"
)

// treeRows selects the rows of the account ?1 and of the accounts below it, whose names lie between
// ?2 and ?3. A single range from ?1 on would also read "cust:10" to "cust:19999" for "cust:1".
func treeRows(selection, name string) string {
	return "(" + selection + " WHERE " + name + " = ?1 UNION ALL " + selection + " WHERE " + name +
		" >= ?2 AND " + name + " < ?3) AS tree"
}

// Totals returns by currency the total of the account q.Account and the accounts below it, or nil
// if there is no such account. The totals have the sign of the first kind in the tree, which is
// the kind of its root if that has one. q.Date must be valid.
func Totals(
	ctx context.Context, query Query, q juno.BalanceQuery,
) (totals map[string]juno.Amount, err error) {
	// The semicolon is the character after the colon.
	args := []juno.Value{
		juno.TextValue(q.Account), juno.TextValue(q.Account + ":"), juno.TextValue(q.Account + ";"),
	}
	rows, read, err := query.All(ctx, q.At, "SELECT currency, sum(balance), kind FROM "+
		treeRows("SELECT name, kind, currency, balance FROM accounts", "name")+
		" GROUP BY kind, currency ORDER BY min(name)", args...)
	if len(rows) == 0 || err != nil {
		return nil, err
	}
	var b builder
	var kind journal.Kind
	for _, row := range rows {
		kind = cmp.Or(kind, oneOf(&b, "kind", row[2].Text, journal.Expense))
	}
	if q.Date != "" {
		rows, _, err = query.All(ctx, read, "SELECT currency, -sum(net_debit) FROM "+
			treeRows("SELECT currency, net_debit FROM balances(?4)", "account")+
			" GROUP BY currency", append(args, juno.TextValue(q.Date))...)
	}
	totals = make(map[string]juno.Amount)
	for _, row := range rows {
		// An account that never held anything has a row without a currency.
		if currency := row[0].Text; currency != "" {
			total, failed := totals[currency].Add(kind.Book(AmountOf(row[1], &err)))
			totals[currency], err = total, errors.Join(err, failed)
		}
	}
	return totals, err
}
