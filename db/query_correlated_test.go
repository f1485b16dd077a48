package db

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// outerColumn is a column with few values, and a condition on it that no hash table serves. In the
// value, # is 0, 1 or NULL; in the condition, it is the column.
type outerColumn struct{ value, condition string }

var outerColumns = []outerColumn{
	{"#", "p.log_index % 3 > coalesce(#, -1)"},
	{"# * 40.25", "p.amount > coalesce(#, 90)"},
	{"repeat('e', #)", "p.account > coalesce(#, 'i')"},
	{"DATE '2000-01-01' + #", "p.log_index % 5 > coalesce(# - DATE '2000-01-01', 2)"},
	{"# > 0", "(p.log_index % 7 > 1 OR coalesce(#, p.op > 0))"},
}

// correlatedRows is the number of outer rows, and correlatedKeys bounds the distinct ones.
const correlatedRows, correlatedKeys = 96, 12

// correlatedAggregate returns a statement whose subquery reads some outer columns. The outer rows
// repeat, and each new one differs from the one before in one column.
func correlatedAggregate(rng *rand.Rand, columns []outerColumn) string {
	values, conditions := []string{"n"}, []string{"true"}
	digits, current := make([]string, len(columns)), make([]int, len(columns))
	for key := range correlatedKeys {
		for i := range columns {
			if i == key%len(columns) {
				current[i] = (current[i] + 1 + rng.Intn(2)) % 3
			}
			digits[i] += fmt.Sprint(current[i])
		}
	}
	for i, c := range columns {
		digit := fmt.Sprintf("nullif(substr('%s', (n / %d + 1)::int, 1)::int, 2)", digits[i],
			correlatedRows/correlatedKeys)
		values = append(values, fmt.Sprint(strings.ReplaceAll(c.value, "#", digit), " AS k", i))
		conditions = append(conditions, strings.ReplaceAll(c.condition, "#", fmt.Sprint("x.k", i)))
	}
	aggregates := []string{"count(*)", "coalesce(sum(p.log_index), 0)", "count(DISTINCT p.amount)"}
	return fmt.Sprintf("SET STATEMENT dialect = 'postgres' FOR WITH x AS MATERIALIZED "+
		"(SELECT %s FROM generate_series(0, %d) n) "+
		"SELECT (SELECT %s FROM postings p WHERE %s) FROM x",
		strings.Join(values, ", "), correlatedRows-1, aggregates[rng.Intn(len(aggregates))],
		strings.Join(conditions, " AND "))
}

// The cache of a correlated aggregate is used, and changes no result, for none, one and several
// outer columns of each type.
func TestCachedAggregatesKeepResults(t *testing.T) {
	testenv.Slow(t)
	const cachedColumnsMax = 4
	l, _, _ := countedLedger(t, auditBooks(0, 30))
	counts, rng := &countedViews{Ledger: l}, rand.New(rand.NewSource(*auditSeed))
	e := newComparedEngines(t, l, eagerLimits)
	e.fast = mustEngine(t, counts)
	for n := range cachedColumnsMax + 2 {
		for _, last := range outerColumns {
			columns := make([]outerColumn, n)
			for i := range columns {
				columns[i] = last
				if i < n-1 {
					columns[i] = outerColumns[rng.Intn(len(outerColumns))]
				}
			}
			text := correlatedAggregate(rng, columns)
			counts.scans = 0
			err := e.check(t.Context(), t, text, "")
			if err != nil || n <= cachedColumnsMax && counts.scans > correlatedRows/2 {
				t.Errorf("%s: %d scans, %v", text, counts.scans, err)
			}
		}
	}
}
