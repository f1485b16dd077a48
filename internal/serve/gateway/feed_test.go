package gateway

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/test/testenv"
)

// follow reads the lines of a feed, without the empty ones.
func (s *site) follow(path string, headers ...string) (next func() string, stop func()) {
	s.t.Helper()
	server := httptest.NewServer(s)
	ctx, cancel := context.WithCancel(s.t.Context())
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, server.URL+path, nil)
	if err != nil {
		s.t.Fatal(err)
	}
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	lines := bufio.NewScanner(answer.Body)
	next = func() string {
		s.t.Helper()
		for lines.Scan() {
			if lines.Text() != "" {
				return lines.Text()
			}
		}
		return ""
	}
	return next, func() {
		cancel()
		_ = answer.Body.Close()
		server.Close()
	}
}

func (s *site) pay() {
	s.t.Helper()
	outcomes, err := s.alice.SubmitEach(s.t.Context(), []string{"transfer(alice->bob, 1 USD)"},
		juno.Single, nil)
	if err != nil || outcomes[0].Result.Status != juno.StatusOK {
		s.t.Fatalf("%+v, %v", outcomes, err)
	}
}

// TestFollow: a follower gets what there is, then what comes, each entry once and in order, and
// goes on where it was.
func TestFollow(t *testing.T) {
	s := newSite(t, Options{})
	next, stop := s.follow("/v1/entries?from=6&follow=1")
	if line := next(); !strings.HasPrefix(line, `{"index":6,`) {
		t.Errorf("first line %s", line)
	}
	s.pay()
	if line := next(); !strings.HasPrefix(line, `{"index":7,`) {
		t.Errorf("second line %s", line)
	}
	stop()
	s.pay()
	next, stop = s.follow("/v1/entries", "Accept: text/event-stream", "Last-Event-ID: 7")
	defer stop()
	if id, data := next(), next(); id != "id: 8" || !strings.HasPrefix(data, `data: {"index":8,`) {
		t.Errorf("event %q, %q", id, data)
	}
}

// TestTailReadsNoMoreThanItKeeps matters for long entries, of which one range would not fit into
// memory.
func TestTailReadsNoMoreThanItKeeps(t *testing.T) {
	s := newSite(t, Options{})
	s.tail.bytesMax = 2000 // four entries or so
	for range 10 {
		s.pay()
	}
	lines, err := s.tail.from(t.Context(), 1)
	if err != nil || len(lines) == 0 || !strings.HasPrefix(string(lines[0]), `{"index":1,`) {
		t.Errorf("the lines from entry 1 are %q, %v", lines, err)
	}
}

// TestTailGivesUpItsMemory matters for a gateway of many books, each of which has its own lines.
// The limit is the process's, so this test is not parallel.
func TestTailGivesUpItsMemory(t *testing.T) {
	s := newSite(t, Options{})
	s.pay()
	isKept := func() bool {
		_, known := s.tail.kept(1)
		return known
	}
	if _, err := s.tail.from(t.Context(), 1); err != nil || !isKept() {
		t.Fatalf("the lines are not kept: %v", err)
	}
	budget.SetTotal(0)
	budget.SetTotal(budget.TotalBytesDefault)
	if isKept() {
		t.Error("the lines are kept although the statements had no memory to spare")
	}
	if lines, err := s.tail.from(t.Context(), 1); err != nil || len(lines) == 0 {
		t.Errorf("after the eviction: %q, %v", lines, err)
	}
}

// TestManyFollow: followers from everywhere in the log, of whom some come late or read slowly, all
// get every entry once and in order, whatever is kept for them.
func TestManyFollow(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, Options{})
	s.tail.bytesMax = 2000 // four entries or so
	server := httptest.NewServer(s)
	defer server.Close()
	const last = 90
	var group sync.WaitGroup
	follow := func(from int) {
		group.Go(func() {
			path := fmt.Sprintf("/v1/entries?follow=1&from=%d&limit=%d", from, last-from+1)
			answer, err := http.Get(server.URL + path)
			if err != nil {
				t.Error(err)
				return
			}
			defer answer.Body.Close()
			lines := bufio.NewScanner(answer.Body)
			next := from
			for lines.Scan() {
				want := fmt.Sprintf(`{"index":%d,`, next)
				if !strings.HasPrefix(lines.Text(), want) {
					t.Errorf("follower from %d: got %.40s, want %s", from, lines.Text(), want)
					return
				}
				next++
			}
			if err := lines.Err(); err != nil || next != last+1 {
				t.Errorf("follower from %d ended before %d: %v", from, next, err)
			}
		})
	}
	draw := rand.New(rand.NewPCG(1, 2))
	for head := s.ledger.Head().Index; head < last; head = s.ledger.Head().Index {
		if draw.IntN(4) == 0 {
			follow(1 + draw.IntN(int(head)+2))
		}
		s.pay()
	}
	group.Wait()
}

// TestFollowSilence: who follows a log in which nothing happens gets the headers at once, not with
// the first sign of life.
func TestFollowSilence(t *testing.T) {
	s := newSite(t, Options{})
	server := httptest.NewServer(s)
	defer server.Close()
	answer, err := http.Get(server.URL + "/v1/entries?from=7&follow=1")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	s.pay()
	line, err := bufio.NewReader(answer.Body).ReadString('\n')
	if err != nil || !strings.HasPrefix(line, `{"index":7,`) {
		t.Errorf("the first line is %q, %v; want entry 7", line, err)
	}
}

// TestBudgets: who is over a limit is refused at once and told to come again; the others go on.
func TestBudgets(t *testing.T) {
	s := newSite(t, Options{QueriesMax: 1, FollowersMax: 1})
	next, stop := s.follow("/v1/entries?from=6&follow=1")
	defer stop()
	next()
	w := s.ask("GET", "/v1/entries?follow=1", "")
	if w.Code != http.StatusTooManyRequests || w.Header().Get("Retry-After") != "1" {
		t.Errorf("second follower: status %d, %v", w.Code, w.Header())
	}
	done, _ := s.queries.take("")
	if w := s.ask("GET", "/v1/accounts", ""); w.Code != http.StatusTooManyRequests {
		t.Errorf("second query: status %d", w.Code)
	}
	done()
	if w := s.ask("GET", "/v1/accounts", ""); w.Code != http.StatusOK {
		t.Errorf("query after that: status %d", w.Code)
	}
}

// TestCutOff: an answer that fails half-way does not look whole.
func TestCutOff(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t, Options{})
	server := httptest.NewServer(s)
	defer server.Close()
	const path = "/v1/query?sql=SELECT+value,+1/(99999-value)+FROM+generate_series(1,99999)"
	for _, form := range []string{typeLines, typeCSV} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Accept", form)
		answer, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewScanner(answer.Body)
		n := 0
		for lines.Scan() {
			n++
		}
		_ = answer.Body.Close()
		if lines.Err() == nil || n < 1000 {
			t.Errorf("%s: %d lines, then %v", form, n, lines.Err())
		}
	}
}
