package typed

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/command/syntax"
	sqlquery "juno/internal/query"
)

// Query starts a SQL statement on a ledger.
type Query func(ctx context.Context, q juno.Query) (juno.Rows, error)

// All returns the rows of a statement, and the index at which they were read.
func (query Query) All(ctx context.Context, at juno.Index, text string, args ...juno.Value) (
	all [][]juno.Value, read juno.Index, err error,
) {
	all, head, err := query.withHead(ctx, at, text, args...)
	return all, head.Index, err
}

// withHead is like All, but returns the whole head at which the rows were read.
func (query Query) withHead(ctx context.Context, at juno.Index, text string, args ...juno.Value) (
	all [][]juno.Value, head juno.Head, err error,
) {
	rows, err := query(ctx, juno.Query{Text: text, Args: juno.Args(args...), At: at, Whole: true})
	if err != nil {
		return nil, head, err
	}
	defer rows.Close()
	for row, more := rows.Next(); more; row, more = rows.Next() {
		all = append(all, slices.Clone(row))
	}
	return all, rows.Head(), rows.Err()
}

func invalid(field string, err error) error {
	return &juno.QueryError{Message: field + ": " + err.Error(), Offset: -1}
}

// PageBalances is the number of balances in a page, apart from the rest of its last account.
const PageBalances = 1000

// Balances returns a page of balances.
func Balances(ctx context.Context, query Query, q juno.BalanceQuery) (juno.BalancePage, error) {
	page, _, err := balances(ctx, query, q, "")
	return page, err
}

// balances is like Balances, but also returns the row of each balance. If the query has no date,
// the rows end with the further columns that more lists.
func balances(ctx context.Context, query Query, q juno.BalanceQuery, more string) (
	page juno.BalancePage, rows [][]juno.Value, err error,
) {
	text := selectBalances + more + " FROM accounts WHERE currency IS NOT NULL AND name > ?"
	if q.Date != "" {
		date, err := journal.ParseDate(q.Date)
		if err != nil {
			return page, nil, invalid("date", err)
		}
		text = "SELECT account, kind, currency, -net_debit, book_balance, 0 FROM balances('" +
			date.String() + "') WHERE account > ?"
	}
	const order = " ORDER BY account, currency"
	after := juno.TextValue(q.After)
	one := func(at juno.Index, account string) ([][]juno.Value, juno.Index, error) {
		return query.All(ctx, at, text+" AND account = ?"+order, after, juno.TextValue(account))
	}
	if q.Account != "" {
		rows, page.Index, err = one(q.At, q.Account)
	} else {
		rows, page.Index, err = query.All(ctx, q.At,
			fmt.Sprint(text, order, " LIMIT ", PageBalances+1), after)
	}
	// The query has asked for one row more than a page, so there is a next page. If the page would
	// end in the middle of an account, read all balances of that account.
	if err == nil && q.Account == "" && len(rows) > PageBalances {
		page.Next = rows[PageBalances-1][0].Text
		split := rows[PageBalances][0].Text == page.Next
		if rows = rows[:PageBalances]; split {
			var last [][]juno.Value
			last, _, err = one(page.Index, page.Next)
			first := slices.IndexFunc(rows, func(r []juno.Value) bool {
				return r[0].Text == page.Next
			})
			rows = append(rows[:first], last...)
		}
	}
	for _, row := range rows {
		page.Balances = append(page.Balances, balanceOf(row, &err))
	}
	if err != nil {
		return juno.BalancePage{}, nil, err
	}
	return page, rows, nil
}

// selectBalances begins a query of the table accounts whose rows balanceOf reads.
const selectBalances = "SELECT name AS account, kind, currency, balance, book_balance, version"

// balanceOf reads the columns of selectBalances, and adds a failure to err.
func balanceOf(row []juno.Value, err *error) juno.Balance {
	return juno.Balance{
		Account: row[0].Text, Kind: row[1].Text, Currency: row[2].Text,
		Balance: AmountOf(row[3], err), BookBalance: AmountOf(row[4], err),
		Version: uint64(row[5].Integer),
	}
}

