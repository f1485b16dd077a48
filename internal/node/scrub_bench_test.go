package node

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"juno"
	"juno/internal/node/scrub"
)

var scrubFill = flag.Int("scrub.entries", 1_000_000, "entries before BenchmarkScrub measures")

// BenchmarkScrub reports the share of its throughput that a ledger keeps during a pass at the
// default rate. Rounds with and without the pass alternate.
func BenchmarkScrub(b *testing.B) {
	l := open(b, newLedger(b, true, "alice"))
	sent := 0
	round := func() time.Duration {
		texts := make([]string, 5*benchRound)
		for i := range texts {
			sent++
			texts[i] = fmt.Sprintf(`Post ref "p%d" debit "a%d" 1 XXX, credit "b%d" 1 XXX`, sent,
				sent*7919%benchAccounts, sent%benchAccounts)
		}
		began := time.Now()
		submitTexts(b, l, "alice", juno.Batch, texts...)
		if err := l.db().Flush(b.Context()); err != nil {
			b.Fatal(err)
		}
		return time.Since(began)
	}
	l.scrubber.Stop()
	for sent < *scrubFill {
		round()
	}
	o := l.scrubOptions()
	o.Delay = 0
	var with, without time.Duration
	for i := 0; b.Loop(); i++ {
		for turn := range 2 {
			if turn != i%2 {
				without += round()
				continue
			}
			s := scrub.Start(o)
			with += round()
			s.Stop()
		}
	}
	b.ReportMetric(float64(without)/float64(with), "throughput")
}
