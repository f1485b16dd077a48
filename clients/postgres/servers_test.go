//go:build linux

package postgres

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// server is what clients connect to.
type server struct {
	name string
	host string
	port string
	past string // the statement after which the same session reads the past

	process *os.Process
}

// environment is what libpq, and the programs here, read.
func (s *server) environment(database, login string) []string {
	return append(os.Environ(), "PGHOST="+s.host, "PGPORT="+s.port, "PGDATABASE="+database,
		"PGUSER="+login, "PGCONNECT_TIMEOUT=60", "PGTZ=UTC", "LC_ALL=C.UTF-8", "PAST="+s.past,
		"PAGER=cat", "PSQLRC=/dev/null", "HOME="+os.TempDir())
}

// connect connects as the owner of everything, who is in PostgreSQL alone.
func (s *server) connect(t *testing.T, database string) *pgx.Conn {
	t.Helper()
	address := fmt.Sprintf("postgres://owner@%s/%s", net.JoinHostPort(s.host, s.port), database)
	conn, err := pgx.Connect(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	return conn
}

// postgresProgram finds a program of PostgreSQL's server, which Debian keeps out of PATH.
func postgresProgram(t *testing.T, name string) string {
	t.Helper()
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin/" + name)
	if err == nil && found != nil {
		return found[0]
	}
	path, err := exec.LookPath(name)
	if err != nil {
		testenv.Missing(t, name)
	}
	return path
}

// startPostgres starts a PostgreSQL server with empty databases. It refuses to run
// as root, so then it runs as the user postgres. It does not sync its files unless settings say so.
func startPostgres(t *testing.T, settings ...string) *server {
	t.Helper()
	initialize, program := postgresProgram(t, "initdb"), postgresProgram(t, "postgres")
	dir, err := os.MkdirTemp("", "juno-postgres-") // t.TempDir is closed to other users
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	attributes := &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if os.Getuid() == 0 {
		other, err := user.Lookup("postgres")
		if err != nil {
			t.Fatal(err)
		}
		uid, _ := strconv.Atoi(other.Uid)
		gid, _ := strconv.Atoi(other.Gid)
		if err := os.Chown(dir, uid, gid); err != nil {
			t.Fatal(err)
		}
		attributes.Credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	}
	data := filepath.Join(dir, "data")
	run := exec.CommandContext(t.Context(), initialize, "-D", data, "-U", "owner", "-A", "trust",
		"-E", "UTF8", "--locale=C", "--no-sync")
	run.SysProcAttr, run.Dir = attributes, dir
	if out, err := run.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	s := &server{name: "PostgreSQL", past: "SET search_path = past"}
	s.host, s.port, _ = net.SplitHostPort(testcluster.Address(t, 1))
	serve := exec.Command(program, "-D", data, "-k", dir, "-p", s.port, "-h", s.host,
		"-c", "timezone=UTC", "-c", "fsync=off")
	for _, setting := range settings {
		serve.Args = append(serve.Args, "-c", setting)
	}
	serve.SysProcAttr, serve.Dir = attributes, dir
	s.process = start(t, serve, "database system is ready to accept connections")
	conn := s.connect(t, "postgres")
	defer conn.Close(context.Background())
	for _, name := range []string{"books", "travel", "shop"} {
		must(t, conn, "CREATE DATABASE "+name)
	}
	return s
}

// startJuno serves a ledger to PostgreSQL's clients.
func startJuno(t *testing.T, program, dir string, flags ...string) *server {
	t.Helper()
	s := &server{name: "Juno"}
	s.host, s.port, _ = net.SplitHostPort(testcluster.Address(t, 1))
	serve := exec.Command(program, append([]string{
		"gateway", dir, "--listen", testcluster.Address(t, 1),
		"--pg", net.JoinHostPort(s.host, s.port),
	}, flags...)...)
	serve.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	s.process = start(t, serve, "psql postgresql:")
	return s
}

// start starts a server that says when it is ready, and ends it with the test.
func start(t *testing.T, c *exec.Cmd, ready string) *os.Process {
	t.Helper()
	reading, writing, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	c.Stdout, c.Stderr = writing, writing
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	writing.Close()
	said, done := make(chan bool), make(chan struct{})
	var all strings.Builder
	go func() {
		defer close(done)
		lines, told := bufio.NewScanner(reading), false
		for lines.Scan() {
			all.WriteString(lines.Text() + "\n")
			if !told && strings.Contains(lines.Text(), ready) {
				told = true
				close(said)
			}
		}
	}()
	t.Cleanup(func() {
		_ = c.Process.Signal(syscall.SIGINT)
		stuck := time.AfterFunc(10*time.Second, func() { _ = c.Process.Kill() })
		_ = c.Wait()
		stuck.Stop()
		<-done
		if t.Failed() {
			t.Logf("%s said\n%s", filepath.Base(c.Path), last(all.String(), 3000))
		}
	})
	select {
	case <-said:
	case <-done:
		t.Fatalf("%s ended", c.Path)
	case <-time.After(clientTime):
		t.Fatalf("%s does not say %q", c.Path, ready)
	}
	return c.Process
}

func last(s string, bytes int) string { return s[max(0, len(s)-bytes):] }
