package db

import (
	"fmt"
	"testing"
	"time"

	"juno"
)

// BenchmarkJournal applies and projects commands between 10,000 accounts, a thousand at a time, and
// then times a report and the lookups. Run it with a fixed number: -benchtime 200000x.
func BenchmarkJournal(b *testing.B) {
	const postings = ` debit "a%[1]d" 1 USD, credit "a%[2]d" 1 USD`
	for _, c := range []struct{ name, format string }{
		{"transfer", "transfer(a%[1]d->a%[2]d, 1 USD)"},
		{"post", `Post ref "r%[3]d"` + postings},
		{"dated", `Post ref "r%[3]d" date %[4]d-01-31` + postings},
		{"tagged", `Post ref "r%[3]d" date %[4]d-01-31 tag "order" "%[3]d"` + postings},
	} {
		b.Run(c.name, func(b *testing.B) { benchmarkJournal(b, c.format) })
	}
}

func benchmarkJournal(b *testing.B, format string) {
	if b.N == 1 {
		return // the run that only finds out how many to do
	}
	w, pairs := newBookWriter(), &randomPairs{state: 1, accounts: 10_000}
	o := w.options(b.TempDir())
	o.CacheBytes, o.memTableBytes = cacheBytesDefault, 0
	l := mustOpen(b, o)
	w.text("CreateCurrency USD 2")
	for i := range pairs.accounts {
		w.text(`Open "a%d" kind asset floor none`, i)
	}
	mustApply(b, l, w.log.entries...)
	for i := range b.N {
		from, to := pairs.pair()
		w.text(format, from, to, i, 1000+i*1000/b.N)
	}
	timePayments(b, l, w)
	e := mustEngine(b, l)
	for name, from := range map[string]string{
		"balances": "balances('1990-01-01')", "reference": "transfers WHERE reference = 'r7'",
		"tag":     "journal_tags WHERE key = 'order' AND value = '7'",
		"account": "postings WHERE account = 'a7' AND date BETWEEN '1500-01-01' AND '1600-01-01'",
	} {
		text := fmt.Sprint("SELECT count(*) FROM ", from)
		query(b, e, text)
		begun := time.Now()
		query(b, e, text)
		b.ReportMetric(time.Since(begun).Seconds()*1e3, name+"-ms")
	}
}

// timePayments applies and projects the entries that a ledger lacks, a thousand at a time.
func timePayments(b *testing.B, l *Ledger, w *writer) {
	b.ResetTimer()
	used := cpuTime(b)
	for last := w.log.LastIndex(); l.Applied() < last; {
		results := mustApply(b, l, w.log.entries[l.Applied():min(l.Applied()+1000, last)]...)
		if results[0].Status != juno.StatusOK {
			b.Fatalf("%+v", results[0])
		}
	}
	if err := l.Flush(b.Context()); err != nil {
		b.Fatal(err)
	}
	b.StopTimer()
	b.ReportMetric(float64((cpuTime(b)-used).Microseconds())/float64(b.N), "cpu-us/op")
}
