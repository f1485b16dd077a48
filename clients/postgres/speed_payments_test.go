//go:build linux

package postgres

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testenv"
)

const (
	paymentConnections = 32
	paymentAccounts    = 100_000         // so many that PostgreSQL seldom waits for a row lock
	paymentTime        = 3 * time.Second // of one run

	paymentsText = `## Concurrent payments

%d connections each make one durable payment at a time between %d accounts, with prepared
statements. Juno runs one INSERT, which the gateway signs. PostgreSQL runs two UPDATEs of
balances with a CHECK constraint and the same INSERT: between BEGIN and COMMIT, and as a single
statement.

`

	paymentInsert = "INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ($1, $2, 0.25, 'XXX')"
	paymentUpdate = "UPDATE accounts SET balance = balance + $2 WHERE name = $1"
	paymentWhole  = "WITH " +
		"debit AS (UPDATE accounts SET balance = balance - 0.25 WHERE name = $1), " +
		"credit AS (UPDATE accounts SET balance = balance + 0.25 WHERE name = $2) " + paymentInsert
)

// payment moves 0.25 between two accounts.
type payment func(ctx context.Context, conn *pgx.Conn, from, to string) error

// TestSpeedPayments measures Juno and PostgreSQL in turns, and writes its section of the page.
func TestSpeedPayments(t *testing.T) {
	if *speedFlag == "" {
		t.Skip("only with -speed: make bench PARTS=postgres")
	}
	program, dir := testenv.Juno(t), filepath.Join(t.TempDir(), "books")
	fillSpeed(t, dir, paymentAccounts, 0)
	theirs := &speedServer{server: startPostgres(t, "fsync=on"), t: t}
	must(t, theirs.connect(t, "books"), fmt.Sprintf(`
		CREATE TABLE accounts (name text PRIMARY KEY, balance numeric CHECK (balance >= 0));
		CREATE TABLE transfers (id bigserial PRIMARY KEY, source text, target text,
			amount numeric, currency text, committed_at timestamptz DEFAULT now());
		INSERT INTO accounts SELECT 'a' || i, 1000000 FROM generate_series(0, %d) i;
		ANALYZE`, paymentAccounts-1))
	ours := &speedServer{server: startJuno(t, program, dir, "--sign-as", "operator"), t: t}
	servers := []*speedServer{theirs, theirs, ours}
	samples := make([][]sample, len(servers))
	for run := range *runsFlag + 1 { // the first one warms up
		for i, pay := range []payment{payPlain, payWith(paymentWhole), payWith(paymentInsert)} {
			one, err := servers[i].payments(pay)
			if err != nil {
				t.Fatalf("%s: %v", servers[i].name, err)
			}
			t.Logf("%d %-10s %.5g payments/s, processor %.3g µs", run, servers[i].name, one.value,
				one.processor)
			if run > 0 {
				samples[i] = append(samples[i], one)
			}
		}
	}
	writeSection(t,
		fmt.Sprintf(paymentsText, paymentConnections, paymentAccounts)+
			speedTable([]measure{
				{name: "against a plain transaction", unit: "payments/s", least: 2},
				{name: "against a single statement", unit: "payments/s", least: 2},
			}, [][2][]sample{{samples[0], samples[2]}, {samples[1], samples[2]}}))
}

func writeSection(t *testing.T, text string) {
	if err := os.WriteFile(*speedFlag, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// payments measures one run of all connections.
func (s *speedServer) payments(pay payment) (sample, error) {
	conns := make([]*pgx.Conn, paymentConnections)
	for i := range conns {
		conns[i] = s.connect(s.t, "books")
		defer conns[i].Close(context.Background())
	}
	return s.sample(&measure{run: func(*speedServer) (float64, int, error) {
		counts, errs := make([]int, len(conns)), make([]error, len(conns))
		var all sync.WaitGroup
		start := time.Now()
		for i, conn := range conns {
			all.Go(func() {
				draw := rand.New(rand.NewPCG(uint64(i), 0))
				for ; errs[i] == nil && time.Since(start) < paymentTime; counts[i]++ {
					from := draw.IntN(paymentAccounts)
					to := (from + 1 + draw.IntN(paymentAccounts-1)) % paymentAccounts
					errs[i] = pay(context.Background(), conn, "a"+strconv.Itoa(from),
						"a"+strconv.Itoa(to))
				}
			})
		}
		all.Wait()
		total := 0
		for _, n := range counts {
			total += n
		}
		return float64(total) / time.Since(start).Seconds(), total, errors.Join(errs...)
	}})
}

// payWith pays with one statement.
func payWith(statement string) payment {
	return func(ctx context.Context, conn *pgx.Conn, from, to string) error {
		_, err := conn.Exec(ctx, statement, from, to)
		return err
	}
}

func payPlain(ctx context.Context, conn *pgx.Conn, from, to string) error {
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		_, errFrom := tx.Exec(ctx, paymentUpdate, from, "-0.25")
		_, errTo := tx.Exec(ctx, paymentUpdate, to, "0.25")
		_, err := tx.Exec(ctx, paymentInsert, from, to)
		return errors.Join(errFrom, errTo, err)
	})
}
