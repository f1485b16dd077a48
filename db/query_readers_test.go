package db

import (
	"context"
	"fmt"
	"math/rand"
	"testing"

	"juno"
	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/internal/access/scope"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// ownWrites has names that no block has, and applies to the books of every generator.
const ownWrites = `Group { Do "CreateCurrency OWN 3"; Open "assets:own" kind asset floor none; ` +
	`Open "income:own" kind income floor none; Open "other" floor none; ` +
	`Post ref "own" date 2022-05-01 tag "cc" "cc3" debit "assets:own" 500 USD, ` +
	`credit "income:own" 499 USD, credit "other" 1 USD; ` +
	`Post memo "m1" debit "assets:own" 0.125 OWN, credit "income:own" 0.125 OWN }`

// ownWritesInScope applies to the same books, for a reader with the prefix assets.
const ownWritesInScope = `Group { Open "assets:x" floor none; Open "assets:y" floor none; ` +
	`Post ref "own" debit "assets:x" 5 USD, credit "assets:y" 5 USD }`

// someReader returns an ordinary or a limited reader, and the writes of its transaction, if any.
func someReader(ctx context.Context, rng *rand.Rand) (_ context.Context, writes string) {
	prefixes := [][]string{
		{"assets"}, {"assets:bank:1", "income"}, {"plain", "expenses"}, {"sys", "liabilities"},
	}
	some, _ := scope.New(prefixes[rng.Intn(len(prefixes))])
	assets, _ := scope.New(prefixes[0])
	switch rng.Intn(8) {
	case 0, 1:
		return scope.With(ctx, some), ""
	case 2:
		return scope.With(ctx, some.For("alice")), ""
	case 3:
		return scope.With(ctx, assets.For("alice")), ownWritesInScope
	case 4, 5:
		return ctx, ownWrites
	}
	return ctx, ""
}

// threeReports has two inner tables with one plan.
const threeReports = "SELECT * FROM balances('2021-06-30') a " +
	"LEFT JOIN balances('2022-01-31') b USING (account, currency) " +
	"LEFT JOIN balances('2022-06-30') c USING (account, currency)"

var readerQueries = []string{
	"SELECT *, payment_id FROM transfers",
	"SELECT * FROM postings ORDER BY log_index DESC",
	"SELECT source, target, kind, actor, reference, currency, sum(amount), sum(op) " +
		"FROM transfers GROUP BY 1, 2, 3, 4, 5, 6",
	"SELECT op, actor FROM transfers WHERE source IS NULL OR actor = 'alice'",
	"SELECT entry FROM journal WHERE reverses_reference IS NULL AND actor IS NULL",
	"SELECT committed_at, count(*), count(log_index) FROM postings GROUP BY 1",
	"SELECT op FROM postings WHERE committed_at::text < '2' OR log_index IS NULL",
	"SELECT log_index, committed_at, op FROM postings ORDER BY committed_at DESC LIMIT 3",
	"SELECT log_index, lag(log_index) OVER w, sum(amount) OVER w FROM postings " +
		"WINDOW w AS (PARTITION BY account, currency ORDER BY date)",
	"SELECT * FROM trial_balance_for('2021-06-01', '2099-12-31')",
	"SELECT * FROM income_statement_by('quarter', '2021-02-15', '2026-12-31')",
	"SELECT * FROM balances('2022-06-01')",
	"SELECT * FROM trial_balance_for('2021-01-01', '2021-06-30') a " +
		"FULL JOIN trial_balance_for('2022-01-01', '2099-06-30') b USING (account, currency)",
	threeReports,
	"SELECT a.name, b.* FROM accounts a RIGHT JOIN balances('2022-06-01') b " +
		"ON b.account = a.name AND b.currency = a.currency AND a.balance > 0",
	"SELECT * FROM balances('2022-06-01') WHERE account LIKE 'assets:bank%'",
	"SELECT reference, actor, entry FROM journal WHERE reference >= 'o' ORDER BY 1 LIMIT 4",
	"SELECT op FROM postings ORDER BY reference NULLS LAST, side LIMIT 3 OFFSET 500",
	"SELECT account, max(n) FROM (SELECT account, count(*) OVER (PARTITION BY account, memo) n " +
		"FROM postings) w GROUP BY 1 ORDER BY 1 DESC",
}

func TestFastPathsKeepRowsOfEveryReader(t *testing.T) {
	testenv.Slow(t)
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		rng := rand.New(rand.NewSource(seed))
		for _, w := range []*writer{auditBooks(seed, 80), randomMovements(3*seed+1, 80)} {
			l := mustOpen(t, w.smallBlocks(t.TempDir(), []int{40, 7, 150}[seed%3]))
			mustApply(t, l, w.log.entries...)
			engines := eagerEngines(t, l)
			for _, text := range readerQueries {
				for i := range 4 {
					ctx, writes := someReader(t.Context(), rng)
					if err := engines[i/3].check(ctx, t, text, writes); err != nil {
						t.Errorf("%s\nwrites %q: %v", text, writes, err)
					}
				}
			}
		}
	}
}

// Other writers fill the block in which the snapshot of a transaction lies.
func TestTransactionReadsBlocksUpToItsSnapshot(t *testing.T) {
	w := auditBooks(1, 100)
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 7))
	mustApply(t, l, w.log.entries...)
	e := newComparedEngines(t, l, eagerLimits)
	query(t, e.fast, "SELECT count(*) FROM postings") // which waits for the blocks
	own := sqlquery.Writes{Client: "alice", Steps: []sqlquery.Step{{Command: ownWrites}}}
	for i := range 20 { // several blocks
		text := fmt.Sprintf(`Post debit "other" %d USD, credit "assets:bank:0" %[1]d USD`, i+1)
		own.Steps = append(own.Steps, sqlquery.Step{Command: text})
	}
	for at := juno.Index(100); at < 108; at++ {
		for _, text := range readerQueries[:3] {
			q := juno.Query{Text: text, At: at}
			got, _ := outcome(t.Context(), e.fast, own.Attach(q))
			want, err := outcome(t.Context(), e.plain,
				own.Attach(sqlquery.Request{Query: q, FromLog: true}.Encode()))
			if got != want || err != nil {
				t.Errorf("%s at %d: %v\n got %.700s\nwant %.700s", text, at, err, got, want)
			}
		}
	}
}

func TestNoReaderParsesTheLog(t *testing.T) {
	testenv.Slow(t)
	defer columns.SetBlockEntries(512)()
	l, _, log := countedLedger(t, auditBooks(0, 4500))
	limits := vector.LimitsOf(l)
	e := newComparedEngines(t, l, limits).fast
	query(t, e, "SELECT count(*) FROM postings") // which waits for the blocks
	assets, _ := scope.New([]string{"assets"})
	for _, text := range []string{
		"SELECT account, count(*) FROM postings GROUP BY 1",
		"SELECT * FROM transfers WHERE amount > 9000",
		"SELECT memo FROM journal ORDER BY date DESC LIMIT 5",
		"SELECT value, count(*) FROM journal_tags GROUP BY 1",
	} {
		check := func(reader string, ctx context.Context, q juno.Query) {
			before := log.read.Load()
			if _, err := outcome(ctx, e, q); err != nil || log.read.Load()-before > 600 {
				t.Errorf("%s: %s reads %d entries: %v", reader, text, log.read.Load()-before, err)
			}
		}
		q := juno.Query{Text: text}
		check("limited", scope.With(t.Context(), assets), q)
		check("transaction", t.Context(), attach(q, "alice", ownWrites))
	}
}
