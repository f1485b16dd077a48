//go:build linux

package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const (
	wallets = 1000
	// walletHistory gives each wallet a full page of postings.
	walletHistory = "SELECT 'a' || (i % 1000), 'a' || ((i + 7) % 1000), 0.25, 'XXX', 'old' || i " +
		"FROM generate_series(1, 10000) i"
	// walletSchema has checked balances, unique references, running balances and holds.
	walletSchema = `
		CREATE TABLE accounts (name text PRIMARY KEY, balance numeric,
			available numeric CHECK (available >= 0)) WITH (fillfactor = 70);
		CREATE TABLE transfers (log_index bigserial PRIMARY KEY, source text, target text,
			amount numeric, currency text, reference text UNIQUE, held numeric DEFAULT 0);
		CREATE TABLE postings (account text, log_index bigint, op int, date date, reference text,
			side text, amount numeric, balance_after numeric, PRIMARY KEY (account, log_index, op));
		CREATE TABLE holds (reference text PRIMARY KEY, source text, target text, amount numeric,
			until timestamptz, state text);
		CREATE FUNCTION pay() RETURNS trigger LANGUAGE plpgsql AS $$
		DECLARE who text; op int; delta numeric; total numeric;
		BEGIN
			FOREACH who IN ARRAY -- in this order, against deadlocks
				ARRAY[least(NEW.source, NEW.target), greatest(NEW.source, NEW.target)] LOOP
				op := (who = NEW.target)::int;
				delta := (2 * op - 1) * NEW.amount;
				UPDATE accounts SET balance = balance + delta,
					available = available + delta + (1 - op) * NEW.held
					WHERE name = who RETURNING balance INTO total;
				INSERT INTO postings VALUES (who, NEW.log_index, op, current_date, NEW.reference,
					substr('DC', op + 1, 1), NEW.amount, total);
			END LOOP;
			RETURN NULL;
		END $$;
		CREATE TRIGGER pay AFTER INSERT ON transfers FOR EACH ROW EXECUTE FUNCTION pay();
		INSERT INTO accounts SELECT 'a' || i, 1e6, 1e6 FROM generate_series(0, 999) i`
	walletAccounts = "INSERT INTO accounts (name, floor, currency) " +
		"SELECT 'a' || i, -1000000, 'XXX' FROM generate_series(0, 999) i"
)

// walletMix is a payment, a balance, the latest 20 postings, a hold and its capture.
func walletMix(name, hold, capture string) measure {
	mix := func(ctx context.Context, conn *pgx.Conn, from, to string) error {
		run := func(statement string, args ...any) error {
			_, err := conn.Exec(ctx, statement, args...)
			return err
		}
		held := rand.Text()
		return errors.Join(run(transactionInsert, from, to, rand.Text()),
			run("SELECT balance, available FROM accounts WHERE name = $1", from),
			run("SELECT log_index, date, reference, side, amount, balance_after FROM postings "+
				"WHERE account = $1 ORDER BY log_index DESC, op DESC LIMIT 20", from),
			run(hold, held, from, to), run(capture, held, rand.Text()))
	}
	m := paymentsAmong(wallets, name, mix)
	m.unit = "mixes/s"
	return m
}

// TestSpeedWallet measures PostgreSQL, one node and four nodes in turns.
func TestSpeedWallet(t *testing.T) {
	if *speedFlag == "" {
		t.Skip("only with -speed")
	}
	const hold = "CALL Post ref $1 pending for 7 days debit $2 1 XXX, credit $3 1 XXX"
	const capture = "CALL Capture $1 ref $2"
	theirs := &speedServer{server: startPostgres(t, "fsync=on"), t: t}
	one, four := startNodes(t, 1), startNodes(t, 4)
	for s, schema := range map[*speedServer]string{
		theirs: walletSchema, one: walletAccounts, four: walletAccounts,
	} {
		s.conn = s.connect(t, "books")
		must(t, s.conn, schema)
		must(t, s.conn, "INSERT INTO transfers (source, target, amount, currency, reference) "+
			walletHistory)
	}
	must(t, theirs.conn, "VACUUM ANALYZE accounts, transfers, postings")
	alternate(t, trial{theirs, walletMix("wallet",
		`WITH held AS (UPDATE accounts SET available = available - 1 WHERE name = $2)
		INSERT INTO holds VALUES ($1, $2, $3, 1, now() + interval '7 days', 'pending')`,
		`WITH h AS (UPDATE holds SET state = 'captured' WHERE reference = $1 AND state = 'pending'
			RETURNING *) INSERT INTO transfers (source, target, amount, currency, reference, held)
		SELECT source, target, amount, 'XXX', $2, amount FROM h`)},
		trial{one, walletMix("wallet", hold, capture)},
		trial{four, walletMix("wallet-cluster", hold, capture)})
}

// startNodes starts the gateway of a new ledger, which is a cluster if it has several nodes.
func startNodes(t *testing.T, count int) *speedServer {
	program, dir, s := testenv.Juno(t), filepath.Join(t.TempDir(), "books"), &speedServer{t: t}
	args, target := []string{"init", dir, "--clients", "bank"}, dir
	if count > 1 {
		args = append(args, "--nodes", fmt.Sprint(count), "--listen", testcluster.Address(t, count))
		target = "--connect=" + dir
	}
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for i := 1; count > 1 && i <= count; i++ {
		node := exec.Command(program, "server", filepath.Join(dir, fmt.Sprint("node", i)))
		testcluster.Serve(t, node, "")
		s.nodes = append(s.nodes, strconv.Itoa(node.Process.Pid))
	}
	s.server = startJuno(t, program, target, "--sign-as", "bank")
	return s
}
