package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

const shopBalance = "SELECT balance FROM accounts WHERE name = 'shop'"

// sql runs statements in a new session, and returns the first value of the last one, or else the
// SQLSTATE of the first error.
func (s site) sql(p served, statements ...string) (value string) {
	s.t.Helper()
	s.awaitMessage(p, "psql ")
	host := postgresAt.FindStringSubmatch(s.output(p))[1]
	conn, err := pgconn.Connect(s.t.Context(), "postgres://bank@"+host+"/juno?sslmode=disable")
	s.must(err)
	defer conn.Close(context.Background())
	for _, text := range statements {
		results, err := conn.Exec(s.t.Context(), text).ReadAll()
		if refusal, ok := errors.AsType[*pgconn.PgError](err); ok {
			return refusal.Code
		}
		s.must(err)
		if rows := results[0].Rows; len(rows) > 0 {
			value = string(rows[0][0])
		}
	}
	return value
}

// wantOnlyLocalReads checks both ports of a gateway that cannot read its archive.
func (s site) wantOnlyLocalReads(p served) {
	s.t.Helper()
	s.awaitStatus(p, "/readyz?check=reads", http.StatusServiceUnavailable)
	status, body := p.call(http.MethodGet, "/v1/accounts/shop", "")
	if status != http.StatusServiceUnavailable || !strings.Contains(body, "read=local") ||
		strings.Contains(body, "vault") {
		s.t.Errorf("a default read has status %d: %s", status, body)
	}
	for _, path := range []string{"/v1/accounts/shop?read=local", "/metrics", "/v1/status"} {
		if status, body := p.call(http.MethodGet, path, ""); status != http.StatusOK {
			s.t.Errorf("%s has status %d: %s", path, status, body)
		}
	}
	for how, want := range map[string]string{"DEFAULT": "57P03", "ordered": "57P03", "local": "1"} {
		got := s.sql(p, "SET juno.read = "+how, "SELECT count(*) FROM accounts WHERE name = 'shop'")
		if got != want {
			s.t.Errorf("with juno.read = %s, a query gives %s, want %s", how, got, want)
		}
	}
}

func TestReadsOfAStandbyAreCurrentOrRefused(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair("--pg", "127.0.0.1:0")
	for n := 1; n <= 20; n += 2 {
		east.mustPay(t, fmt.Sprint("p", n))
		_, body := west.call(http.MethodGet, "/v1/accounts/shop", "")
		if !strings.Contains(body, fmt.Sprintf(`["shop","USD","%d"`, n)) ||
			strings.Contains(body, "stale") {
			t.Fatalf("after %d payments, the standby answers %s", n, body)
		}
		east.mustPay(t, fmt.Sprint("p", n+1))
		if got, want := s.sql(west, shopBalance), fmt.Sprint(n+1); got != want {
			t.Fatalf("after %s payments, the standby has the balance %s", want, got)
		}
	}
	inShell := []string{"shell", "west", "--format", "csv", "-c", shopBalance}
	for n := 21; n <= 23; n++ {
		east.mustPay(t, fmt.Sprint("p", n))
		if got, want := s.run(inShell...), fmt.Sprintf("balance\n%d\n", n); got != want {
			t.Fatalf("the shell reads %q in the standby's directory, want %q", got, want)
		}
	}

	// The archive has every acknowledged payment, so the standby needs no primary.
	east.mustPay(t, "last")
	east.Kill()
	if got, want := s.sql(west, shopBalance), "24"; got != want {
		t.Errorf("after a crash of the primary, the balance is %s, want %s", got, want)
	}
	s.must(os.Rename(s.path("vault"), s.path("away")))
	s.wantOnlyLocalReads(west)
	s.fails(1, "--read local", inShell...)
	s.run(append(inShell, "--read", "local")...)
	s.must(os.Rename(s.path("away"), s.path("vault")))
	s.awaitStatus(west, "/readyz?check=reads", http.StatusOK)

	s.must(west.Stop())
	s.run("shell", "east", "-c", `Open "later"`)
	s.fails(1, "--read local", append(inShell, "--read", "quorum")...)
	s.run(append(inShell, "--read", "local")...)

	// A copy that follows nothing cannot know what it lacks.
	s.run("backup", "east", "saved")
	s.run("snapshot", "export", "east", "east.juno", "--whole")
	for _, source := range []string{"saved", "east.juno"} {
		read := []string{"shell", source, "-c", "SELECT count(*) FROM accounts"}
		s.fails(1, "--read local", append(read, "--read", "quorum")...)
		s.run(append(read, "--read", "local")...)
		s.run(read...)
	}
}
