package audit

import (
	"fmt"
	"math/rand/v2"
)

// everyday are fixed questions of applications and accountants, in the notation of the grammar. The
// time of one of the shape "page" should not depend on the size of the books.
var everyday = []struct{ name, shape, pattern string }{
	{"latest page", "page", `SELECT log_index, date, reference, side, amount, currency,
		balance_after FROM postings WHERE account = <bank> ORDER BY 1 DESC, op DESC LIMIT 50`},
	{"latest page by date", "page", `SELECT date, reference, memo, side, amount, currency
		FROM postings WHERE account = <bank> ORDER BY date DESC, log_index DESC, op DESC LIMIT 50`},
	{"keyset by position", "page", `SELECT log_index, op, reference, side, amount, currency
		FROM postings WHERE account = <bank> AND (log_index, op) < (<middle>, 0)
		ORDER BY log_index DESC, op DESC LIMIT 50`},
	{"keyset by reference", "page", `SELECT reference, date, memo FROM journal
		WHERE reference > '<number>' ORDER BY reference LIMIT 50`},
	{"payments in or out", "page", `SELECT log_index, source, target, amount, currency
		FROM transfers WHERE source = <customer> OR target = <customer>
		ORDER BY log_index DESC, op DESC LIMIT 20`},
	{"open holds", "page", `SELECT reference, amount, currency FROM pending_entries
		WHERE source = <card> AND state = 'pending' ORDER BY log_index, reference`},
	{"balance on a date", "page", `<balanceOn>`},
	{"balances AS OF", "report", `SELECT name, balance FROM accounts AS OF <middle>
		WHERE currency = 'USD' ORDER BY balance, name LIMIT 100
		≡ SELECT account, -sum(<signed>) FROM postings p WHERE currency = 'USD'
		AND log_index <= <middle> GROUP BY 1 ORDER BY 2, 1 LIMIT 100`},
	{"ageing", "join", `WITH items AS (SELECT p.account, p.currency,
		coalesce(g.value, p.reference) AS invoice, min(p.date) AS since, sum(<signed>) AS due
		FROM postings p LEFT JOIN journal_tags g ON g.log_index = p.log_index AND g.entry = p.entry
		AND g.key = 'invoice' WHERE <inScope> AND p.date <= '2022-09-30' GROUP BY 1, 2, 3)
		SELECT right(account, 1), currency, sum(due) FILTER (WHERE <age> <= 30),
		sum(due) FILTER (WHERE <age> BETWEEN 31 AND 90), sum(due) FILTER (WHERE <age> > 90)
		FROM items WHERE due > 0 GROUP BY 1, 2 ORDER BY 1, 2`},
	{"duplicates", "join", `SELECT p.account, j.tags::json->>'cc', p.currency, p.amount, count(*)
		FROM journal j JOIN postings p <entry> WHERE p.side = 'D' AND p.account LIKE 'expenses:%'
		AND j.reversed_by IS NULL GROUP BY 1, 2, 3, 4 HAVING count(*) > 1 ORDER BY 1, 2`},
	{"gaps", "window", `SELECT n + 1, later - 1 FROM (SELECT n, lead(n) OVER (ORDER BY n) AS later
		FROM (SELECT substr(reference, 5)::int AS n FROM journal WHERE reference LIKE 'inv-%') a) b
		WHERE later > n + 15 ORDER BY 1`},
	{"Benford's law", "report", `SELECT left(amount::text, 1), count(*) FROM postings
		WHERE side = 'D' AND currency = 'USD' AND amount >= 1 GROUP BY 1 ORDER BY 1`},
	{"dormant accounts", "window", `SELECT account, previous, date FROM (SELECT account, date,
		lag(date) OVER (PARTITION BY account ORDER BY date, log_index) AS previous FROM postings) p
		WHERE date - previous > 450 ORDER BY 1, 2`},
	{"lowest running balance", "window", `SELECT account, min(running) FROM (SELECT account,
		sum(<signed>) OVER (PARTITION BY account ORDER BY date, log_index, op) AS running
		FROM postings p WHERE account LIKE 'assets:bank:%' AND currency = 'USD') p
		GROUP BY 1 ORDER BY 1`},
	{"trial balance", "statement", `<trialBalance>`},
	{"income by month", "statement", `<incomeByMonth>`},
	{"statement page", "statement", `<statementPage>`},
	{"limited token: months", Limited, `SELECT <firstDay>, currency, count(*), sum(<signed>)
		FROM postings p WHERE <inScope> GROUP BY 1, 2 ORDER BY 1, 2`},
	{"limited token: page by date", Limited, `SELECT date, account, reference, side, amount,
		currency FROM postings p WHERE <inScope>
		ORDER BY date DESC, log_index DESC, op DESC LIMIT 50`},
	{"transaction: budget", Transaction, `SELECT account, sum(amount) FROM postings
		WHERE account LIKE 'expenses:%' AND side = 'D' AND currency = 'USD' AND date >= <from>
		GROUP BY 1 ORDER BY 1`},
}

// Everyday returns twenty fixed queries of the books, and their names.
func (b Books) Everyday() (queries []Query, names []string) {
	g := b.fixedGenerator()
	for _, q := range everyday {
		queries, names = append(queries, g.query(q.shape, q.pattern)), append(names, q.name)
	}
	return queries, names
}

// fixedGenerator returns a generator whose constants are the same in every run.
func (b Books) fixedGenerator() *generator {
	return &generator{b, rand.New(rand.NewPCG(1, 2)), map[string]string{
		"bank": "'" + bank(0) + "'", "customer": "'" + customer(7) + "'",
		"middle": fmt.Sprint(b.Entries / 2), "from": "'2022-01-01'", "to": "'2022-12-31'",
		"age": "date '2022-09-30' - since",
	}}
}
