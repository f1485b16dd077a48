package diff

import (
	"context"
	"fmt"
	"strings"

	"juno"
)

// Balances is the statement that is compared unless the user gives another.
const Balances = "SELECT " + balanceColumns + " FROM accounts"

const (
	// accountsPerEntry is about how many accounts can be read in the time that it takes to find
	// and read the accounts of one entry.
	accountsPerEntry = 48
	countText        = "SELECT count(*) FROM (SELECT 1 FROM accounts LIMIT ?)"
	// touchedText gives every account whose rows an entry after ?1 may have changed. The ledger's
	// own accounts are always among them, because the transit account has no history. A status
	// shows in the accounts below too, and an upgrade of the rules can make it show there.
	touchedText = "SELECT name FROM accounts_history WHERE log_index > ?1 " +
		"UNION SELECT account FROM pending_changes WHERE log_index > ?1 " +
		"UNION SELECT account FROM account_changes WHERE log_index > ?1 " +
		"UNION SELECT a.name FROM account_changes c CROSS JOIN accounts a WHERE c.log_index > ?1 " +
		"AND c.field = 'status' AND coalesce(c.old_value, 'open') <> c.new_value " +
		"AND a.name > c.account || ':' AND a.name < c.account || ';' " +
		"UNION SELECT a.name FROM settings s CROSS JOIN accounts a " +
		"WHERE s.name = 'rules_version' AND s.set_index > ?1 " +
		"UNION SELECT name FROM accounts WHERE name >= 'sys:' AND name < 'sys;'"
	// namedText is Balances for a list of names. With = or IN, the executor would begin to read all
	// accounts into a hash table after a few dozen lookups.
	namedText = "SELECT " + balanceColumns + " FROM (VALUES (?)%s) AS wanted (n) " +
		"CROSS JOIN accounts WHERE name >= n AND name <= n"
	balanceColumns = "name, currency, balance, available, status"
)

// balanceQueries returns queries whose rows together differ between any two of the entries from
// since to at as the rows of Balances do. For a single entry, or if the ledger has many more
// accounts than the range has entries, they read only the accounts that were touched.
func balanceQueries(ctx context.Context, ledger Ledger, since, at juno.Index) []juno.Query {
	whole := []juno.Query{{Text: Balances}}
	enough := juno.IntegerValue(accountsPerEntry * max(int64(at-since)-1, 0))
	count, err := collect(ctx, ledger, juno.Query{Text: countText, Args: juno.Args(enough), At: at})
	// A limited reader, who gets no chain hash, may not see all changes of its accounts.
	if err != nil || count.Cells[0][0].Integer < enough.Integer || count.At.Hash == (juno.Hash{}) {
		return whole
	}
	touched, err := collect(ctx, ledger,
		juno.Query{Text: touchedText, Args: juno.Args(juno.IndexValue(since)), At: at})
	// The log may lack entries whose states are retained. Balances reports any other error again.
	if err != nil || len(touched.Cells) == 0 {
		return whole
	}
	var all []juno.Query
	for rest := touched.Cells; len(rest) > 0; {
		var names []juno.Value
		for bytes := 0; len(rest) > 0 && len(names) < juno.ArgsMax; rest = rest[1:] {
			if bytes += len(rest[0][0].Text); bytes > juno.ArgsBytesMax {
				break
			}
			names = append(names, rest[0][0])
		}
		text := fmt.Sprintf(namedText, strings.Repeat(", (?)", len(names)-1))
		all = append(all, juno.Query{Text: text, Args: juno.Args(names...)})
	}
	return all
}
