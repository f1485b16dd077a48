package node

import (
	"flag"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"juno"
)

var dueFlag = flag.Int("due", 20_000, "pending entries that BenchmarkDueWait has fall due at once")

// BenchmarkDueWait reports the latency of another client while many pending entries end at once.
func BenchmarkDueWait(b *testing.B) {
	for name, terms := range map[string]string{"expire": "", "capture": " then capture"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				dueWait(b, "for 3600 seconds"+terms)
			}
		})
	}
}

func dueWait(b *testing.B, terms string) {
	var ahead atomic.Int64
	l := openAt(b, newLedger(b, true, "alice", "bob"), func() juno.Millis {
		return juno.Millis(time.Now().UnixMilli() + ahead.Load())
	})
	texts := make([]string, *dueFlag)
	for i := range texts {
		texts[i] = fmt.Sprintf(`Post ref "h%d" pending %s debit "a%03d" 1 XXX, `+
			`credit "b%03d" 1 XXX`, i, terms, i%1000, i%997)
	}
	for part := range slices.Chunk(texts, 20_000) {
		for _, o := range submitTexts(b, l, "alice", juno.Batch, part...) {
			if o.Result.Status != juno.StatusOK {
				b.Fatal(o.Result.Message)
			}
		}
	}
	ahead.Store(int64(day))
	var waits []time.Duration
	began, cpu := time.Now(), cpuTime(b)
	for pending := true; pending; _, pending = l.db().Due() {
		sent := time.Now()
		must(b, l, "bob", "transfer(x->y, 1%1)")
		waits = append(waits, time.Since(sent))
	}
	b.ReportMetric(time.Since(began).Seconds(), "drain-s")
	b.ReportMetric((cpuTime(b) - cpu).Seconds(), "drain-cpu-s")
	slices.Sort(waits)
	for unit, percent := range map[string]int{"p50-ms": 50, "p99-ms": 99, "max-ms": 100} {
		b.ReportMetric(waits[(len(waits)-1)*percent/100].Seconds()*1000, unit)
	}
	b.ReportMetric(float64(len(waits)), "payments")
}
