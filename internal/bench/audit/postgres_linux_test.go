package audit

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sys/unix"

	"juno"
	"juno/datadir"
	"juno/embedded"
	"juno/internal/bench/stats"
	"juno/internal/query"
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
	// noticeable is the time of Juno from which a ratio can be the worst.
	noticeable = 10 * time.Millisecond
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
			"side text, amount numeric, actor text, date date, reference text, memo text",
		"log_index,op account reference date",
	},
}

// BenchmarkAgainstPostgres reports Juno's CPU time over that of PostgreSQL on one core, with equal
// rows on both sides: the geometric mean, and the worst. A query that an engine does not finish
// counts with the time that it took. Run it with -benchtime 1x -v.
func BenchmarkAgainstPostgres(b *testing.B) {
	ledger, peer := openBoth(b)
	var results stats.Results
	queries := slices.Collect(slices.Chunk(books().Queries(*seed, *count), *count / *sets))
	for i, set := range queries {
		compare(b, ledger, peer, set, i*len(queries[0]), &results)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(stats.GeometricMean(results[0].Samples), "mean-ratio")
	b.ReportMetric(slices.Max(results[1].Samples), "worst-ratio")
	save(b, results, peer)
}

// compare runs a set of queries, the first of which has a number, and adds its mean and its worst.
func compare(b *testing.B, ledger, peer engine, set []Query, first int, results *stats.Results) {
	var ratios []float64
	var worst, failed float64
	for i, q := range set {
		name := fmt.Sprint(first+i, " ", q.Shape)
		if !regexp.MustCompile(*only).MatchString(name) {
			continue
		}
		theirs, want, errPeer := measure(peer, q.Text)
		if !timedOut(errPeer) {
			must(b, errPeer)
		}
		ours, got, err := measure(ledger, q.Text)
		if err != nil || errPeer == nil && !slices.Equal(got, want) {
			failed++
			b.Errorf("%s: %v\n got %.300s\nwant %.300s", name, err, strings.Join(got, " "),
				strings.Join(want, " "))
		}
		ratio := float64(ours) / float64(theirs)
		ratios = append(ratios, ratio)
		if ours >= noticeable {
			worst = max(worst, ratio)
		}
		fmt.Printf("%-14s %9.1f ms %9.1f ms %8.2f  %s\n", name, ours.Seconds()*1e3,
			theirs.Seconds()*1e3, ratio, q.Text)
	}
	if len(ratios) > 0 {
		results.Add("juno/mean", "×", stats.GeometricMean(ratios)).Note = fmt.Sprint(*seed)
		results.Add("juno/worst", "×", worst)
		results.Add("juno/failed", "queries", failed)
	}
}

// timedOut reports whether PostgreSQL has ended a statement at the limit.
func timedOut(err error) bool {
	refusal, ok := errors.AsType[*pgconn.PgError](err)
	return ok && refusal.Code == "57014"
}

// BenchmarkLoad only fills -dir, so that no other benchmark shares its process with that garbage.
func BenchmarkLoad(b *testing.B) { openBoth(b) }

func books() Books { return Books{Seed: 1, Entries: *entries} }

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

// measure returns the CPU time of a query, and its sorted rows.
func measure(e engine, text string) (least time.Duration, lines []string, err error) {
	var rows [][]string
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
	return least, lines, err
}

type ledger struct {
	*embedded.Ledger
	b *testing.B
}

func openLedger(b *testing.B, dir string, books Books) ledger {
	_, missing := os.Stat(dir)
	if missing != nil {
		_, err := datadir.Create(dir, datadir.Options{Clients: []string{"operator"}})
		must(b, err)
	}
	l, err := embedded.Open(dir, embedded.Options{})
	must(b, err)
	b.Cleanup(func() { must(b, l.Close()) })
	if missing == nil {
		return ledger{l, b}
	}
	client, err := l.Client("operator")
	must(b, err)
	for texts := range slices.Chunk(books.Commands(), 2000) {
		outcomes, err := client.Submit(b.Context(), texts, juno.Batch, nil)
		must(b, err)
		for i, o := range outcomes {
			if o.Err != nil || o.Result.Status != juno.StatusOK {
				b.Fatalf("%s: %v, %s", texts[i], o.Err, o.Result.Message)
			}
		}
	}
	return ledger{l, b}
}

// awaitIdle waits for the ledger's background work, which would count as that of a query.
func (l ledger) awaitIdle() {
	const interval = 200 * time.Millisecond
	for used := interval; used > interval/10; {
		before := l.cpuTime()
		<-time.After(interval)
		used = l.cpuTime() - before
	}
}

func (l ledger) rows(text string) ([][]string, error) {
	ctx, cancel := context.WithTimeout(l.b.Context(), limit)
	defer cancel()
	return l.read(ctx, text)
}

func (l ledger) read(ctx context.Context, text string) (all [][]string, _ error) {
	prefix := query.Settings{Dialect: juno.DialectPostgres}.Prefix()
	rows, err := l.Query(ctx, juno.Query{Text: prefix + text})
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for row, more := rows.Next(); more; row, more = rows.Next() {
		texts := make([]string, len(row))
		for i, v := range row {
			switch texts[i] = v.Text; {
			case v.Kind != juno.Integer:
			case rows.Columns()[i].Kind == juno.Boolean:
				texts[i] = "ft"[v.Integer:][:1]
			default:
				texts[i] = fmt.Sprint(v.Integer)
			}
		}
		all = append(all, texts)
	}
	return all, rows.Err()
}

func (l ledger) cpuTime() time.Duration {
	var u syscall.Rusage
	must(l.b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

type postgres struct {
	*pgconn.PgConn
	server *pgserver.Server
	b      *testing.B
}

func openPostgres(b *testing.B, dir string, from ledger) postgres {
	server, err := pgserver.Start(dir, "shared_buffers=1GB", "work_mem=64MB", "jit=off",
		"max_parallel_workers_per_gather=0", "random_page_cost=1.1", "autovacuum=off",
		"maintenance_work_mem=512MB", "wal_level=minimal", "max_wal_senders=0")
	must(b, err)
	b.Cleanup(func() { must(b, server.Stop()) })
	conn, err := pgconn.Connect(b.Context(), server.URL("postgres"))
	must(b, err)
	p := postgres{conn, server, b}
	for _, t := range tables {
		if _, missing := p.rows("SELECT FROM " + t.name + " LIMIT 0"); missing == nil {
			continue
		}
		// Under any other collation, PostgreSQL cannot find a prefix in an index.
		p.run("CREATE TABLE %s (%s)", t.name,
			strings.ReplaceAll(t.columns, " text", ` text COLLATE "C"`))
		names := regexp.MustCompile(` \w+(,|$)`).ReplaceAllString(t.columns, "$1")
		rows, err := from.read(b.Context(), "SELECT "+names+" FROM "+t.name)
		must(b, err)
		var data strings.Builder
		for _, row := range rows {
			data.WriteString(strings.Join(row, "\t") + "\n")
		}
		_, err = p.CopyFrom(b.Context(), strings.NewReader(data.String()),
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

func (p postgres) rows(text string) (all [][]string, _ error) {
	result := p.ExecParams(p.b.Context(), text, nil, nil, nil, nil).Read()
	for _, row := range result.Rows {
		texts := make([]string, len(row))
		for i, cell := range row {
			texts[i] = string(cell)
		}
		all = append(all, texts)
	}
	return all, result.Err
}

// cpuTime returns that of the connection's process, from its clock as clock_getcpuclockid names it.
func (p postgres) cpuTime() time.Duration {
	var t unix.Timespec
	must(p.b, unix.ClockGettime(^int32(p.PID())<<3|2, &t))
	return time.Duration(t.Nano())
}
