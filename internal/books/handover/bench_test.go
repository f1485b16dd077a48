package handover

import (
	"flag"
	"fmt"
	"io/fs"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"strings"
	"testing"

	"juno"
)

var postings = flag.Int("postings", 100_000, "size of the ledger of BenchmarkPackage")

// BenchmarkPackage writes and verifies a package of 1,000 accounts. It reports the most live heap
// that a garbage collection found, beyond that of the open ledger.
func BenchmarkPackage(b *testing.B) {
	const accounts, perGroup, perBatch = 1000, 10, 500
	l, texts := newLedger(b), []string{"CreateCurrency USD 2"}
	for i := range accounts {
		texts = append(texts, fmt.Sprintf(`Open "a%d" kind asset floor none`, i))
	}
	for n := 0; n < *postings/2; n += perGroup {
		group := make([]string, perGroup)
		for i := range group {
			group[i] = fmt.Sprintf(`Post date 2020-06-15 memo "invoice %d" debit "a%d" 12.50 USD, `+
				`credit "a%d" 12.50 USD`, n+i, (n+i)%accounts, (n+i+7)%accounts)
		}
		if len(texts) >= perBatch {
			submit(b, l, texts...)
			texts = nil
		}
		texts = append(texts, "Group { "+strings.Join(group, "; ")+" }")
	}
	submit(b, l, texts...)
	var path string
	measure := func(name string, run func(*testing.B, Progress) *Report) {
		b.Run(name, func(b *testing.B) {
			runtime.GC()
			before, most, lines := liveHeap(), 0.0, int64(0)
			look := func(string, int, int) { most = max(most, liveHeap()-before) }
			for b.Loop() {
				lines += run(b, look).Lines
			}
			b.ReportMetric(float64(lines)/b.Elapsed().Seconds(), "postings/s")
			b.ReportMetric(most, "live-MB")
			b.ReportMetric(folderMB(path), "disk-MB")
		})
	}
	parent := b
	measure("write", func(b *testing.B, p Progress) *Report {
		path = filepath.Join(parent.TempDir(), "out")
		return must(Write(b.Context(), l, path, Options{Period: year, Progress: p}))
	})
	measure("verify", func(b *testing.B, p Progress) *Report {
		return must(Verify(b.Context(), path, juno.ClusterID{}, p))
	})
}

func liveHeap() float64 {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	return float64(live[0].Value.Uint64()) / 1e6
}

func folderMB(path string) (mb float64) {
	must(0, filepath.WalkDir(path, func(_ string, e fs.DirEntry, err error) error {
		if err == nil {
			mb += float64(must(e.Info()).Size()) / 1e6
		}
		return err
	}))
	return mb
}
