//go:build linux

package postgres

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testenv"
)

// preparedStatements have an account in $1 and $2, and a number in $3.
var preparedStatements = []string{
	"SELECT balance::int FROM accounts WHERE name = $1 AND balance > 0",
	"SELECT reference, amount::int FROM transfers WHERE source = $1 OR target = $1 " +
		"ORDER BY log_index DESC LIMIT $3",
	"SELECT reference FROM transfers WHERE target = $1 ORDER BY amount DESC, reference LIMIT $3",
	"SELECT source, target FROM transfers WHERE reference = 'r' || $3::bigint",
	"SELECT name, upper($2) FROM accounts WHERE name IN ($1, $2) AND balance > 0 ORDER BY 1",
	"SELECT reference FROM transfers WHERE reference IN " +
		"('r' || $3::bigint, 'r' || 2 * $3::bigint, 'r1', 'r2', 'r3') ORDER BY 1",
	"SELECT t.reference, a.balance::int FROM transfers t JOIN accounts a ON a.name = t.target " +
		"WHERE t.source = $1 AND a.balance > $3::bigint ORDER BY t.log_index DESC LIMIT 5",
	"SELECT t.reference, a.name FROM transfers t LEFT JOIN accounts a ON a.name = t.source " +
		"AND a.name <> $2 WHERE t.target = $1 ORDER BY t.log_index DESC LIMIT 5",
	"SELECT (timestamptz '2024-03-01 23:30Z' + $3::bigint * interval '1 hour')::text, name " +
		"FROM accounts WHERE name = $1 AND balance > 0",
}

// bobsRows lets the role bob see in PostgreSQL what a token for the account bob sees in Juno.
const bobsRows = `CREATE ROLE bob LOGIN;
	CREATE SCHEMA bob AUTHORIZATION bob;
	CREATE VIEW bob.accounts AS SELECT * FROM public.accounts WHERE name = 'bob';
	CREATE VIEW bob.transfers AS SELECT log_index, reference, amount,
		CASE source WHEN 'bob' THEN source END AS source,
		CASE target WHEN 'bob' THEN target END AS target
		FROM public.transfers WHERE 'bob' IN (source, target);
	GRANT SELECT ON bob.accounts, bob.transfers TO bob`

// TestClientsPrepared runs prepared statements again and again, with other arguments, readers and
// time zones, and with payments and transactions in between. Juno must give PostgreSQL's rows.
func TestClientsPrepared(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	program, postgres := testenv.Juno(t), startPostgres(t)
	tokens := filepath.Join(t.TempDir(), "tokens")
	owner := issueToken(t, program, tokens, "owner", "admin")
	bob := issueToken(t, program, tokens, "bob", "read", "--accounts", "bob")
	juno := startShop(t, program, makeShop(t, program), "--tokens", tokens)
	database := createShop(t, postgres, 0)
	theirs := []*pgx.Conn{login(t, postgres, "owner", database)}
	must(t, theirs[0], bobsRows)
	// Juno has a transfer for the issuance of alice's money.
	must(t, theirs[0], `SET session_replication_role = replica;
		INSERT INTO transfers (reference, source, target, amount, currency)
		VALUES (NULL, 'sys:issuance', 'alice', 100, 'USD');
		INSERT INTO accounts VALUES ('sys:issuance', 'USD', 0);
		RESET session_replication_role`)
	theirs = append(theirs, login(t, postgres, "bob", database))
	ours := []*pgx.Conn{login(t, juno, "owner:"+owner, "shop"), login(t, juno, "bob:"+bob, "shop")}
	both := func(reader int, text string, args ...any) {
		t.Helper()
		got := preparedRows(t, ours[reader], text, args)
		want := preparedRows(t, theirs[reader], text, args)
		if got != want {
			t.Fatalf("%s with %v, for reader %d: %s, want %s", text, args, reader, got, want)
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	name := func() string { return []string{"alice", "bob", "carol"}[random.IntN(3)] }
	for i := range 60 {
		both(0, "BEGIN")
		both(0, "INSERT INTO transfers (source, target, amount, currency, reference) "+
			"VALUES ('alice', $1, 1, 'USD', $2)", []string{"bob", "carol"}[i%2], fmt.Sprint("r", i))
		for range 20 {
			reader, text := random.IntN(2), preparedStatements[random.IntN(len(preparedStatements))]
			if random.IntN(10) == 0 {
				both(reader, "SET timezone = "+[]string{"'UTC'", "'Asia/Tokyo'"}[random.IntN(2)])
			}
			// The first column gives every statement all three parameters.
			text = strings.Replace(text, " FROM ",
				", concat($1::text, $2::text, $3::bigint) FROM ", 1)
			both(reader, text, name(), name(), random.IntN(12))
		}
		both(0, []string{"COMMIT", "COMMIT", "ROLLBACK"}[random.IntN(3)])
	}
}

// issueToken appends a token's line to a file, and returns its secret.
func issueToken(t *testing.T, program, file string, words ...string) string {
	t.Helper()
	lines, err := os.OpenFile(file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	defer lines.Close()
	var said strings.Builder
	run := exec.CommandContext(t.Context(), program, append([]string{"token"}, words...)...)
	run.Stdout, run.Stderr = lines, &said
	if err := run.Run(); err != nil {
		t.Fatalf("%v\n%s", err, &said)
	}
	fields := strings.Fields(said.String())
	return fields[len(fields)-1]
}

// login connects as a user, whose name may be followed by a colon and a password.
func login(t *testing.T, s *server, user, database string) *pgx.Conn {
	t.Helper()
	conn, err := pgx.Connect(t.Context(),
		fmt.Sprintf("postgres://%s@%s/%s", user, net.JoinHostPort(s.host, s.port), database))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close(context.Background()) })
	return conn
}

// preparedRows runs a statement, which pgx prepares once for each connection.
func preparedRows(t *testing.T, conn *pgx.Conn, text string, args []any) string {
	t.Helper()
	rows, _ := conn.Query(t.Context(), text, args...) // CollectRows reports the error
	all, err := pgx.CollectRows(rows, pgx.CollectableRow.Values)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return fmt.Sprint(all)
}
