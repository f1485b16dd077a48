//go:build linux

package postgres

import (
	"context"
	"crypto/rand"
	"fmt"
	random "math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testenv"
)

const (
	transactionInsert = "INSERT INTO transfers (source, target, amount, currency, reference) " +
		"VALUES ($1, $2, 0.25, 'XXX', $3)"
	transactionSchema = `
		CREATE TABLE accounts (name text PRIMARY KEY, balance numeric CHECK (balance >= 0));
		CREATE TABLE transfers (id bigserial PRIMARY KEY, source text, target text, amount numeric,
			currency text, reference text UNIQUE, committed_at timestamptz DEFAULT now());
		CREATE INDEX ON transfers (source);
		CREATE INDEX ON transfers (target);
		CREATE FUNCTION pay() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			UPDATE accounts SET balance = balance - NEW.amount WHERE name = NEW.source;
			UPDATE accounts SET balance = balance + NEW.amount WHERE name = NEW.target;
			RETURN NULL; END $$;
		CREATE TRIGGER pay AFTER INSERT ON transfers FOR EACH ROW EXECUTE FUNCTION pay();
		INSERT INTO accounts SELECT 'a' || i, 1000000 FROM generate_series(0, %d) i;
		ANALYZE`
	insertsAtOnce = 100
)

var transactionMeasures = []measure{
	{
		name: "transaction", unit: "payments/s",
		run: func(s *speedServer) (float64, int, error) { return s.repeat(insertInTransaction) },
	},
	{
		name: "batch", unit: "payments/s",
		run: func(s *speedServer) (float64, int, error) { return s.repeat(insertInBatch) },
	},
}

// TestSpeedTransactions measures Juno and PostgreSQL in turns, each with one connection.
func TestSpeedTransactions(t *testing.T) {
	if *speedFlag == "" {
		t.Skip("only with -speed: make bench PARTS=postgres")
	}
	program, dir := testenv.Juno(t), filepath.Join(t.TempDir(), "books")
	fillSpeed(t, dir, paymentAccounts, 0)
	servers := [2]*speedServer{
		{server: startPostgres(t, "fsync=on"), t: t},
		{server: startJuno(t, program, dir, "--sign-as", "operator"), t: t},
	}
	for _, s := range servers {
		s.conn = s.connect(t, "books")
	}
	must(t, servers[0].conn, fmt.Sprintf(transactionSchema, paymentAccounts-1))
	var trials []trial
	for _, m := range transactionMeasures {
		trials = append(trials, trial{servers[0], m}, trial{servers[1], m})
	}
	alternate(t, trials...)
}

// repeat measures one run of a function that makes insertsAtOnce payments.
func (s *speedServer) repeat(pay func(context.Context, *pgx.Conn) error) (float64, int, error) {
	start, n := time.Now(), 0
	for ; time.Since(start) < paymentTime; n += insertsAtOnce {
		if err := pay(context.Background(), s.conn); err != nil {
			return 0, 0, err
		}
	}
	return float64(n) / time.Since(start).Seconds(), n, nil
}

func drawPayment() []any {
	account := func() string { return fmt.Sprint("a", random.IntN(paymentAccounts)) }
	return []any{account(), account(), rand.Text()}
}

func insertInTransaction(ctx context.Context, conn *pgx.Conn) error {
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) (err error) {
		for i := 0; i < insertsAtOnce && err == nil; i++ {
			_, err = tx.Exec(ctx, transactionInsert, drawPayment()...)
		}
		return err
	})
}

func insertInBatch(ctx context.Context, conn *pgx.Conn) error {
	var batch pgx.Batch
	for range insertsAtOnce {
		batch.Queue(transactionInsert, drawPayment()...)
	}
	return conn.SendBatch(ctx, &batch).Close()
}
