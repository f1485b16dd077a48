//go:build linux

package postgres

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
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
	paymentTime        = 2 * time.Second // of one run

	paymentInsert = "INSERT INTO transfers (source, target, amount, currency) " +
		"VALUES ($1, $2, 0.25, 'XXX')"
	paymentUpdate = "UPDATE accounts SET balance = balance + $2 WHERE name = $1"
	paymentWhole  = "WITH " +
		"debit AS (UPDATE accounts SET balance = balance - 0.25 WHERE name = $1), " +
		"credit AS (UPDATE accounts SET balance = balance + 0.25 WHERE name = $2) " + paymentInsert
)

// payment moves 0.25 between two accounts.
type payment func(ctx context.Context, conn *pgx.Conn, from, to string) error

// TestSpeedPayments measures Juno and PostgreSQL in turns, each with many connections.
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
	alternate(t, trial{theirs, payments("plain", payPlain)},
		trial{theirs, payments("single", payWith(paymentWhole))},
		trial{ours, payments("single", payWith(paymentInsert))})
}

// payments is a measure of all connections.
func payments(name string, pay payment) measure {
	return paymentsAmong(paymentAccounts, name, pay)
}

func paymentsAmong(accounts int, name string, pay payment) measure {
	return measure{name, "payments/s", func(s *speedServer) (float64, int, error) {
		for len(s.pool) < paymentConnections {
			conn := s.connect(s.t, "books")
			s.t.Cleanup(func() { _ = conn.Close(context.Background()) })
			s.pool = append(s.pool, conn)
		}
		conns := s.pool
		counts, errs := make([]int, len(conns)), make([]error, len(conns))
		var all sync.WaitGroup
		start := time.Now()
		for i, conn := range conns {
			all.Go(func() {
				draw := rand.New(rand.NewPCG(uint64(i), 0))
				for ; errs[i] == nil && time.Since(start) < paymentTime; counts[i]++ {
					from := draw.IntN(accounts)
					to := (from + 1 + draw.IntN(accounts-1)) % accounts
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
	}}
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
