//go:build linux

package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/testenv"
)

var scriptsFlag = flag.Uint64("scripts", 20, "how many generated scripts each driver runs")

// reply is the result of a step: the first cell of each row, or the SQLSTATE of its error.
type reply struct {
	Cells []string `json:"cells"`
	Error string   `json:"error"`
}

// expectedStates are the errors that a generated step may cause. If it has several faults, the
// servers need not report the same one.
var expectedStates = []string{"", "0A000", "22012", "23505", "23514", "25P02", "3B001"}

// driver sends the statements of a step. Without any, it loses its connection and opens another.
type driver func(statements []statement) reply

// TestClientsGenerated sends the same generated steps to Juno and to PostgreSQL. Both must give the
// same rows or fail, and another session must then see the same payments.
func TestClientsGenerated(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	program, postgres := testenv.Juno(t), startPostgres(t)
	ledger := makeShop(t, program)
	for i, c := range []client{
		{name: "psycopg", program: pythonProgram("steps_psycopg.py")},
		{name: "node-postgres", program: []string{"node", "programs/steps_pg.js"}},
		{name: "pgx"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			ours := newSide(t, &c, startShop(t, program, ledger), "shop")
			theirs := newSide(t, &c, postgres, createShop(t, postgres, i))
			must(t, theirs.observer, "ALTER TABLE transfers ADD status text DEFAULT 'applied', "+
				"ADD replayed bool DEFAULT false")
			for seed := range *scriptsFlag {
				compareScript(t, seed, ours, theirs)
			}
		})
	}
}

// side is one server, with the driver under test and a session that sees only what is committed.
type side struct {
	send     driver
	observer *pgx.Conn
}

func newSide(t *testing.T, c *client, s *server, database string) side {
	observer := s.connect(t, database)
	t.Cleanup(func() { observer.Close(context.Background()) })
	if c.program == nil {
		return side{pgxDriver(t, s, database), observer}
	}
	return side{programDriver(t, startProgram(t, c, s, database)), observer}
}

func compareScript(t *testing.T, seed uint64, ours, theirs side) {
	name, steps := generate(seed)
	history := ""
	for _, s := range steps {
		got, want := ours.send(s.juno), theirs.send(s.postgres)
		history += fmt.Sprintf("%q\n\tJuno %v, PostgreSQL %v\n", s.juno, got, want)
		if !got.fits(want, s.keyed) {
			t.Fatalf("seed %d: the last replies differ\n%s", seed, history)
		}
		if got, want := ours.committed(t, name), theirs.committed(t, name); got != want {
			t.Fatalf("seed %d: Juno has %s\nPostgreSQL has %s\n%s", seed, got, want, history)
		}
	}
}

// fits reports whether two replies agree. keyed is as in step.
func (r reply) fits(other reply, keyed bool) bool {
	return slices.Contains(expectedStates, r.Error) && (r.Error == "") == (other.Error == "") &&
		len(r.Cells) == len(other.Cells) && (keyed || slices.Equal(r.Cells, other.Cells))
}

// committed describes the balances, and the payments of a script.
func (s side) committed(t *testing.T, name string) string {
	rows, _ := s.observer.Query(t.Context(), // CollectRows reports the error
		"SELECT concat_ws(' ', memo, source, target, amount::int) FROM transfers "+
			"WHERE memo LIKE $1 ORDER BY 1", name+"%")
	payments, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%s %q", readBalances(t, s.observer), payments)
}

// programDriver drives a program that reads the statements of each step as a line of JSON, and
// prints its reply as another. The line null tells it to connect again.
func programDriver(t *testing.T, p *program) driver {
	return func(statements []statement) (r reply) {
		if statements == nil {
			p.proxy.cut()
		}
		line, _ := json.Marshal(statements) // it has only texts
		printed, _ := p.run(t, string(line))
		if err := json.Unmarshal([]byte(printed), &r); err != nil {
			t.Fatalf("%s: %v", printed, err)
		}
		return r
	}
}

func pgxDriver(t *testing.T, s *server, database string) driver {
	proxy, front := startProxy(t, net.JoinHostPort(s.host, s.port)), &server{}
	front.host, front.port, _ = net.SplitHostPort(proxy.listener.Addr().String())
	conn := front.connect(t, database)
	t.Cleanup(func() { conn.Close(context.Background()) })
	return func(statements []statement) reply {
		if statements == nil {
			proxy.cut()
			conn.Close(t.Context())
			conn = front.connect(t, database)
			return reply{}
		}
		cells, err := sendWithPgx(t.Context(), conn, statements)
		if e, ok := errors.AsType[*pgconn.PgError](err); ok {
			return reply{Error: e.Code}
		} else if err != nil {
			t.Fatal(err)
		}
		return reply{Cells: cells}
	}
}

// sendWithPgx sends a single text without arguments as a simple query, and all else as a batch.
func sendWithPgx(ctx context.Context, conn *pgx.Conn, all []statement) (cells []string, _ error) {
	if len(all) == 1 && all[0].Args == nil {
		results, err := conn.PgConn().Exec(ctx, all[0].Text).ReadAll()
		for _, result := range results {
			for _, row := range result.Rows {
				cells = append(cells, string(row[0]))
			}
		}
		return cells, err
	}
	var batch pgx.Batch
	for _, s := range all {
		var args []any
		for _, arg := range s.Args {
			args = append(args, arg)
		}
		batch.Queue(s.Text, args...).Query(func(rows pgx.Rows) error {
			for rows.Next() {
				row, err := rows.Values()
				if err != nil {
					return err
				}
				cells = append(cells, fmt.Sprint(row[0]))
			}
			return rows.Err()
		})
	}
	err := conn.SendBatch(ctx, &batch).Close()
	return cells, err
}
