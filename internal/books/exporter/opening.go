package exporter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"juno"
)

const (
	balancesQuery = `SELECT name, currency, balance FROM accounts WHERE currency IS NOT NULL
	ORDER BY name, currency`
	// laterQuery returns the postings from a day on. It reads them through account_statement, for
	// each account with a turnover in that time. It filters by account, because an account
	// statement also has the postings of subaccounts.
	laterQuery = `SELECT s.date, s.account, s.currency, s.debit, s.credit
	FROM (SELECT DISTINCT account FROM trial_balance_for(?1, '9999-12-31')
		WHERE debits <> 0 OR credits <> 0) AS a
	CROSS JOIN account_statement(a.account, ?1, NULL) AS s
	WHERE s.line = 'posting' AND s.account = a.account`
)

// holding is an account's balance in one currency.
type holding struct{ account, currency string }

// opening computes the opening balances that replace the entries that a restored ledger lacks.
type opening struct {
	ledger Ledger
	at     juno.Index // the last missing entry
	// An entry can be dated after the day on which it was recorded, and its amounts do not belong
	// into the opening balances. later has, by date, the postings of the missing entries that are
	// dated after the day of entry at. ahead has their sums.
	later map[string][]posting
	ahead map[holding]juno.Amount
}

// writeOpening writes the balances on the day of the snapshot that a ledger was restored from. at
// is the last entry that the ledger lacks. If the missing entries have postings with later dates,
// one transaction follows for each such date, unless the ledger refuses the query for them.
func writeOpening(
	ctx context.Context, w io.Writer, ledger Ledger, at juno.Index, scales map[string]int,
	warn func(string),
) error {
	rows, err := ledger.Query(ctx, juno.Query{Text: balancesQuery, At: at})
	if err != nil {
		return fmt.Errorf("opening balances at entry %d: %w", at, err)
	}
	defer rows.Close()
	day := rows.Head().Time.Time().UTC()
	e := entry{
		index: int64(at), date: day.Format(time.DateOnly),
		memo: fmt.Sprintf("Opening balances: entries 1 to %d", at),
	}
	o := opening{ledger, at, map[string][]posting{}, map[holding]juno.Amount{}}
	err = o.readLater(ctx, day.AddDate(0, 0, 1).Format(time.DateOnly))
	// If the ledger refuses the query, the later postings stay in the opening balances.
	if refused, is := errors.AsType[*juno.QueryError](err); is {
		warn(fmt.Sprintf("the opening balances of %s include what is dated later: %s", e.date,
			refused.Message))
		o.later, o.ahead = nil, nil
	} else if err != nil {
		return err
	}
	if e.postings, err = o.balances(rows); err != nil {
		return err
	}
	if len(e.postings) > 0 {
		err = writeTransaction(w, &e, scales)
	}
	e.memo = fmt.Sprintf("Later postings: entries 1 to %d", at)
	for _, date := range slices.Sorted(maps.Keys(o.later)) {
		e.date, e.postings = date, o.later[date]
		err = cmp.Or(err, writeTransaction(w, &e, scales))
	}
	return err
}

// readLater reads the postings from a day on.
func (o *opening) readLater(ctx context.Context, from string) error {
	value := juno.Value{Kind: juno.Text, Text: from}
	rows, err := o.ledger.Query(ctx, juno.Query{
		Text: laterQuery, At: o.at, Args: []juno.Arg{{Value: value}},
	})
	if err != nil {
		return err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		amount, err := debitOf(row[3], row[4])
		if err != nil {
			return err
		}
		date, h := row[0].Plain(), holding{row[1].Text, row[2].Text}
		o.later[date] = append(o.later[date], posting{h.account, h.currency, amount})
		if o.ahead[h], err = amount.Add(o.ahead[h]); err != nil {
			return err
		}
	}
	return rows.Err()
}

// balances returns the rows of balancesQuery without the later postings. The ledger stores credits
// less debits and a posting counts debits as positive, so the later postings are added and the sum
// is negated.
func (o *opening) balances(rows juno.Rows) (postings []posting, _ error) {
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		h := holding{row[0].Text, row[1].Text}
		balance, err := juno.ParseAmount(row[2].Plain())
		if err == nil {
			balance, err = balance.Add(o.ahead[h])
		}
		if err != nil {
			return nil, fmt.Errorf("opening balance of %s: %w", h.account, err)
		}
		if balance.Sign() != 0 {
			postings = append(postings, posting{h.account, h.currency, balance.Neg()})
		}
	}
	return postings, rows.Err()
}
