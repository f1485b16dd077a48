package api

import (
	"fmt"
	"iter"

	"juno"
)

// Trial is what a command would do if it were applied now: the juno.Result.Value that it would
// give, and its changes to the state.
type Trial struct {
	Value   string
	Changes []Change
}

// Change is an item of the state, such as bal/alice/USD, with its value before and after the
// command. An empty value means that the item does not exist.
type Change struct{ Item, Before, After string }

// AccountPosting is a debit or a credit in the history of an account.
type AccountPosting struct {
	juno.Posting
	BalanceAfter          juno.Amount
	Index                 juno.Index
	Client                string // empty if it is hidden from a limited reader
	Reference, Date, Memo string
	CommittedAt           juno.Millis
}

// AccountFunds is the funds of an account in one currency.
type AccountFunds struct {
	Account string
	juno.Funds
}

// OpenHold is the amount that a pending entry still has on one side of an account, in one currency.
type OpenHold struct {
	juno.Posting
	Index          juno.Index // the log index of the command that placed the entry
	Reference      string
	Client, Holder string      // empty if they are hidden from a limited reader
	ExpiresAt      juno.Millis // 0: never
}

// NamedRows yields the rows of a query by column name, and closes them. An error is the last item.
//
//	for row, err := range api.NamedRows(ledger.Query(ctx, q)) {
func NamedRows(rows juno.Rows, err error) iter.Seq2[map[string]juno.Value, error] {
	return func(yield func(map[string]juno.Value, error) bool) {
		if err != nil {
			yield(nil, err)
			return
		}
		defer rows.Close()
		for cells, more := rows.Next(); more; cells, more = rows.Next() {
			row, err := byName(rows.Columns(), cells)
			if !yield(row, err) || err != nil {
				return
			}
		}
		if err := rows.Err(); err != nil {
			yield(nil, err)
		}
	}
}

func byName(columns []juno.Column, cells []juno.Value) (map[string]juno.Value, error) {
	row := make(map[string]juno.Value, len(cells))
	for i, c := range columns {
		if _, twice := row[c.Name]; twice {
			return nil, fmt.Errorf("two columns are named %q: rename one with AS", c.Name)
		}
		row[c.Name] = cells[i]
	}
	return row, nil
}
