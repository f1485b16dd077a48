package serve

import (
	"bufio"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"juno/internal/access/budget"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// fullPort is a listener for 8 connections, with two books.
type fullPort struct {
	*Callers
	t       *testing.T
	books   map[string]*budget.Book
	evicted []string
}

func newFullPort(t *testing.T) *fullPort {
	p := &fullPort{Callers: newCallers(nil, 32), t: t, books: map[string]*budget.Book{}}
	buffers := budget.NewBuffers(budget.BufferBytesMax)
	for _, name := range []string{"north", "south"} {
		p.books[name] = buffers.Book(name, slog.New(slog.DiscardHandler))
	}
	return p
}

// connect logs in as "BOOK TOKEN ADDRESS STATE", and reports whether that is admitted.
func (p *fullPort) connect(who string) bool {
	words := strings.Fields(who)
	conn, _ := net.Pipe()
	c := &connection{Conn: conn, of: p.Callers, address: words[2]}
	if !p.admit(c, time.Now()) {
		p.t.Fatalf("%s is not accepted", who)
	}
	evict := func(*budget.Refusal) { p.evicted = append(p.evicted, who) }
	if c.Claim(p.books[words[0]], words[1], evict) != nil {
		_ = c.Close()
		return false
	}
	noteIdle(c, words[3] != "busy")
	c.Protect(words[3] == "transaction")
	return true
}

func TestWhoGivesWay(t *testing.T) {
	const refused = "refused"
	type open map[string]int
	for _, c := range []struct {
		open      open
		next, who string
	}{
		{open{"north a 1 busy": 7}, "north a 1 busy", ""},
		{open{"north a 1 busy": 8}, "north a 1 busy", refused},
		{open{"north a 1 transaction": 8}, "north a 1 busy", refused},
		{open{"north a 1 busy": 7, "south a 1 idle": 1}, "north a 1 busy", refused},
		{open{"north a 1 busy": 4, "south a 1 idle": 4}, "north a 1 busy", refused},
		{open{"north a 1 busy": 7, "north a 1 idle": 1}, "north a 1 busy", "north a 1 idle"},
		{open{"north a 1 busy": 7, "north a 1 idle": 1}, "south a 1 busy", "north a 1 idle"},
		{open{"north a 1 busy": 7, "south a 1 idle": 1}, "south a 1 busy", "north a 1 busy"},
		{open{"north a 1 busy": 6, "north b 1 idle": 2}, "south a 1 busy", "north a 1 busy"},
		{open{"north a 1 busy": 6, "north b 1 idle": 2}, "north b 1 busy", "north a 1 busy"},
		{open{"north a 1 busy": 6, "north a 2 idle": 2}, "north a 2 busy", "north a 1 busy"},
		{
			open{"north a 1 transaction": 7, "north a 1 busy": 1},
			"south a 1 busy", "north a 1 busy",
		},
		{open{"north a 1 transaction": 8}, "south a 1 busy", "north a 1 transaction"},
	} {
		p := newFullPort(t)
		for who, n := range c.open {
			for range n {
				p.connect(who)
			}
		}
		if !p.connect(c.next) {
			p.evicted = append(p.evicted, refused)
		}
		if got := strings.Join(p.evicted, ", "); got != c.who {
			t.Errorf("%v, then %s: got %q, want %q", c.open, c.next, got, c.who)
		}
	}
}

func TestCallerBoundaries(t *testing.T) {
	p := newFullPort(t)
	p.Callers = newCallers(nil, 1024)
	for n := range 257 {
		if p.connect("north a 1 busy") != (n < 256) {
			t.Fatalf("connection %d of 256", n+1)
		}
	}
	now := time.Now()
	silent := func(at time.Time) bool {
		conn, _ := net.Pipe()
		return p.admit(&connection{Conn: conn, of: p.Callers}, at)
	}
	for n := range 17 {
		if silent(now) != (n < 16) {
			t.Fatalf("connection %d of the 16 that have not logged in", n+1)
		}
	}
	if silent(now.Add(loginWithin-1)) || !silent(now.Add(loginWithin)) || len(p.open) != 256+16 {
		t.Errorf("a silent connection does not give way after exactly %s", loginWithin)
	}
	for files, want := range map[uint64]int{4*8192 - 1: 8191, 4 * 8192: 8192, 4 * 8193: 8192} {
		if got := newCallers(nil, files).max; got != want {
			t.Errorf("%d open files: %d connections, want %d", files, got, want)
		}
	}
}

// raw sends an HTTP request on a connection of its own, which stays open, and returns the response.
func (h *hosted) raw(name, path string) *http.Response {
	h.Helper()
	conn, err := testcluster.Dial(h.Context(), "tcp", h.web)
	h.must(err)
	h.Cleanup(func() { _ = conn.Close() })
	_, err = fmt.Fprintf(conn,
		"GET %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n",
		path, secret(name))
	h.must(err)
	answer, err := http.ReadResponse(bufio.NewReader(conn), nil)
	h.must(err)
	return answer
}

// TestLeakedConnectionsHarmNoOtherBook has a gateway with 64 connections on each port.
func TestLeakedConnectionsHarmNoOtherBook(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	t.Parallel()
	h := newHosted(t, "north", "south").start("prlimit", "--nofile=256:256")
	idle, open := h.furnish("south"), h.session("south")
	h.want(h.sql(open, "BEGIN; "+invoice("first", 1)), "[]")
	first := h.session("north")
	for range 80 {
		h.session("north")
	}
	const usedUp = `token "app" of book "north" has used up its share of the port's 64 connections`
	if _, err := first.ReceiveMessage(t.Context()); stateOf(err) != "53300" {
		t.Errorf("the longest idle session is told %v", err)
	}
	for n := 0; ; n++ {
		conn, err := h.connect("north", "north")
		if err != nil || n > 1000 {
			h.want(stateOf(err)+fmt.Sprint(err), "53300", usedUp, "!south")
			break
		}
		h.sql(conn, "BEGIN")
	}
	h.want(h.sql(h.session("south"), invoice("second", 1)), "[]")
	h.want(h.sql(open, "COMMIT"), "[]")
	h.want(h.sql(idle, "SELECT count(*) FROM transfers"), "[[2]]")

	var statuses []int
	for range 80 {
		statuses = append(statuses, h.raw("north", "/north/v1/entries?follow=1").StatusCode)
	}
	if got := slices.Index(statuses, 429); got != 64 {
		t.Errorf("follower %d is the first that is refused, want 65", got+1)
	}
	body, _ := io.ReadAll(h.raw("north", "/north/v1/head").Body)
	h.want(string(body), `{"status":429`, strings.ReplaceAll(usedUp, `"`, `\"`))
	for range 8 { // These never send a request.
		conn, err := testcluster.Dial(t.Context(), "tcp", h.web)
		h.must(err)
		defer conn.Close()
	}
	h.want(h.raw("", "/livez").Status, "200")
	h.want(h.raw("south", "/south/v1/head").Status, "200")
	h.awaitLog("evicted")
	h.want(h.ask("operator", "GET /metrics"), "200",
		`juno_limit_evictions_total{book="south",limit="connections"} 0`,
		`juno_limit_evictions_total{book="north",limit="connections"}`,
		`!juno_limit_evictions_total{book="north",limit="connections"} 0`,
		`juno_limit_evictions_total{book="",limit="connections"}`,
		`!juno_limit_evictions_total{book="",limit="connections"} 0`)
}
