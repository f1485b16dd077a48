package node

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"juno"
)

var openHolds = flag.Int("pending.open", 1_000_000, "pending entries of BenchmarkPendingOpen")

const (
	benchAccounts = 10_000
	benchRound    = 20_000
	benchPostings = ` debit "a%[2]d" 1 USD, credit "a%[3]d" 1 USD`
	benchPost     = `Post ref "p%[1]d"` + benchPostings
	benchPending  = `Post ref "h%[1]d" pending for 7 days` + benchPostings
	benchCapture  = `Capture "h%[1]d" ref "c%[1]d"`
)

// pendingBench returns a function that sends n commands of a format to a new ledger, numbered from
// first, and returns the CPU time until they are in the store.
func pendingBench(b *testing.B) func(format string, first, n int) time.Duration {
	l := open(b, newLedger(b, false, "alice"))
	must(b, l, "alice", "CreateCurrency USD 2")
	send := func(format string, first, n int) time.Duration {
		texts := make([]string, n)
		for i := range texts {
			k := first + i
			texts[i] = fmt.Sprintf(format, k, k*7919%benchAccounts, (k*7919+1+k%97)%benchAccounts)
		}
		before := cpuTime(b)
		for _, o := range submitTexts(b, l, "alice", juno.Batch, texts...) {
			if o.Result.Status != juno.StatusOK {
				b.Fatalf("%s: %+v", format, o.Result)
			}
		}
		if err := l.db().Flush(b.Context()); err != nil {
			b.Fatal(err)
		}
		return cpuTime(b) - before
	}
	send(`Open "a%[1]d"`, 0, benchAccounts)
	send(`AdjustAccount a%[1]d 1000000 USD`, 0, benchAccounts)
	return send
}

// BenchmarkPendingCost reports the CPU time of a pending entry and its capture, in plain Posts with
// a reference. The two alternate.
func BenchmarkPendingCost(b *testing.B) {
	plain, pending := pendingBench(b), pendingBench(b)
	var posts, holds time.Duration
	for first := 0; b.Loop(); first += benchRound {
		posts += plain(benchPost, first, benchRound)
		holds += pending(benchPending, first, benchRound) + pending(benchCapture, first, benchRound)
	}
	b.ReportMetric(float64(holds)/float64(posts), "posts")
	b.ReportMetric(float64(posts.Microseconds())/float64(b.N*benchRound), "cpu-us/post")
}

// BenchmarkPendingOpen reports the CPU time of payments between accounts that have open pending
// entries, relative to a ledger that has as many earlier Posts instead.
func BenchmarkPendingOpen(b *testing.B) {
	plain, pending := pendingBench(b), pendingBench(b)
	for first := 0; first < *openHolds; first += benchRound {
		plain(benchPost, first, benchRound)
		pending(benchPending, first, benchRound)
	}
	var without, with time.Duration
	for first := *openHolds + benchRound; b.Loop(); first += benchRound {
		without += plain(benchPost, first, benchRound)
		with += pending(benchPost, first, benchRound)
	}
	b.ReportMetric(float64(with)/float64(without), "ratio")
}
