//go:build unix

package main

import (
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno/internal/sys/launch"
)

// benchPair starts a primary and its standby on a bucket whose uploads take benchUpload.
func benchPair(b *testing.B, flags ...string) (s site, east, west served) {
	s, memory := site{t: b, dir: b.TempDir()}, s3mem.New()
	s.must(memory.CreateBucket("vault"))
	bucket := gofakes3.New(memory).Server()
	s = s.withEndpoint(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			<-time.After(benchUpload)
		}
		bucket.ServeHTTP(w, r)
	}))
	s.create("east")
	flags = append(flags, "--archive", "s3://vault/books", "--standby")
	east = s.serve("gateway", append(flags, "east")...)
	east.mustPay(b, "first")
	s.run("restore", "s3://vault/books", "west", "--keys", "east")
	return s, east, s.serve("gateway", append(flags, "west")...)
}

// BenchmarkStandbyReads compares the default reads of a standby with its local ones. The goal is
// that 32 readers reach half their rate.
func BenchmarkStandbyReads(b *testing.B) {
	_, _, west := benchPair(b)
	read := func(query string) time.Duration {
		const readers, reads = 32, 10_000
		var sent atomic.Int64
		var reading sync.WaitGroup
		began := time.Now()
		for range readers {
			client := http.Client{Transport: &http.Transport{}}
			reading.Go(func() {
				defer client.CloseIdleConnections()
				for sent.Add(1) <= reads && !b.Failed() {
					response, err := client.Get(west.url + "/v1/accounts/shop" + query)
					if err != nil {
						b.Error(err)
						return
					}
					text, _ := io.ReadAll(response.Body) // The status tells of a failure.
					_ = response.Body.Close()
					if response.StatusCode != http.StatusOK {
						b.Errorf("status %d: %s", response.StatusCode, text)
					}
				}
			})
		}
		reading.Wait()
		return time.Since(began)
	}
	var current, local time.Duration
	for b.Loop() {
		// This order cancels a steady change in the speed of the machine.
		current += read("")
		local += read("?read=local") + read("?read=local")
		current += read("")
	}
	b.ReportMetric(float64(local)/float64(current), "of-rate")
}

// BenchmarkTakeover measures for how long payments pause after a failure of the primary, with
// --promote-after 15s. The goal is 25 seconds.
func BenchmarkTakeover(b *testing.B) {
	var longest time.Duration
	for b.Loop() {
		for _, failure := range []string{"crash", "freeze", "failed starts"} {
			paused := timeTakeover(b, failure)
			b.Logf("%s: %s", failure, paused)
			longest = max(longest, paused)
		}
	}
	b.ReportMetric(longest.Seconds(), "paused-s")
}

func timeTakeover(b *testing.B, failure string) time.Duration {
	s, east, west := benchPair(b, "--promote-after", "15s")
	defer east.Kill()
	defer west.Kill()
	east.mustPay(b, "last")
	if failure == "freeze" {
		s.must(east.Signal(syscall.SIGSTOP))
	} else {
		east.Kill()
	}
	failed := time.Now()
	// juno server fails only after its claim, which is the worse case.
	start := append([]string{"server", "east", "--listen", "127.0.0.1:0"},
		s.brokenStarts()["in use"]...)
	restarted := failed
	s.until("a payment", func() bool {
		// The systemd units restart a service after two seconds.
		if failure == "failed starts" && time.Since(restarted) >= 2*time.Second {
			p, err := launch.Start(s.command(start...), "")
			s.must(err)
			b.Cleanup(p.Kill)
			restarted = time.Now()
		}
		return west.pay("next") == http.StatusOK
	})
	return time.Since(failed)
}
