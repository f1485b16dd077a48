//go:build linux

package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/pgserver"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

// migration is a folder in which docs/develop/MIGRATION.md is followed, and the old system's
// database.
type migration struct {
	t   *testing.T
	dir string
	env []string
}

// TestMigrationGuide follows the guide while PostgreSQL takes payments. The first load is killed,
// and one payment commits after the load, although it is older than some loaded ones. The old
// system resumes after the first switch-over, and changes holds and refunds.
func TestMigrationGuide(t *testing.T) {
	testenv.Long(t)
	m := newMigration(t)
	late := m.connect("late", "BEGIN; SELECT pay(name, 'slow', 1234, now(), 'late') "+
		"FROM accounts WHERE floor_cents < 0 AND currency = 'USD';")
	m.connect("payer", "SELECT pay('world', 'users:7', 9, now(), 'live'), "+
		`sell('users:7', 5, now()), refund(7, 1, now()) \watch 0.05`)
	before := map[string]func(command string){
		"juno import books transfers.csv": m.killDuring,
		"cat > catch-up.sh":               func(string) { fmt.Fprintln(late, `COMMIT; \q`) },
		"cat > from-juno.sql":             func(string) { m.stopWrites() },
		"cat > ended.sql":                 func(string) { m.retriesHolds(2) }, // voided, captured
	}
	page := filepath.Join("..", "..", "docs", "develop", "MIGRATION.md")
	steps := typist.Steps(strings.Join(typist.Blocks(t, page, "console"), ""))
	var switchOver []typist.Step // the steps from the switch-over to the last comparison
	for _, s := range steps {
		for prefix, event := range before {
			if strings.HasPrefix(s.Command, prefix) {
				event(s.Command)
				delete(before, prefix)
			}
		}
		m.follow(s)
		if strings.HasPrefix(s.Command, "cat > from-juno.sql") || switchOver != nil {
			switchOver = append(switchOver, s)
		}
		switch {
		case strings.Contains(s.Command, "read_csv('old.csv'"):
			m.findsDifferences(s.Command)
			m.run("juno shell books --as app -f switch.juno") // as after a crash
		case strings.Contains(s.Command, "read_csv('refundable.csv'"):
			m.findsOtherRefunds(s.Command)
		case strings.Contains(s.Command, "-f resume.juno"):
			m.switchesAgain(switchOver[:len(switchOver)-2], s)
		}
	}
	if len(before) > 0 {
		t.Fatalf("the guide lacks %d of the commands that the test waits for", len(before))
	}
	m.run("juno shell books --as app -f ended.juno") // as after a crash
	m.retriesHolds(0)
	m.run("juno shell books --as app -f owners.juno")
	m.run(`sed -i 's/ books / short /' from-juno.sql &&
		psql -qAt -v ON_ERROR_STOP=1 -f switch.sql > short.juno &&
		cat short.juno owners.juno | juno shell short --as app`)
	m.checkRefundable()
	m.same("books", "SELECT reference, amount * 100, extract(epoch FROM expires_at)::bigint FROM "+
		"pending_entries WHERE state = 'pending' AND currency = 'USD'",
		"SELECT 'hold-' || id, amount_cents, floor(extract(epoch FROM coalesce(expires_at, "+
			"'9000-01-01 00:00Z'))) FROM holds WHERE id IN (1, 2, 4, 6)")
	for _, ledger := range []string{"books", "short"} {
		m.same(ledger, "SELECT name, balance_minor FROM accounts WHERE balance <> 0",
			"SELECT name, balance_cents FROM accounts WHERE balance_cents <> 0")
		m.checkFloors(ledger)
		m.same(ledger, "SELECT currency, pending_debits, floor FROM accounts WHERE "+
			"name = 'wallet'", "VALUES ('JPY', 1500, -300), ('KWD', 1.5, -0.3)")
	}
	m.same("books", "SELECT payment_id, date, tags->>'created_at', tags->>'source.id', "+
		"length(memo) FROM transfers WHERE payment_id LIKE 'pay-%' AND amount > 0",
		"SELECT 'pay-' || id, created_at::date, created_at, metadata->>'id', "+
			"length(description) FROM transfers WHERE amount_cents > 0")
	m.run(`juno shell books --as app -c 'Capture "hold-1"' -c 'Capture "hold-2"'`)
	m.run(`! juno shell books --as acme -c 'post id txn-1 debit acme 1 USD, credit fees 1 USD' \
		&> retry && grep E-ID retry`)
	m.run(`! juno shell books --as app -c 'post debit acme 1 USD, credit fees 1 USD'`)
}

