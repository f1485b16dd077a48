package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

// brokenStarts returns flags with which a gateway cannot start, by a part of its error.
func (s site) brokenStarts() map[string][]string {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	s.t.Cleanup(func() { _ = taken.Close() })
	return map[string][]string{
		"in use":         {"--pg", taken.Addr().String()},
		"missing.pem":    {"--tls-cert", "missing.pem", "--tls-key", "missing.pem"},
		"missing.tokens": {"--tokens", "missing.tokens"},
		"stranger":       {"--sign-as", "stranger"},
	}
}

// A standby takes each new object of the tail for a sign of life.
func TestPrimaryThatCannotStartClaimsNothing(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	s.must(s.serve("gateway", "east", "--archive", "vault").Stop())
	objects := func() int {
		names, _ := filepath.Glob(s.path("vault/tail/*/0*"))
		return len(names)
	}
	before := objects()
	start := []string{"gateway", "east", "--listen", "127.0.0.1:0"}
	for want, flags := range s.brokenStarts() {
		s.fails(1, want, append(start, flags...)...)
	}
	s.must(os.Rename(s.path("east/state"), s.path("state")))
	s.must(os.Symlink("nowhere/state", s.path("east/state")))
	s.fails(1, "state", start...)
	if got := objects(); got != before {
		t.Errorf("the failed starts have created %d objects", got-before)
	}
}

// juno server opens its ports after its claim, so it stands for any failure that comes so late.
func TestStandbyReplacesAPrimaryThatKeepsFailing(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair("--promote-after", "15s")
	east.Kill()
	start := append([]string{"server", "east", "--listen", "127.0.0.1:0"},
		s.brokenStarts()["in use"]...)
	s.until("the takeover", func() bool {
		if out, err := s.command(start...).CombinedOutput(); err == nil {
			t.Fatalf("the primary has started: %s", out)
		}
		return strings.Contains(s.output(west), "the primary was silent")
	})
	s.awaitStatus(west, "/readyz", http.StatusOK)
	west.mustPay(t, "after")
}

func TestPortsStayOpenWhenTheRoleChanges(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair("--pg", "127.0.0.1:0")
	stop := make(chan struct{})
	var calling sync.WaitGroup
	defer calling.Wait()
	defer close(stop)
	for _, p := range []served{east, west} {
		s.awaitMessage(p, "psql ")
		host := postgresAt.FindStringSubmatch(s.output(p))[1]
		calling.Go(func() {
			for {
				select {
				case <-stop:
					return
				case <-time.After(10 * time.Millisecond):
				}
				conn, err := net.Dial("tcp", host)
				status, body := p.call(http.MethodGet, "/livez", "")
				if err != nil || status != http.StatusOK {
					t.Errorf("the PostgreSQL port gives %v, and /livez %d: %s", err, status, body)
					return
				}
				_ = conn.Close()
			}
		})
	}
	for n, next := range []struct {
		name          string
		served, other served
	}{{"west", west, east}, {"east", east, west}} {
		// A feed of the standby must not outlive the ledger that it reads.
		feed, err := http.Get(next.served.url + "/v1/entries?follow=1")
		s.must(err)
		s.run("promote", next.name)
		next.served.mustPay(t, next.name)
		_, _ = io.Copy(io.Discard, feed.Body)
		s.must(feed.Body.Close())
		s.awaitStatus(next.other, "/readyz?check=reads", http.StatusOK)
		for _, p := range []served{east, west} {
			if got, want := s.sql(p, shopBalance), fmt.Sprint(n+1); got != want {
				t.Errorf("with the primary %s, a balance is %s, want %s", next.name, got, want)
			}
		}
	}
}
