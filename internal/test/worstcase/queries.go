// Package worstcase generates input that is short to send and expensive to process, for tests of
// the limits on time and memory. What it returns depends on the random source alone, so a seed
// reproduces a run. Some of the input is within the limits and some is beyond them: a node must
// survive both.
//
// The package sends nothing and checks no result; the tests that use it do.
package worstcase

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
)

// queryBytesMax is the longest query that a node accepts from the network.
const queryBytesMax = 64 << 10

// queryFamilies each attack one stage of a query.
var queryFamilies = []func(*rand.Rand) string{
	starChain, doublingWith, flattening, pushedCondition, deepNesting, longList, compound,
	manyJoins, recursion, crossJoin, sorting, window, aggregateState, textGrowth, wideRow,
	decimalGrowth, pattern, jsonGrowth, report, pointsInTime, logScan, manyCursors, contractRead,
	longResult,
}

// Query returns a SQL statement of at most 64 KiB. It may never end by itself. It names only tables
// that every ledger has.
func Query(r *rand.Rand) string {
	for {
		if text := queryFamilies[r.IntN(len(queryFamilies))](r); len(text) <= queryBytesMax {
			return text
		}
	}
}

// querySize returns a number from low to high: often high, otherwise of any order of magnitude.
func querySize(r *rand.Rand, low, high int) int {
	if r.IntN(3) == 0 {
		return high
	}
	return int(float64(low) * math.Pow(float64(high)/float64(low), r.Float64()))
}

func anyText(r *rand.Rand, texts ...string) string { return texts[r.IntN(len(texts))] }

// numbered joins n copies of part, each with its number from 1 for # and the one before for ^.
func numbered(part, separator string, n int) string {
	parts := make([]string, n)
	for i := range parts {
		parts[i] = strings.NewReplacer("#", fmt.Sprint(i+1), "^", fmt.Sprint(i)).Replace(part)
	}
	return strings.Join(parts, separator)
}

// longText returns an expression for a text of n copies of a character.
func longText(char string, n int) string {
	return fmt.Sprintf("printf('%%.%dc', '%s')", n, char)
}

// withChain returns n WITH tables that each read the one before, and a query of the last.
func withChain(first, next, last string, n int) string {
	return fmt.Sprintf("WITH a0 AS (%s), %s SELECT %s FROM a%d",
		first, numbered("a# AS "+next, ", ", n), last, n)
}

func starChain(r *rand.Rand) string {
	stars := numbered("*", ",", querySize(r, 2, 20))
	return withChain("SELECT 1 x", "(SELECT "+stars+" FROM a^)", "1", querySize(r, 2, 12))
}

func doublingWith(r *rand.Rand) string {
	next := anyText(r, "(SELECT p.x FROM a^ p, a^ q)",
		"NOT MATERIALIZED (SELECT x FROM a^ UNION ALL SELECT x FROM a^)",
		"NOT MATERIALIZED (SELECT (SELECT x FROM a^) + (SELECT x FROM a^) x)")
	return withChain("SELECT log_index x FROM log", next, "count(*)", querySize(r, 8, 24))
}

// flattening makes SQLite copy an expression into every place that names its column.
func flattening(r *rand.Rand) string {
	uses := numbered("x", anyText(r, "||", " AND ", " OR "), querySize(r, 2, 12))
	first := "SELECT name x FROM accounts"
	if r.IntN(3) == 0 {
		first = "SELECT name||'" + strings.Repeat("a", querySize(r, 100, 40_000)) +
			"' x FROM accounts"
	}
	return withChain(first, "(SELECT "+uses+" x FROM a^)", "x", querySize(r, 5, 60))
}

// pushedCondition makes SQLite copy a condition into every arm of a compound subquery.
func pushedCondition(r *rand.Rand) string {
	arms := numbered("SELECT name||name||'#' x FROM accounts", " UNION ALL ", querySize(r, 2, 50))
	return "SELECT count(*) FROM " + numbered("("+arms+") t#", ", ", querySize(r, 1, 8)) +
		" WHERE " + numbered("t1.x||t1.x <> '#'", " AND ", querySize(r, 2, 150))
}

func deepNesting(r *rand.Rand) string {
	n := querySize(r, 20, 3000)
	if r.IntN(2) == 0 {
		return strings.Repeat("SELECT * FROM (", n) + "SELECT 1" + strings.Repeat(")", n)
	}
	open := anyText(r, "(", "abs(", "(SELECT ", "-(", "(1.5 * ", "(WITH t AS (SELECT 1) SELECT ")
	return "SELECT " + strings.Repeat(open, n) + "1" + strings.Repeat(")", n)
}

