package audit

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/bench/stats"
	"juno/internal/test/oldrules"
	"juno/internal/test/pgserver"
)

var (
	seed    = flag.Uint64("seed", 1, "seed of the queries")
	count   = flag.Int("queries", 90, "number of queries")
	sets    = flag.Int("sets", 1, "equal parts of the queries, each of which gives one sample")
	out     = flag.String("out", "", "file for the results, as bench/report reads them")
	entries = flag.Int("entries", 200_000, "journal entries of the books")
	keep    = flag.String("dir", "", "directory that keeps both databases for the next run")
	rounds  = flag.Int("rounds", 3, "runs of a query that is not slow, of which the fastest counts")
	only    = flag.String("only", "", "regular expression for the numbers and shapes of queries")
)

const (
	slow = 300 * time.Millisecond
	// limit is how long either engine may take for a query.
	limit = 30 * time.Second
	// noticeable is the time of Juno, in ms, from which a ratio can be the worst.
	noticeable = 10
)

// tables are those that queries read, with the indexes that Juno has.
var tables = []struct{ name, columns, indexes string }{
	{"accounts", "name text, currency text, kind text, balance numeric, tags text", "name"},
	{"commands", "log_index bigint, client text, status text", "log_index"},
	{
		"journal", "log_index bigint, entry int, actor text, reference text, date date, " +
			"memo text, tags text, reversed_by bigint, committed_at timestamptz",
		"log_index,entry reference date",
	},
	{
		"journal_tags", "log_index bigint, entry int, key text, value text",
		"log_index,entry key,value",
	},
	{
		"postings", "log_index bigint, op int, entry int, account text, currency text, " +
			"side text, amount numeric, actor text, date date, reference text, memo text, " +
			"balance_after numeric",
		"log_index,op account,log_index reference date",
	},
	{
		"transfers", "log_index bigint, op int, source text, target text, currency text, " +
			"amount numeric", "log_index,op source target",
	},
	{
		"pending_entries", "log_index bigint, reference text, state text, source text, " +
			"currency text, amount numeric", "reference source",
	},
	{"pending_postings", "state text, account text, currency text, amount numeric", "account"},
}

