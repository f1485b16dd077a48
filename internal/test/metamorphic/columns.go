package metamorphic

// columnQueries use each access path that large ledgers have: groups, windows, first rows, lookups
// by account, stored sides of joins, the history of balances, frames over months, and the cells
// that a repeated scan keeps.
var columnQueries = []string{
	"SELECT account, currency, side, sum(amount), max(memo) FROM postings GROUP BY 1, 2, 3",
	"SELECT source, target, count(DISTINCT memo) FROM transfers GROUP BY 1, 2",
	"SELECT account, currency, sum(amount) OVER (PARTITION BY account, currency ORDER BY amount) " +
		"FROM postings",
	"SELECT memo, account FROM postings ORDER BY memo DESC, account LIMIT 4",
	"SELECT reference FROM journal WHERE reference > 'a' ORDER BY reference LIMIT 3",
	"SELECT reference, amount FROM pending_postings WHERE account = 'bob' AND state = 'pending'",
	"SELECT a.name, p.n FROM accounts a FULL JOIN " +
		"(SELECT account, count(memo) AS n FROM postings GROUP BY 1) p ON p.account = a.name",
	"SELECT j.reference, p.account FROM journal j LEFT JOIN postings p " +
		"ON upper(p.reference) = upper(j.reference) AND p.side = 'D'",
	"SELECT name, currency, max(delta) FROM accounts_history WHERE name LIKE 'bob%' GROUP BY 1, 2",
	"SELECT account, count(*) OVER (PARTITION BY account ORDER BY date " +
		"RANGE '2 months' PRECEDING) FROM postings WHERE date < '2026-01-01'",
	"SELECT account, currency, count(*), max(amount) FROM operations GROUP BY 1, 2",
	"SELECT DISTINCT field, new_value FROM account_changes WHERE field LIKE 'tag/%'",
}
