package main

import (
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno/internal/archive/tail"
	"juno/internal/test/testenv"
)

// TestStatusDuringAnOutage asks for the status of a running primary whose bucket hangs, or drops
// every connection.
func TestStatusDuringAnOutage(t *testing.T) {
	testenv.Long(t)
	outages := map[string]func(ended <-chan struct{}){
		"frozen": func(ended <-chan struct{}) { <-ended },
		"killed": func(<-chan struct{}) { panic(http.ErrAbortHandler) },
	}
	for name, outage := range outages {
		t.Run(name, func(t *testing.T) {
			s, memory := newSite(t), s3mem.New()
			s.must(memory.CreateBucket("vault"))
			bucket := gofakes3.New(memory).Server()
			var down atomic.Bool
			s = s.withEndpoint(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if down.Load() {
					outage(t.Context().Done())
				}
				bucket.ServeHTTP(w, r)
			}))
			s.create("east")
			s.serve("gateway", "east", "--archive", "s3://vault/b").mustPay(t, "before")
			s.run("status", "east")
			down.Store(true)
			// The first status has renewed the lease, during which the primary asks no archive.
			<-time.After(tail.LeaseFor)
			began := time.Now()
			s.fails(3, "runs in east cannot commit", "status", "east")
			// The status waits five seconds. The rest is for a busy machine.
			if took := time.Since(began); took > 30*time.Second {
				t.Errorf("the status took %s", took)
			}
		})
	}
}

// A bucket that is lost may never answer again.
func TestStatusAfterABucketWasGivenUp(t *testing.T) {
	testenv.Long(t)
	way := newLink(memoryBucket(t))
	s := newSite(t).withEndpoint(way)
	s.create("east")
	s.must(s.serve("gateway", "east", "--archive", vaultBucket).Stop())
	s.run("backup", "east", "saved")
	s.run("restore", vaultBucket, "west", "--keys", "saved")
	way.disturb(func(*http.Request) linkFault { return forbid })
	for dir, code := range map[string]int{"east": 3, "west": 0} {
		s.run("archive", dir, "--to", vaultBucket, "--detach")
		status := s.command("status", dir)
		said, _ := status.CombinedOutput() // the exit code is checked
		if text := string(said); status.ProcessState.ExitCode() != code ||
			strings.Contains(text, "mounted") || !strings.Contains(text, " --accept-loss") {
			t.Errorf("the status of %s ends with %v:\n%s", dir, status.ProcessState, said)
		}
		s.run("promote", dir, "--accept-loss")
	}
}

// TestRunningPrimaryLosesItsFolder follows the remedies that are printed beside a running primary.
func TestRunningPrimaryLosesItsFolder(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	east := s.serve("gateway", "east", "--archive", "vault")
	east.mustPay(t, "before")
	if said := s.run("promote", "east"); !strings.HasPrefix(said, "east is the primary already") {
		t.Errorf("the promotion of the primary says %q", said)
	}
	s.fails(1, "stop its gateway before --accept-loss", "promote", "east", "--accept-loss")
	s.must(os.Rename(s.path("vault"), s.path("share")))
	const manual = "lost for good, see docs/operate/RECOVERY.md"
	s.fails(1, manual, "archive", "east", "--to", "vault", "--accept-loss")
	s.fails(3, manual, "status", "east")
	remedy := []string{"promote", "east", "--accept-loss"}
	s.fails(1, "stop its gateway before --accept-loss", remedy...)
	east.Kill()
	s.fails(1, manual, remedy...)
	s.run("archive", "east", "--to", "vault", "--detach")
	s.run(remedy...)
	s.serve("gateway", "east", "--archive", "vault2").mustPay(t, "after")
	s.run("status", "east")
}
