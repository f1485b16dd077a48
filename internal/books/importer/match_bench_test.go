//go:build unix

package importer

import (
	"flag"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

var matchRows = flag.Int("rows", 100_000, "rows of BenchmarkMatching, against ten postings each")

// BenchmarkMatching imports a statement into books that have all its rows, and four earlier years.
// That should take at most twice the CPU time of a plain import of the rows, which goes to another
// account of the same books. An import into empty books, which looks nothing up, is measured too.
// Half the size shows how they grow.
func BenchmarkMatching(b *testing.B) {
	for _, rows := range []int{*matchRows / 2, *matchRows} {
		b.Run(fmt.Sprint(rows, " rows"), func(b *testing.B) {
			var empty, plain, matching time.Duration
			for b.Loop() {
				text, entries := fiveYears(rows)
				empty += timeImport(newShop(b), text, ofBank, 0)
				books := newShop(b)
				for part := range slices.Chunk(entries, chunkEntries) {
					books.do(part...)
				}
				matching += timeImport(books, text, ofBank, rows)
				// The same bytes would be compared with the first import.
				plain += timeImport(books, text+"\n", ofSavings, 0)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(matching.Nanoseconds())/float64(b.N*rows), "ns/row")
			b.ReportMetric(float64(matching)/float64(plain), "times-plain")
			b.ReportMetric(float64(matching)/float64(empty), "times-empty")
		})
	}
}

// fiveYears returns the statement of the last one, and the entries of all, up to two days earlier.
// Many amounts repeat, and only the balances show that rows and entries are the same. One cheque
// never clears.
func fiveYears(rows int) (statement string, entries []string) {
	var text strings.Builder
	text.WriteString("Date,Memo,Amount,Balance\n")
	balance := 0
	for i := range 5 * rows {
		amount, day := 1+i*7919%1000, addDays(2020_01_01, i*365/rows)
		balance += amount
		entries = append(entries, fmt.Sprintf(`Post ref "pay-%d" date %s debit "assets:bank" %d `+
			`USD, credit "sales" %[3]d USD`, i, addDays(day, -i%3), amount))
		if i >= 4*rows {
			fmt.Fprintf(&text, "%s,Payer %d order %d,%d,%d\n", day, i%500, i, amount, balance)
		}
	}
	entries = append(entries, `Post date 2024-01-05 memo "Cheque" credit "assets:bank" 75 USD, `+
		`debit "sales" 75 USD`)
	return text.String(), entries
}

func timeImport(b *bench, text, options string, matched int) time.Duration {
	runtime.GC() // of what the preparation has left
	start := processTime(b.t)
	file, o := b.read(text, options)
	defer file.Close()
	plan, err := Check(b.t.Context(), signed{b, "bank"}, file, "bank", o, nil)
	checked := processTime(b.t) - start
	if err == nil {
		_, err = plan.Apply(b.t.Context(), nil)
	}
	if err != nil {
		b.t.Fatal(err)
	}
	if plan.Matched != matched {
		b.t.Errorf("%d rows are matched, want %d: %v", plan.Matched, matched, plan.Balances)
	}
	b.t.Logf("%d matched: checked in %v of %v", matched, checked, processTime(b.t)-start)
	return processTime(b.t) - start
}

func processTime(t testing.TB) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		t.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
