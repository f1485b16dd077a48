package db

import (
	"fmt"
	"math/rand"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// The parts of a join whose first table can be grouped before the others are read. Alternatives
// are separated by ¦. The alias p is of postings, and a has the columns name, kind and balance.
const (
	groupedSides = `JOIN accounts a ON a.name = p.account
		¦ JOIN accounts a ON a.name = p.account AND a.currency = p.currency AND a.kind <> 'asset'
		¦ JOIN accounts AS OF 100 a ON a.name = p.account AND a.balance > 0
		¦ LEFT JOIN accounts a ON a.name = p.account AND a.kind = 'income'
		¦ LEFT JOIN accounts a ON a.name = p.account AND p.side = 'D'
		¦ LEFT JOIN accounts a ON a.name = p.account AND p.amount > 100
		¦ LEFT JOIN accounts a ON false
		¦ JOIN accounts a ON a.name < p.account AND a.kind = 'expense'
		¦ CROSS JOIN (SELECT * FROM accounts ORDER BY name, currency LIMIT 3) a
		¦ CROSS JOIN (SELECT * FROM accounts WHERE false) a
		¦ CROSS JOIN LATERAL (SELECT * FROM accounts WHERE name > p.account LIMIT 2) a
		¦ JOIN (VALUES ('assets', 'x', 1), ('a', 'x', 0), ('inc', NULL, 2)) a(name, kind, balance)
			ON p.account LIKE a.name || '%'`
	groupedConditions = `true ¦ true ¦ true ¦ false ¦ p.amount < 0 ¦ p.amount > 100
		¦ p.memo IS NULL ¦ p.log_index > 100000 ¦ p.currency = 'USD' ¦ a.kind IS NULL
		¦ (p.side = 'D' OR a.balance > 0) ¦ 1 / a.balance > 0 ¦ 1 / (p.op - 1) < 1
		¦ p.account IN (SELECT name FROM accounts WHERE kind = 'expense')
		¦ p.account NOT IN (SELECT name FROM accounts WHERE balance > 0)
		¦ EXISTS (SELECT 1 FROM accounts WHERE name = p.account AND balance < 0)
		¦ (SELECT count(*) FROM journal) < 0`
	groupedKeys = `a.kind ¦ a.name ¦ a.balance > 0 ¦ p.currency ¦ p.date ¦ p.memo ¦ p.op + 1
		¦ p.side || a.kind ¦ p.amount > 100 ¦ 1 + 1 ¦ coalesce(a.kind, p.actor)`
	groupedAggregates = `count(*) ¦ count(p.memo) ¦ sum(p.op) ¦ sum(p.amount) ¦ max(p.date)
		¦ min(p.memo) ¦ count(*) FILTER (WHERE p.side = 'D') ¦ count(a.name) ¦ sum(2)
		¦ sum(p.amount) FILTER (WHERE p.currency = 'EUR') ¦ sum(p.op) FILTER (WHERE false)
		¦ count(DISTINCT p.account) ¦ count(DISTINCT a.kind) ¦ count(DISTINCT p.side || a.name)
		¦ count(DISTINCT a.balance) ¦ count(DISTINCT 1 / a.balance) ¦ sum(DISTINCT p.op)`
	groupedEnds = `LIMIT 1000 ¦ LIMIT 1000 ¦ LIMIT 2 ¦ ORDER BY 1 DESC LIMIT 3 ¦ ORDER BY count(*)
		¦ HAVING count(*) < 4 ¦ HAVING count(DISTINCT p.account) > 1`
)

// namedCurrencies matches the examples in the error for a sum of several currencies. They are the
// first two that the sum meets, in rows or in groups.
var namedCurrencies = regexp.MustCompile(`amounts in \w+ and \w+|WHERE currency = '\w+'`)

// groupedJoin returns a random statement of these parts.
func groupedJoin(rng *rand.Rand) string {
	draw := func(choices string, n int) (drawn []string) {
		all := strings.Split(strings.Join(strings.Fields(choices), " "), " ¦ ")
		for range n {
			drawn = append(drawn, all[rng.Intn(len(all))])
		}
		return drawn
	}
	keys := draw(groupedKeys, rng.Intn(3))
	results := append(keys, draw(groupedAggregates, rng.Intn(2)+max(1-len(keys), rng.Intn(2)))...)
	return fmt.Sprintf("SET STATEMENT dialect = '%s' FOR SELECT %s FROM postings p %s WHERE %s %s",
		draw("juno ¦ postgres", 1)[0], strings.Join(results, ", "), draw(groupedSides, 1)[0],
		strings.Join(draw(groupedConditions, 1+rng.Intn(2)), " AND "),
		[]string{"", "GROUP BY 1 ", "GROUP BY 1, 2 "}[len(keys)]+draw(groupedEnds, 1)[0])
}

func TestFastPathsKeepGroupedJoinedRows(t *testing.T) {
	testenv.Long(t)
	for seed := *auditSeed; seed < *auditSeed+int64(*auditLedgers); seed++ {
		w, rng := auditBooks(seed, 100), rand.New(rand.NewSource(seed))
		l := mustOpen(t, w.smallBlocks(t.TempDir(), []int{40, 7, 150}[seed%3]))
		mustApply(t, l, w.log.entries...)
		engines, failed := eagerEngines(t, l), 0
		for range *auditQueries {
			ctx, writes := someReader(t.Context(), rng)
			e := engines[rng.Intn(len(engines))]
			e.ignored = namedCurrencies
			if e.check(ctx, t, groupedJoin(rng), writes) != nil {
				failed++
			}
		}
		if failed > *auditQueries/2 {
			t.Errorf("seed %d: %d of %d statements fail", seed, failed, *auditQueries)
		}
	}
}
