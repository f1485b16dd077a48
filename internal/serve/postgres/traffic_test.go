package postgres

import (
	"crypto/sha256"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
)

func TestTraffic(t *testing.T) {
	var traffic Traffic
	url := listen(t, open(t), Options{Traffic: &traffic, Logins: map[string]Login{
		"reader": {Password: sha256.Sum256([]byte("secret"))},
	}})
	url += "?sslmode=disable" // or each client tries twice
	if _, err := pgx.Connect(t.Context(), url); err == nil {
		t.Fatal("a stranger was let in")
	}
	conn := connect(t, strings.Replace(url, "someone@", "reader:secret@", 1))
	simple(t, conn, "SELECT repeat('x', 10000) FROM pg_database; SELECT 1; SELECT nothing")
	r := traffic.Report()
	if r.Sent < 10000 || r.Sent > 20000 || r.Received < 70 || r.Received > 1000 {
		t.Errorf("%d bytes received, %d sent", r.Received, r.Sent)
	}
	// The connection that was refused may not have ended yet.
	if r.Open < 1 || r.Accepted != 2 || r.Refused != 1 || r.Statements != 2 || r.Errors != 1 {
		t.Errorf("got %+v", r)
	}
}
