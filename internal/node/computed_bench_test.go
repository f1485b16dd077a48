package node

import (
	"testing"
	"time"
)

// BenchmarkComputed reports the CPU time of commands whose amounts the ledger computes, relative to
// the same entries written out. Two ledgers alternate, so that both see the same load.
func BenchmarkComputed(b *testing.B) {
	const (
		fee  = `credit "a0" 3.20 USD`
		sale = `Group { Open "s%[1]d"; Post ref "s%[1]d" debit "cards" 100 USD, ` +
			`credit "s%[1]d" 96.80 USD, ` + fee + ` }`
		payout  = `debit "s%[1]d" 96.80 USD, ` + fee + `, credit "a1" 93.60 USD`
		sweep   = `debit "s%[1]d" all USD, ` + fee + `, credit "a1" rest USD`
		post    = `Post ref "p%[1]d" `
		reverse = `Reverse "s%[1]d" ref "r%[1]d" `
	)
	for _, c := range []struct{ name, written, computed string }{
		{"sweep", post + payout, post + sweep},
		{"pending", post + "pending " + payout, post + "pending " + sweep},
		{
			"refund",
			reverse + `debit "s%[1]d" 38.73 USD, debit "a0" 1.28 USD, credit "cards" 40.01 USD`,
			reverse + "amount 40.01 USD prorata",
		},
	} {
		b.Run(c.name, func(b *testing.B) {
			one, other := pendingBench(b), pendingBench(b)
			one(`Open "cards" floor none tag "n" "%[1]d"`, 0, 1)
			other(`Open "cards" floor none tag "n" "%[1]d"`, 0, 1)
			var written, computed time.Duration
			for first := 0; b.Loop(); first += benchRound {
				one(sale, first, benchRound)
				written += one(c.written, first, benchRound)
				other(sale, first, benchRound)
				computed += other(c.computed, first, benchRound)
			}
			b.ReportMetric(float64(computed)/float64(written), "ratio")
			b.ReportMetric(float64(written.Microseconds())/float64(b.N*benchRound), "cpu-us")
		})
	}
}