// BenchmarkAgainstPostgres reports Juno's CPU time over that of PostgreSQL on one core, with equal
// rows on both sides: the geometric mean, and the worst. A query that an engine does not finish
// counts with the time that it took. Run it with -benchtime 1x -v.
func BenchmarkAgainstPostgres(b *testing.B) {
	dir, peer := loadBoth(b)
	ours, duck := serve(b, ownProgram(b), dir), openDuckDB(b, dir, peer)
	var results stats.Results
	queries := slices.Collect(slices.Chunk(books().Queries(*seed, *count), *count / *sets))
	for i, set := range queries {
		compare(b, sides{ours, peer, duck}, set, i*len(queries[0]), &results)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(stats.GeometricMean(results[0].Samples), "mean-ratio")
	b.ReportMetric(slices.Max(results[1].Samples), "worst-ratio")
	save(b, results, peer)
}

// sides are the engines of a comparison. duck may be nil.
type sides struct {
	ours *gateway
	peer postgres
	duck *duckDB
}

// times are CPU milliseconds of one query.
type times struct{ ours, peer, duck float64 }

// run measures a query, and reports whether all engines return the same rows.
func (s sides) run(b *testing.B, name string, q Query) (t times, ok bool) {
	peer, want, errPeer := measure(s.peer, q.Shape, q.Peer)
	if !timedOut(errPeer) {
		must(b, errPeer)
	}
	t.peer, ok = peer, true
	check := func(took float64, got []string, err error) float64 {
		if err != nil || errPeer == nil && !slices.Equal(got, want) {
			ok = false
			b.Errorf("%s: %v\n got %.300s\nwant %.300s", name, err, strings.Join(got, " "),
				strings.Join(want, " "))
		}
		return took
	}
	t.ours = check(s.ours.measure(q))
	if s.duck != nil {
		t.duck = check(measure(s.duck, q.Shape, q.Peer))
	}
	fmt.Printf("%-27s %8.1f %8.1f %8.1f ms %7.2f  %s\n", name, t.ours, t.peer, t.duck,
		t.ours/t.peer, q.Text)
	return t, ok
}

// compare runs a set of queries, the first of which has a number, and adds its mean and its worst.
func compare(b *testing.B, s sides, set []Query, first int, results *stats.Results) {
	var ratios, ducks []float64
	var worst, failed float64
	for i, q := range set {
		name := fmt.Sprint(first+i, " ", q.Shape)
		if !regexp.MustCompile(*only).MatchString(name) {
			continue
		}
		t, ok := s.run(b, name, q)
		if !ok {
			failed++
		}
		ratios, ducks = append(ratios, t.ours/t.peer), append(ducks, t.duck/t.peer)
		if t.ours >= noticeable {
			worst = max(worst, t.ours/t.peer)
		}
	}
	if len(ratios) == 0 {
		return
	}
	results.Add("juno/mean", "×", stats.GeometricMean(ratios)).Note = fmt.Sprint(*seed)
	results.Add("juno/worst", "×", worst)
	results.Add("juno/failed", "queries", failed)
	if s.duck != nil {
		results.Add("duckdb/mean", "×", stats.GeometricMean(ducks)).Note = s.duck.version
	}
}

// timedOut reports whether PostgreSQL has ended a statement at the limit.
func timedOut(err error) bool {
	refusal, ok := errors.AsType[*pgconn.PgError](err)
	return ok && refusal.Code == "57014"
}

// BenchmarkLoad only fills -dir, so that no other benchmark shares its process with that garbage.
func BenchmarkLoad(b *testing.B) { openBoth(b) }

func books() Books { return Books{Seed: 1, Entries: *entries, Holds: true} }

// openBoth opens both databases, and fills those that are new.
func openBoth(b *testing.B) (ledger, postgres) {
	dir := *keep
	if dir == "" {
		var err error
		dir, err = os.MkdirTemp("", "audit") // which the user of PostgreSQL can reach
		must(b, err)
		b.Cleanup(func() { os.RemoveAll(dir) })
	}
	must(b, os.MkdirAll(filepath.Join(dir, "postgres"), 0o700))
	must(b, os.Chmod(dir, 0o755))
	l := openLedger(b, filepath.Join(dir, "juno"), books())
	peer := openPostgres(b, filepath.Join(dir, "postgres"), l)
	l.awaitIdle()
	return l, peer
}

// loadBoth is openBoth that closes the ledger, and returns its directory.
func loadBoth(b *testing.B) (string, postgres) {
	l, peer := openBoth(b)
	must(b, l.Close())
	return l.Directory().Path, peer
}

// save writes the results to -out, with the size of the books and the version of PostgreSQL.
func save(b *testing.B, results stats.Results, peer postgres) {
	if *out != "" {
		version, _, _ := strings.Cut(peer.ParameterStatus("server_version"), " ")
		results.Add("postgres/entries", "entries", float64(*entries)).Note = version
		must(b, results.WriteFile(*out))
	}
}

func must(b *testing.B, err error) {
	if b.Helper(); err != nil {
		b.Fatal(err)
	}
}

// engine is one side of the comparison. NULL is the empty text, which no table has.
type engine interface {
	rows(text string) ([][]string, error)
	cpuTime() time.Duration
}

var decimalZeros = regexp.MustCompile(`(\.\d*[1-9])0+$|\.0+$`)

// measure returns the CPU milliseconds of a query, and its sorted rows.
func measure(e engine, shape, text string) (_ float64, lines []string, err error) {
	if shape == Transaction {
		_, errBegin := e.rows("BEGIN")
		_, err = e.rows(Write)
		defer func() {
			_, errEnd := e.rows("ROLLBACK")
			err = errors.Join(errBegin, err, errEnd)
		}()
	}
	var rows [][]string
	var least time.Duration
	for round := 0; round < *rounds && least < slow && err == nil; round++ {
		before := e.cpuTime()
		rows, err = e.rows(text)
		if took := e.cpuTime() - before; round == 0 || took < least {
			least = took
		}
	}
	for _, row := range rows {
		for i := range row {
			row[i] = decimalZeros.ReplaceAllString(row[i], "$1")
		}
		lines = append(lines, strings.Join(row, "|"))
	}
	slices.Sort(lines)
	return least.Seconds() * 1e3, lines, err
}

type ledger struct {
	*embedded.Ledger
	b *testing.B
}

func openLedger(b *testing.B, dir string, books Books) ledger {
	_, missing := os.Stat(dir)
	if missing != nil {
		const rules = 4 // which the baseline can execute
		_, err := oldrules.Create(dir, datadir.Options{Clients: []string{"operator"}}, rules)
		must(b, err)
	}
	l, err := embedded.Open(dir, embedded.Options{})
	must(b, err)
	b.Cleanup(func() { must(b, l.Close()) })
	if missing == nil {
		return ledger{l, b}
	}
	ledger{l, b}.apply(books.Commands())
	return ledger{l, b}
}

// apply submits commands of the operator in batches.
func (l ledger) apply(commands []string) {
	client, err := l.Client("operator")
	must(l.b, err)
	for texts := range slices.Chunk(commands, 2000) {
		outcomes, err := client.SubmitEach(l.b.Context(), texts, juno.Batch, nil)
		must(l.b, err)
		for i, o := range outcomes {
			if o.Err != nil || o.Result.Status != juno.StatusOK {
				l.b.Fatalf("%s: %v, %s", texts[i], o.Err, o.Result.Message)
			}
		}
	}
}

func (l ledger) awaitIdle() { process{l.b, os.Getpid()}.awaitIdle() }

// copyText returns the rows of a query in the text format of COPY.
func (l ledger) copyText(text string) io.Reader {
	rows, err := l.Query(l.b.Context(), juno.Query{Text: text})
	must(l.b, err)
	defer rows.Close()
	var data []byte
	for row, more := rows.Next(); more; row, more = rows.Next() {
		for _, v := range row {
			data = append(append(data, v.Plain()...), '\t')
		}
		data[len(data)-1] = '\n'
	}
	must(l.b, rows.Err())
	return bytes.NewReader(data)
}

type postgres struct {
	session
	server *pgserver.Server
}

func openPostgres(b *testing.B, dir string, from ledger) postgres {
	server, err := pgserver.Start(dir, "shared_buffers=1GB", "work_mem=64MB", "jit=off",
		"max_parallel_workers_per_gather=0", "random_page_cost=1.1", "autovacuum=off",
		"maintenance_work_mem=512MB", "wal_level=minimal", "max_wal_senders=0")
	must(b, err)
	b.Cleanup(func() { must(b, server.Stop()) })
	conn, err := pgconn.Connect(b.Context(), server.URL("postgres"))
	must(b, err)
	p := postgres{session{conn, process{b, int(conn.PID())}}, server}
	for _, t := range tables {
		if _, missing := p.rows("SELECT FROM " + t.name + " LIMIT 0"); missing == nil {
			continue
		}
		// Under any other collation, PostgreSQL cannot find a prefix in an index.
		p.run("CREATE TABLE %s (%s)", t.name,
			strings.ReplaceAll(t.columns, " text", ` text COLLATE "C"`))
		names := regexp.MustCompile(` \w+(,|$)`).ReplaceAllString(t.columns, "$1")
		_, err = p.CopyFrom(b.Context(), from.copyText("SELECT "+names+" FROM "+t.name),
			"COPY "+t.name+" FROM STDIN NULL ''")
		must(b, err)
		for columns := range strings.FieldsSeq(t.indexes) {
			p.run("CREATE INDEX ON %s (%s)", t.name, columns)
		}
		p.run("VACUUM ANALYZE %s", t.name)
	}
	p.run("CHECKPOINT")
	p.run("SET statement_timeout = %d", limit.Milliseconds())
	return p
}

func (p postgres) run(format string, args ...any) {
	_, err := p.rows(fmt.Sprintf(format, args...))
	must(p.b, err)
}
