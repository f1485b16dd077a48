package audit

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sys/unix"

	"juno/internal/bench/stats"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var (
	program  = flag.String("juno", "", "the program that is measured; default: a new build")
	baseline = flag.String("baseline", "", "the program of the latest release, to compare with")
	duck     = flag.String("duckdb", "", "DuckDB's command line program, to compare with")
)

func ownProgram(b testing.TB) string {
	if *program == "" {
		return testenv.Juno(b)
	}
	return *program
}

// process is one whose CPU time counts.
type process struct {
	b   testing.TB
	pid int
}

// cpuTime reads the clock that clock_getcpuclockid names.
func (p process) cpuTime() time.Duration {
	<-time.After(2 * time.Millisecond) // the time of a running thread is counted when it stops
	var t unix.Timespec
	must(p.b, unix.ClockGettime(^int32(p.pid)<<3|2, &t))
	return time.Duration(t.Nano())
}

// awaitIdle waits for background work, which would count as that of a query.
func (p process) awaitIdle() {
	const interval = 500 * time.Millisecond
	for used := interval; used > interval/25; {
		before := p.cpuTime()
		<-time.After(interval)
		used = p.cpuTime() - before
	}
}

// usageOf runs a program, and returns its CPU seconds and the bytes that its system calls write.
func usageOf(b testing.TB, cmd *exec.Cmd) (cpu, bytes float64) {
	written := func() float64 { // Linux adds the counts of a child that has ended to its parent's
		n, err := strconv.ParseFloat(stats.Field("/proc/self/io", "wchar"), 64)
		must(b, err)
		return n
	}
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = cmp.Or[io.Writer](cmd.Stdout, &said), &said
	before := written()
	if err := cmd.Run(); err != nil {
		b.Fatalf("%s: %v\n%s", cmd, err, &said)
	}
	used := cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	return used.Seconds(), written() - before
}

// session is a connection of the PostgreSQL protocol.
type session struct {
	*pgconn.PgConn
	process
}

func (s session) rows(text string) (all [][]string, _ error) {
	results, err := s.Exec(s.b.Context(), text).ReadAll()
	if err != nil {
		return nil, err
	}
	for _, row := range results[0].Rows {
		texts := make([]string, len(row))
		for i, cell := range row {
			texts[i] = string(cell)
		}
		all = append(all, texts)
	}
	return all, nil
}

// gateway is a running juno gateway.
type gateway struct {
	session
	limited        session
	address, token string // of its web UI
	stop           func() // ends it before the benchmark does
}

func serve(b testing.TB, program, dir string) *gateway {
	tokens, err := os.Create(b.TempDir() + "/tokens")
	must(b, err)
	defer tokens.Close()
	secret := func(args ...string) string {
		var said bytes.Buffer
		cmd := exec.Command(program, append([]string{"token"}, args...)...)
		cmd.Stdout, cmd.Stderr = tokens, &said
		must(b, cmd.Run())
		words := strings.Fields(said.String())
		return words[len(words)-1]
	}
	g, some := &gateway{token: secret("all", "submit")}, secret("some", "read", "--accounts", Scope)
	g.address = testcluster.Address(b, 1)
	port := testcluster.Address(b, 1)
	cmd := exec.Command(program, "gateway", "--listen", g.address, "--pg", port,
		"--tokens", tokens.Name(), "--sign-as", "operator", dir)
	cmd.Env = append(os.Environ(), "JUNO_QUERY_TIME="+limit.String())
	p, err := launch.Start(cmd, "")
	must(b, err)
	g.stop = sync.OnceFunc(func() { must(b, p.Stop()) })
	b.Cleanup(g.stop)
	process{b, p.Pid()}.awaitIdle()
	must(b, p.Ready())
	connect := func(user, password string) session {
		conn, err := pgconn.Connect(b.Context(),
			fmt.Sprintf("postgres://%s:%s@%s/juno?sslmode=disable", user, password, port))
		must(b, err)
		return session{conn, process{b, p.Pid()}}
	}
	g.session, g.limited = connect("all", g.token), connect("some", some)
	return g
}

func (g *gateway) measure(q Query) (runs, []string, error) {
	if q.Shape == Limited {
		return measure(g.limited, q.Shape, q.Text)
	}
	return measure(g.session, q.Shape, q.Text)
}

// duckDB is DuckDB's shell, with one thread. It ends at its first error.
type duckDB struct {
	process
	in      io.Writer
	out     *csv.Reader
	version string
}

// duckNull stands for NULL, because a reader of CSV skips an empty line.
const duckNull = "(null)"

// openDuckDB returns nil without -duckdb. A new database gets the tables of PostgreSQL.
func openDuckDB(b testing.TB, dir string, from postgres) *duckDB {
	if *duck == "" {
		return nil
	}
	_, missing := os.Stat(dir + ".duckdb")
	cmd := exec.Command(*duck, "-bail", "-csv", "-noheader", "-nullvalue", duckNull, dir+".duckdb")
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	must(b, err)
	out, err := cmd.StdoutPipe()
	must(b, err)
	must(b, cmd.Start())
	b.Cleanup(func() { must(b, errors.Join(in.Close(), cmd.Wait())) })
	d := &duckDB{process: process{b, cmd.Process.Pid}, in: in, out: csv.NewReader(out)}
	d.out.FieldsPerRecord = -1
	rows, err := d.rows("SET threads = 1; SET autoinstall_known_extensions = false; " +
		"CREATE TEMP MACRO to_char(d, months) AS strftime(d, '%Y-%m'); SELECT version()")
	must(b, err)
	d.version = strings.TrimPrefix(rows[0][0], "v")
	if missing == nil {
		return d
	}
	for _, t := range wholeSchema() {
		file, err := os.Create(b.TempDir() + "/rows")
		must(b, err)
		buffer := bufio.NewWriter(file)
		_, err = from.CopyTo(b.Context(), buffer, "COPY "+t.name+" TO STDOUT CSV")
		must(b, errors.Join(err, buffer.Flush(), file.Close()))
		_, err = d.rows(fmt.Sprintf(`%s; COPY %s FROM '%s'
			(FORMAT csv, AUTO_DETECT false, ESCAPE '"', ALLOW_QUOTED_NULLS false); CHECKPOINT`,
			strings.ReplaceAll(t.definition(), " numeric", " numeric(18, 2)"), t.name, file.Name()))
		must(b, errors.Join(err, os.Remove(file.Name())))
	}
	return d
}

func (d *duckDB) rows(text string) (all [][]string, _ error) {
	const end = "the-end"
	if _, err := fmt.Fprintf(d.in, "%s;\n.print %s\n", text, end); err != nil {
		return nil, err
	}
	for {
		row, err := d.out.Read()
		if err != nil || row[0] == end {
			return all, err
		}
		for i, cell := range row {
			if cell == duckNull {
				row[i] = ""
			}
		}
		all = append(all, row)
	}
}