func longList(r *rand.Rand) string {
	n := querySize(r, 500, 30_000)
	switch r.IntN(4) {
	case 0:
		return "SELECT count(*) FROM transfers WHERE amount IN (" + numbered("1", ",", n) + ")"
	case 1:
		return "VALUES " + numbered("(#.5)", ",", n/5)
	case 2:
		return "SELECT CASE name " + numbered("WHEN '#' THEN #", " ", n/10) + " END FROM accounts"
	}
	list := numbered("#", ",", n/6)
	return "SELECT count(*) FROM log a, log b WHERE a.log_index IN (" + list +
		") AND b.log_index IN (" + list + ")"
}

func compound(r *rand.Rand) string {
	operator := anyText(r, " UNION ", " UNION ALL ", " EXCEPT ", " INTERSECT ")
	return numbered("SELECT value, randomblob(#000) FROM generate_series(1, 100000)", operator,
		querySize(r, 2, 60)) + " ORDER BY 2"
}

// manyJoins gives the planner many orders and many conditions to choose from.
func manyJoins(r *rand.Rand) string {
	n := querySize(r, 4, 63)
	on := anyText(r, "t#.source = t^.target",
		"(t#.source = t^.target OR t#.log_index = t^.log_index OR t#.target = t0.source)")
	return "SELECT count(*) FROM transfers t0, " + numbered("transfers t#", ", ", n) + " WHERE " +
		numbered(on, " AND ", n)
}

func recursion(r *rand.Rand) string {
	next := anyText(r, "n + 1, s", "n + 1, s || s", "n + 1, s || n", "n * 2 + 1, hex(s)")
	return "WITH RECURSIVE t(n, s) AS (SELECT 1, " + longText("a", querySize(r, 1, 100_000)) +
		anyText(r, " UNION ", " UNION ALL ") + "SELECT " + next + " FROM t" +
		anyText(r, "", ", generate_series(1, 10)") + ") SELECT count(*), max(s) FROM t"
}

func crossJoin(r *rand.Rand) string {
	table := anyText(r, "log", "accounts", "transfers", "columns", "generate_series(1, 1000)")
	return "SELECT count(*) FROM " + numbered(table+" t#", ", ", querySize(r, 3, 60))
}

func sorting(r *rand.Rand) string {
	rows := fmt.Sprintf("SELECT randomblob(%d) x FROM generate_series(1)",
		querySize(r, 8, 4_000_000))
	return fmt.Sprintf(anyText(r, "SELECT length(x) FROM (%s) ORDER BY x",
		"SELECT count(DISTINCT x) FROM (%s)", "SELECT count(*) FROM (%s) GROUP BY x",
		"SELECT 1 WHERE x'00' IN (%s)"), rows)
}

func window(r *rand.Rand) string {
	call := anyText(r, "median(value)", "sum(value * 0.1)", "group_concat(value)", "max(value)",
		"json_group_array(value)")
	frame := anyText(r, "ROWS #0000 PRECEDING", "ROWS BETWEEN # PRECEDING AND UNBOUNDED FOLLOWING",
		"ROWS BETWEEN UNBOUNDED PRECEDING AND # FOLLOWING EXCLUDE TIES")
	return "SELECT " + numbered("length("+call+" OVER (ORDER BY value "+frame+"))", ", ",
		querySize(r, 1, 60)) +
		fmt.Sprintf(" FROM generate_series(1, %d)", querySize(r, 1000, 5_000_000))
}

func aggregateState(r *rand.Rand) string {
	call := anyText(r, "median(value + #)", "percentile(exact('1%' || (value * 1000003)), #)",
		"group_concat(value, '#')", "json_group_object(value || '', #)",
		"count(DISTINCT value + #)", "group_concat(value + # ORDER BY -value)")
	return "SELECT " + numbered(call, ", ", querySize(r, 1, 100)) + " FROM generate_series(1)"
}

func textGrowth(r *rand.Rand) string {
	call := anyText(r, "replace(x, 'a', 'bb')", "upper(x)", "hex(x)", "quote(x)", "sha256(x)",
		"split_part(x, 'a', -1)", "printf('%s%s', x, x)", "trim(x, 'bcdefä')", "instr(x, x || 'b')",
		"hopper('length', "+numbered("x", ", ", 90)+")", "lower(x || x'ff')", "balance(x)")
	return "SELECT max(length(" + call + ")) FROM (SELECT " +
		longText("a", querySize(r, 10_000, 8_000_000)) + " || value x FROM generate_series(1))"
}

func wideRow(r *rand.Rand) string {
	cell := anyText(r, "x", "x || #", "CAST(x AS blob)")
	return "WITH t AS MATERIALIZED (SELECT " + longText("a", querySize(r, 1000, 8_000_000)) +
		" x) SELECT " + numbered(cell, ", ", querySize(r, 2, 500)) + " FROM t, generate_series(1)"
}