// AmountOf reads a cell, and adds a failure to err.
func AmountOf(v juno.Value, err *error) juno.Amount {
	a, failed := juno.ParseAmount(v.Plain())
	if failed != nil {
		*err = errors.Join(*err, failed)
	}
	return a
}

// Lookup returns the entries with a reference in the order of the log, and the index at which they
// were read. Without a client it returns the entries of all clients. The reference of a group
// stands for all its entries. The error is juno.ErrPending if only a pending entry has the
// reference.
func Lookup(
	ctx context.Context, query Query, reference, client string, at juno.Index,
) (found []juno.PostedEntry, read juno.Index, err error) {
	if err := juno.CheckName(reference); err != nil {
		return nil, 0, invalid("reference", err)
	}
	uses, read, limited, err := usesOf(ctx, query, at, reference, client)
	if err != nil {
		return nil, 0, err
	}
	pending := false
	for _, use := range uses {
		index := juno.Index(use[0].Integer)
		entries, err := entriesAt(ctx, query, index, read)
		// The state has the reference, but the entry cannot be read, for example because the ledger
		// begins after it. Say so, rather than that there is no entry.
		if refused := (*juno.QueryError)(nil); errors.As(err, &refused) {
			err = invalid(fmt.Sprintf("entry %d has the reference", use[0].Integer),
				errors.New(refused.Message))
		}
		if err != nil {
			return nil, 0, err
		}
		entries, holds, err := namedBy(ctx, query, reference, index, read, entries)
		if err != nil {
			return nil, 0, err
		}
		found, pending = append(found, entries...), pending || holds
	}
	// A limited reader does not see the references of other clients' pending entries, so look for
	// such an entry directly.
	if len(found) == 0 && !pending && limited {
		if err = checkSignerVisible(ctx, query, "journal", reference, client, read); err == nil {
			pending, err = seesPending(ctx, query, reference, client, read)
		}
	}
	if len(found) == 0 && pending {
		err = fmt.Errorf("%q: %w", reference, juno.ErrPending)
	}
	return found, read, err
}

// checkSignerVisible is called when a lookup has found no entry of a client in a table. It returns
// an error if that proves nothing, because the reader sees an entry with the reference but not who
// has signed it.
func checkSignerVisible(
	ctx context.Context, query Query, table, reference, client string, at juno.Index,
) error {
	if client == "" || isReader(ctx, query, client) {
		return nil
	}
	hidden, _, err := query.All(ctx, at, "SELECT 1 FROM "+table+
		" WHERE reference = ? AND actor IS NULL LIMIT 1", juno.TextValue(reference))
	if err != nil || len(hidden) == 0 {
		return err
	}
	return invalid("client", errors.New("an entry has the reference, but a limited reader cannot "+
		"see which other client has signed it: omit client"))
}

// byReference selects a reference of one client, or of all if that is empty.
const byReference = " WHERE reference = ?1 AND ?2 IN ('', actor)"

// usesOf returns the log indexes at which a reference was used, and whether the reader is limited.
// A limited reader sees the references of its own client, if it has one, and the references of
// entries that post to its accounts.
func usesOf(ctx context.Context, query Query, at juno.Index, reference, client string) (
	uses [][]juno.Value, read juno.Index, limited bool, err error,
) {
	const (
		// This table is complete even where the log is not, so a used reference is never missed.
		used   = "SELECT log_index FROM entry_references" + byReference
		posted = "SELECT DISTINCT log_index FROM journal" + byReference
		order  = " ORDER BY log_index"
	)
	args := []juno.Value{juno.TextValue(reference), juno.TextValue(client)}
	uses, head, err := query.withHead(ctx, at, used+order, args...)
	text := used + " UNION " + posted
	// ErrForbidden means that the reader is limited, and may not read entry_references. The nodes
	// may also have applied the scope of the reader's key, although ctx has none. They then omit
	// the hash of the head. If there is a hash, the reader is not limited, and the result is
	// complete.
	if errors.Is(err, scope.ErrForbidden) {
		text = posted
	} else if err != nil || head.Hash != (juno.Hash{}) {
		return uses, head.Index, false, err
	}
	uses, read, err = query.All(ctx, at, text+order, args...)
	if gap, ok := sqlquery.AsMissingHistory(err); ok {
		// The ledger lacks the beginning of its log, so search the retained entries. They can show
		// that another client has paid, but not that none has.
		missing := err
		uses, read, err = query.All(ctx, at, text+" AND log_index > ?3"+order,
			append(args, juno.IndexValue(gap.Last))...)
		if err == nil && len(uses) == 0 && !isReader(ctx, query, client) {
			err = missing
		}
	}
	return uses, read, true, err
}

