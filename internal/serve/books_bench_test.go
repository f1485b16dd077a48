//go:build linux

package serve

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

const idleBooks = 200

func manyBooks(b *testing.B, under ...string) *hosted {
	h := newHosted(b)
	for i := range idleBooks {
		h.add(fmt.Sprint("b", i), fmt.Sprint("b", i))
	}
	h.start(under...)
	for i := range idleBooks {
		h.awaitHead("200", fmt.Sprint("b", i), fmt.Sprint("b", i))
	}
	return h
}

// usage returns the CPU time of the gateway, and a figure of its memory in MiB, such as VmHWM.
func (h *hosted) usage(figure string) (time.Duration, float64) {
	read := func(name string) string {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/%s", h.gateway.Pid(), name))
		h.must(err)
		return string(text)
	}
	number := func(text string) float64 {
		n, err := strconv.ParseFloat(text, 64)
		h.must(err)
		return n
	}
	stat := strings.Fields(read("stat"))
	kib := regexp.MustCompile(figure + `:\s+(\d+)`).FindStringSubmatch(read("status"))[1]
	return time.Duration(number(stat[13])+number(stat[14])) * 10 * time.Millisecond,
		number(kib) / 1024
}

// load has 16 sessions pay into some books, with so many statements of so many rows in all.
func (h *hosted) load(names []string, statements, rows int) time.Duration {
	var left atomic.Int64
	var payers sync.WaitGroup
	left.Store(int64(statements))
	began := time.Now()
	for i := range max(16, len(names)) {
		conn := h.session(names[i%len(names)])
		payers.Go(func() {
			defer conn.Close(h.Context())
			for n := left.Add(-1); n >= 0; n = left.Add(-1) {
				id := fmt.Sprint(began.UnixNano(), "-", n)
				text := invoice(id, 1)
				if rows > 1 {
					text = fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency, "+
						"reference) SELECT 'shop', 'till', 1, 'USD', md5('%s-' || i) "+
						"FROM generate_series(1, %d) i", id, rows)
				}
				if got := h.sql(conn, text); got != "[]" {
					h.Errorf("%s\n%s", got, h.gateway.Tail())
					return
				}
			}
		})
	}
	payers.Wait()
	return time.Since(began)
}

// BenchmarkIdleBooks reports what 200 books cost while nobody asks.
func BenchmarkIdleBooks(b *testing.B) {
	h := manyBooks(b)
	before, _ := h.usage("VmRSS")
	for b.Loop() {
		<-time.After(10 * time.Second)
	}
	after, memory := h.usage("VmRSS")
	b.ReportMetric(float64(after-before)/float64(b.Elapsed()), "cores")
	b.ReportMetric(memory, "MiB")
}

// BenchmarkBusyBooks reports the peak memory of a gateway with a budget of 2 GiB, while 20 of its
// 200 books take a million payments.
func BenchmarkBusyBooks(b *testing.B) {
	h := manyBooks(b, "env", "JUNO_MEMORY_BYTES=2147483648")
	var names []string
	for i := range 20 {
		names = append(names, fmt.Sprint("b", i))
		h.furnish(names[i])
	}
	for b.Loop() {
		h.load(names, 2000, 500)
	}
	_, memory := h.usage("VmHWM")
	b.ReportMetric(memory, "MiB")
}

// BenchmarkOneOfManyBooks reports the rate of single payments into one of 200 books, as a share of
// that of a gateway of its own.
func BenchmarkOneOfManyBooks(b *testing.B) {
	many, own := manyBooks(b), newHosted(b, "b0")
	own.run([]string{
		testenv.Juno(b), "gateway", own.path("b0"), "--tokens", own.path("b0", "tokens"),
		"--access-log",
	})
	many.furnish("b0")
	own.furnish("b0")
	var shared, alone time.Duration
	for b.Loop() {
		shared += many.load([]string{"b0"}, 10_000, 1)
		many.must(many.gateway.Signal(syscall.SIGSTOP)) // its idle books would slow the other
		alone += own.load([]string{"b0"}, 10_000, 1)
		many.must(many.gateway.Signal(syscall.SIGCONT))
	}
	b.ReportMetric(float64(alone)/float64(shared), "of-rate")
}

// BenchmarkCreateBook creates books beside 200 others, with an archive in a folder. It also reports
// the CPU time of the whole gateway, which includes its idle books.
func BenchmarkCreateBook(b *testing.B) {
	h := newHosted(b).managed()
	for i := range idleBooks {
		h.want(h.ask("signup", fmt.Sprint("PUT /-/books/b", i)), "200")
	}
	before, _ := h.usage("VmRSS")
	for i := 0; b.Loop(); i++ {
		h.want(h.ask("signup", fmt.Sprint("PUT /-/books/new", i)), "200")
	}
	after, _ := h.usage("VmRSS")
	b.ReportMetric(float64((after-before).Milliseconds())/float64(b.N), "cpu-ms/op")
}
