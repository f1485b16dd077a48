package gateway

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

func TestRequestBoundaries(t *testing.T) {
	s := newSite(t, Options{})
	s.Gateway = New(s.ledger, Options{Sign: s.alice})
	for _, c := range []struct {
		name          string
		limit, status int
		ask           func(n int) int
	}{
		{"body", 2 << 20, 413, func(n int) int {
			const query = `"sql":"SELECT 1"}`
			return s.ask("POST", "/v1/query", "{"+strings.Repeat(" ", n-1-len(query))+query).Code
		}},
		{"Idempotency-Key", 255, 400, func(n int) int {
			return s.ask("POST", "/v1/commands", `{"text":"transfer(alice->bob, 1 USD)"}`,
				"Idempotency-Key: "+strings.Repeat("k", n)).Code
		}},
		{"entries", 100_000, 400, func(n int) int {
			return s.ask("GET", fmt.Sprint("/v1/entries?limit=", n), "").Code
		}},
	} {
		if at, above := c.ask(c.limit), c.ask(c.limit+1); at != 200 || above != c.status {
			t.Errorf("%s: status %d at %d, %d above", c.name, at, c.limit, above)
		}
	}
	for range 63 {
		_, _ = s.queries.take("")
	}
	at := s.ask("GET", "/v1/accounts", "").Code
	_, _ = s.queries.take("")
	if above := s.ask("GET", "/v1/accounts", "").Code; at != 200 || above != 429 {
		t.Errorf("status %d for query 64, %d for query 65", at, above)
	}
	for range 255 {
		_, _ = s.followers.take("")
	}
	next, stop := s.follow("/v1/entries?follow=1")
	defer stop()
	if line := next(); !strings.Contains(line, `"index"`) {
		t.Fatalf("follower 256: %s", line)
	}
	if got := s.ask("GET", "/v1/entries?follow=1", "").Code; got != 429 {
		t.Errorf("status %d for follower 257", got)
	}
}

func TestTokenLineBoundary(t *testing.T) {
	for n, ok := range map[int]bool{64 << 10: true, 64<<10 + 1: false} {
		text := strings.Repeat("#", n) + "\nann " + strings.Repeat("ab", 32) + " read\n"
		if _, err := ReadTokens(strings.NewReader(text)); (err == nil) != ok {
			t.Errorf("a line of %d bytes: %v", n, err)
		}
	}
}

func TestReportTimeBoundary(t *testing.T) {
	for takes, want := range map[time.Duration]error{
		5*time.Second - 1: nil, 5*time.Second + 1: errNoReport,
	} {
		synctest.Test(t, func(t *testing.T) {
			g := &Gateway{reports: make(chan struct{}, 1), ledger: reporting{
				report: func() (*juno.NodeReport, error) { <-time.After(takes); return nil, nil },
			}}
			if _, err := g.report(t.Context()); !errors.Is(err, want) {
				t.Errorf("a report after %s: got %v, want %v", takes, err, want)
			}
			g.reports <- struct{}{} // once the report has ended
		})
	}
}

func TestTitleLengthBoundary(t *testing.T) {
	longest := strings.Repeat("x", 128<<10)
	for message, want := range map[string]string{longest: longest, longest + "y": longest + "…"} {
		if got := problemOf(&juno.QueryError{Message: message}).Title; got != want {
			t.Errorf("a message of %d bytes ends with %q", len(message), got[len(got)-5:])
		}
	}
}
