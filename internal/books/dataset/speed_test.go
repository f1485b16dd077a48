package dataset

import (
	"flag"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/bench/stats"
	"juno/internal/sys/vfs"
)

var (
	speed     = flag.String("speed", "", "measure, and write the results to this `file`")
	transfers = flag.Int("transfers", 200_000, "how many the ledger has that is measured")
)

const speedRounds = 3

// TestSpeed measures how fast a dataset is written and verified, and how large it is.
func TestSpeed(t *testing.T) {
	if *speed == "" {
		t.Skip("only with -speed: make bench PARTS=datasets")
	}
	b, count := openBooks(t), float64(*transfers)
	b.transfer(*transfers)
	var results stats.Results
	for range speedRounds {
		to, err := objects.Open(filepath.Join(t.TempDir(), "data"), vfs.OS{})
		if err != nil {
			t.Fatal(err)
		}
		o := b.options(to)
		o.EntriesPerFile = 0
		took := timed(t, func() error { _, err := Update(t.Context(), o); return err })
		written := results.Add("juno/write", "transfers/s", count/took.Seconds())
		written.Note = stats.Figure(count) + " transfers"
		m, err := Read(t.Context(), to)
		if err != nil {
			t.Fatal(err)
		}
		var size int64
		for _, f := range m.Files {
			size += f.Bytes
		}
		results.Add("juno/size", "bytes each", float64(size)/count)
		took = timed(t, func() error {
			r, err := Verify(t.Context(), to, Checks{})
			if err == nil && !r.Verified() {
				t.Error(r.Summary())
			}
			return err
		})
		results.Add("juno/verify", "transfers/s", count/took.Seconds())
	}
	if err := results.WriteFile(*speed); err != nil {
		t.Fatal(err)
	}
}

// transfer makes that many transfers.
func (b *books) transfer(count int) {
	b.t.Helper()
	const accounts, batch = 1000, 50_000
	var texts []string
	for i := range accounts {
		texts = append(texts, fmt.Sprintf("CreateAccount a%d", i))
	}
	b.submit(texts...)
	for done := 0; done < count; {
		texts = texts[:0]
		for ; len(texts) < batch && done < count; done++ {
			texts = append(texts, fmt.Sprintf("transfer(alice->a%d, %d%%100)", done*7%accounts,
				done%9999+1))
		}
		all, err := b.bank.SubmitEach(b.t.Context(), texts, juno.Batch, nil)
		if err != nil {
			b.t.Fatal(err)
		}
		for i := range all {
			if all[i].Err != nil || all[i].Result.Status != juno.StatusOK {
				b.t.Fatalf("%s: %+v", texts[i], all[i])
			}
		}
	}
}

func timed(t *testing.T, do func() error) time.Duration {
	t.Helper()
	started := time.Now()
	if err := do(); err != nil {
		t.Fatal(err)
	}
	return time.Since(started)
}
