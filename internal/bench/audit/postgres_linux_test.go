package audit

import (
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/bench/stats"
)

var (
	seed   = flag.Uint64("seed", 1, "seed of the first set of queries")
	sets   = flag.Int("sets", 1, "sets of queries, each with the next seed and a sample of its own")
	count  = flag.Int("queries", 3, "queries of each shape in a set")
	out    = flag.String("out", "", "file for the results, as bench/report reads them")
	rounds = flag.Int("rounds", 3, "runs of a query that is not slow, of which the fastest counts")
	slow   = flag.Float64("slow", 300, "CPU ms of a first run from which a query is not repeated")
	only   = flag.String("only", "", "regular expression for the names of what is measured")
)

func wanted(name string) bool { return regexp.MustCompile(*only).MatchString(name) }

const (
	// limit is how long either engine may take for a query.
	limit = 30 * time.Second
	// noticeable is the time of Juno, in ms, from which a ratio can be the worst.
	noticeable = 10
)

// BenchmarkAgainstPostgres reports Juno's CPU time over that of PostgreSQL on one core, with equal
// rows on both sides: the geometric mean and the worst, of the fastest runs and of the first runs.
// It also reports the worst growth from books of a tenth of the size, over PostgreSQL's growth. A
// query that an engine does not finish counts with the time that it took. Run it with -benchtime 1x
// -v.
func BenchmarkAgainstPostgres(b *testing.B) {
	s, small := bothSizes(b)
	var results stats.Results
	for set := range uint64(*sets) {
		compare(b, s, small, *seed+set, &results)
	}
	b.ReportMetric(0, "ns/op")
	printMeans(results)
	save(b, results, s.peer)
}

func printMeans(results stats.Results) {
	for _, r := range results {
		fmt.Printf("%-24s %s\n", r.Name, stats.Within(stats.GeometricMean(r.Samples), r.Samples))
	}
}

// sides are the engines of a comparison. duck may be nil.
type sides struct {
	ours *gateway
	peer postgres
	duck *duckDB
}

// sides serves some books, beside PostgreSQL's copy of all their tables.
func (s site) sides(name string, books Books) sides {
	dir, peer := s.load(name, name, books, wholeSchema())
	return sides{ours: serve(s.b, ownProgram(s.b), dir), peer: peer}
}

// bothSizes returns the sides for the books, and those for books of a tenth of the size.
func bothSizes(b *testing.B) (full, small sides) {
	at := openSite(b)
	full = at.sides(mainLedger, books())
	full.duck = openDuckDB(b, filepath.Join(at.dir, mainLedger), full.peer)
	return full, at.sides(tenthLedger, books().tenth())
}

// runs are the CPU milliseconds of a query's first run, and of its fastest one.
type runs struct{ first, least float64 }

// over returns the growth from the runs on smaller books. A slow query was not repeated, and so is
// compared with the first run there, since later runs read what the first ones have kept.
func (r runs) over(smaller runs) float64 {
	if r.first >= *slow {
		return r.first / smaller.first
	}
	return r.least / smaller.least
}

// times are the runs of one query in each engine.
type times struct{ ours, peer, duck runs }

// run measures a query, and reports whether Juno returns PostgreSQL's rows.
func (s sides) run(b testing.TB, name string, q Query) (t times, ok bool) {
	peer, want, errPeer := measure(s.peer, q.Shape, q.Peer)
	if !timedOut(errPeer) {
		must(b, errPeer)
	}
	t.peer, ok = peer, true
	ours, got, err := s.ours.measure(q)
	if t.ours = ours; err != nil || errPeer == nil && !slices.Equal(got, want) {
		ok = false
		b.Errorf("%s: %v\n got %.300s\nwant %.300s", name, err, strings.Join(got, " "),
			strings.Join(want, " "))
	}
	if s.duck != nil {
		// DuckDB averages in floating point, so its rows may differ without a fault of Juno.
		took, got, err := measure(s.duck, q.Shape, q.Peer)
		must(b, err)
		if t.duck = took; errPeer == nil && !slices.Equal(got, want) {
			fmt.Println(name, "has other rows in DuckDB")
		}
	}
	fmt.Printf("%-27s %8.1f %8.1f %8.1f ms %7.2f  first %8.1f ms %7.2f  %s\n", name, t.ours.least,
		t.peer.least, t.duck.least, t.ours.least/t.peer.least, t.ours.first,
		t.ours.first/t.peer.first, q.Text)
	return t, ok
}

