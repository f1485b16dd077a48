package serve

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
)

// TestTokensOfOneNameNeedTheRightsOfASession serves several tokens named app. Each sees and ends
// only the sessions whose rights it has too, on both ports.
func TestTokensOfOneNameNeedTheRightsOfASession(t *testing.T) {
	tokens := []struct {
		rights string
		sees   []int
	}{
		0: {"submit", []int{0, 1, 2, 3, 4}},
		1: {"read", []int{1, 3, 4}},
		2: {"accounts=shop client=shop submit", []int{2, 3, 4}},
		3: {"accounts=shop read", []int{3, 4}},
		4: {"accounts=shop:till read", []int{4}},
		5: {"monitor read", []int{0, 1, 2, 3, 4, 5}},
	}
	w, file := newPrivate(t, 0, hiddenA).served("shop", false), ""
	for i, token := range tokens {
		hash := sha256.Sum256([]byte(secret(fmt.Sprint(i))))
		file += fmt.Sprintf("app %x %s\n", hash, token.rights)
	}
	w.reload("tokens", file, "reloaded")
	var sessions []*pgconn.PgConn
	for i := range tokens {
		conn, err := w.login("app", "sslmode=disable&password="+secret(fmt.Sprint(i)))
		w.must(err)
		sessions = append(sessions, conn)
		feed := w.request(fmt.Sprint(i), "/v1/entries?follow=1", nil)
		w.want(feed.Status, "200 OK")
	}
	for i, token := range tokens {
		w.want(w.exec(sessions[i], "SELECT count(*) FROM pg_stat_activity"),
			fmt.Sprintf("[[%d]]", 2*len(token.sees)))
		for j, other := range sessions {
			if !slices.Contains(token.sees, j) {
				w.want(w.exec(sessions[i], fmt.Sprintf(
					"SELECT pg_cancel_backend(%d), pg_terminate_backend(%[1]d)", other.PID())),
					"[[f f]]")
			}
		}
	}
}