func newMigration(t *testing.T) *migration {
	testenv.Need(t, "psql")
	testenv.Need(t, filepath.Join(pgserver.Programs, "initdb"))
	m := &migration{t: t, dir: t.TempDir()}
	data, err := os.MkdirTemp("", "old-ledger") // the server's user cannot enter t.TempDir
	m.must(err)
	t.Cleanup(func() { m.must(os.RemoveAll(data)) })
	server, err := pgserver.Start(data)
	m.must(err)
	t.Cleanup(func() { m.must(server.Stop()) })
	m.env = append(os.Environ(), "PGHOST=127.0.0.1", "PGPORT="+server.Port, "PGUSER=juno",
		"PGDATABASE=postgres", "PSQLRC="+os.DevNull)
	schema, err := filepath.Abs(filepath.Join("testdata", "old_ledger.sql"))
	m.must(err)
	m.run(`psql -v ON_ERROR_STOP=1 -f "$1"`, schema)
	return m
}

func (m *migration) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m *migration) command(line string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(m.t.Context(), "bash",
		append([]string{"-o", "pipefail", "-c", line, "bash"}, args...)...)
	cmd.Dir, cmd.Env = m.dir, m.env
	return cmd
}

func (m *migration) run(line string, args ...string) string {
	m.t.Helper()
	out, err := m.command(line, args...).CombinedOutput()
	if err != nil {
		m.t.Fatalf("$ %s %q: %v\n%.3000s", line, args, err, out)
	}
	return string(out)
}

func (m *migration) follow(steps ...typist.Step) {
	m.t.Helper()
	for _, s := range steps {
		cmd := m.command(s.Command)
		got, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != s.Code || !typist.Matches(s.Want, string(got)) {
			m.t.Fatalf("$ %s\nprinted (%v)\n%.3000s\nwant %q", s.Command, err, got, s.Want)
		}
	}
}

// switchesAgain lets the old system resume twice, and switches over after each time. The guide's
// step resume has already run once.
func (m *migration) switchesAgain(switchOver []typist.Step, resume typist.Step) {
	// Hold 1 is partly captured, and 2 is raised and extended. Hold 4 loses its deadline,
	// 5 expires, 6 gets a deadline, and 99 is new.
	m.changeOldSystem(`SELECT pay('users:1', 'acme', 1000, now(), 'capture');
		UPDATE holds SET amount_cents = amount_cents - 1000 WHERE id = 1;
		UPDATE holds SET amount_cents = 750, expires_at = now() + '9 days' WHERE id = 2;
		UPDATE holds SET expires_at = NULL WHERE id = 4;
		UPDATE holds SET expires_at = now() WHERE id = 5;
		UPDATE holds SET expires_at = now() + '2 days' WHERE id = 6;
		INSERT INTO holds VALUES (99, 'acme', 'world', 5, 'USD', NULL, 'open');
		SELECT refund(64, 98, now()), refund(65, 7, now()), refund_sale(20, 3, 1, now())`)
	m.follow(switchOver...)
	m.follow(resume)
	m.changeOldSystem(`UPDATE holds SET state = 'voided' WHERE id = 99;
		SELECT refund(64, 1, now())`)
	m.follow(switchOver...)
}

// changeOldSystem runs statements in the old system, and updates its held amounts.
func (m *migration) changeOldSystem(statements string) {
	m.run(`psql -v ON_ERROR_STOP=1 -c "$1" -c "$2"`, statements, `UPDATE accounts a SET held_cents =
		(SELECT coalesce(sum(amount_cents), 0) FROM holds WHERE from_account = name AND
		currency = a.currency AND state = 'open' AND (expires_at > now()) IS NOT FALSE)`)
}

// connect starts a session of the old system, and waits for the first row of its statements.
func (m *migration) connect(name, statements string) io.Writer {
	cmd := m.command("PGAPPNAME=$1 exec psql -qAt -v ON_ERROR_STOP=1", name)
	in, err := cmd.StdinPipe()
	m.must(err)
	out, err := cmd.StdoutPipe()
	m.must(err)
	m.must(cmd.Start())
	m.t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test kills it
	fmt.Fprintln(in, statements)
	_, err = bufio.NewReader(out).ReadString('\n')
	m.must(err)
	return in
}

func (m *migration) stopWrites() {
	ask := func(query string) string { return m.run(`psql -Atc "$1"`, query) }
	m.must(testcluster.Until("the late payment", func() bool {
		return ask("SELECT 1 FROM transfers WHERE description = 'late'") != ""
	}))
	const stop = "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity " +
		"WHERE application_name = 'payer'"
	if got := ask(stop); got != "t\n" {
		m.t.Fatalf("the old system was not paying until the switch: %q", got)
	}
}

