//go:build unix

package diff_test

import (
	"flag"
	"math/rand/v2"
	"runtime"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/internal/books/diff"
)

var (
	entries     = flag.Int("entries", 1_000_000, "payments in the ledger of BenchmarkDiff")
	accountsMax = flag.Int("accounts", 100_000, "accounts in the ledger of BenchmarkDiff")
)

// BenchmarkDiff compares the balances across the last day of a ledger with 1,000 payments a day. It
// then runs a report of the first quarter, and searches all later entries for the one that was
// backdated into that quarter.
func BenchmarkDiff(b *testing.B) {
	const perDay = 1000
	l, random := newBooks(b, *accountsMax), rand.New(rand.NewPCG(1, 1))
	days := *entries / perDay
	for day := range days {
		all := make([]payment, perDay)
		for i := range all {
			from := random.IntN(*accountsMax - 1)
			all[i] = payment{from: from, to: from + 1, amount: 1, month: 3 + min(day/20, 1)}
		}
		if day == days*2/3 {
			all[17].month = 1
		}
		l.pay(juno.Batch, all...)
		l.payments = nil
	}
	quarter, report := l.points[20], reports[1].sql
	b.Run("day", func(b *testing.B) {
		measure(b, func() {
			if !must(l.compare("", l.points[days-1], 0)).Differs() {
				b.Fatal("no balance has changed")
			}
		})
	})
	for name, sql := range map[string]string{"balances": diff.Balances, "report": report} {
		b.Run(name, func(b *testing.B) {
			measure(b, func() {
				rows := must(l.Query(b.Context(), juno.Query{Text: sql}))
				for _, more := rows.Next(); more; {
					_, more = rows.Next()
				}
				must(0, rows.Close())
			})
		})
	}
	b.Run("why", func(b *testing.B) {
		measure(b, func() {
			if got := l.why(must(l.compare(report, quarter, 0))); len(got) != 1 {
				b.Fatalf("the entries %d, want one", got)
			}
		})
	})
}

// measure also reports the CPU time, which other processes on the machine do not change.
func measure(b *testing.B, run func()) {
	used := func() time.Duration {
		var usage syscall.Rusage
		must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	run()
	runtime.GC()
	before := used()
	for b.Loop() {
		run()
	}
	b.ReportMetric((used()-before).Seconds()*1000/float64(b.N), "cpu-ms/op")
}
