package audit

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"juno/internal/bench/stats"
)

// calls are the arguments of several runs of a program, whose CPU times are added up.
type calls struct {
	name, program string
	args          [][]string
}

// BenchmarkSources reports the CPU time of an auditor's work. It compares a query on an export with
// the restore of that export and the same query, also by -baseline. It also compares
// juno diff --why over one import with juno verify. Run it with -benchtime 1x.
func BenchmarkSources(b *testing.B) {
	var results stats.Results
	if wanted("export") {
		measureExport(b, &results)
	}
	if wanted("why") {
		measureWhy(b, &results)
	}
	b.ReportMetric(0, "ns/op")
	if *out != "" {
		must(b, results.WriteFile(*out))
	}
}

func measureExport(b *testing.B, results *stats.Results) {
	work, own := b.TempDir(), ownProgram(b)
	dir, export, copied := work+"/books", work+"/books.juno", work+"/copy"
	l := openLedger(b, dir, books())
	l.awaitIdle()
	must(b, l.Close())
	usageOf(b, exec.Command(own, "snapshot", "export", dir, export, "--whole"))
	const sums = "SELECT currency, sum(amount) FROM postings GROUP BY 1"
	query := func(source string) []string { return []string{"shell", source, "-c", sums} }
	restored := [][]string{{"restore", export, copied, "--ledger", ledgerOf(b, dir)}, query(copied)}
	sides := []calls{
		{"juno/export", own, [][]string{query(export)}}, {"juno/restored", own, restored},
	}
	if *baseline != "" {
		sides = append(sides, calls{"baseline/restored", *baseline, restored})
	}
	inTurns(b, sides, copied, results)
	results.Add("books/entries", "entries", float64(*entries))
}

func measureWhy(b *testing.B, results *stats.Results) {
	const accounts, balance = 200, "SELECT balance FROM accounts WHERE name = 'a7'"
	work, own, rows := b.TempDir(), ownProgram(b), min(*entries, 100_000)
	dir, receipt := work+"/books", work+"/receipt.json"
	var script, payments strings.Builder
	script.WriteString("CreateCurrency USD 2\nOpen \"cash\" floor none;\n")
	for i := range accounts {
		fmt.Fprintf(&script, "Open \"a%d\";\n", i)
	}
	payments.WriteString("date,source,target,amount,currency,reference\n")
	for i := range rows {
		fmt.Fprintf(&payments, "2026-03-01,cash,a%d,%d.25,USD,r%d\n", i*7919%accounts, 1+i%90, i)
	}
	must(b, os.WriteFile(work+"/script", []byte(script.String()), 0o666))
	must(b, os.WriteFile(work+"/payments.csv", []byte(payments.String()), 0o666))
	for _, args := range [][]string{
		{"init", dir, "--clients", "bank"},
		{"shell", dir, "-f", work + "/script"},
		{"receipt", dir, "-o", receipt, "--query", balance},
		{"import", dir, work + "/payments.csv", "--payments", "wallets"},
	} {
		usageOf(b, exec.Command(own, args...))
	}
	inTurns(b, []calls{
		{"juno/why", own, [][]string{{"diff", dir, "--receipt", receipt, "--why"}}},
		{"juno/verify", own, [][]string{{"verify", dir}}},
	}, work+"/unused", results)
	results.Add("books/rows", "rows", float64(rows))
}

// inTurns runs all sides in each round, and reverses their order after it. It removes the path
// written before each side.
func inTurns(b *testing.B, sides []calls, written string, results *stats.Results) {
	for range *rounds {
		for _, s := range sides {
			must(b, os.RemoveAll(written))
			total := 0.0
			for _, args := range s.args {
				cpu, _ := usageOf(b, exec.Command(s.program, args...))
				total += cpu
			}
			fmt.Printf("%-18s %8.2f s\n", s.name, total)
			results.Add(s.name, "s", total)
		}
		slices.Reverse(sides)
	}
}
