package postgres

import (
	"context"
	"strings"
	"testing"

	"juno"
)

// member is one node of four.
type member struct{ books }

func (m member) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	q.Text = strings.Replace(q.Text, "FROM nodes", "FROM (VALUES (1), (2), (3), (4))", 1)
	return m.books.Query(ctx, q)
}

func TestOneNodeIsNoQuorum(t *testing.T) {
	ledger := open(t)
	conn := connect(t, listen(t, member{ledger}, Options{}))
	if got := simple(t, conn, "SET juno.read = ordered"); !strings.Contains(got, "0A000") {
		t.Errorf("a node of four accepts ordered reads: %q", got)
	}
	wantAnswer(t, conn, "SET juno.read = local; RESET juno.read; SHOW juno.read",
		"SET\nRESET\nlocal\nSHOW\n")
	wantAnswer(t, connect(t, listen(t, ledger, Options{})), "SET juno.read = quorum", "SET\n")
	wantAnswer(t, connect(t, listen(t, town{ledger}, Options{})), "SHOW juno.read",
		"quorum\nSHOW\n")
}
