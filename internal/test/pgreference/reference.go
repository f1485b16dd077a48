// Package pgreference starts a real PostgreSQL server for tests that compare Juno's results with
// PostgreSQL's. It is only for tests.
//
// This package is not for applications (docs/develop/GO.md#go-packages).
//
// The server is this machine's PostgreSQL 15. It listens on its own loopback port, and is stopped
// when the test ends.
package pgreference

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"juno/internal/test/pgserver"
	"juno/internal/test/testenv"
)

// Server is a PostgreSQL server with a database juno, and psql to ask it.
type Server struct{ server *pgserver.Server }

// Start starts a server, or ends the test as testenv.Need does. PostgreSQL refuses to run as root,
// and so runs as a user of its own.
func Start(t testing.TB) *Server {
	testenv.Need(t, pgserver.Programs+"/initdb")
	// The directory of t.TempDir is not used, because only the test's own user can enter it.
	dir, err := os.MkdirTemp("", "juno-postgres")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	server, err := pgserver.Start(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Stop(); err != nil {
			t.Error(err)
		}
	})
	s := &Server{server}
	if _, err := s.query("postgres", "CREATE DATABASE juno"); err != nil {
		t.Fatal(err)
	}
	return s
}

// Query runs statements and returns what psql prints: CSV, with a line of column names before the
// rows, and NULL for NULL.
func (s *Server) Query(statements string) (string, error) { return s.query("juno", statements) }

func (s *Server) query(database, statements string) (string, error) {
	cmd := exec.Command(pgserver.Programs+"/psql", "-h", "127.0.0.1", "-p", s.server.Port,
		"-U", "juno", "-X", "-q", "--csv", "-P", "null=NULL", "-v", "ON_ERROR_STOP=1", database)
	cmd.Stdin = strings.NewReader(statements)
	var out, errors bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errors
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("psql: %w: %s", err, errors.String())
	}
	return out.String(), nil
}

// URL returns the connection string of the database juno.
func (s *Server) URL() string { return s.server.URL("juno") }
