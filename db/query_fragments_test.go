package db

import (
	"fmt"
	"strings"
	"testing"
)

func TestFastPathsTakeUncorrelatedSubqueries(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 200))
	engines := eagerEngines(t, l)
	for _, shape := range []string{
		"SELECT date, count(*) FROM postings WHERE amount > (%s) GROUP BY 1",
		"SELECT amount > (%s), count(*) FROM postings GROUP BY 1",
		"SELECT currency, sum(amount * (%s)) FROM postings GROUP BY 1",
		"SELECT DISTINCT account FROM postings WHERE log_index < 0 OR amount < (%s)",
		"SELECT memo FROM postings WHERE amount > (%s) ORDER BY memo LIMIT 3",
		"SELECT count(*) FROM postings WHERE CASE WHEN side = '' THEN amount > (%s) ELSE true END",
	} {
		for _, subquery := range []string{
			"SELECT avg(log_index) FROM journal",
			"SELECT 1.0 WHERE false",
			"SELECT log_index * 1.0 FROM journal", // which fails
		} {
			text := fmt.Sprintf(shape, subquery)
			plan := fmt.Sprint(query(t, engines[0].fast, "EXPLAIN "+text))
			if !strings.Contains(plan, "USE COLUMNS OF postings") {
				t.Errorf("%s reads rows: %s", text, plan)
			}
			fails := strings.Contains(subquery, "*") && !strings.Contains(shape, "CASE")
			for _, e := range engines {
				if err := e.check(t.Context(), t, text, ""); (err != nil) != fails {
					t.Errorf("%s: got error %v", text, err)
				}
			}
		}
	}
}

func TestFastPathsFilterByJoinedKeys(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 200))
	engines := eagerEngines(t, l)
	for _, join := range []string{
		"JOIN accounts a ON a.name = p.account AND a.kind = 'income'",
		"JOIN accounts a ON a.name = p.account AND a.balance > 0 AND a.currency = p.currency",
		"JOIN accounts a ON a.name = p.account AND a.tags LIKE '%none%'",
		"JOIN accounts a ON a.name = p.account AND 1 / a.balance > 0 AND a.balance <> 0",
		"JOIN accounts AS OF 100 a ON a.name = p.account AND a.balance > 0",
		"JOIN accounts a ON a.name = p.account AND a.as_of IN (50, 100) AND a.balance > 0",
		"LEFT JOIN accounts a ON a.name = p.account AND a.kind = 'income'",
		"WHERE p.account IN (SELECT name FROM accounts WHERE kind = 'income')",
		"WHERE p.account IN (SELECT nullif(name, 'assets:bank:1') FROM accounts WHERE balance > 0)",
		"WHERE p.account IN (SELECT name FROM accounts WHERE name > p.currency)",
		"WHERE p.account IN (SELECT name FROM accounts WHERE false)",
		"WHERE p.account NOT IN (SELECT name FROM accounts WHERE kind = 'income')",
	} {
		text := "SELECT p.date, p.currency, count(*), sum(p.amount) FROM postings p " + join +
			" GROUP BY 1, 2"
		for _, e := range engines {
			if err := e.check(t.Context(), t, text, ""); err != nil {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
}

func TestPushedConditionsShareTheirSubquery(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 60))
	e := eagerEngines(t, l)[0].fast
	const text = "SELECT * FROM (SELECT DISTINCT n FROM generate_series(1, 99) s(n)) x WHERE n "
	for _, condition := range []string{"= (SELECT %s)", "IN (SELECT %s)", "= ALL (SELECT %s)"} {
		text := text + fmt.Sprintf(condition, "max(op) + 1 FROM postings")
		plan := fmt.Sprint(query(t, e, "EXPLAIN "+text))
		if got := query(t, e, text); len(got) != 1 || strings.Count(plan, "SCAN postings") != 1 {
			t.Errorf("%s: got %q by %s, want one row by one scan", text, got, plan)
		}
	}
}

func TestFastPathsGroupBeforeAJoin(t *testing.T) {
	l, _, _ := countedLedger(t, auditBooks(0, 30))
	engines := eagerEngines(t, l)
	for _, shape := range []string{
		"SELECT a.kind, %s FROM postings p CROSS JOIN accounts a WHERE %s GROUP BY 1",
		"SELECT %s FROM postings p CROSS JOIN accounts a WHERE %s",
		"SELECT a.kind, %s FROM postings p LEFT JOIN accounts a ON false WHERE %s GROUP BY 1",
		"SELECT a.kind, %s FROM postings p JOIN accounts a ON a.name = p.account WHERE %s " +
			"GROUP BY 1",
	} {
		for _, aggregates := range []string{
			"count(*), max(p.date)", "count(DISTINCT p.account)",
			"sum(p.op), count(DISTINCT a.name)",
		} {
			for _, condition := range []string{"p.amount > 0", "p.amount < 0"} {
				text := fmt.Sprintf(shape, aggregates, condition)
				plan := fmt.Sprint(query(t, engines[0].fast, "EXPLAIN "+text))
				if !strings.Contains(plan, "USE COLUMNS OF postings") {
					t.Errorf("%s reads rows: %s", text, plan)
				}
				for _, e := range engines {
					if err := e.check(t.Context(), t, text, ""); err != nil {
						t.Errorf("%s: %v", text, err)
					}
				}
			}
		}
	}
}
