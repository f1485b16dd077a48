package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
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
// archive. The goals are that one payer waits for one upload and at most 10 ms more, and that many
// payers, and batches, reach 0.8 of their rate.
func BenchmarkCommitInArchive(b *testing.B) {
	for _, load := range []benchLoad{
		{"1 payer", 1, 200, 1}, {"512 payers", 512, 20_000, 1}, {"4 batches", 4, 200, 1000},
	} {
		b.Run(load.name, func(b *testing.B) {
			var with, without time.Duration
			for b.Loop() {
				// This order cancels a steady change in the speed of the machine.
				with += load.run(b, true)
				without += load.run(b, false) + load.run(b, false)
				with += load.run(b, true)
			}
			b.ReportMetric(float64(without)/float64(with), "of-rate")
			if each := with / time.Duration(2*b.N*load.writes); load.payers == 1 {
				b.ReportMetric((each-benchUpload).Seconds()*1000, "ms-beyond-upload")
			}
		})
	}
}

// benchLoad is some callers, who together send a number of writes with so many payments each.
type benchLoad struct {
	name                     string
	payers, writes, payments int
}

// run returns how long the load takes in a new ledger.
func (load benchLoad) run(b *testing.B, archives bool) time.Duration {
	s, memory := site{t: b, dir: b.TempDir()}, s3mem.New()
	s.must(memory.CreateBucket("vault"))
	bucket := gofakes3.New(memory).Server()
	s = s.withEndpoint(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			<-time.After(benchUpload)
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
	return time.Since(began)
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
