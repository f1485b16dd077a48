package main

import (
	"bufio"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/test/pgserver"
)

// The statements that load a peer. {dir} is the directory of the CSV files.
var (
	//go:embed load_postgres.sql
	loadPostgres string
	//go:embed load_sqlite.sql
	loadSQLite string
	//go:embed load_duckdb.sql
	loadDuckDB string
)

// peer is a database that Juno's queries are compared with.
type peer struct {
	start         func(dir string) (database, error)
	load, version string
}

var peers = map[string]peer{
	"postgres": {startPostgres, loadPostgres, "SHOW server_version"},
	"sqlite":   {startSQLite, loadSQLite, "SELECT sqlite_version()"},
	"duckdb":   {startDuckDB, loadDuckDB, "SELECT version()"},
}

// startPeer starts a peer that holds the tables of the CSV files in a directory.
func startPeer(name, files string) (d database, version string, err error) {
	p, ok := peers[name]
	if !ok {
		return nil, "", errors.New("there is no such peer")
	}
	dir := filepath.Join(files, name)
	if err := once(dir, func() error { return p.fill(dir, files) }); err != nil {
		return nil, "", err
	}
	if d, err = p.start(dir); err != nil {
		return nil, "", err
	}
	got, err := d.run(request{Query: p.version, Rows: true})
	if err != nil {
		return nil, "", errors.Join(err, d.stop())
	}
	return d, strings.Fields(got.Rows[0][0])[0], nil
}

func (p peer) fill(dir, files string) error {
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	d, err := p.start(dir)
	if err != nil {
		return err
	}
	for statement := range strings.SplitSeq(strings.TrimSpace(p.load), "\n\n") {
		statement = strings.TrimSuffix(strings.ReplaceAll(statement, "{dir}", files), ";")
		if _, err := d.run(request{Query: statement}); err != nil {
			return errors.Join(fmt.Errorf("%s: %w", statement, err), d.stop())
		}
	}
	return d.stop()
}

// postgres is a server with one connection, whose backend process does all the work.
type postgres struct {
	server *pgserver.Server
	conn   *pgconn.PgConn
}

func startPostgres(dir string) (database, error) {
	server, err := pgserver.Start(dir, "max_parallel_workers_per_gather=0", "jit=off",
		"shared_buffers=2GB", "work_mem=256MB", "maintenance_work_mem=1GB", "random_page_cost=1.1",
		"autovacuum=off", "wal_level=minimal", "max_wal_senders=0")
	if err != nil {
		return nil, err
	}
	conn, err := pgconn.Connect(context.Background(), server.URL("postgres"))
	if err != nil {
		return nil, errors.Join(err, server.Stop())
	}
	return postgres{server, conn}, nil
}

func (p postgres) run(q request) (r reply, err error) {
	before, errBefore := p.cpuSeconds()
	start := time.Now()
	result := p.conn.ExecParams(context.Background(), q.Query, nil, nil, nil, nil)
	for result.NextRow() {
		if q.Rows {
			var row []string
			for _, cell := range result.Values() {
				row = append(row, string(cell))
			}
			r.Rows = append(r.Rows, row)
		}
	}
	_, err = result.Close()
	r.Wall = time.Since(start).Seconds()
	time.Sleep(time.Millisecond) // the kernel adds the last time slice when the backend blocks
	after, errAfter := p.cpuSeconds()
	r.CPU = after - before
	return r, errors.Join(err, errBefore, errAfter)
}

// cpuSeconds returns the backend's CPU time, which schedstat has in nanoseconds.
func (p postgres) cpuSeconds() (float64, error) {
	var nanoseconds float64
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", p.conn.PID()))
	if err == nil {
		_, err = fmt.Sscan(string(text), &nanoseconds)
	}
	return nanoseconds / 1e9, err
}

func (p postgres) stop() error {
	return errors.Join(p.conn.Close(context.Background()), p.server.Stop())
}

// shell is a program that answers a statement as sqlite3 does with its timer on: with a line for
// each row, and one with the times. It exits at an error.
type shell struct {
	process *exec.Cmd
	in      io.WriteCloser
	out     *bufio.Scanner
}

func startSQLite(dir string) (database, error) {
	return startShell("sqlite3", "-batch", "-bail", "-init", os.DevNull,
		"-cmd", "PRAGMA cache_size = -2000000", "-cmd", "PRAGMA temp_store = memory",
		"-cmd", "PRAGMA synchronous = off", "-cmd", "PRAGMA case_sensitive_like = on",
		"-cmd", ".timer on", filepath.Join(dir, "tables.db"))
}

func startDuckDB(dir string) (database, error) {
	// With more threads, V8 would collect garbage while DuckDB is timed.
	return startShell("node", "--single-threaded", "duckdb.mjs", filepath.Join(dir, "tables.db"))
}

func startShell(program string, args ...string) (_ database, err error) {
	s := shell{process: exec.Command(program, args...)}
	s.process.Stderr = os.Stderr
	if s.in, err = s.process.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := s.process.StdoutPipe()
	if err != nil {
		return nil, err
	}
	s.out = bufio.NewScanner(out)
	return s, s.process.Start()
}

func (s shell) run(q request) (r reply, err error) {
	if _, err := fmt.Fprintf(s.in, "%s;\n", q.Query); err != nil {
		return r, err
	}
	for s.out.Scan() {
		if times, ok := strings.CutPrefix(s.out.Text(), "Run Time: "); ok {
			var user, system float64
			_, err := fmt.Sscanf(times, "real %f user %f sys %f", &r.Wall, &user, &system)
			r.CPU = user + system
			if r.Wall < 0.01 { // sqlite3 rounds it to milliseconds
				r.Wall = r.CPU
			}
			return r, err
		}
		if q.Rows {
			r.Rows = append(r.Rows, strings.Split(s.out.Text(), "|"))
		}
	}
	return r, errors.Join(errors.New("the program has exited"), s.out.Err())
}

func (s shell) stop() error { return errors.Join(s.in.Close(), s.process.Wait()) }
