package oracle

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/serve/backend"
	"juno/internal/serve/postgres"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// openWith returns a new ledger that has run some commands.
func openWith(t *testing.T, commands []string) *node.Ledger {
	dir := filepath.Join(t.TempDir(), "books")
	_, err := datadir.Create(dir, datadir.Options{Open: true})
	check(t, err)
	applyTo(t, dir, commands)
	ledger, err := node.Open(dir, node.Options{})
	check(t, err)
	t.Cleanup(func() { check(t, ledger.Close()) })
	return ledger
}

// applyTo applies some commands to the ledger in a directory, and closes it.
func applyTo(t *testing.T, dir string, commands []string) {
	ledger, err := node.Open(dir, node.Options{})
	check(t, err)
	client, err := ledger.Client("operator")
	check(t, err)
	_, err = client.SubmitEach(t.Context(), commands, juno.Batch, nil)
	check(t, errors.Join(err, ledger.Close()))
}

// serve returns a ledger with the first commands of testdata/ledger.txt, and a connection to its
// PostgreSQL port.
func serve(t *testing.T, commands int) (*node.Ledger, *pgconn.PgConn) {
	text, err := os.ReadFile("testdata/ledger.txt")
	check(t, err)
	texts := strings.Split(strings.TrimSpace(string(text)), "\n")
	ledger := openWith(t, texts[:min(commands, len(texts))])
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	server := postgres.New(backend.Postgres(backend.NewLocal(ledger)), postgres.Options{})
	go func() { _ = server.Serve(listener) }() // until Close
	t.Cleanup(func() { check(t, server.Close()) })
	conn, err := pgconn.Connect(t.Context(),
		"postgresql://juno@"+listener.Addr().String()+"/juno?sslmode=disable")
	check(t, err)
	return ledger, conn
}

// outcome is the result of a statement, or its error.
type outcome struct {
	columns       []string // name and oid
	rows          [][]string
	code, message string
}

// ask returns the outcome of the last statement of a text.
func ask(t *testing.T, conn *pgconn.PgConn, text string) (o outcome) {
	results := conn.Exec(t.Context(), text)
	for results.NextResult() {
		o = outcome{}
		r := results.ResultReader()
		for _, f := range r.FieldDescriptions() {
			o.columns = append(o.columns, columnText(f))
		}
		for r.NextRow() {
			row := make([]string, len(r.Values()))
			for i, cell := range r.Values() {
				if row[i] = string(cell); cell == nil {
					row[i] = Null
				}
			}
			o.rows = append(o.rows, row)
		}
	}
	err := results.Close()
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return outcome{code: e.Code, message: e.Message}
	}
	check(t, err)
	return o
}
