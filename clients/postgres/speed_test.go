//go:build linux

package postgres

import (
	"context"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno"
	"juno/datadir"
	"juno/internal/bench/stats"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

var (
	speedFlag = flag.String("speed", "", "measure both servers, and write this `file`")
	rowsFlag  = flag.Int("rows", 200_000, "how many transfers there are to measure")
	runsFlag  = flag.Int("runs", 3, "how often everything is measured")
	onlyFlag  = flag.String("only", "", "measure what has this `text` in its name alone")
)

const (
	speedAccounts = 1000
	insertRows    = 1000
	runTime       = time.Second // of one run of short statements
)

// measure is a number that both servers have.
type measure struct {
	name string
	unit string
	// run also says how many rows or queries there were.
	run func(s *speedServer) (value float64, units int, err error)
}

// speedServer is a server that is measured, with a connection.
type speedServer struct {
	*server
	t     *testing.T
	conn  *pgx.Conn
	pool  []*pgx.Conn // kept between runs, so that only the warm-up pays for starting them
	nodes []string    // the process ids of a gateway's cluster
	table string      // of accounts, as the prepared query reads it
	past  string      // of accounts at an old index
}

var measures = []measure{
	{
		name: "balance", unit: "µs",
		run: func(s *speedServer) (float64, int, error) { return s.point(s.table) },
	},
	{
		name: "past", unit: "µs",
		run: func(s *speedServer) (float64, int, error) { return s.point(s.past) },
	},
	{name: "copy", unit: "rows/s", run: (*speedServer).copyOut},
	{name: "insert", unit: "rows/s", run: (*speedServer).insert},
}

// TestSpeed measures Juno and PostgreSQL in turns, on one machine.
func TestSpeed(t *testing.T) {
	if *speedFlag == "" {
		t.Skip("only with -speed: make bench PARTS=postgres-reads")
	}
	program, dir := testenv.Juno(t), filepath.Join(t.TempDir(), "books")
	half := fillSpeed(t, dir, speedAccounts, *rowsFlag)
	postgres := startPostgres(t, "fsync=on")
	conn := postgres.connect(t, "books")
	must(t, conn, "CREATE ROLE auditor LOGIN; CREATE ROLE alice LOGIN")
	copyBooks(t, conn, "public", dir, 0, "accounts", "transfers")
	must(t, conn, `CREATE INDEX ON accounts (name); CREATE INDEX ON transfers (source);
		CREATE SEQUENCE names START 1000000000;
		ALTER TABLE transfers ALTER transfer_id SET DEFAULT 'n' || nextval('names'),
			ALTER log_index SET DEFAULT nextval('names'), ALTER op SET DEFAULT 0,
			ALTER kind SET DEFAULT 'transfer', ALTER actor SET DEFAULT 'operator',
			ALTER committed_at SET DEFAULT now(), ALTER date SET DEFAULT current_date,
			ALTER entry SET DEFAULT 0, ALTER payment_id SET DEFAULT 'p' || currval('names');
		GRANT ALL ON ALL TABLES IN SCHEMA public TO auditor`)
	must(t, conn, "VACUUM ANALYZE")
	both := [2]*speedServer{
		{server: postgres, t: t, conn: conn, table: "accounts", past: "accounts"},
		{
			server: startJuno(t, program, dir, "--sign-as", "operator"), t: t, table: "accounts",
			past: fmt.Sprintf("accounts AS OF %d", half),
		},
	}
	both[1].conn = both[1].connect(t, "books")
	var trials []trial
	for _, m := range measures {
		if strings.Contains(m.name, *onlyFlag) {
			trials = append(trials, trial{both[0], m}, trial{both[1], m})
		}
	}
	alternate(t, trials...)
}

// trial is a measure of one server.
type trial struct {
	on *speedServer
	measure
}

// alternate runs the trials in turns, and writes their results with the servers' CPU time.
func alternate(t *testing.T, trials ...trial) {
	var results stats.Results
	for run := range *runsFlag + 1 {
		for _, trial := range trials {
			name := strings.ToLower(trial.on.name) + "/" + trial.name
			value, processor, err := trial.on.sample(&trial.measure)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			t.Logf("%d %s: %.5g %s, processor %.3g µs", run, name, value, trial.unit, processor)
			if run > 0 { // the first one warms up
				results.Add(name, trial.unit, value)
				results.Add(name+"/cpu", "µs each", processor)
			}
		}
	}
	if err := results.WriteFile(*speedFlag); err != nil {
		t.Fatal(err)
	}
}

// fillSpeed makes a ledger with many transfers, and returns an entry in the middle of them.
func fillSpeed(t *testing.T, dir string, accounts, rows int) juno.Index {
	t.Helper()
	if _, err := datadir.Create(dir, datadir.Options{Open: true}); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(dir, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer ledger.Close()
	client, err := ledger.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for i := range accounts {
		texts = append(texts, fmt.Sprintf("CreateAccount a%d", i),
			fmt.Sprintf("AdjustAccount a%d 1000000%%1", i))
	}
	var half juno.Index
	for done := 0; ; {
		outcomes, err := client.SubmitEach(t.Context(), texts, juno.Batch, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range outcomes {
			if o.Result.Status != juno.StatusOK {
				t.Fatalf("%+v", o.Result)
			}
		}
		if half == 0 && done >= rows/2 {
			half = outcomes[0].Index
		}
		if done >= rows {
			return half
		}
		texts = texts[:0]
		for range min(8000, rows-done) {
			texts = append(texts, fmt.Sprintf("transfer(a%d->a%d, %d.25 XXX)", done%accounts,
				(done*7+1)%accounts, done%50))
			done++
		}
	}
}

// sample is one run of a measure, with the server's CPU time for each unit, in µs.
func (s *speedServer) sample(m *measure) (value, processor float64, err error) {
	before, err := s.processor()
	if err != nil {
		return 0, 0, err
	}
	value, units, err := m.run(s)
	if err != nil {
		return 0, 0, err
	}
	after, err := s.processor()
	return value, float64((after - before).Microseconds()) / float64(max(units, 1)), err
}

// point returns the median latency of a query that is prepared once.
func (s *speedServer) point(table string) (float64, int, error) {
	ctx := context.Background()
	text := "SELECT balance FROM " + table + " WHERE name = $1"
	var took []time.Duration
	for begin := time.Now(); time.Since(begin) < runTime; {
		var balance string
		start := time.Now()
		err := s.conn.QueryRow(ctx, text, "a"+strconv.Itoa(len(took)%speedAccounts)).Scan(&balance)
		if err != nil {
			return 0, 0, err
		}
		took = append(took, time.Since(start))
	}
	slices.Sort(took)
	return float64(took[len(took)/2].Nanoseconds()) / 1000, len(took), nil
}

// copyOut returns how many rows a second COPY writes.
func (s *speedServer) copyOut() (float64, int, error) {
	start := time.Now()
	tag, err := s.conn.PgConn().CopyTo(context.Background(), io.Discard,
		"COPY (SELECT * FROM transfers) TO STDOUT")
	rows := int(tag.RowsAffected())
	return float64(rows) / time.Since(start).Seconds(), rows, err
}

// insert returns how many rows a second one client writes, in large statements.
func (s *speedServer) insert() (float64, int, error) {
	var text strings.Builder
	text.WriteString("INSERT INTO transfers (source, target, amount, currency) VALUES ")
	for i := range insertRows {
		if i > 0 {
			text.WriteString(", ")
		}
		fmt.Fprintf(&text, "('a%d', 'a%d', 0.25, 'XXX')", i, (i+1)%speedAccounts)
	}
	rows, start := 0, time.Now()
	for time.Since(start) < runTime {
		tag, err := s.conn.Exec(context.Background(), text.String())
		if err != nil {
			return 0, 0, err
		}
		rows += int(tag.RowsAffected())
	}
	return float64(rows) / time.Since(start).Seconds(), rows, nil
}
