package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
)

// benchUpload is how long the bucket of BenchmarkCommitInArchive takes for an upload.
const benchUpload = 30 * time.Millisecond

// BenchmarkCommitInArchive compares a gateway that commits in a slow bucket with one that has no
// archive. The goals are that one payer waits at most 40 ms, and that many payers, and batches,
// reach 0.8 of their rate.
func BenchmarkCommitInArchive(b *testing.B) {
	for _, load := range []benchLoad{
		{"1-payer", 1, 100, 1}, {"512-payers", 512, 20_000, 1}, {"4-batches", 4, 200, 1000},
	} {
		b.Run(load.name, func(b *testing.B) {
			var with, without benchTotals
			for b.Loop() {
				// This order cancels a steady change in the speed of the machine.
				load.run(b, true, &with)
				load.run(b, false, &without)
				load.run(b, false, &without)
				load.run(b, true, &with)
			}
			writes := float64(2 * b.N * load.writes)
			b.ReportMetric(float64(without.took)/float64(with.took), "of-rate")
			b.ReportMetric(with.took.Seconds()*1000*float64(load.payers)/writes, "wait-ms")
			b.ReportMetric(writes/without.took.Seconds(), "writes/s-without")
			b.ReportMetric(writes/float64(with.uploads.Load()), "writes/upload")
			b.ReportMetric(with.took.Seconds()*1000/float64(with.uploads.Load()), "cycle-ms")
		})
	}
}

// benchTotals adds up the runs of a load. uploads counts the objects of the tail.
type benchTotals struct {
	took    time.Duration
	uploads atomic.Int64
}

var tailObject = regexp.MustCompile(`/tail/\w+/\d+$`)

// benchLoad is some callers, who together send a number of writes with so many payments each.
type benchLoad struct {
	name                     string
	payers, writes, payments int
}

// run sends the load to a new ledger.
func (load benchLoad) run(b *testing.B, archives bool, totals *benchTotals) {
	s, memory := site{t: b, dir: b.TempDir()}, s3mem.New()
	s.must(memory.CreateBucket("vault"))
	bucket := gofakes3.New(memory).Server()
	s = s.withEndpoint(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			<-time.After(benchUpload)
			if tailObject.MatchString(r.URL.Path) {
				totals.uploads.Add(1)
			}
		}
		bucket.ServeHTTP(w, r)
	}))
	s.create("books")
	flags := []string{"books", "--pg", "127.0.0.1:0"}
	if archives {
		flags = append(flags, "--archive", "s3://vault/books")
	}
	p := s.serve("gateway", flags...)
	defer p.Kill()
	s.awaitMessage(p, "psql ")
	var sent atomic.Int64
	var paying sync.WaitGroup
	began := time.Now()
	for range load.payers {
		pay := load.payer(s, p)
		paying.Go(func() {
			for n := sent.Add(1); n <= int64(load.writes) && !b.Failed(); n = sent.Add(1) {
				if err := pay(fmt.Sprint("p", n)); err != nil {
					b.Error(err)
				}
			}
		})
	}
	paying.Wait()
	totals.took += time.Since(began)
}

// payer returns the function with which one caller writes, over a connection of its own.
func (load benchLoad) payer(s site, p served) func(reference string) error {
	if load.payments > 1 {
		address := postgresAt.FindStringSubmatch(s.output(p))[1]
		conn, err := pgx.Connect(s.t.Context(), "postgres://bank@"+address+"/juno?sslmode=disable")
		s.must(err)
		return func(reference string) error {
			_, err := conn.Exec(s.t.Context(), fmt.Sprintf("INSERT INTO transfers (source, "+
				"target, amount, currency, reference) SELECT 'cash', 'shop', 1, 'USD', "+
				"'%s-' || i FROM generate_series(1, %d) i", reference, load.payments))
			return err
		}
	}
	client := http.Client{Transport: &http.Transport{}}
	return func(reference string) error {
		for {
			response, err := client.Post(p.url+"/v1/journal", "application/json",
				strings.NewReader(paymentBody(reference)))
			if err != nil {
				return err
			}
			text, err := io.ReadAll(response.Body)
			err = errors.Join(err, response.Body.Close())
			switch status := response.StatusCode; {
			case status/100 == 2:
				return err
			// A busy gateway refuses a write that has waited too long, and its caller sends it
			// again.
			case status != http.StatusTooManyRequests:
				return fmt.Errorf("status %d: %s", status, text)
			}
		}
	}
}
