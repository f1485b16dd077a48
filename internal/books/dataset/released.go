package dataset

import (
	"cmp"
	"context"
	"errors"
	"io"
	"strings"

	"juno"
	"juno/internal/query"
)

// This file has the queries with which files of earlier releases are verified. A dataset keeps such
// files when it is continued, so these queries compute the same rows from the current tables. For a
// log table, their parameters are the entries [From, To) of the file.
//
// The files of release 0.2.0 differ from the current ones mainly in three ways. They lack the
// columns of journal entries. They show a contract's payment as two transfers through the clearing
// account sys:transit. And they name the key of an account's creator as its owner. The names that
// begin with "released" refer to that release.

// transitOperations defines o, the operations of contracts that release 0.2.0 showed as transfers
// to or from sys:transit. takes is true if the money goes into sys:transit.
const transitOperations = `WITH o AS MATERIALIZED (
	SELECT log_index, op, kind, account, currency, amount, actor, committed_at,
		kind IN ('debit', 'mint') AS takes
	FROM operations WHERE log_index >= ?1 AND log_index < ?2
		AND kind IN ('debit', 'credit', 'mint', 'burn')) `

const releasedTransfers = transitOperations + `
SELECT transfer_id, log_index, op, source, target, currency, amount, amount_minor, kind, reference,
	memo, actor, committed_at
FROM transfers WHERE log_index >= ?1 AND log_index < ?2
	AND (log_index, op) NOT IN (SELECT log_index, op FROM o)
UNION ALL
SELECT log_index || '.' || op, log_index, op,
	iif(takes, ifnull(account, 'sys:issuance'), 'sys:transit'),
	iif(takes, 'sys:transit', ifnull(account, 'sys:issuance')), currency, amount,
	amount * (SELECT CAST('1' || substr('000000000000000000', 1, scale) AS INTEGER)
		FROM currencies WHERE name = o.currency),
	CASE kind WHEN 'mint' THEN 'issue' WHEN 'burn' THEN 'redeem' ELSE 'transfer' END, NULL,
	(SELECT memo FROM journal j WHERE j.log_index = o.log_index), actor, committed_at
FROM o ORDER BY 2, 3`

const releasedPostings = transitOperations + `
SELECT log_index, op, log_index || '.' || op AS transfer_id, account, currency, side, amount,
	balance_after, actor, committed_at
FROM postings WHERE log_index >= ?1 AND log_index < ?2
UNION ALL
SELECT log_index, op, log_index || '.' || op, 'sys:transit', currency, iif(takes, 'C', 'D'), amount,
	sum(iif(takes, amount, -amount)) OVER (PARTITION BY log_index, currency ORDER BY op),
	actor, committed_at
FROM o ORDER BY 1, 2, 6 DESC`

// releasedAccount selects the columns of an account a, with the guard (the rule for who may debit
// it) that it has at the end of the file. For an account with a guard or without an owner's key,
// owner_key is the key that its creator had at the entry @at, if the ledger knows which entry
// opened the account. The caller replaces @at by an expression for that index.
const releasedAccount = `WITH k AS MATERIALIZED (SELECT * FROM keys)
SELECT a.name, a.currency, a.balance, a.balance_minor,
	iif(a.guard IS NULL AND a.owner_key IS NOT NULL OR a.opened_index IS NULL, a.owner_key,
		(SELECT key_id FROM k
		WHERE subject = (SELECT client FROM commands WHERE log_index = a.opened_index)
			AND valid_from_index <= @at + 1 AND ifnull(valid_to_index > @at + 1, TRUE)
		ORDER BY valid_from_index DESC, key_id DESC LIMIT 1)) AS owner_key,
	a.floor, (SELECT guard FROM accounts WHERE name = a.name LIMIT 1) AS guard, a.status,
	a.opened_index, a.opened_at, a.updated_index, a.updated_at, a.version`

// releasedQueries has the queries of release 0.2.0 for the tables that have changed since.
var releasedQueries = map[string]string{
	"transfers":  releasedTransfers,
	"postings":   releasedPostings,
	"currencies": "SELECT name, scale, issuer, supply, created_index FROM currencies",
	"accounts":   strings.ReplaceAll(releasedAccount, "@at", "last_index()") + " FROM accounts a",
	// That release had no row for an account that a program opened without money.
	"accounts_history": strings.ReplaceAll(releasedAccount, "@at", "a.log_index") + `,
	a.change, a.delta, a.log_index, a.actor, a.committed_at
FROM accounts_history a WHERE a.log_index >= ?1 AND a.log_index < ?2 AND (a.currency IS NOT NULL OR
	(SELECT kind FROM commands WHERE log_index = a.log_index) <> 'program')`,
}

