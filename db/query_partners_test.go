package db

import (
	"fmt"
	"math/rand"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"juno/db/internal/columns"
	"juno/db/internal/vector"
	"juno/db/sql"
	"juno/internal/test/testenv"
)

// rowsOfStep returns how many rows EXPLAIN ANALYZE counts for the first step with a name.
func rowsOfStep(t *testing.T, e *sql.Engine, text, step string) int {
	t.Helper()
	plan := strings.Join(query(t, e, "EXPLAIN ANALYZE "+text), "\n")
	count := regexp.MustCompile(regexp.QuoteMeta(step) + `.*(?:rows=(\d+)|never executed)`)
	found := count.FindStringSubmatch(plan)
	if found == nil {
		t.Fatalf("%s: the plan lacks %q:\n%s", text, step, plan)
	}
	n, _ := strconv.Atoi(found[1])
	return n
}

// The first table of each join has many rows, of which few have a partner.
func TestJoinsReadTheEntriesOfTheirSmallSide(t *testing.T) {
	testenv.Slow(t)
	defer columns.SetBlockEntries(512)()
	l, _, _ := countedLedger(t, auditBooks(0, 3000))
	limits := vector.LimitsOf(l)
	limits.HashCostMin *= 8 // so that a merge begins before a hash table, as in a longer log
	e := newComparedEngines(t, l, limits)
	query(t, e.fast, "SELECT count(*) FROM postings") // which waits for the blocks
	const (
		tags     = "SELECT a.value FROM journal_tags a CROSS JOIN "
		same     = " WHERE b.log_index = a.log_index AND "
		customer = "'assets:receivable:c000011'"
	)
	for _, text := range []string{
		tags + "postings b" + same + "a.key = 'cc' AND b.account = " + customer,
		tags + "postings b" + same + "b.account IN (" + customer + ", 'assets:receivable:c000007')",
		tags + "postings b" + same + "b.account = " + customer + " ORDER BY a.log_index DESC",
		tags + "journal b" + same + "b.reference LIKE 'inv-00012%'",
		tags + "journal j CROSS JOIN postings b WHERE j.log_index = a.log_index AND " +
			"b.log_index = j.log_index AND b.account = " + customer,
		// These partners are found in column blocks.
		tags + "postings b" + same + "b.date = '2021-06-15'",
		tags + "postings b" + same + "b.amount > 11000",
		// This first table has no blocks.
		"SELECT a.hash FROM log a CROSS JOIN postings b" + same + "b.account = " + customer,
	} {
		if n := rowsOfStep(t, e.fast, text, "SCAN a"); n > 200 {
			t.Errorf("%s: %d rows of the first table are joined", text, n)
		}
		if err := e.check(t.Context(), t, text, ""); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}

// partnerTables lists tables of the log, each with conditions from common to rare. # stands for the
// table's alias.
var partnerTables = [][]string{
	{"journal_tags", "#.key = 'cc'", "#.key = 'cc' AND #.value = 'cc3'", "#.key = 'project'"},
	{
		"postings", "#.account LIKE 'income:%'", "#.account = 'assets:bank:1'",
		"#.account IN ('expenses:e07', 'expenses:e03')", "#.date = '2021-06-15'", "#.amount > 5000",
		"#.account = 'expenses:e09' AND #.balance_after < 0", "#.account = 'nobody'",
		"(#.account = 'expenses:e01' OR #.reference = 'inv-0000000')", "10 / (#.op - 2) < 0",
	},
	{
		"journal", "#.date >= '2021-03-01'", "#.reference LIKE 'inv-00001%'",
		"#.tags ->> 'cc' = 'cc1'", "#.reversed_by IS NOT NULL",
	},
	{"transfers", "#.source = 'assets:bank:0'", "#.target = 'expenses:e02'", "#.op = 1"},
	{"commands", "#.status = 'applied'", "#.log_index BETWEEN 200 AND 205"},
	{"accounts_history", "#.name = 'liabilities:tax'", "#.name = 'expenses:e07'"},
}

// partnerJoin returns a random join of two or three tables by their log indexes.
func partnerJoin(rng *rand.Rand) string {
	pick := func(list ...string) string { return list[rng.Intn(len(list))] }
	var from, results []string
	where := []string{"true"}
	for i := range 2 + rng.Intn(2) {
		table, alias := partnerTables[rng.Intn(len(partnerTables))], fmt.Sprint("t", i)
		name := table[0] + pick("", "", "", " AS OF 250") + " " + alias
		own := strings.ReplaceAll(pick(table[1:]...), "#", alias)
		earlier := rng.Intn(max(i, 1))
		on := fmt.Sprintf("%s.log_index = t%d.log_index AND %s", alias, earlier, own)
		switch kind := pick("JOIN", "JOIN", "JOIN", "LEFT JOIN"); {
		case i == 0:
			from, where = append(from, name), append(where, own)
		case i == 2 && rng.Intn(4) == 0:
			where = append(where, "EXISTS (SELECT 1 FROM "+name+" WHERE "+on+")")
			continue
		default:
			from = append(from, kind+" "+name+" ON "+on)
		}
		results = append(results, alias+".*")
	}
	return "SELECT " + strings.Join(results, ", ") + " FROM " + strings.Join(from, " ") +
		" WHERE " + strings.Join(where, " AND ") +
		pick("", "", " LIMIT 40", " ORDER BY t0.log_index DESC", " ORDER BY t0.log_index LIMIT 3")
}

func TestPartnersKeepRows(t *testing.T) {
	testenv.Slow(t)
	engines, rng := eagerEngines(t, smallBooks(t)), rand.New(rand.NewSource(*auditSeed))
	failed, n := 0, testenv.Size(t, *auditQueries/40, *auditQueries/4)
	for range n {
		ctx, writes := someReader(t.Context(), rng)
		if engines[rng.Intn(len(engines))].check(ctx, t, partnerJoin(rng), writes) != nil {
			failed++
		}
	}
	if failed > n/5 { // one condition divides by zero
		t.Errorf("%d of %d statements failed", failed, n)
	}
}
