//go:build linux

package serve

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

// unreadInput sends one input on a new connection of the book north. It reads only as much of the
// answer as shows that the gateway has handled the input, and returns that with the connection.
type unreadInput func() (result string, conn net.Conn)

// unreadRound is a list of inputs, which are sent sentAtOnce at a time. Their connections stay open
// until the round ends.
type unreadRound []unreadInput

const (
	sentAtOnce = 8
	// unreadCopies is how often an input is repeated whose answer, or whose session, keeps tens of
	// megabytes. Together they would exceed the memory of the process.
	unreadCopies = 32
)

// TestUnreadWorstInputsStopNoOther sends the widest, deepest and longest input that each limit
// allows to every HTTP route, and in every message of the PostgreSQL port. It reads no answer.
func TestUnreadWorstInputsStopNoOther(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	besidePayingBook(t, func(h *hosted) {
		// Refused commands are logged too, and so give the feed and the web UI long entries.
		long := fmt.Sprintf(`{"text":"Do \"%s\""}`, strings.Repeat("<", 65_000))
		for range 200 {
			h.want(h.ask("north", "POST /north/v1/commands "+long), "422")
		}
		rounds := h.httpRounds()
		maps.Copy(rounds, h.postgresRounds())
		for _, name := range slices.Sorted(maps.Keys(rounds)) {
			if !t.Run(name, func(t *testing.T) { h.sendUnread(t, rounds[name]) }) {
				return
			}
		}
	})
}

// sendUnread runs a round, and then closes its connections.
func (h *hosted) sendUnread(t *testing.T, round unreadRound) {
	var results []string
	var conns []net.Conn
	var mu sync.Mutex
	for inputs := range slices.Chunk(round, sentAtOnce) {
		var tenant sync.WaitGroup
		for _, input := range inputs {
			tenant.Go(func() {
				result, conn := input()
				mu.Lock()
				defer mu.Unlock()
				results, conns = append(results, result), append(conns, conn)
			})
		}
		tenant.Wait()
	}
	h.wantAlive(t, results)
	for _, conn := range conns {
		if conn != nil {
			_ = conn.Close()
		}
	}
	// The next round must not be refused because this one still has the memory.
	h.await("true", func() string {
		metrics := h.ask("north", "GET /north/metrics")
		return fmt.Sprint(strings.Contains(metrics, `juno_buffered_bytes{book="north"} 0`))
	})
}

// sendWithoutWaiting writes to a connection in the background, because the gateway may answer
// before it has read everything. A failed write shows in the answer.
func sendWithoutWaiting(conn net.Conn, data []byte) {
	_ = conn.SetDeadline(time.Now().Add(2 * time.Minute))
	go func() { _, _ = conn.Write(data) }()
}

// endOfAnswer returns the result of an input whose answer was not read to its end. The gateway may
// close a connection, but it must not leave an input unanswered.
func (h *hosted) endOfAnswer(err error) string {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		h.Errorf("an input got no answer: %v", err)
	}
	return "unread"
}

// numbered joins n copies of an item with commas, each with its number for #.
func numbered(item string, n int) string {
	items := make([]string, n)
	for i := range items {
		items[i] = strings.ReplaceAll(item, "#", fmt.Sprint(i))
	}
	return strings.Join(items, ",")
}

// largeAnswers returns short queries with the largest answers of each shape. Both dialects accept
// them.
func largeAnswers() map[string]string {
	const long, series = "repeat('x', 8000000)", " FROM generate_series(1, %d) s(n)"
	return map[string]string{
		"long rows":  "SELECT repeat('x', 1000000) || n AS account" + fmt.Sprintf(series, 30),
		"document":   "SELECT repeat('x', 1000) || n" + fmt.Sprintf(series, 15_000),
		"wide row":   "SELECT " + list("x", 4) + " FROM (SELECT " + long + " x) t",
		"escapes":    "SELECT repeat(chr(1), 8000000)" + fmt.Sprintf(series, 4),
		"many cells": "SELECT " + list("n", 500) + fmt.Sprintf(series, 2000),
		"long names": "SELECT " + list("*", 500) + ` FROM (SELECT 1 AS "` +
			strings.Repeat("x", 55_000) + `") t`,
		"long error": "SELECT json_extract('1', " + long + ")",
	}
}
