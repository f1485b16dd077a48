package audit

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sys/unix"

	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var (
	program  = flag.String("juno", "", "the program that is measured; default: a new build")
	baseline = flag.String("baseline", "", "the program of release 64830f6, to compare with")
	duck     = flag.String("duckdb", "", "DuckDB's command line program, to compare with")
)

func ownProgram(b *testing.B) string {
	if *program == "" {
		return testenv.Juno(b)
	}
	return *program
}

// process is one whose CPU time counts.
type process struct {
	b   *testing.B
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
}

func serve(b *testing.B, program, dir string) *gateway {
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
	p, err := launch.Start(exec.Command(program, "gateway", "--listen", g.address, "--pg", port,
		"--tokens", tokens.Name(), "--sign-as", "operator", dir), "")
	must(b, err)
	b.Cleanup(func() { must(b, p.Stop()) })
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

func (g *gateway) measure(q Query) (float64, []string, error) {
	if q.Shape == Limited {
		return measure(g.limited, q.Shape, q.Text)
	}
	return measure(g.session, q.Shape, q.Text)
}

// baselineCopy returns a copy of a closed ledger whose state the baseline builds from the log.
func baselineCopy(b *testing.B, dir string) string {
	copied := dir + "-baseline"
	if _, missing := os.Stat(copied); missing != nil {
		seconds(b, "cp", "-a", dir, copied)
		must(b, os.RemoveAll(copied+"/state"))
	}
	return copied
}

// duckDB is DuckDB's shell, with one thread. It ends at its first error.
type duckDB struct {
	process
	in      io.Writer
	out     *csv.Reader
	version string
}

// openDuckDB returns nil without -duckdb. A new database gets the tables of PostgreSQL.
func openDuckDB(b *testing.B, dir string, from postgres) *duckDB {
	if *duck == "" {
		return nil
	}
	_, missing := os.Stat(dir + ".duckdb")
	cmd := exec.Command(*duck, "-bail", "-csv", "-noheader", "-nullvalue", "", dir+".duckdb")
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
	types := strings.NewReplacer("numeric", "numeric(18, 2)", "timestamptz", "timestamp")
	for i := 0; i < len(tables) && missing != nil; i++ {
		t := tables[i]
		file, err := os.Create(b.TempDir() + "/rows")
		must(b, err)
		buffer := bufio.NewWriter(file)
		_, err = from.CopyTo(b.Context(), buffer, "COPY "+t.name+" TO STDOUT CSV")
		must(b, errors.Join(err, buffer.Flush(), file.Close()))
		_, err = d.rows(fmt.Sprintf(`CREATE TABLE %s (%s); COPY %[1]s FROM '%[3]s'
			(FORMAT csv, AUTO_DETECT false, ESCAPE '"'); CHECKPOINT`,
			t.name, types.Replace(t.columns), file.Name()))
		must(b, err)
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
			if cell == "true" || cell == "false" {
				row[i] = cell[:1]
			}
		}
		all = append(all, row)
	}
}
