package db

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	"juno"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// reusedStatements have an account in $1 and $2, and a number in $3. Each has an operator that
// keeps something between its runs.
var reusedStatements = []string{
	"SELECT balance, available FROM accounts WHERE name = $1",
	"SELECT log_index, amount, balance_after FROM postings WHERE account = $1 " +
		"ORDER BY log_index DESC, op DESC LIMIT $3",
	"SELECT log_index, op FROM postings WHERE account = $1 ORDER BY amount DESC, 1, 2 LIMIT $3",
	"SELECT log_index, balance_after FROM postings WHERE account = $1 AND amount > $3",
	"SELECT source, target FROM transfers WHERE source = $1 OR target = $1",
	"SELECT source, target FROM transfers WHERE source = $1 OR target = $2",
	"SELECT name FROM accounts WHERE $1 IS NULL OR name = $1",
	"SELECT name, upper($2) FROM accounts WHERE name IN ($1, $2, 'bob')",
	"SELECT log_index FROM transfers WHERE target || '' IN ($1, $2, 'a', 'b', 'c', 'd')",
	"SELECT log_index, account || $1, 100 / ($3 - 2) FROM postings WHERE amount < $3",
	"SELECT name FROM accounts WHERE name LIKE $1 || '%' ORDER BY 1 DESC",
	"SELECT balance($1, $3 + 20, 'USD'), name FROM accounts WHERE name = $2",
	"SELECT p.amount, j.memo FROM postings p JOIN journal j USING (log_index, entry) " +
		"WHERE p.account = $1 ORDER BY p.log_index DESC, p.op DESC LIMIT $3",
	"SELECT t.log_index, a.balance FROM transfers t LEFT JOIN accounts a " +
		"ON a.name = t.source AND a.name <> $2 WHERE t.target = $1",
	"SELECT a.name, b.name FROM accounts a JOIN accounts b " +
		"ON length(a.name) = length(b.name) AND b.name > $2 WHERE a.name <= $1",
	"SELECT balance FROM accounts AS OF $3 + 20 WHERE name = $1",
}

// Closures that have served other arguments, readers and moments give the rows, the error and the
// warnings of new ones. A comment makes a text new to the cache of plans.
func TestStatementsRunAgain(t *testing.T) {
	newWorld(t, 1, 0).runAgain(t, 1)
}

// A compiled statement serves one run at a time, whichever goroutine has had it before.
func TestStatementsRunAgainAtOnce(t *testing.T) {
	testenv.Slow(t)
	w := newWorld(t, 1, 0)
	var group sync.WaitGroup
	for seed := range uint64(4) {
		group.Go(func() { w.runAgain(t, seed) })
	}
	group.Wait()
}

// runAgain runs each of reusedStatements many times, and compares it with a new compilation.
func (w *world) runAgain(t *testing.T, seed uint64) {
	random := rand.New(rand.NewPCG(seed, 2))
	readers := []context.Context{t.Context(), t.Context(), w.reader(t, false), w.reader(t, true)}
	names := append(append([]string{"nobody"}, insideAccounts...), w.outside...)
	name := func() juno.Value {
		if random.IntN(10) == 0 {
			return juno.Value{}
		}
		return juno.Value{Kind: juno.Text, Text: names[random.IntN(len(names))]}
	}
	for _, text := range reusedStatements {
		// The last condition gives every statement all three parameters.
		text = strings.Replace(text, " WHERE ",
			" WHERE concat($1::text, $2::text, $3::bigint) <> '' AND (", 1)
		if before, after, sorts := strings.Cut(text, " ORDER BY"); sorts {
			text = before + ") ORDER BY" + after
		} else {
			text += ")"
		}
		answered := 0
		for i := range 40 {
			ctx := readers[i/5%len(readers)]
			q := juno.Query{Text: text, At: w.ledger.Applied() - juno.Index(random.IntN(12))}
			number := juno.Value{Kind: juno.Integer, Integer: random.Int64N(12)}
			q.Args = []juno.Arg{{Value: name()}, {Value: name()}, {Value: number}}
			got, ok := w.whole(ctx, q)
			q.Text += fmt.Sprint(" -- ", seed, i)
			if want, _ := w.whole(ctx, q); got != want {
				t.Errorf("%s\nwith %v gives\n%s\nwant\n%s", q.Text, q.Args, got, want)
				return
			} else if ok {
				answered++
			}
		}
		if answered < 10 {
			t.Errorf("%s has rows only %d times", text, answered)
		}
	}
}

// whole describes all that a statement returns, and reports whether it has rows.
func (w *world) whole(ctx context.Context, q juno.Query) (string, bool) {
	rows, err := w.engine.Query(ctx, q)
	if err != nil {
		return err.Error(), false
	}
	defer rows.Close()
	var all []string
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, fmt.Sprint(row))
	}
	return fmt.Sprint(all, rows.Err(), rows.(sqlquery.Warned).Warnings()), all != nil
}
