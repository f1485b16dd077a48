//go:build linux

package postgres

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const (
	walletHistory = "INSERT INTO transfers (source, target, amount, currency, reference) " +
		"SELECT 'a' || (i %% %[1]d), 'a' || ((i + 7) %% %[1]d), 0.25, 'XXX', 'old' || i " +
		"FROM generate_series(%d, %d) i"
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
		INSERT INTO accounts SELECT 'a' || i, 1e6, 1e6 FROM generate_series(0, %d) i`
	walletAccounts = "INSERT INTO accounts (name, floor, currency) " +
		"SELECT 'a' || i, -1000000, 'XXX' FROM generate_series(0, %d) i"
)

// walletMix is a payment, a balance, the latest 20 postings, a hold and its capture.
func walletMix(name string, wallets int, hold, capture string) measure {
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

// TestSpeedWallet measures PostgreSQL, one node and four nodes in turns. The latest postings of the
// large books do not fit into Juno's caches.
func TestSpeedWallet(t *testing.T) {
	if *speedFlag == "" {
		t.Skip("only with -speed: make bench PARTS=wallet")
	}
	const small, large = 1000, 20_000
	alternate(t, postgresWallets(t, "wallet", small),
		junoWallets(startNodes(t, 1, false), "wallet", small),
		junoWallets(startNodes(t, 4, true), "wallet-node", small),
		junoWallets(startNodes(t, 4, false), "wallet-gateway", small),
		postgresWallets(t, "wallet-large", large),
		junoWallets(startNodes(t, 1, false), "wallet-large", large))
}

func postgresWallets(t *testing.T, name string, wallets int) trial {
	s := &speedServer{server: startPostgres(t, "fsync=on"), t: t}
	s.fillWallets(walletSchema, wallets)
	must(t, s.conn, "VACUUM ANALYZE accounts, transfers, postings")
	return trial{s, walletMix(name, wallets,
		`WITH held AS (UPDATE accounts SET available = available - 1 WHERE name = $2)
		INSERT INTO holds VALUES ($1, $2, $3, 1, now() + interval '7 days', 'pending')`,
		`WITH h AS (UPDATE holds SET state = 'captured' WHERE reference = $1 AND state = 'pending'
			RETURNING *) INSERT INTO transfers (source, target, amount, currency, reference, held)
		SELECT source, target, amount, 'XXX', $2, amount FROM h`)}
}

func junoWallets(s *speedServer, name string, wallets int) trial {
	s.fillWallets(walletAccounts, wallets)
	return trial{s, walletMix(name, wallets,
		"CALL Post ref $1 pending for 7 days debit $2 1 XXX, credit $3 1 XXX",
		"CALL Capture $1 ref $2")}
}

// fillWallets opens the wallets, and gives each a full page of postings. The schema has a verb for
// the number of the last wallet.
func (s *speedServer) fillWallets(schema string, wallets int) {
	const rowsAtOnce = 10_000
	s.conn = s.connect(s.t, "books")
	must(s.t, s.conn, fmt.Sprintf(schema, wallets-1))
	for done := 0; done < 10*wallets; done += rowsAtOnce {
		must(s.t, s.conn, fmt.Sprintf(walletHistory, wallets, done+1, done+rowsAtOnce))
	}
}

// startNodes starts a new ledger, which is a cluster if it has several nodes. A gateway serves it,
// or with ownPort the first node itself.
func startNodes(t *testing.T, count int, ownPort bool) *speedServer {
	program, dir, s := testenv.Juno(t), filepath.Join(t.TempDir(), "books"), &speedServer{t: t}
	args, target := []string{"init", dir, "--clients", "bank"}, dir
	if count > 1 {
		args = append(args, "--nodes", fmt.Sprint(count), "--listen", testcluster.Address(t, count))
		target = "--connect=" + dir
	}
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for i := count; count > 1 && i >= 1; i-- {
		path := filepath.Join(dir, fmt.Sprint("node", i))
		if ownPort && i == 1 {
			s.server = startOwnNode(t, program, dir, path)
			return s
		}
		node := exec.Command(program, "server", path)
		testcluster.Serve(t, node, "")
		s.nodes = append(s.nodes, strconv.Itoa(node.Process.Pid))
	}
	s.server = startJuno(t, program, target, "--sign-as", "bank")
	return s
}

// startOwnNode gives a node the key of the client bank, and starts it with a PostgreSQL port.
func startOwnNode(t *testing.T, program, clients, path string) *server {
	key, err := os.ReadFile(filepath.Join(clients, "keys", "bank.key"))
	if err = errors.Join(err, os.MkdirAll(filepath.Join(path, "keys"), 0o700),
		os.WriteFile(filepath.Join(path, "keys", "bank.key"), key, 0o600)); err != nil {
		t.Fatal(err)
	}
	s, address := &server{name: "Juno"}, testcluster.Address(t, 1)
	s.host, s.port, _ = net.SplitHostPort(address)
	node := exec.Command(program, "server", path, "--pg", address, "--sign-as", "bank")
	s.process = start(t, node, "psql postgresql:")
	wait := exec.Command(program, "status", "--connect", clients, "--wait", "1m")
	if out, err := wait.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return s
}
