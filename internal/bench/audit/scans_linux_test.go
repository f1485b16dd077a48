package audit

import (
	"fmt"
	"slices"
	"testing"

	"juno/internal/bench/stats"
)

// historyScans read whole tables that Juno computes from its log, and that PostgreSQL stores.
var historyScans = []struct{ name, pattern string }{
	{"`diffs`", `SELECT count(item), max("after") FROM diffs`},
	{"`operations`", `SELECT kind, currency, sum(amount) FROM operations WHERE amount > 0
		GROUP BY 1, 2`},
	{"`pending_changes`", `SELECT event, currency, count(*), sum(delta) FROM pending_changes
		WHERE side = 'D' GROUP BY 1, 2`},
	{"`account_changes`", `SELECT field, count(*) FROM account_changes GROUP BY 1`},
	{"`account_changes`, joined with postings", `SELECT count(*) FROM account_changes c
		JOIN postings p ON p.account = c.account AND p.log_index > c.log_index
		WHERE c.field = 'tag/risk' AND c.new_value = 'high'`},
	{"`commands` that were refused", `SELECT log_index, error_code FROM commands
		WHERE status <> 'applied'`},
	{"`commands` by kind", `SELECT kind, status, count(*) FROM commands GROUP BY 1, 2`},
	{"`commands`, joined with postings", `SELECT c.client, c.status, p.currency, sum(p.amount)
		FROM postings p JOIN commands c ON c.log_index = p.log_index WHERE p.amount > 400
		GROUP BY 1, 2, 3`},
	{"`log`", `SELECT kind, count(*), sum(bytes) FROM log WHERE log_index <= <entries> GROUP BY 1`},
	{"`log`, joined with itself", `SELECT count(*) FROM log a
		JOIN log b ON b.log_index = a.log_index + 1 WHERE b.prev_hash <> a.hash`},
	{"`accounts_history`", `SELECT status, currency, count(*), max(delta) FROM accounts_history
		GROUP BY 1, 2`},
}

// BenchmarkScans measures the first scan of a history table in a newly started gateway, and the
// least of -rounds further scans, beside PostgreSQL's. With -baseline it compares the first scan
// with that release's. Run it with -benchtime 1x.
func BenchmarkScans(b *testing.B) {
	dir, peer := openSite(b).load(mainLedger, mainLedger, books(), wholeSchema())
	var results stats.Results
	for _, scan := range historyScans {
		if !wanted(scan.name) {
			continue
		}
		text := books().fixedGenerator().query("scan", scan.pattern).Text
		theirs, want, err := measure(peer, "scan", text)
		must(b, err)
		// run returns the CPU milliseconds of some runs in a new gateway.
		run := func(program, dir string, count int) (all []float64) {
			g := serve(b, program, dir)
			defer g.stop()
			for range count {
				took, rows, err := timed(g, text)
				if got := sortedLines(rows); err != nil || !slices.Equal(got, want) {
					b.Errorf("%s: %v\n got %.300s\nwant %.300s", scan.name, err,
						fmt.Sprint(got), fmt.Sprint(want))
				}
				all = append(all, took)
			}
			return all
		}
		ours := run(ownProgram(b), dir, 1+*rounds)
		first, later := ours[0], slices.Min(ours[1:])
		results.Add("first/"+scan.name, "ms", first).Note = scan.name
		results.Add("later/"+scan.name, "ms", later)
		results.Add("postgres/"+scan.name, "ms", theirs.least)
		results.Add("scans/first", "×", first/theirs.least)
		results.Add("scans/later", "×", later/theirs.least)
		fmt.Printf("%-40s first %8.1f, later %8.1f, PostgreSQL %8.1f", scan.name, first, later,
			theirs.least)
		if *baseline != "" {
			old := run(*baseline, baselineCopy(b, dir), 1)[0]
			results.Add("scans/baseline", "×", first/old)
			fmt.Printf(", baseline %8.1f", old)
		}
		fmt.Println(" ms")
	}
	b.ReportMetric(0, "ns/op")
	printMeans(slices.DeleteFunc(slices.Clone(results),
		func(r stats.Result) bool { return r.Unit == "ms" }))
	save(b, results, peer)
}
