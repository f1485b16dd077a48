package node

import (
	"fmt"
	"testing"
	"time"

	"juno"
)

// BenchmarkAtomicWait reports the longest wait of another client while an atomic batch of 100,000
// payments of 150 bytes commits, and the CPU time of the process during that wait.
func BenchmarkAtomicWait(b *testing.B) {
	l := open(b, newLedger(b, true, "alice", "bob"))
	submit := func(name string, mode juno.Mode, texts ...string) {
		c, err := l.Client(name)
		var outcomes []juno.Outcome
		if err == nil {
			outcomes, err = c.SubmitEach(b.Context(), texts, mode, nil)
		}
		if err != nil || outcomes[0].Result.Status != juno.StatusOK {
			b.Errorf("%s: %+v, %v", name, outcomes[:min(len(outcomes), 1)], err)
		}
	}
	var wait, used time.Duration
	for round := 0; b.Loop(); round++ {
		texts := make([]string, 100_000)
		for i := range texts {
			texts[i] = fmt.Sprintf(`Post ref "r%d-%05d" memo "%076d" debit "a%03d" 1.25 XXX, `+
				`credit "b%03d" 1.25 XXX`, round, i, i, i%1000, i%997)
		}
		done := make(chan bool, 1)
		go func() {
			submit("alice", juno.Atomic, texts...)
			done <- true
		}()
		for len(done) == 0 {
			begun, before := time.Now(), cpuTime(b)
			submit("bob", juno.Single, "transfer(x->y, 1%1)")
			if took := time.Since(begun); took > wait {
				wait, used = took, cpuTime(b)-before
			}
		}
	}
	b.ReportMetric(wait.Seconds(), "wait-s")
	b.ReportMetric(used.Seconds(), "wait-cpu-s")
}