// isReader reports whether a limited reader is that client. It checks whether the client's scope is
// visible, as a limited reader sees only its own.
func isReader(ctx context.Context, query Query, client string) bool {
	rows, _, err := query.All(ctx, 0, "SELECT 1 FROM settings WHERE name = ?",
		juno.TextValue("scope/"+client))
	return err == nil && len(rows) > 0
}

// entriesAt returns the journal entries of one command.
func entriesAt(ctx context.Context, query Query, index, at juno.Index) ([]juno.PostedEntry, error) {
	const text = "SELECT entry, actor, reference, date, memo, tags, reverses_reference, " +
		"reversed_by, committed_at, forced FROM journal WHERE log_index = ? ORDER BY entry"
	heads, _, err := query.All(ctx, at, text, juno.IndexValue(index))
	if err != nil {
		return nil, err
	}
	lines, _, err := query.All(ctx, at, "SELECT entry, account, side, currency, amount "+
		"FROM postings WHERE log_index = ? ORDER BY op", juno.IndexValue(index))
	postings := make(map[int64][]juno.Posting)
	for _, row := range lines {
		postings[row[0].Integer] = append(postings[row[0].Integer], postingOf(row[1:], &err))
	}
	ids, failed := idsAt(ctx, query, index, at)
	err = errors.Join(err, failed)
	entries := make([]juno.PostedEntry, len(heads))
	for i, row := range heads {
		committed, failed := time.Parse(time.RFC3339, row[8].Text)
		entries[i] = juno.PostedEntry{
			JournalEntry: juno.JournalEntry{
				Reference: row[2].Text, Date: row[3].Text, Memo: row[4].Text,
				Postings: postings[row[0].Integer], ID: ids[row[0].Integer],
				Force: row[9].Integer != 0,
			},
			Index: index, Client: row[1].Text, Reverses: row[6].Text,
			ReversedBy: juno.Index(row[7].Integer), CommittedAt: juno.Millis(committed.UnixMilli()),
		}
		if err = errors.Join(err, failed); row[5].Kind != juno.Null {
			err = errors.Join(err, json.Unmarshal([]byte(row[5].Text), &entries[i].Tags))
		}
	}
	return entries, err
}

// idsAt returns the payment ids of the journal entries of one command, keyed by the column entry.
// It takes them from the command's text. If that is hidden from the reader, it returns the ids of
// the payments that the reader sees.
func idsAt(ctx context.Context, query Query, index, at juno.Index) (map[int64]string, error) {
	ids := make(map[int64]string)
	rows, _, err := query.All(ctx, at, "SELECT body FROM commands WHERE log_index = ?",
		juno.IndexValue(index))
	if err != nil && !errors.Is(err, scope.ErrForbidden) {
		return nil, err
	}
	if len(rows) > 0 {
		if c, invalid := journal.Parse(rows[0][0].Text); invalid == nil {
			for i := range c.Statements {
				ids[int64(i)] = c.Statements[i].Entry.ID
			}
			return ids, nil
		}
	}
	rows, _, err = query.All(ctx, at, "SELECT entry, payment_id FROM transfers "+
		"WHERE log_index = ? AND payment_id <> transfer_id", juno.IndexValue(index))
	for _, row := range rows {
		ids[row[0].Integer] = syntax.StatementID(row[1].Text)
	}
	return ids, err
}
