package db

import (
	"context"
	"math/rand"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/bench/audit"
	sqlquery "juno/internal/query"
	"juno/internal/sql/schema"
	"juno/internal/sql/types"
	"juno/internal/test/testenv"
)

const usedTwice = "twice, because"

// payoutOutcome is outcome, with the writes of a transaction if there are any.
func payoutOutcome(ctx context.Context, e *sql.Engine, text, writes string) (string, error) {
	q := juno.Query{Text: text}
	if writes != "" {
		q = attach(q, "alice", writes)
	}
	return outcome(ctx, e, q)
}

// Each amount of each table must be counted, and no two rows may be taken for one. That holds with
// column blocks, with little memory, for limited readers and in a transaction.
func TestPayoutsCountTheRowsOfEveryTable(t *testing.T) {
	testenv.Slow(t)
	w, rng := auditBooks(1, 100), rand.New(rand.NewSource(1))
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 7))
	mustApply(t, l, w.log.entries...)
	engines, counted := eagerEngines(t, l), 0
	const period = "'2021-01-01', '2030-12-31'"
	arguments := map[string]string{
		"statement": "'assets:bank:0'", "account_statement": "'assets:bank:0'",
		"open_items": "'assets:bank:0', '2030-12-31'",
		"balances":   "'2030-12-31'", "balance_sheet": "'2030-12-31'",
		"balance_sheet_by": "'year', " + period, "income_statement_by": "'year', " + period,
		"income_statement": period, "trial_balance_for": period, "closing_postings": period,
		"conversions": period + ", 'USD'",
	}
	for _, name := range schema.LedgerNames() {
		table := schema.Ledger(name)
		if table.Args != nil {
			name += "(" + arguments[name] + ")"
		}
		for _, c := range table.Columns {
			if table.Flags&schema.Amounts == 0 || c.Type != types.Numeric {
				continue
			}
			for _, e := range engines {
				ctx, writes := someReader(t.Context(), rng)
				from := " FROM " + name + " t, (VALUES (1), (2)) v (n) WHERE t." + c.Name + " <> 0"
				result := []string{"t." + c.Name, "sum(t." + c.Name + " * (n / n))"}[rng.Intn(2)]
				some, err := payoutOutcome(ctx, e.fast, "SELECT 1"+from+" LIMIT 1", writes)
				if err != nil || !strings.Contains(some, "|") { // this reader has no such rows
					continue
				}
				counted++
				for condition, want := range map[string]bool{"": true, " AND n = 1": false} {
					text := sqlquery.AsPayout("SELECT "+result+from+condition, "amount")
					got, _ := payoutOutcome(ctx, e.fast, text, writes)
					if strings.Contains(got, usedTwice) != want {
						t.Errorf("%s\nwrites %q: want a repetition: %v, got …%s", text, writes,
							want, got[max(len(got)-400, 0):])
					}
				}
			}
		}
	}
	if counted < 100 {
		t.Errorf("only %d queries had rows", counted)
	}
}

// The checks must change no row of a query, whichever of its columns is paid.
func TestPayoutChecksKeepRows(t *testing.T) {
	testenv.Slow(t)
	w, rng := auditBooks(*auditSeed, 100), rand.New(rand.NewSource(*auditSeed))
	l := mustOpen(t, w.smallBlocks(t.TempDir(), 40))
	mustApply(t, l, w.log.entries...)
	engines := eagerEngines(t, l)
	prefix := sqlquery.Settings{Dialect: juno.DialectPostgres}.Prefix()
	warning := regexp.MustCompile(`(?m)^.*(` + usedTwice + `|alone, which mixes).*\n`)
	rowsOf := func(shown string) []string {
		return slices.Sorted(strings.Lines(warning.ReplaceAllString(shown, "")))
	}
	for _, q := range (audit.Books{Entries: 100}).Queries(uint64(*auditSeed), *auditQueries/4) {
		ctx, writes := someReader(t.Context(), rng)
		e := engines[rng.Intn(2)].fast
		want, err := payoutOutcome(ctx, e, prefix+q.Text, writes)
		for columns := []string{"amount"}; err == nil && len(columns) <= 4; {
			text := sqlquery.AsPayout(prefix+q.Text, columns...)
			got, _ := payoutOutcome(ctx, e, text, writes)
			if !slices.Equal(rowsOf(got), rowsOf(want)) {
				t.Errorf("%s\nwrites %q\n got %.500s\nwant %.500s", text, writes, got, want)
			}
			columns = slices.Insert(columns, 0, "target")
		}
	}
}

// A limited reader's transfers are checked too, with the decimal places of their currency.
func TestLimitedReaderPaysOut(t *testing.T) {
	w := newWorld(t, 1, 0)
	for shares, want := range map[string]bool{"0.5": false, "0.9": true} {
		text := sqlquery.AsPayout("SELECT 'pool', payee, amount * "+shares+", currency "+
			"FROM postings, (VALUES ('a'), ('b')) v (payee)",
			"source", "target", "amount", "currency")
		got, ok := w.whole(w.reader(t, true), juno.Query{Text: text})
		if !ok || strings.Contains(got, "more than its amount") != want {
			t.Errorf("two shares of %s: want a warning: %t, got %s", shares, want, got)
		}
	}
}
