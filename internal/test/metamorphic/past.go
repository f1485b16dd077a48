package metamorphic

import (
	"context"
	"fmt"
	"strings"

	"juno"
	"juno/internal/books/diff"
)

// checkPast requires that every spelling of a point in time reads the state after that entry, in
// the shell and on the PostgreSQL port.
func (w *world) checkPast() {
	const balances = "SELECT name, currency, (balance * 100)::bigint FROM %s WHERE balance <> 0"
	const lastChanges = "(SELECT DISTINCT ON (name, currency) * FROM accounts_history " +
		"AS OF %d ORDER BY name, currency, log_index DESC) h"
	for _, n := range w.nodes { // which waits until each has read its archived history
		w.observe(n, 1, []string{"SELECT count(*) FROM accounts_history"})
	}
	at := w.catchUp() * 3 / 4
	present := fmt.Sprintf(balances, "accounts")
	want := w.observe(w.nodes[0], at, []string{present})
	statements := []string{
		fmt.Sprintf(balances, fmt.Sprint("accounts AS OF ", at)),
		fmt.Sprintf(balances, fmt.Sprintf("accounts(%d)", at)),
		fmt.Sprintf(balances, fmt.Sprintf(lastChanges, at)),
		fmt.Sprint("SET juno.as_of = ", at), present,
	}
	all := append(must(runShell(w, operator, statements)),
		must(runPostgres(w, operator, statements))...)
	for i, rows := range all {
		name := fmt.Sprintf("result %d of %s", i, strings.Join(statements, "; "))
		sameResults.compare("the query at that entry", want, name, observation{present: rows})
	}
	w.checkDifferences(at)
}

// checkDifferences requires that the default comparison, which reads only the accounts that an
// entry has touched, equals the comparison of all accounts, for the entries up to last.
func (w *world) checkDifferences(last juno.Index) {
	const entries = 40
	rows := func(text string, at juno.Index) observation {
		c := must(diff.Compare(context.Background(), diff.Request{
			Ledger: w.nodes[0], Query: juno.Query{Text: text}, Since: at - 1, At: at,
		}))
		return observation{diff.Balances: {fmt.Sprint(c.Rows.Cells)}}
	}
	for at := last; at > 1 && at+entries > last; at-- {
		sameResults.compare("all accounts", rows(diff.Balances, at),
			fmt.Sprint("the accounts of entry ", at), rows("", at))
	}
}