// killDuring kills an import when its log has a payment of the second atomic part.
func (m *migration) killDuring(command string) {
	cmd := m.command("exec " + command)
	m.must(cmd.Start())
	m.must(testcluster.Until("a part of the history", func() bool {
		segments, _ := filepath.Glob(filepath.Join(m.dir, "books", "log", "*"))
		for _, name := range segments {
			if log, _ := os.ReadFile(name); bytes.Contains(log, []byte(`"pay-300"`)) {
				return true
			}
		}
		return false
	}))
	m.must(cmd.Process.Kill())
	m.t.Log(cmd.Wait(), m.run("juno shell books -c 'SELECT count(*) FROM journal'"))
}

// findsDifferences gives the guide's comparison a wrong balance, hold and floor, a missing account
// and a further one.
func (m *migration) findsDifferences(comparison string) {
	m.run(`awk -F, -v OFS=, '/^users:1,/ { $3++ } /^users:2,/ { $4++ } /^users:3,/ { $5 = "" }
		/^users:4,/ { $1 = "ghost" } 1' old.csv > wrong.csv`)
	got := m.run(strings.Replace(comparison, "old.csv", "wrong.csv", 1))
	if strings.Count(got, ",USD,") != 5 {
		m.t.Errorf("want five differences, got\n%s", got)
	}
}

// findsOtherRefunds gives the guide's comparison a wrong refundable amount, a payment that only
// Juno has refunded, and one that only the old system has.
func (m *migration) findsOtherRefunds(comparison string) {
	m.run(`awk -F, -v OFS=, '/^txn-20,/ { $2++ } /^pay-62,/ { $1 = "pay-1" } 1' refundable.csv \
		> wrong.csv`)
	got := m.run(strings.Replace(comparison, "refundable.csv", "wrong.csv", 1))
	if strings.Count(got, "\npay-")+strings.Count(got, "\ntxn-") != 3 {
		m.t.Errorf("want three differences, got\n%s", got)
	}
}

// checkRefundable tries to refund all that the old system has left of each refunded transfer, and
// a cent more. It does not rely on the column refunded, which the guide's comparison reads.
func (m *migration) checkRefundable() {
	const trials = `SELECT format('EXPLAIN CALL Reverse id "pay-%s" amount %s USD;', id,
		cents * 0.01) FROM transfers, (VALUES (0), (1)) v (more), LATERAL
		(SELECT amount_cents - refunded_cents + more) l (cents)
		WHERE refunded_cents > 0 AND cents > 0 AND more = `
	for more, want := range []int{0, 6} {
		got := m.run(`psql -Atc "$1" | juno shell books --as app --format csv`,
			trials+fmt.Sprint(more))
		refused := strings.Count(got, "code,E-EXCESS") + strings.Count(got, "code,E-REVERSED")
		if got == "" || refused != want || strings.Count(got, "\ncode,") != want {
			m.t.Errorf("want %d refused refunds, got\n%.3000s", want, got)
		}
	}
}

// retriesHolds tries a new hold under the reference of each of the old system's, and wants all but
// some of them to be refused for their reference.
func (m *migration) retriesHolds(accepted int) {
	const trials = `SELECT format('EXPLAIN CALL Post ref "hold-%s" pending debit "world" 1 USD, ' ||
		'credit "fees" 1 USD;', id) FROM holds`
	const holds = 10
	got := m.run(`psql -Atc "$1" | juno shell books --as app --format csv`, trials)
	if refused := holds - accepted; strings.Count(got, "code,E-REFERENCE") != refused ||
		strings.Count(got, "\ncode,") != refused {
		m.t.Errorf("want %d refused holds, got\n%.3000s", refused, got)
	}
}

// same compares the rows of a query of Juno with those of one of PostgreSQL.
func (m *migration) same(ledger, ours, theirs string) {
	m.t.Helper()
	m.run(`juno shell "$1" --format csv -c "$2" | tail -n +2 | sort > ours &&
		psql --csv -tc "$3" | sort | diff ours - && test -s ours`, ledger, ours, theirs)
}

// checkFloors tries to pay from each wallet all that the old system allows, and a cent more.
func (m *migration) checkFloors(ledger string) {
	const trials = `SELECT format(
		'EXPLAIN CALL Post debit %s %s USD, credit "world" %2$s USD AS %s;',
		to_json(name), (balance_cents - held_cents - floor_cents + more) * 0.01,
		coalesce(owner, 'app')) FROM accounts, (VALUES (0), (1)) v (more)
		WHERE name <> 'world' AND currency = 'USD'`
	const wallets = 65
	got := m.run(`psql -Atc "$2" | juno shell "$1" --as app --format csv`, ledger, trials)
	if strings.Count(got, "code,E-FUNDS") != wallets || strings.Count(got, "\ncode,") != wallets {
		m.t.Errorf("%s: want a refusal for each of %d wallets, got\n%.3000s", ledger, wallets, got)
	}
}
