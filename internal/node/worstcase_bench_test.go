package node

import (
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/internal/command/cost"
	"juno/internal/test/worstcase"
)

func cpuTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkWorstCase reports for each family of expensive commands the CPU time, background work
// included, of as many as a node lets one client have under way.
func BenchmarkWorstCase(b *testing.B) {
	l := open(b, newLedger(b, false, "bank", "eve"))
	must(b, l, "bank", "CreateCurrency USD 2")
	must(b, l, "eve", worstcase.Setup()...)
	for _, f := range worstcase.Families() {
		b.Run(f.Name, func(b *testing.B) {
			r := rand.New(rand.NewPCG(uint64(time.Now().UnixNano()), 0))
			var last juno.Result
			estimated, begin := int64(0), cpuTime(b)
			for b.Loop() {
				text := f.Text(r)
				var e cost.Estimate
				e.Add(&juno.Command{Language: juno.CommandLanguage(text), Text: text})
				estimated += e.Total()
				last = submitTexts(b, l, "eve", juno.Single, text)[0].Result
			}
			if err := l.db().Flush(b.Context()); err != nil {
				b.Fatal(err)
			}
			budgets := float64(estimated) / cost.Budget
			b.ReportMetric((cpuTime(b)-begin).Seconds()*1000/budgets, "cpu-ms/budget")
			b.Logf("%s %d gas %.100s", last.Code, last.Gas, last.Message)
		})
	}
}