// compare runs the queries of a seed, and adds their mean, and their worst ratio and growth.
func compare(b *testing.B, s, small sides, seed uint64, results *stats.Results) {
	var ratios, firsts, ducks []float64
	var worst, worstFirst, growth, failed float64
	n := *count * len(books().Shapes())
	smallQueries := books().tenth().Queries(seed, n) // the same but for their constants
	for i, q := range books().Queries(seed, n) {
		name := fmt.Sprint(seed, ".", i, " ", q.Shape)
		if !wanted(name) {
			continue
		}
		t, ok := s.run(b, name, q)
		ours, peer, first := t.ours.least, t.peer.least, t.ours.first/t.peer.first
		ratios, ducks = append(ratios, ours/peer), append(ducks, t.duck.least/peer)
		firsts = append(firsts, first)
		results.Add("shape/"+q.Shape, "×", ours/peer)
		results.Add("shape-first/"+q.Shape, "×", first)
		if t.ours.first >= noticeable {
			worstFirst = max(worstFirst, first)
		}
		if ours >= noticeable {
			tenth, tenthOK := small.run(b, "  a tenth", smallQueries[i])
			// PostgreSQL's growth stands for that of the job, which never shrinks.
			growth = max(growth, t.ours.over(tenth.ours)/max(t.peer.over(tenth.peer), 1))
			worst, ok = max(worst, ours/peer), ok && tenthOK
		}
		if !ok {
			failed++
		}
	}
	if len(ratios) == 0 {
		return
	}
	results.Add("juno/mean", "×", stats.GeometricMean(ratios)).Note = fmt.Sprint(seed)
	results.Add("juno/worst", "×", worst)
	results.Add("juno/first-mean", "×", stats.GeometricMean(firsts))
	results.Add("juno/first-worst", "×", worstFirst)
	results.Add("juno/growth", "×", growth)
	results.Add("juno/failed", "queries", failed)
	results.Add("juno/queries", "queries", float64(len(ratios)))
	if s.duck != nil {
		results.Add("duckdb/mean", "×", stats.GeometricMean(ducks)).Note = s.duck.version
	}
}

// timedOut reports whether PostgreSQL has ended a statement at the limit.
func timedOut(err error) bool {
	refusal, ok := errors.AsType[*pgconn.PgError](err)
	return ok && refusal.Code == "57014"
}

// save writes the results to -out, with the size of the books and the version of PostgreSQL.
func save(b *testing.B, results stats.Results, peer postgres) {
	if *out != "" {
		version, _, _ := strings.Cut(peer.ParameterStatus("server_version"), " ")
		results.Add("postgres/entries", "entries", float64(*entries)).Note = version
		must(b, results.WriteFile(*out))
	}
}

func must(b testing.TB, err error) {
	if b.Helper(); err != nil {
		b.Fatal(err)
	}
}

// engine is one side of the comparison. NULL is the empty text.
type engine interface {
	rows(text string) ([][]string, error)
	cpuTime() time.Duration
}

var decimalZeros = regexp.MustCompile(`(\.\d*[1-9])0+$|\.0+$`)

// measure returns the CPU milliseconds of a query, and its sorted rows.
func measure(e engine, shape, text string) (took runs, _ []string, err error) {
	if shape == Transaction {
		_, errBegin := e.rows("BEGIN")
		_, err = e.rows(Write)
		defer func() {
			_, errEnd := e.rows("ROLLBACK")
			err = errors.Join(errBegin, err, errEnd)
		}()
	}
	var rows [][]string
	for round := 0; round < *rounds && took.least < *slow && err == nil; round++ {
		var ms float64
		if ms, rows, err = timed(e, text); round == 0 {
			took = runs{ms, ms}
		}
		took.least = min(took.least, ms)
	}
	return took, sortedLines(rows), err
}

// timed returns the CPU milliseconds of one run of a query, and its rows.
func timed(e engine, text string) (float64, [][]string, error) {
	before := e.cpuTime()
	rows, err := e.rows(text)
	return (e.cpuTime() - before).Seconds() * 1e3, rows, err
}

// sortedLines returns rows in a form that is the same for all engines.
func sortedLines(rows [][]string) (lines []string) {
	for _, row := range rows {
		for i, cell := range row {
			if cell == "true" || cell == "false" { // DuckDB's spelling
				cell = cell[:1]
			}
			row[i] = decimalZeros.ReplaceAllString(cell, "$1")
		}
		lines = append(lines, strings.Join(row, "|"))
	}
	slices.Sort(lines)
	return lines
}
