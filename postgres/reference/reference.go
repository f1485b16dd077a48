// Package reference starts a real PostgreSQL server for tests, which hold Juno's answers against
// those of the original. It is for tests alone.
//
// The server is this machine's PostgreSQL 15. It listens on its own loopback port, and is gone with
// the test.
package reference

import (
	"bytes"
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

	"juno/internal/testenv"
)

// Server is a PostgreSQL server with a database juno, and psql to ask it.
type Server struct {
	t    testing.TB
	bin  string
	dir  string
	port string
}

// Start starts a server, or ends the test as testenv.Need does. PostgreSQL refuses to run as root,
// and so runs as a user of its own.
func Start(t testing.TB) *Server {
	const initdb = "/usr/lib/postgresql/15/bin/initdb"
	testenv.Need(t, initdb)
	// A directory of the test is for its own user alone.
	dir, err := os.MkdirTemp("", "juno-postgres")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{t: t, bin: filepath.Dir(initdb), dir: dir}
	t.Cleanup(func() { os.RemoveAll(dir) })
	if owner := s.owner(); owner != nil {
		if err := os.Chown(dir, int(owner.Uid), int(owner.Gid)); err != nil {
			t.Fatal(err)
		}
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_, s.port, _ = net.SplitHostPort(listener.Addr().String())
	listener.Close()
	s.run("initdb", "-D", dir+"/data", "-A", "trust", "-U", "juno", "--locale=C.UTF-8",
		"-E", "UTF8", "--no-sync")
	s.run("pg_ctl", "-D", dir+"/data", "-l", dir+"/log", "-w", "start", "-o",
		"-p "+s.port+" -c listen_addresses=127.0.0.1 -c unix_socket_directories="+dir+
			" -c fsync=off -c timezone=UTC")
	t.Cleanup(func() { s.run("pg_ctl", "-D", dir+"/data", "-m", "immediate", "stop") })
	if _, err := s.query("postgres", "CREATE DATABASE juno"); err != nil {
		t.Fatal(err)
	}
	return s
}

// owner returns the user to run as, nil if this is none that may do everything.
func (s *Server) owner() *syscall.Credential {
	if os.Getuid() != 0 {
		return nil
	}
	for _, name := range []string{"postgres", "nobody"} {
		if u, err := user.Lookup(name); err == nil {
			uid, _ := strconv.Atoi(u.Uid)
			gid, _ := strconv.Atoi(u.Gid)
			return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		}
	}
	return nil
}

func (s *Server) run(program string, args ...string) {
	cmd := exec.Command(filepath.Join(s.bin, program), args...)
	cmd.Dir = s.dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: s.owner()}
	var out bytes.Buffer
	log, err := os.Create(filepath.Join(s.dir, program+".out")) // a pipe would wait for the server
	if err != nil {
		s.t.Fatal(err)
	}
	defer log.Close()
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Run(); err != nil {
		text, _ := os.ReadFile(log.Name())
		s.t.Fatalf("%s: %v\n%s%s", program, err, text, out.Bytes())
	}
}

// Query runs statements and returns what psql prints: CSV, with a line of column names before the
// rows, and NULL for NULL.
func (s *Server) Query(statements string) (string, error) { return s.query("juno", statements) }

func (s *Server) query(database, statements string) (string, error) {
	cmd := exec.Command(filepath.Join(s.bin, "psql"), "-h", "127.0.0.1", "-p", s.port, "-U", "juno",
		"-X", "-q", "--csv", "-P", "null=NULL", "-v", "ON_ERROR_STOP=1", database)
	cmd.Stdin = strings.NewReader(statements)
	var out, errors bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errors
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("psql: %w: %s", err, errors.String())
	}
	return out.String(), nil
}

// URL returns the connection string of the database juno.
func (s *Server) URL() string {
	return "postgresql://juno@127.0.0.1:" + s.port + "/juno?sslmode=disable"
}
