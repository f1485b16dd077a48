package sql

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// Every operator gives the same bytes whether it keeps its rows in memory or in temporary files.
func TestSpillingChangesNoByte(t *testing.T) {
	testenv.Slow(t)
	l, disk := newBlockLedger(3, 300), newTestDisk(t)
	_, tight := l.engines(t, Options{Disk: disk})
	_, large := l.engines(t, Options{})
	tight.limits.BytesMax, tight.limits.HashCostMin = 2<<10, 1
	const frame = " OVER (ORDER BY date %s) FROM postings"
	for _, text := range []string{
		"SELECT * FROM postings ORDER BY amount, memo DESC",
		"SELECT * FROM postings ORDER BY date LIMIT 200 OFFSET 9",
		"SELECT DISTINCT memo, amount FROM postings",
		"SELECT DISTINCT ON (memo) memo, log_index FROM postings ORDER BY memo, date",
		"SELECT memo, currency, sum(amount), avg(op), max(date) FROM postings GROUP BY 2, CUBE (1)",
		"SELECT side, string_agg(memo, ''), count(DISTINCT amount) FROM postings GROUP BY 1",
		"SELECT memo, date FROM postings EXCEPT ALL SELECT memo, date FROM transfers",
		"SELECT op FROM postings WHERE (memo, date) NOT IN (SELECT memo, date + 1 FROM transfers)",
		"SELECT p.op, t.date FROM postings p JOIN transfers t USING (amount, currency)",
		"SELECT p.op, t.date FROM postings p FULL JOIN transfers t ON t.date + 3 = p.date",
		"SELECT count(*) FROM transfers p JOIN transfers t ON ARRAY[t.amount] = ARRAY[p.amount]",
		"SELECT (SELECT op FROM postings q WHERE q.account = p.account AND " +
			"q.log_index < p.log_index ORDER BY log_index DESC LIMIT 1) FROM postings p",
		"SELECT p.log_index, t.op FROM transfers t LEFT JOIN postings p ON p.side = 'D' AND " +
			"p.date BETWEEN t.date - 3 AND t.date AND p.amount > t.amount",
		"SELECT (SELECT log_index FROM postings q WHERE q.account = p.account AND " +
			"q.date < p.date ORDER BY log_index DESC LIMIT 1) FROM postings p",
		"WITH w AS (SELECT memo FROM postings) SELECT * FROM w UNION ALL SELECT * FROM w",
		"WITH RECURSIVE r(n) AS (SELECT op FROM postings UNION ALL SELECT n + 2 FROM r " +
			"WHERE n < 4) SELECT * FROM r",
		"SELECT lag(memo, 700)" + fmt.Sprintf(frame, ""),
		"SELECT min(memo)" + fmt.Sprintf(frame, "ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING"),
		"SELECT sum(op)" + fmt.Sprintf(frame, "RANGE '1 month' PRECEDING"),
	} {
		q, before := juno.Query{Text: text, Dialect: juno.DialectPostgres}, disk.writes.Load()
		want, _, err := observe(t, large, q)
		got, _, _ := observe(t, tight, q)
		if err != nil || got != want || disk.writes.Load() == before {
			t.Errorf("%s: %d writes\n got %.300s\nwant %.300s", text, disk.writes.Load()-before,
				got, want)
		}
		checkDisk(t, tight)
	}
}

// SQL leaves these results open, and scripts may rely on the results of release 0.6.0.
func TestReleasedOrdersAndForms(t *testing.T) {
	l := newLedger()
	l.transfer("bank A 1 USD", "bank B 1 EUR", "B A 1 EUR")
	e := l.engine(t, Options{})
	for text, want := range map[string]string{ // order: each by itself
		"SELECT name FROM accounts WHERE currency IN ('USD', 'EUR')":         "A B bank A bank",
		"SELECT op FROM transfers WHERE source = 'B' OR target = 'B'":        "2 1",
		"SELECT op FROM transfers WHERE 'B' IN (source, target)":             "1 2",
		"SELECT source FROM transfers GROUP BY 1 ORDER BY count(*) > 0 DESC": "bank B",
		"SELECT 'a' COLLATE nocase UNION SELECT 'A'":                         "A",
		"SELECT json_array(json('[1]'), (SELECT json('[1]')))":               `[[1],"[1]"]`,
		"SELECT json_group_array(value) FROM json_each('[[1]]')":             "[[1]]",
	} {
		got, err := ask(e, text)
		if got = strings.Join(strings.Fields(got), " "); got != want || err != nil {
			t.Errorf("%s: %q, %v; want %q", text, got, err, want)
		}
	}
}
