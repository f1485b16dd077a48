package explorer

// An assertion records the balance of an account on a day, usually from a bank statement. A
// backdated entry can make it false. The table assertions has the book balance of that day, also
// for an assertion of the cleared balance, whose own amount is only in the table operations.

const (
	// assertedSQL returns the newest assertion of each balance, and the earlier ones whose book
	// balance has changed. It reads only the assertions from a given day on. The column cleared has
	// the amount of an assertion of the cleared balance, from a value such as
	// "1988 EUR on 2026-03-31 cleared" with its quotes.
	assertedSQL = "SELECT *, (SELECT exact(substr(value, 2, instr(value, ' ') - 2)) " +
		"FROM operations o WHERE o.log_index = a.log_index AND o.kind = 'assert' " +
		"AND o.account = a.account " +
		`AND value LIKE '% ' || a.currency || ' on ' || a.date || ' cleared"' LIMIT 1) ` +
		"AS cleared FROM (SELECT account, date, currency, asserted, actual, holds, log_index, " +
		"row_number() OVER (PARTITION BY account, currency ORDER BY date DESC) AS n " +
		"FROM assertions WHERE date >= ?) a WHERE n = 1 OR NOT holds"
	// clearedNowSQL is today's cleared balance of the assertion b: the book balance of its day,
	// less the items that were open on that day.
	clearedNowSQL = "b.actual - (SELECT iif(kind IN ('asset', 'expense'), 1, -1) FROM accounts " +
		"WHERE name = b.account LIMIT 1) * (SELECT total(i.amount) " +
		"FROM open_items(b.account, b.date) i WHERE i.currency = b.currency)"
	// reconciledSQL returns the newest assertion of each balance, and whether it or an earlier one
	// no longer holds.
	reconciledSQL = "WITH b AS MATERIALIZED (" + assertedSQL + "), " +
		"c AS MATERIALIZED (SELECT account, date, currency, asserted, cleared, n, " +
		"CASE WHEN cleared IS NULL OR holds THEN holds ELSE cleared = " + clearedNowSQL +
		" END AS holds FROM b) " +
		"SELECT account, date, fixed(coalesce(cleared, asserted), currency) AS balance, " +
		"currency, iif(cleared IS NULL, NULL, 'cleared balance') AS asserts, " +
		"CASE WHEN NOT holds THEN 'changed' WHEN broken > 0 THEN 'earlier one changed' " +
		"ELSE 'holds' END AS assertion FROM (SELECT *, count(*) FILTER (WHERE NOT holds) " +
		"OVER (PARTITION BY account, currency) AS broken FROM c) a WHERE n = 1 " +
		"ORDER BY holds, account, currency"
)
