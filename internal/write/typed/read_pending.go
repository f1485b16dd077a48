package typed

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/internal/command/journal"
)

// LookupPending returns the pending entries with a reference, in any state and in the order of the
// log, and the index at which they were read. Without a client it returns the entries of all
// clients.
func LookupPending(
	ctx context.Context, query Query, reference, client string, at juno.Index,
) (found []juno.PendingEntry, read juno.Index, err error) {
	if err := juno.CheckName(reference); err != nil {
		return nil, 0, invalid("reference", err)
	}
	args := []juno.Value{juno.TextValue(reference), juno.TextValue(client)}
	heads, read, err := query.All(ctx, at, "SELECT actor, holder, state, scheduled, expires_at, "+
		"memo, tags, log_index, committed_at, ended_index, error_code FROM pending_entries"+
		byReference+" ORDER BY log_index", args...)
	if err != nil {
		return nil, read, err
	}
	if len(heads) == 0 {
		return nil, read, checkSignerVisible(ctx, query, "pending_entries", reference, client, read)
	}
	lines, _, err := query.All(ctx, read, "SELECT actor, account, side, currency, amount, "+
		"captured, released FROM pending_postings"+byReference, args...)
	for _, row := range heads {
		e := juno.PendingEntry{
			Reference: reference, Client: row[0].Text, Holder: row[1].Text, State: row[2].Text,
			Scheduled: row[3].Integer != 0, ExpiresAt: TimeOf(row[4], &err), Memo: row[5].Text,
			Index: juno.Index(row[7].Integer), CommittedAt: TimeOf(row[8], &err),
			EndedIndex: juno.Index(row[9].Integer), Code: juno.Code(row[10].Text),
		}
		if row[6].Kind != juno.Null {
			err = errors.Join(err, json.Unmarshal([]byte(row[6].Text), &e.Tags))
		}
		for _, line := range lines {
			if line[0].Text == e.Client {
				e.Postings = append(e.Postings, pendingPosting(line[1:], &err))
			}
		}
		if err == nil {
			e.Life, err = LifeOfPending(ctx, query, reference, e.Index, read)
		}
		found = append(found, e)
	}
	if err != nil {
		return nil, 0, err
	}
	return found, read, nil
}

// pendingPosting reads the cells of postingOf, followed by captured and released.
func pendingPosting(row []juno.Value, err *error) juno.PendingPosting {
	return juno.PendingPosting{
		Posting: postingOf(row, err), Captured: AmountOf(row[4], err),
		Released: AmountOf(row[5], err),
	}
}

// postingOf reads the cells account, side, currency and amount, and adds a failure to err.
func postingOf(row []juno.Value, err *error) juno.Posting {
	p := juno.Posting{
		Account: row[0].Text, Side: juno.Credit, Currency: row[2].Text,
		Amount: AmountOf(row[3], err),
	}
	if row[1].Text == "D" {
		p.Side = juno.Debit
	}
	return p
}

// TimeOf reads a cell, which is 0 if it is NULL, and adds a failure to err.
func TimeOf(v juno.Value, err *error) juno.Millis {
	if v.Kind == juno.Null {
		return 0
	}
	t, failed := time.Parse(time.RFC3339, v.Text)
	*err = errors.Join(*err, failed)
	return juno.Millis(t.UnixMilli())
}

// namedBy selects from entries, which are the journal entries of the command at index, the ones
// that a reference stands for. That is one entry, or all of them if the reference belongs to the
// group. pending reports whether the reference stands for a pending entry, or for a group that has
// one.
//
// If no entry has the reference, only the command's text shows whether it belongs to the group or
// to a statement without a journal entry.
func namedBy(
	ctx context.Context, query Query, reference string, index, at juno.Index,
	entries []juno.PostedEntry,
) (named []juno.PostedEntry, pending bool, err error) {
	for i := range entries {
		if entries[i].Reference == reference {
			entries[i].Life, err = lifeOfReference(ctx, query, reference, index, at)
			return entries[i : i+1], false, err
		}
	}
	rows, _, err := query.All(ctx, at, "SELECT body FROM commands WHERE log_index = ?",
		juno.IndexValue(index))
	if err != nil || len(rows) == 0 {
		return nil, false, err
	}
	c, invalid := journal.Parse(rows[0][0].Text)
	if invalid != nil {
		return nil, false, fmt.Errorf("entry %d: %w", index, invalid)
	}
	for i := range c.Statements {
		if e := &c.Statements[i].Entry; e.Reference == reference {
			return nil, e.Hold != nil, nil
		}
	}
	holds := func(st journal.Statement) bool { return st.Entry.Hold != nil }
	return entries, slices.ContainsFunc(c.Statements, holds), nil
}

// seesPending reports whether a limited reader sees a pending entry with a reference. Such a reader
// has no other way to find the pending entries of other clients.
func seesPending(
	ctx context.Context, query Query, reference, client string, at juno.Index,
) (bool, error) {
	var rules Rules
	version, err := rules.At(ctx, query, 0)
	if err != nil || version < juno.RulesAtomic {
		return false, err
	}
	found, _, err := LookupPending(ctx, query, reference, client, at)
	return len(found) > 0, err
}

// FundsOf returns the funds of an account in each currency.
func FundsOf(ctx context.Context, query Query, account string) ([]juno.Funds, error) {
	if err := juno.CheckName(account); err != nil {
		return nil, invalid("account", err)
	}
	_, funds, err := Funds(ctx, query, juno.BalanceQuery{Account: account})
	return funds, err
}

// Funds is Balances, and also returns the funds of each balance unless the query has a date.
func Funds(ctx context.Context, query Query, q juno.BalanceQuery) (
	page juno.BalancePage, funds []juno.Funds, err error,
) {
	if q.Date != "" {
		page, err = Balances(ctx, query, q)
		return page, nil, err
	}
	page, rows, err := balances(ctx, query, q, fundsColumns)
	for i, row := range rows {
		funds = append(funds, fundsOf(&page.Balances[i], row, &err))
	}
	return page, funds, err
}

// fundsColumns follow selectBalances in a query whose rows fundsOf reads.
const fundsColumns = ", pending_debits, pending_credits, available"

// fundsOf completes a balance with the fundsColumns of its row, and adds a failure to err.
func fundsOf(b *juno.Balance, row []juno.Value, err *error) juno.Funds {
	return juno.Funds{
		Currency: b.Currency, Balance: b.Balance, Version: b.Version,
		PendingDebits: AmountOf(row[6], err), PendingCredits: AmountOf(row[7], err),
		Available: AmountOf(row[8], err),
	}
}
