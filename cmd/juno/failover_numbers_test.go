package main

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

// A request number that a former primary has handed out must not go to another caller, whose equal
// payment the ledger would take for the first caller's.
func TestRequestNumbersAreUniqueAcrossFailovers(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair("--pg", "127.0.0.1:0")
	// ask runs statements in a new session, and returns the first value of the last one.
	ask := func(p served, statements ...string) (value string, _ error) {
		s.awaitMessage(p, "psql ")
		hosts := postgresAt.FindAllStringSubmatch(s.output(p), -1)
		conn, err := pgx.Connect(t.Context(), "postgres://bank@"+hosts[len(hosts)-1][1]+
			"/juno?sslmode=disable&default_query_exec_mode=simple_protocol")
		s.must(err)
		defer conn.Close(context.Background())
		for _, text := range statements[:len(statements)-1] {
			_, err := conn.Exec(t.Context(), text)
			s.must(err)
		}
		err = conn.QueryRow(t.Context(), statements[len(statements)-1]).Scan(&value)
		return value, err
	}
	wantState := func(want string, err error) {
		t.Helper()
		if got, ok := errors.AsType[*pgconn.PgError](err); !ok || got.Code != want {
			t.Errorf("got %v, want SQLSTATE %s", err, want)
		}
	}
	const pay = "INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ('cash', 'shop', 5, 'USD') RETURNING amount"

	_, err := ask(west, "SHOW juno.request")
	wantState("25006", err)

	// No number is used in between, so the log tells no primary of those of the one before.
	var numbers []string
	for _, next := range []struct {
		name string
		served
	}{{"east", east}, {"west", west}, {"east", east}} {
		s.run("promote", next.name)
		number := ""
		s.until("a request number", func() bool {
			s.awaitStatus(next.served, "/readyz", http.StatusOK)
			number, err = ask(next.served, "SHOW juno.request")
			return err == nil
		})
		for _, earlier := range numbers {
			if number == earlier {
				t.Errorf("%s hands out %s again", next.name, number)
			}
		}
		numbers = append(numbers, number)
	}
	_, err = ask(east, pay)
	s.must(err)
	_, err = ask(east, "SET juno.request = "+numbers[0], pay)
	wantState("40001", err)
	_, err = ask(east, "SET juno.request = "+numbers[2], pay)
	s.must(err)
	if paid, err := ask(east, "SELECT count(*)::text FROM transfers"); paid != "2" {
		t.Errorf("%s payments were made, want 2: %v", paid, err)
	}
}