// released returns the rows that release 0.2.0 wrote into a file. It returns nil if the table has
// not changed since, or if the ledger had a rules version that release 0.2.0 could not run.
func released(ctx context.Context, ledger Ledger, f *File) (juno.Rows, error) {
	q := f.query()
	if q.Text = releasedQueries[f.Table]; q.Text == "" {
		return nil, nil
	}
	old, err := beforeJournal(ctx, ledger, q.At)
	if err != nil || !old {
		return nil, err
	}
	return ledger.Query(ctx, query.Request{Query: q, FromLog: true}.Encode())
}

// beforeAtomic has the queries of release 0.3.0, the last one without atomic batches
// (juno.RulesAtomic), for the tables that have gained columns since.
var beforeAtomic = map[string]string{
	"transfers": transfersWithoutIDs,
	"accounts": `SELECT name, currency, balance, balance_minor, owner_key, floor, guard, status,
	opened_index, opened_at, updated_index, updated_at, version, kind, book_balance, ceiling, tags
FROM accounts`,
	journalTable: `SELECT log_index, actor, reference, date, memo, tags, reverses, committed_at,
	reverses_reference, entry
FROM journal WHERE log_index >= ? AND log_index < ?`,
}

const transfersWithoutIDs = `SELECT transfer_id, log_index, op, source, target, currency, amount,
	amount_minor, kind, reference, memo, actor, committed_at, date, entry
FROM transfers WHERE log_index >= ? AND log_index < ?`

// fewerColumns returns the rows of a file with the columns of release 0.3.0. It returns nil if the
// table has gained no column since, or if the ledger had a rules version that release 0.3.0 could
// not run.
func fewerColumns(ctx context.Context, ledger Ledger, f *File, transit bool) (juno.Rows, error) {
	q := f.query()
	q.Text = beforeAtomic[f.Table]
	if q.Text == "" {
		return nil, nil
	}
	old, err := rulesBelow(ctx, ledger, q.At, juno.RulesAtomic)
	if err != nil || !old {
		return nil, err
	}
	return ledger.Query(ctx, query.Request{Query: q, FromLog: true, Transit: transit}.Encode())
}

// compareWithTransit is called for a file that differs from the current rows, and differs is that
// error. Release 0.3.0 showed a journal entry in which several accounts pay several others as
// transfers through sys:transit. If that release could have written the file, compareWithTransit
// compares the file again, with rows in that form. It returns nil if they match, and differs if
// they do not.
func (v *verifier) compareWithTransit(
	ctx context.Context, r io.ReaderAt, f *File, differs error,
) error {
	old, err := mayHaveTransit(ctx, v.Against, f)
	if err != nil || !old {
		return cmp.Or(err, differs)
	}
	in, err := v.open(r, f)
	if err == nil {
		err = v.compare(ctx, in, f, true)
	}
	if errors.Is(err, errWrong) {
		return differs
	}
	return err
}

// mayHaveTransit reports whether a file may have the transfers through sys:transit that release
// 0.3.0 showed, and so differ from the current rows.
func mayHaveTransit(ctx context.Context, ledger Ledger, f *File) (bool, error) {
	if f.Table != "transfers" && f.Table != "postings" {
		return false, nil
	}
	return rulesBelow(ctx, ledger, f.To-1, juno.RulesJournal+1)
}

// beforeJournal reports whether the ledger's rules version at an entry was too old for journal
// entries.
func beforeJournal(ctx context.Context, ledger Ledger, at juno.Index) (bool, error) {
	return rulesBelow(ctx, ledger, at, juno.RulesJournal)
}

// rulesBelow reports whether the ledger's rules version at an entry was below version.
func rulesBelow(ctx context.Context, ledger Ledger, at juno.Index, version int64) (bool, error) {
	return hasRow(ctx, ledger, juno.Query{
		Text: "SELECT 1 FROM settings WHERE name = 'rules_version' AND CAST(value AS INTEGER) < ?",
		Args: juno.Args(juno.IntegerValue(version)), At: at,
	})
}

// hasRow reports whether a query has a row.
func hasRow(ctx context.Context, ledger Ledger, q juno.Query) (bool, error) {
	rows, err := ledger.Query(ctx, q)
	if err != nil {
		return false, err
	}
	defer rows.Close()
	_, found := rows.Next()
	return found, rows.Err()
}