func decimalGrowth(r *rand.Rand) string {
	return anyText(r, "SELECT sum(1.0 / value) FROM generate_series(1)",
		"WITH RECURSIVE t(x) AS (SELECT 1.1 UNION ALL SELECT x * x FROM t) SELECT max(x) FROM t",
		"SELECT max(fixed(1e150 / value, 100)) FROM generate_series(1)",
		"SELECT 1e70 / (value * 7 + 1) x FROM generate_series(1) ORDER BY x",
		"SELECT exact("+longText("9", querySize(r, 100, 8_000_000))+")")
}

func pattern(r *rand.Rand) string {
	text, n := longText("a", querySize(r, 1000, 8_000_000)), querySize(r, 10, 4_000_000)
	return "SELECT count(*) FROM generate_series(1) WHERE " + text + " || value " + anyText(r,
		"LIKE '%' || "+longText("a", n)+" || 'b'", "ILIKE '%' || "+longText("_", n)+" || 'b'",
		"GLOB '*[' || "+longText("b", n)+" || ']'", "REGEXP '(a?){1000}(a|b|ab)*c' || value",
		"REGEXP "+longText(".", n), "REGEXP replace("+longText("a", n/4)+", 'a', '\\pL')",
		"REGEXP '[' || replace("+longText("a", n/4)+", 'a', '\\pL') || ']'")
}

func jsonGrowth(r *rand.Rand) string {
	array := "'[' || replace(" + longText("a", querySize(r, 100, 1_000_000)) +
		", 'a', '[1,2],') || '1]'"
	return anyText(r, "SELECT count(*) FROM json_tree("+array+") a, json_each("+array+") b",
		"SELECT length(json_pretty("+array+", "+longText(" ", 1000)+"))",
		"SELECT max(json_extract("+array+", '$[#-' || value || ']')) FROM generate_series(1)",
		"SELECT max(fullkey) FROM json_tree("+longText("[", 999)+" || "+array+" || "+
			longText("]", 999)+")")
}

func report(r *rand.Rand) string {
	table := anyText(r, "balance_sheet('2999-12-31')", "balances('2999-12-31')", "trial_balance",
		"income_statement('1970-01-02', '2999-12-31')", "account_statement('sys')",
		"statement('sys:issuance')", "verify_all()", "verify_balances()", "verify_signatures()")
	return "SELECT count(*) FROM " + numbered(table+" t#", ", ", querySize(r, 1, 60)) +
		", generate_series(1, 1000)"
}

func pointsInTime(r *rand.Rand) string {
	table := anyText(r, "accounts", "trial_balance", "modules", "transfers", "keys", "diffs")
	return "SELECT count(*) FROM log l, " +
		numbered(table+" AS OF (l.log_index) t#", ", ", querySize(r, 1, 40))
}

// scannedTables decode entries, results or modules, which a client can make large.
var scannedTables = []string{
	"log", "commands", "diffs", "operations", "events", "postings", "journal", "accounts_history",
	"modules", "functions", "guards", "columns",
}

func logScan(r *rand.Rand) string {
	return "SELECT t.* FROM generate_series(1) CROSS JOIN " + anyText(r, scannedTables...) + " t" +
		anyText(r, "", " ORDER BY random()", " ORDER BY 1 DESC")
}

// manyCursors keeps many scans open at once, each with the entries that it has read ahead.
func manyCursors(r *rand.Rand) string {
	table := anyText(r, scannedTables...)
	if r.IntN(2) == 0 {
		return "SELECT count(*) FROM " + numbered(table+" t#", ", ", querySize(r, 2, 63))
	}
	return "SELECT " + numbered("(SELECT 1 FROM "+table+" LIMIT 1 OFFSET #)", ", ",
		querySize(r, 10, 500)) + " FROM generate_series(1)"
}

func contractRead(r *rand.Rand) string {
	program := fmt.Sprintf("(let ((q (/ (pow 3 600) (pow 7 350)))) "+
		"(fold (lambda (b k) (do (+ q q) b)) 0 (range 0 %d)))", querySize(r, 10, 1000))
	if r.IntN(2) == 0 {
		return "EXPLAIN CALL " + program + " AS " + anyText(r, "bank", "alice", "test")
	}
	return "SELECT count(*) FROM generate_series(1) CROSS JOIN keys k CROSS JOIN trial " +
		"WHERE signers = k.subject AND command = '" + program + " ; ' || value"
}

func longResult(r *rand.Rand) string {
	cell := anyText(r, "NULL", "value", "zeroblob(4000)", "value * 0.01")
	return "SELECT " + numbered(cell, ", ", querySize(r, 1, 500)) + " FROM generate_series(1)"
}
