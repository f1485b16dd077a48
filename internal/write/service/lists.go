package service

import (
	"context"
	"fmt"
	"iter"
	"math"
	"strings"

	"juno"
	"juno/client/api"
	"juno/internal/write/typed"
)

// pageRows is how many rows of a list one query reads.
const pageRows = 1000

// list is a query for the rows of an account from a log index on.
type list struct {
	text string // has %s in the place of a further condition
	key  string // the first columns, which identify a row
}

var (
	postings = list{
		"SELECT log_index, op, side, currency, amount, balance_after, actor, reference, date, " +
			"memo, committed_at FROM postings WHERE account = ? AND log_index >= ? %s",
		"log_index, op",
	}
	holds = list{
		"SELECT log_index, reference, side, p.currency, sum(p.amount), p.actor, holder, " +
			"expires_at FROM pending_postings p JOIN pending_entries USING (reference, " +
			"log_index) WHERE account = ? AND p.state = 'pending' AND log_index >= ? %s " +
			"GROUP BY 1, 2, 3, 4, 6, 7, 8",
		"log_index, reference, side, p.currency",
	}
)

// Postings yields the postings of an account from a log index on.
func (c Client) Postings(
	ctx context.Context, account string, from juno.Index,
) iter.Seq2[api.AccountPosting, error] {
	read := func(row []juno.Value, err *error) api.AccountPosting {
		return api.AccountPosting{
			Posting: postingOf(account, row[2:], err), BalanceAfter: typed.AmountOf(row[5], err),
			Index: juno.Index(row[0].Integer), Client: row[6].Text, Reference: row[7].Text,
			Date: row[8].Text, Memo: row[9].Text, CommittedAt: typed.TimeOf(row[10], err),
		}
	}
	return items(ctx, c, postings, account, from, read)
}

// OpenHolds yields the amounts that are pending on an account.
func (c Client) OpenHolds(ctx context.Context, account string) iter.Seq2[api.OpenHold, error] {
	return items(ctx, c, holds, account, 1, func(row []juno.Value, err *error) api.OpenHold {
		return api.OpenHold{
			Posting: postingOf(account, row[2:], err), Index: juno.Index(row[0].Integer),
			Reference: row[1].Text, Client: row[5].Text, Holder: row[6].Text,
			ExpiresAt: typed.TimeOf(row[7], err),
		}
	})
}

// postingOf reads the cells side, currency and amount.
func postingOf(account string, cells []juno.Value, err *error) juno.Posting {
	p := juno.Posting{
		Account: account, Side: juno.Credit, Currency: cells[1].Text,
		Amount: typed.AmountOf(cells[2], err),
	}
	if cells[0].Text == "D" {
		p.Side = juno.Debit
	}
	return p
}

// items yields the rows of a list, converted by read. All pages are read at the same log index.
// After an error it yields that error, and stops.
func items[T any](
	ctx context.Context, c Client, l list, account string, from juno.Index,
	read func(row []juno.Value, err *error) T,
) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		at, err := c.requireAccount(ctx, account)
		var rows [][]juno.Value
		for more := true; more && err == nil; more = len(rows) == pageRows {
			text, args := l.page(account, from, rows)
			rows, _, err = c.Query.All(ctx, at, text, args...)
			for i := 0; i < len(rows) && err == nil; i++ {
				item := read(rows[i], &err)
				if err == nil && !yield(item, nil) {
					return
				}
			}
		}
		if err != nil {
			yield(*new(T), err)
		}
	}
}

// page returns the query for the rows after the previous page, which is nil at first.
func (l list) page(
	account string, from juno.Index, previous [][]juno.Value,
) (text string, args []juno.Value) {
	args = []juno.Value{juno.TextValue(account), juno.IndexValue(from)}
	after := ""
	// Continue after the key of the last row. Its log index also replaces from.
	if previous != nil {
		last, commas := previous[len(previous)-1], strings.Count(l.key, ",")
		args = append([]juno.Value{args[0], last[0]}, last[:commas+1]...)
		after = fmt.Sprintf("AND (%s) > (?%s)", l.key, strings.Repeat(", ?", commas))
	}
	return fmt.Sprintf(l.text+" ORDER BY %s LIMIT %d", after, l.key, pageRows), args
}

// Balance returns the funds of an account in a currency, both of which must exist.
func (c Client) Balance(ctx context.Context, account, currency string) (juno.Funds, error) {
	all, err := typed.FundsOf(ctx, c.Query, account)
	if err != nil {
		return juno.Funds{}, err
	}
	for _, funds := range all {
		if funds.Currency == currency {
			return funds, nil
		}
	}
	if _, err := c.requireAccount(ctx, account); err != nil {
		return juno.Funds{}, err
	}
	// The account has no balance in the currency, which is zero if the currency exists.
	_, err = c.requireName(ctx, "currencies", currency, juno.CodeCurrency, "currency")
	return juno.Funds{Currency: currency}, err
}

// Total returns the total of a tree of accounts in a currency, both of which must exist.
func (c Client) Total(ctx context.Context, account, currency string) (juno.Amount, error) {
	totals, err := typed.Totals(ctx, c.Query, juno.BalanceQuery{Account: account})
	if total, held := totals[currency]; held || err != nil {
		return total, err
	}
	if totals == nil {
		_, err = c.requireAccount(ctx, account)
	} else {
		_, err = c.requireName(ctx, "currencies", currency, juno.CodeCurrency, "currency")
	}
	return juno.Amount{}, err
}

// BalancesAfter returns the balances that the entry at an index has left.
func (c Client) BalancesAfter(ctx context.Context, index juno.Index) ([]api.AccountFunds, error) {
	found, err := typed.BalancesAfter(ctx, c.Query, index, math.MaxInt32)
	var all []api.AccountFunds
	for _, f := range found {
		all = append(all, api.AccountFunds{Account: f.Balance.Account, Funds: f.Funds})
	}
	return all, err
}

func (c Client) requireAccount(ctx context.Context, name string) (juno.Index, error) {
	return c.requireName(ctx, "accounts", name, juno.CodeAccount, "account")
}

// requireName returns the newest log index. The error is a refusal with the given code if the table
// has no row with that name.
func (c Client) requireName(
	ctx context.Context, table, name string, code juno.Code, noun string,
) (juno.Index, error) {
	rows, at, err := c.Query.All(ctx, 0, "SELECT 1 FROM "+table+" WHERE name = ? LIMIT 1",
		juno.TextValue(name))
	if err == nil && len(rows) == 0 {
		err = &juno.RefusalError{Code: code, Message: fmt.Sprintf("there is no %s %q", noun, name)}
	}
	return at, err
}
