package references

import (
	"math/rand/v2"
	"runtime"
	"testing"
	"time"

	"juno"
	"juno/internal/sys/vfs"
)

// BenchmarkUse looks up a random key that is unused and adds it, as a payment does, and then opens
// the set again. Run it with a fixed number: -benchtime 20000000x.
func BenchmarkUse(b *testing.B) {
	m := &model{t: b}
	o := m.options(vfs.OS{})
	o.Dir, o.Layout = b.TempDir(), LayoutFor(64<<20)
	s := m.open(o, juno.Pos{})
	batch, value := make([]Record, 0, 4096), make([]byte, 64)
	keys, rng := make([][44]byte, cap(batch)), rand.NewChaCha8([32]byte{})
	for i := range juno.Index(b.N) {
		key := keys[len(batch)][:]
		_, _ = rng.Read(key[:16])
		if found, err := s.Latest(key, i); err != nil || found.Value != nil {
			b.Fatal(found, err)
		}
		if batch = append(batch, Record{key, value, i + 1}); len(batch) == cap(batch) {
			last, _ := m.pos(i + 1)
			must(b, s.Add(batch, last))
			batch = batch[:0]
		}
	}
	mark, err := save(s)
	must(b, err)
	s.AwaitIdle()
	b.StopTimer()
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	b.ReportMetric(float64(memory.HeapAlloc>>20), "heap-MiB")
	b.ReportMetric(float64(len(s.runs)), "runs")
	s.Close()
	begun := time.Now()
	m.open(o, mark)
	b.ReportMetric(time.Since(begun).Seconds()*1e3, "open-ms")
}
